// What needs a real pointer, real focus or a canvas is in test/e2e/bots.
import { describe, expect, test } from 'vitest'
import { describeOutage } from '#shared/describe/outage.ts'
import { texts } from '#text/bots'
import { texts as listTexts } from '#text/fault-list'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'

async function readChoices(tab: Tab): Promise<string[]> {
  await tab.find('.bots-fields')
  return tab.all<HTMLSelectElement>('.bots-fields select').map(({ value }) => value)
}

async function chooseFaults(tab: Tab, name: string): Promise<void> {
  await tab.click('button', new RegExp(`^${listTexts.label}`))
  await tab.click('button', new RegExp(`^${name}`), '.fault-sources')
}

describe('the page of a cluster of bots', () => {
  const site = setUpSite()

  test("opens a topic's mission from the course", async () => {
    const tab = await site.visit('/course#lease')
    await tab.click('link', texts.title)
    expect(await readChoices(tab)).toEqual(['lease', '', '5'])
  })

  test('holds its set-up in its address', async () => {
    const tab = await site.visit('/bots#mission=election')
    await tab.select(texts.nodes, '3')
    await chooseFaults(tab, listTexts.sources.none.name)
    const other = await site.visit(tab.url.href)
    expect(await readChoices(other)).toEqual(['election', '', '3'])
    await other.find('.faults-choice', listTexts.sources.none.name)
  })

  test('holds an edited plan and the parameters in its address', async () => {
    const tab = await site.visit('/bots#mission=replicated-log&outage=cloudflare-2020&chosen=preVote.1')
    await tab.click('button', listTexts.add)
    await tab.click('button', listTexts.timing.add, '.fault-step')
    await tab.find('.faults-choice', listTexts.ownTitle)
    const other = await site.visit(tab.url.href)
    await other.find('.faults-field summary', listTexts.summary({ count: 2, late: 0 }))
    expect(other.all<HTMLInputElement>('.parameter-switch input').map(({ checked }) => checked)).toEqual([true, false])
  })

  test('opens an address with the random plan of an earlier version', async () => {
    const tab = await site.visit('/bots#mission=election&faults=random')
    await tab.find('.faults-choice', listTexts.randomTitle({ seed: 1 }))
  })

  test('plays an outage as it happened, cured with one press, and back with another', async () => {
    const { title, story, cure } = describeOutage('cloudflare-2020')
    const tab = await site.visit('/bots#mission=election')
    await chooseFaults(tab, title)
    await tab.find('.outage-note', story)
    await tab.advance(80_000, 500)
    await tab.find('.bots-comparison', 'Without the cure, so far: a leader was deposed once.')
    await tab.click('button', texts.playOutage({ version: 'cured', cure }))
    await tab.advance(80_000, 500)
    await tab.find('.bots-comparison', /up to 1:\d\d: a leader was deposed once. With PreVote, so far: no leader was/)
    await tab.click('button', texts.playOutage({ version: 'before', cure }))
    await tab.find('.bots-comparison', /^With PreVote, up to 1:\d\d: no leader was deposed. Without the cure/)
  })

  test("keeps a misconception's start position for the correct rules", async () => {
    const tab = await site.visit('/bots#mission=replicated-log&rules=counts-old-terms')
    await tab.select(texts.belief, texts.correctRules)
    expect(tab.url.hash).toContain('position=figure-8')
  })

  test.each([
    ['mission=chess', texts.invalid.mission({ value: 'chess' })],
    ['mission=paxos&rules=constructor', texts.invalid.rules({ value: 'constructor' })],
    ['rules=commits-alone&nodes=3&believer=E', texts.invalid.believer({ value: 'E' })],
    ['rules=reads-alone&believer=A', texts.invalid.believer({ value: 'A' })],
    ['faults=all', texts.invalid.faults({ value: 'all' })],
    ['outage=y2k', texts.invalid.faults({ value: 'y2k' })],
    ['mission=paxos&outage=github-2018', texts.invalid.otherMission.faults],
    ['plan=e30', texts.invalid.plan],
    ['plan=!', texts.invalid.plan],
    ['chosen=all', texts.invalid.chosen({ value: 'all' })],
    ['chosen=preVote.2', texts.invalid.otherMission.chosen],
    ['nodes=many', texts.invalid.nodes({ value: 'many' })],
    ['nodes=40', texts.invalid.nodes({ value: '40' })],
    ['position=figure-8&nodes=3', texts.invalid.nodes({ value: '3' })],
    ['position=<b>', texts.invalid.position({ value: '<b>' })],
  ])('says what is wrong with #%s, and offers a way on', async (fragment, error) => {
    const tab = await site.visit(`/bots#${fragment}`)
    await tab.find('[role=alert] p', error)
    await tab.click('button', texts.invalid.useDefaults)
    await tab.find('.safety-panel')
  })

  test('marks the only believer and the traitor', async () => {
    const tab = await site.visit('/bots#mission=byzantine&rules=obeys-the-commander&believer=one&faults=none')
    await tab.find('.stage', texts.secretRole({ role: 'traitor' }))
    await tab.find('.stage', texts.believer)
  })

  test('gives the belief to the chosen bot, for as long as the cluster has it', async () => {
    const tab = await site.visit('/bots#mission=replicated-log&rules=commits-alone&faults=none')
    await tab.select(texts.heldBy, 'Only E')
    await tab.waitForText(texts.soleBeliever({ node: 'E' }))
    await tab.find('.bots-belief', texts.soleBelief)
    expect(tab.url.hash).toContain('believer=E')
    await tab.select(texts.nodes, '3')
    await tab.find('.bots-belief', texts.belief)
    expect(await readChoices(tab)).toEqual(['replicated-log', 'commits-alone', 'all', '3', ''])
  })

  test('says that the faults have ended without harm', async () => {
    const tab = await site.visit('/bots#mission=lease&rules=no-fence&faults=none')
    await tab.click('button', /^Crash/)
    await tab.advance(35_000, 500)
    await tab.find('.frame-prompt', texts.hints.ended)
  })

  test('says so if a misconception shows no violation in its trial runs', async () => {
    const tab = await site.visit('/bots#mission=exactly-once&rules=list-in-memory')
    await tab.waitForText(texts.hints.noViolation({ count: 10 }))
  })

  test('offers the replay as the next step once the time has run out', async () => {
    const tab = await site.visit('/bots#mission=paxos&position=two-gates&faults=none')
    await tab.find('.safety-panel')
    await tab.advance(125_000, 500)
    await tab.find('.frame-next', texts.openReplay)
  })

  test('adds no class to those that the browser remembers', async () => {
    const tab = await site.visit('/bots')
    await tab.find('.safety-panel')
    await tab.goto('/')
    await tab.find('.join-others')
    expect(tab.all('a[href*="/instructor#"]')).toEqual([])
  })
})
