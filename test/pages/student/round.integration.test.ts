import { describe, expect, test } from 'vitest'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { TICK_MS } from '#server/demo/clock.ts'
import { texts as commonText } from '#text/common'
import { texts as joinText } from '#text/join'
import { texts as playText } from '#text/play'
import { closeLater } from '../../helpers/cleanup.ts'
import { Profile } from '../harness/tab.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'
import { factsOf, startRound } from '../../server/harness/classroom.ts'
import { FlakyProxy } from '../../server/harness/flaky-proxy.ts'
import { BOARD_SUMMARY, chooseOption, waitForBoard } from './steps.ts'
import { setUpStories } from './story.ts'
import type { Story } from './story.ts'

const { site, briefStory } = setUpStories()

/** Starts a round in which Ada is the only student. */
async function startAlone(missionId = 'election'): Promise<Story> {
  const story = await briefStory({ missionId, names: ['Ada'] })
  await story.start()
  return story
}

const pressElection = (tab: Tab) => tab.click('button', 'Start an election for term')

async function startElection({ a, advance, runToElement }: Story): Promise<void> {
  await pressElection(a)
  await advance(CONFIRM_MS_MIN)
  if (a.all('.decision-rule.is-alert').length > 0) await pressElection(a)
  await runToElement(a, BOARD_SUMMARY, 'You are a candidate')
}

/** Cuts the page off, calls `whileOffline`, and waits until the page is back. */
async function goOffline(tab: Tab, whileOffline?: () => Promise<unknown>): Promise<void> {
  tab.profile.setOffline(true)
  await tab.waitForText(commonText.network.gone)
  await whileOffline?.()
  tab.profile.setOffline(false)
  tab.isClockHeld = false
  await tab.waitForNone('.play-banner')
  tab.isClockHeld = true
}

describe('a student in a round', () => {
  test('redirects a client to a peer', async () => {
    const story = await startAlone()
    const { a } = story
    await story.runToOption(a, 'redirect')
    const leader = /Redirect to ([BC])/.exec(a.text())?.[1]
    if (leader === undefined) await chooseOption(a, 'redirect', story)
    await story.choose(a, leader === undefined ? 'C' : 'redirect')
    await a.find('.tally-line.is-redirected[data-count="1"]')
    await a.click('button', playText.messages)
    await a.find('.last-answers', playText.redirectedTo({ node: leader ?? 'C' }))
  })

  test('who reloads in mid-round is not taken for a latecomer', async () => {
    const { a } = await startAlone()
    a.isClockHeld = false
    await a.reload()
    await a.find('.round-timer')
    await a.advance(500)
    expect(a.text()).not.toContain(playText.joinedLate)
  })

  test('who goes on in a new tab is not taken for a latecomer', async () => {
    const story = await startAlone()
    await startElection(story)
    const tab = await story.a.profile.visit(`/play?code=${story.code}`)
    await waitForBoard(tab, 'You are a candidate')
    await tab.advance(500)
    expect(tab.text()).not.toContain(playText.joinedLate)
  })

  test('who joins late is pointed to the rules, with the mission, level and glossary', async () => {
    const { code } = await startAlone()
    const tab = await site.visit(`/?code=${code}`)
    await tab.click('button', joinText.joinClass)
    await tab.waitForText(playText.joinedLate)
    await tab.press('?')
    for (const text of [
      'A majority of votes elects one leader',
      'One candidate per term:',
      'You make the decisions.',
      playText.leftToYou,
      'Otherwise deny the vote, and include your current term.',
      playText.byItself,
      /A leader sends a heartbeat every 6\ss\./,
      'A numbered period',
    ])
      await tab.find('.drawer-rules', text)
  })

  test('can move the seat and its state to another laptop by URL', async () => {
    const story = await briefStory({ missionId: 'election', names: ['Ada'] })
    await story.a.click('button', playText.seatLink.open)
    const { value: address } = await story.a.findControl<HTMLInputElement>('textbox', '')
    await story.a.press('{Escape}')
    await story.start()
    await startElection(story)
    const second = await site.visit(address)
    await second.click('button', playText.whoseSeat.take({ name: 'Ada' }))
    await waitForBoard(second, 'You are a candidate')
    await story.a.waitForText(commonText.link.replaced)
    await expect.poll(() => story.instructor.lobby.here).toBe(1)
    // An unknown token is rejected and does not overwrite the stored seat.
    await second.goto(address.replace(/seat=[^&]+/, `seat=${'0'.repeat(16)}.${'x'.repeat(24)}`))
    await second.click('button', playText.whoseSeat.change)
    await second.findControl('button', playText.joinAgain)
    await second.goto(`/play?code=${story.code}`)
    await second.find('.play-board', playText.youAre({ node: 'A' }))
  })

  test('sees a countdown after a crash, and restarts with the persisted state', async () => {
    const story = await startAlone()
    const { a } = story
    await startElection(story)
    await story.fault('crash', { nodes: ['A'] }, 5_000)
    await story.runToElement(a, '.play-board', playText.crashed)
    await a.waitForText('You restart in')
    expect(a.all('.board-handle')).toEqual([])
    await story.runToElement(a, BOARD_SUMMARY, /You are a follower.*in term [1-9]/)
  })

  test('can try a move from before a reload again, until a question interrupts that', async () => {
    const story = await startAlone('heartbeat')
    const { a } = story
    await story.fault('partition', { side: ['A'] })
    for (let peer = 0; peer < 2; peer++) await story.play(a, 'suspect')
    await a.reload()
    await a.find('.round-timer')
    await story.end({ offersTry: true })
    await a.find('.debrief-offer [data-option="suspect"]')
    await story.command({ kind: 'ask', text: 'Could anybody have known?', options: ['Yes', 'No'] })
    await a.waitForText(playText.questionTitle)
  })
})

