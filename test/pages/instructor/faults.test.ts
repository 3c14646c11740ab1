import { describe, expect, test } from 'vitest'
import { texts as commonText } from '#text/common'
import { texts as effectText } from '#text/fault-effects'
import { texts as faultText } from '#text/faults'
import { texts as listText } from '#text/fault-list'
import { texts } from '#text/instructor'
import { texts as viewText } from '#text/instructor-view'
import { texts as refusalText } from '#text/refusals'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { planFragmentOf } from '../../client/model/faults/plan-link.ts'
import { advanceToSimTime, endedFaultIds, makePlan, partitionStep, startedFaults } from '../../server/harness/chaos.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { advanceUntilShown, heal, openClass, openFault, openPausedRound, showSection } from './steps.ts'

const { partition, loss, latency, crash, duplicate } = faultText.types
const ALL = [...'ABCDE']
const activeIn = (cluster: string, count: number): string => viewText.faults.active({ cluster, count })

describe('injecting faults', () => {
  const site = setUpSite()

  async function openFaults(studentCount = 0) {
    const round = await openPausedRound(site, studentCount)
    await showSection(round.view, 'faults')
    return round
  }

  test('starts each of the four faults in all clusters with one click, and heals it in all with one', async () => {
    const { view, instructor } = await openPausedRound(site, 6)
    const titles = [partition, loss, latency, crash].map(({ title }) => title)
    for (const title of titles) await view.user.click(await view.find('.quick-fault', title))
    await view.find('.cluster-row .mini-partition')
    for (const title of titles) await heal(view, title)
    await view.waitForText(viewText.stage.healed({ count: 2 }))
    for (const cluster of [0, 1]) {
      await expect.poll(() => endedFaultIds(instructor, cluster)).toHaveLength(4)
      expect(startedFaults(instructor, cluster)).toMatchObject([
        { type: 'partition' },
        { type: 'loss', params: { from: ALL, to: ALL } },
        { type: 'latency' },
        { type: 'crash' },
      ])
    }
  })

  test('gives the visible duration to the faults of the network, and not to a crash', async () => {
    const { view, instructor } = await openPausedRound(site)
    await view.select(viewText.faults.networkLasts, '120000')
    for (const { title } of [partition, loss, latency, crash])
      await view.user.click(await view.find('.quick-fault', title))
    await expect
      .poll(() => startedFaults(instructor).map(({ atMs, endsAtMs }) => endsAtMs! - atMs))
      .toEqual([120_000, 120_000, 120_000, 30_000])
  })

  test('lists what a fault did, and still does long after Heal all', async () => {
    const { view, command } = await openPausedRound(site)
    await view.user.click(await view.find('.quick-fault', partition.title))
    await view.find('.fault-effects', effectText.noMessages)
    await command({ kind: 'resume' })
    await advanceUntilShown(site, view, '.fault-effects', ' dropped.')
    await view.click('button', viewText.faults.healAll)
    await advanceUntilShown(site, view, `[aria-label="${viewText.safety.earlierFaults}"]`, ' dropped.')
  })

  test('says that a planned partition waits for the held one, also once it is overdue', async () => {
    const { view, instructor, command } = await openPausedRound(site, 0, 'election', makePlan([partitionStep(5_000)]))
    await view.select(viewText.faults.networkLasts, viewText.faults.untilHealed)
    await view.user.click(await view.find('.quick-fault', partition.title))
    await view.find('.fault-label')
    await command({ kind: 'resume' })
    await advanceToSimTime(site, instructor, 10_000)
    await command({ kind: 'pause' })
    await view.find('.stage-clock', /^0:1\d$/)
    await view.find('.next-fault', viewText.faults.afterThisOne)
  })

  test('says that a button will extend its running fault, and counts down to the new end', async () => {
    const { view } = await openPausedRound(site)
    await view.user.click(await view.find('.quick-fault', partition.title))
    await view.user.click(await view.find('.quick-fault', viewText.faults.quick.extend({ ms: 60_000 })))
    await view.find('.fault-label', '2:00')
    expect(view.all('.fault-label')).toHaveLength(1)
  })

  test("starts a delay with the form's jitter, without asking for a distribution", async () => {
    const { view, instructor } = await openFaults()
    await openFault(view, 'latency')
    expect(view.all('.palette-form .slider')).toHaveLength(3)
    await view.click('button', viewText.faults.start)
    await expect
      .poll(() => startedFaults(instructor))
      .toMatchObject([{ params: { shape: 'log-normal', correlation: 0 } }])
  })

  test('crashes a node that is still running with each click', async () => {
    const { view, instructor } = await openPausedRound(site)
    await showSection(view, 'faults')
    for (let count = 1; count <= ALL.length; count++) {
      await view.user.click(await view.find('.quick-fault', crash.title))
      await view.waitForText(activeIn('Heron', count))
    }
    await expect
      .poll(() => new Set(startedFaults(instructor, 0).map(({ params }) => params)))
      .toEqual(new Set(ALL.map(node => ({ nodes: [node] }))))
  })

  test("starts a fault from its form and one from a node's menu, and heals each alone", async () => {
    const { view } = await openFaults()
    await view.select(viewText.faults.networkLasts, viewText.faults.untilHealed)
    await openFault(view, 'loss')
    await view.click('button', viewText.faults.start)
    await view.find('.fault-chip', viewText.faults.untilHealed)
    await view.find('.fault-label', loss.title)
    await view.user.click(await view.find('[data-node="C"]'))
    await view.click('menuitem', new RegExp(`^${viewText.menu.crash}`))
    await view.find('.stage-twin li', new RegExp(`^C, .*${commonText.stage.states.crashed}`))
    await view.waitForText(activeIn('Heron', 2))
    await heal(view, loss.title)
    await view.waitForNone('.fault-label', loss.title)
    await view.waitForText(activeIn('Heron', 1))
    await heal(view, crash.title)
    await view.waitForText(activeIn('Heron', 0))
  })

  test('starts a preset on the random nodes that its preview named', async () => {
    const { view } = await openFaults()
    await openFault(view, 'crash')
    await view.user.hover(await view.find('.preset', crash.presets.leader))
    await view.find('.fault-preview b', new RegExp(crash.sentence({ nodes: ['[A-E]'] })))
    await view.waitForText(crash.compositionHelp)
    const minority = await view.find('.preset', crash.presets.minority)
    await view.user.hover(minority)
    const sentence = new RegExp(crash.sentence({ nodes: ['(.)', '(.)'] }))
    const nodes = sentence.exec((await view.find('.fault-preview b', sentence)).textContent)!.slice(1)
    await view.user.click(minority)
    await view.find('.fault-chip', nodes.join(' '))
  })

  test('crashes the clicked node, and its counterpart in a cluster with fewer students', async () => {
    const { view, instructor, command } = await openPausedRound(site, 7)
    for (const [cluster, node] of ['A', 'E'].entries())
      await command({ kind: 'fault', cluster, type: 'partition', params: { side: [node] }, durationMs: null })
    await view.user.click(await view.find('.cluster-row', 'Plover'))
    await view.user.click(await view.find('[data-node="E"]'))
    await view.click('menuitem', new RegExp(`^${viewText.menu.crash}`))
    await expect.poll(() => [0, 1].map(cluster => startedFaults(instructor, cluster)[1]?.nodes)).toEqual([['A'], ['E']])
  })

  test('restarts a node by a short crash', async () => {
    const { view, instructor } = await openFaults()
    await openFault(view, 'crash')
    await view.user.click(await view.find('.preset', crash.presets.short))
    await expect.poll(() => startedFaults(instructor).map(({ atMs, endsAtMs }) => endsAtMs! - atMs)).toEqual([1_000])
  })

  test('shows and heals a planned fault that no menu offers', async () => {
    const plan = makePlan([partitionStep(0, { type: 'ring', params: {} })])
    const { view } = await openPausedRound(site, 0, 'election', plan)
    await showSection(view, 'faults')
    const { title } = faultText.types.ring
    await view.find('.fault-chip', title)
    await heal(view, title)
    await view.waitForText(activeIn('Heron', 0))
    await view.click('button', viewText.faults.more)
    expect((await view.find('.more-faults')).textContent).not.toContain(title)
  })

  test('applies a fault to the selected cluster or to all, as its form says', async () => {
    const { view, instructor } = await openFaults(6)
    const all = viewText.faults.allOf({ count: 2 })
    await view.select(viewText.faults.addTo, 'selected')
    await openFault(view, 'duplicate')
    await view.waitForText(viewText.faults.appliesTo({ where: 'Heron' }))
    await view.click('button', duplicate.presets.everywhere)
    await view.waitForText(activeIn('Heron', 1))
    await openFault(view, 'crash')
    await view.select(viewText.faults.addTo, 'all')
    await view.waitForText(viewText.faults.appliesTo({ where: all }))
    await view.click('button', crash.presets.minority)
    await expect
      .poll(() => [0, 1].map(cluster => startedFaults(instructor, cluster).map(({ type }) => type)))
      .toEqual([['duplicate', 'crash'], ['crash']])
  })

  test('starts a bridge from its form, with the node that the instructor chose', async () => {
    const { view, instructor } = await openFaults()
    await openFault(view, 'bridge')
    await view.select(faultText.types.bridge.fields.bridge, 'any-other')
    await view.select(faultText.types.bridge.fields.side, 'leader')
    await view.click('button', viewText.faults.start, '.palette-start')
    await expect
      .poll(() => startedFaults(instructor, 0))
      .toMatchObject([{ type: 'bridge', params: { bridge: expect.stringMatching(/^[B-E]$/), side: ['A'] } }])
  })

  test('crashes the bank in Retries, and another node while the bank is down', async () => {
    const { view, instructor } = await openPausedRound(site, 0, 'exactly-once')
    for (const target of ['bank', 'node'])
      await view.user.click(await view.find('.quick-fault', viewText.faults.quick.crash({ target, ms: 30_000 })))
    await expect.poll(() => new Set(startedFaults(instructor, 0).flatMap(({ nodes }) => nodes)).size).toBe(2)
  })

  test('disables clock faults, with a reason, in a mission that does not allow them', { tags: 'slow' }, async () => {
    const { view } = await openFaults()
    for (const type of ['clock-bump', 'clock-drift']) {
      await openFault(view, type)
      await view.find('.fault-preview', refusalText.reasons['bent-clocks'])
      for (const selector of ['.preset', '.palette-start .button'])
        await view.user.click(await view.find(`${selector}[aria-disabled="true"]`))
      await view.press('{Escape}')
    }
    // Another fault is the only active one, so the earlier ones never started.
    await view.user.click(await view.find('.quick-fault', crash.title))
    await view.find('.fault-chip', crash.title)
    await view.waitForText(activeIn('Heron', 1))
  })

  describe('a fault plan', { tags: 'slow' }, () => {
    const expectCount = (view: Tab, selector: string, count: number) =>
      expect.poll(() => view.all(selector).length).toBe(count)

    test('lists its coming faults, and one that is cancelled stays so after a reload', async () => {
      const { view } = await openPausedRound(site, 0, 'heartbeat', true)
      await view.find('.coming-faults summary', viewText.coming.title({ count: 4 }))
      await view.user.click(await view.find('.coming-faults li button'))
      await expectCount(view, '.coming-faults li', 3)
      await view.reload()
      await expectCount(view, '.coming-faults li', 3)
    })

    test('opens from a link of version 1.1', async () => {
      const plan = makePlan([partitionStep(0, { type: 'ring', params: {} })])
      const { title } = plan
      const other = await site.visit(`/instructor${planFragmentOf(plan)}`)
      await other.waitForText(texts.plans.comesAlong({ title }))
      expect(other.url.hash).toBe('')
      await other.click('radio', /^No/)
      await other.click('button', texts.open.button)
      await other.click('button', texts.setup.useLink({ title }))
      await other.find('.faults-choice', title)
      await (await site.visit('/instructor#plan=AAAA')).waitForText(texts.plans.brokenLink)
    })

    test('of random faults is chosen before the round, and runs until it is cancelled', async () => {
      const { openView, instructor, command } = await openClass(site)
      await command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5 })
      const view = await openView()
      await view.click('radio', texts.activities.single[0])
      await view.user.click(await view.find('.faults-choice'))
      await view.user.click(await view.find('.fault-sources button', listText.sources.random.name))
      await instructor.first('plan', ({ plan }) => plan !== null)
      for (const name of [lessonPlanText.next.brief, lessonPlanText.next.start]) await view.click('button', name)
      await showSection(view, 'invariants')
      await expect.poll(() => view.all('.coming-faults li').length).toBeGreaterThan(5)
      await site.clock.advanceUntil('a fault', () => startedFaults(instructor)[0])
      await command({ kind: 'pause' })
      await view.reload()
      await showSection(view, 'invariants')
      await expect.poll(() => view.all('.coming-faults li').length).toBeGreaterThan(2)
      await showSection(view, 'faults')
      await view.click('button', viewText.coming.cancelAll({ where: 'Heron' }))
      await view.waitForText(activeIn('Heron', 0))
      await view.reload()
      await showSection(view, 'invariants')
      await view.find('.fault-effects')
      expect(view.all('.coming-faults')).toEqual([])
    })
  })
})