describe('a lost connection', () => {
  test.each([
    ['crash', playText.crashed, playText.backUnseen],
    ['pause', 'is paused', 'is paused'],
  ])('is distinguished from a simulated %s', async (type, faultText, laterText) => {
    const story = await startAlone()
    const { a } = story
    await story.fault(type, { nodes: ['A'] }, 8_000)
    await story.runToElement(a, '.play-board', faultText)
    expect(a.text()).not.toContain(commonText.network.gone)
    await goOffline(a, async () => {
      await a.find('[role="alert"]', playText.gone({ node: 'A' }))
      await a.advance(10_000)
      await a.find('.play-board', laterText)
      expect(a.text()).toContain(faultText)
      expect(/pause|frozen/i.test(a.text())).toBe(type === 'pause')
    })
  })

  test('is noticed when the network fails silently, and the student plays on when it returns', async () => {
    const { code, instructor } = await openClass(site)
    const proxy = await FlakyProxy.to(() => Number(new URL(site.url).port))
    closeLater(() => proxy.close())
    const tab = await new Profile(proxy.url).visit(`/play?code=${code}#name=Ada`)
    await tab.find('.meet-node')
    await startRound(instructor, 3, false, { level: 'L2' })
    await tab.find('.round-timer')
    proxy.goOffline()
    tab.isClockHeld = true
    while (tab.all('.play-banner').length === 0) await tab.advance(100)
    await tab.find('[role="alert"]', playText.gone({ node: 'A' }))
    expect(tab.text()).not.toMatch(/pause|frozen/i)
    proxy.goOnline()
    tab.isClockHeld = false
    await tab.waitForText(playText.backAgain)
    await pressElection(tab)
    // The action crosses the proxy in real time, during which `advanceUntil` could play the whole round.
    const hasActed = () => factsOf(instructor, 0).some(fact => fact.kind === 'acted' && fact.rule === null)
    await expect.poll(() => site.clock.advance(TICK_MS).then(hasActed)).toBe(true)
    await waitForBoard(tab, 'You are a candidate')
  })
})

describe('a paused node', () => {
  async function pauseNode(): Promise<Story> {
    const story = await startAlone()
    await story.fault('pause', { nodes: ['A'] }, 15_000)
    await story.runToElement(story.a, '.asleep', 'A is paused, and does not know it.')
    return story
  }

  test('counts the time, while its board and card stand still', async () => {
    const { a, advance } = await pauseNode()
    const read = () => ({ screen: a.texts(`${BOARD_SUMMARY}, .decision-head`), time: a.texts('.asleep-time b') })
    const before = read()
    await advance(3_000)
    expect(read().screen).toEqual(before.screen)
    expect(read().time).not.toEqual(before.time)
  })

  test.each<[string, (story: Story) => Promise<void>]>([
    ['a disconnect', ({ a }) => goOffline(a)],
    ['a reload', ({ a }) => a.reload()],
    [
      'a sleep of the laptop, while a bot has the seat',
      ({ a, instructor, runToFact }) =>
        goOffline(a, async () => {
          await expect.poll(() => instructor.lobby.here).toBe(0)
          await runToFact('seat-changed', ({ node, playedBy }) => node === 'A' && playedBy === 'bot')
          a.sleep(600_000)
        }),
    ],
  ])('retains an action across %s, and performs it once on resuming', async (_name, interrupt) => {
    const story = await pauseNode()
    const { a } = story
    await pressElection(a)
    await a.press('y')
    await story.advance(500)
    await pressElection(a)
    await interrupt(story)
    await a.find('.asleep', 'You pressed: Start an election')
    await pressElection(a)
    const { atMs } = await story.runToFact('resumed')
    await a.find('.toast', /paused for 15\ss\. Only your clock shows it\. You were right\./)
    await a.waitForNone('.asleep')
    expect(story.moves()).toMatchObject([{ action: { kind: 'start-election' }, atMs }])
  })
})
