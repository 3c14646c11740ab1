import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts as faultText } from '#text/faults'
import { texts } from '#text/instructor'
import { texts as viewText } from '#text/instructor-view'
import { texts as controlText } from '#text/lesson-controls'
import { texts as studentText } from '#text/students'
import { texts as electionText } from '#text/missions/election'
import { texts as heartbeatText } from '#text/missions/heartbeat'
import { texts as resultText } from '#text/results'
import { texts as errorText } from '#text/server-errors'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as voteText } from '#text/vote'
import { startedFaults } from '../../server/harness/chaos.ts'
import { expectOk, factsOf, joinAt, startRound, until } from '../../server/harness/classroom.ts'
import { leadWithoutMajority, startLargeClass } from '../../server/harness/large-class.ts'
import { startGuidedRound } from '../../server/harness/lesson.ts'
import { setUpSite } from '../harness/site.ts'
import { advanceUntilShown, heal, openClass, openPausedRound, pressSpaceFor, showSection } from './steps.ts'

const { attention, bar } = viewText

describe('the instructor view during a round', () => {
  const site = setUpSite()

  test.each([
    ['election', attention.correctBots],
    ['byzantine', attention.loyalBots],
  ])('says in %s what to expect of the bots, until a second student joins', async (mission, sentence) => {
    const { view, code } = await openPausedRound(site, 1, mission)
    await view.find('.round-headline p', sentence)
    await joinAt(site.url, code, { role: 'student', name: 'Late' })
    await view.waitForNone('.round-headline p', sentence)
  })

  test('names who is away and who waits for a seat', async () => {
    const { view, code, students } = await openPausedRound(site, 5)
    await students[0]!.leave()
    await joinAt(site.url, code, { role: 'student', name: 'Late' })
    await view.find('.cluster-row', viewText.clusters.away({ count: 1 }))
    await expect
      .poll(() => view.texts('.missing-students p'))
      .toEqual([attention.awayWho({ students: 'Student 1' }), attention.waitingWho({ students: 'Late' })])
  })

  test('takes a healed partition off the list while paused', async () => {
    const { view } = await openPausedRound(site, 6)
    await view.user.click(await view.find('.quick-fault', faultText.types.partition.title))
    await view.find('.cluster-row .mini-partition')
    await heal(view, faultText.types.partition.title)
    await view.waitForNone('.cluster-row .mini-partition')
  })

  test('says what to do while the server cannot keep up, and no longer', async () => {
    const { instructor, openView } = await openClass(site, 3)
    await startRound(instructor, 3, false, { level: 'L2' })
    const view = await openView()
    for (let stall = 0; stall < 5; stall++) await site.clock.tick(3_000)
    await view.find('.round-headline', attention.overloadedAdvice)
    await site.clock.advance(11_000)
    await expect.poll(() => view.texts('.round-headline h2')).not.toContain(attention.overloaded)
  })

  describe('with nine clusters', () => {
    /** The fourth and the last cluster have a violation, and a student of the eighth is away. */
    async function openTroubledRound() {
      const { instructor, students, openView } = await openClass(site, 27)
      await startRound(instructor, 3, false, { level: 'L2' })
      const view = await openView()
      for (const index of [3, 8]) await leadWithoutMajority(students[index]!)
      await students[7]!.leave()
      await site.clock.advance(1_000)
      await view.find('.cluster-next', viewText.clusters.nextViolated({ count: 2 }))
      return { view, names: [...instructor.lobby.clusters].map(({ name }) => name) }
    }

    test('keeps every row in its place', async () => {
      const { view, names } = await openTroubledRound()
      expect(view.texts('.cluster-row > :first-child > b')).toEqual(names)
    })

    test.each([
      ['have a violation', viewText.clusters.nextViolated({ count: 2 }), [3, 8, 3]],
      ['need help', viewText.clusters.nextInNeed({ count: 1 }), [7]],
    ])('goes through those that %s', async (_, label, clusters) => {
      const { view, names } = await openTroubledRound()
      for (const cluster of clusters) {
        await view.user.click(await view.find('.cluster-next', label))
        await view.find('.cluster-row[aria-pressed="true"]', names[cluster])
      }
    })
  })

  test('finds students by name or cluster, and sets the idle timeout', async () => {
    const { view, code, instructor } = await openPausedRound(site, 5)
    await joinAt(site.url, code, { role: 'student', name: 'Zoë' })
    await view.press('r')
    const search = await view.find('input[type="search"]')
    await view.fill(search, 'zoe')
    await expect.poll(() => view.texts('.student-rows b')).toEqual(['Zoë'])
    await view.fill(search, 'hero')
    expect(view.texts('.student-rows b')).toHaveLength(5)
    await view.click('radio', studentText.live.standIn.after({ seconds: 60 }))
    await expect.poll(() => instructor.lobby.standInAfterS).toBe(60)
  })

  test('renames a student at their node', async () => {
    const { view } = await openPausedRound(site, 2)
    await view.user.click(await view.find('[data-node="B"]'))
    await view.click('menuitem', viewText.menu.seat({ name: 'Student 2' }))
    await view.fill(studentText.live.name({ name: 'Student 2' }), 'Calm Badger')
    await view.press('{Enter}')
    await view.find('.stage-label', 'Calm Badger')
  })

  test('cycles through the clusters with N and P, and selects one by its number', async () => {
    const { view } = await openPausedRound(site, 6)
    for (const [key, name] of [
      ['n', 'Plover'],
      ['n', 'Heron'],
      ['p', 'Plover'],
      ['1', 'Heron'],
    ] as const) {
      await view.press(key)
      await view.find('.cluster-row[aria-pressed="true"]', name)
    }
  })

  test("shows a node's own screen in place of the stage, from its menu or with E", async () => {
    const { view } = await openPausedRound(site, 2)
    await view.user.click(await view.find('[data-node="C"]'))
    await view.click('menuitem', viewText.eyes.as({ node: 'C' }))
    await view.waitForText(viewText.eyes.title({ node: 'C', cluster: 'Heron' }))
    await view.find('.eyes-screen[inert] .decision-card')
    await view.find('.eyes-screen .play-board > .sr-only', ' C.')
    expect(view.all('.stage-twin')).toEqual([])
    await view.press('{Escape}')
    await view.find('.stage-twin')
    await view.press('e')
    await view.waitForText(viewText.eyes.title({ node: 'A', cluster: 'Heron' }))
    await view.press('e')
    await view.find('.stage-twin')
  })

  test('steps, resumes and changes speed, by button and by keyboard', async () => {
    const { view, instructor } = await openPausedRound(site, 1)
    const time = () => view.texts('.stage-clock').join()
    await showSection(view, 'faults')
    for (const step of [() => view.click('button', bar.step), () => view.press('s')]) {
      const before = time()
      await step()
      await expect.poll(time).not.toBe(before)
    }
    await view.press(' ')
    await until('the round to run', () => !instructor.lobby.paused)
    for (const name of [bar.speed({ times: 4 }), '2×']) await view.click('button', name)
    await view.findControl('button', bar.speed({ times: 2 }))
    await view.click('button', bar.pause)
    await view.waitForText(viewText.stage.paused)
  })

  test('shows the time at which the recording ends, if opened during a pause at speed 4', async () => {
    const { instructor, command, openView } = await openClass(site, 1)
    await startRound(instructor, 5, false, { level: 'L2' })
    await site.clock.advance(2_400)
    await command({ kind: 'pause' })
    const view = await openView()
    await view.waitForText(viewText.stage.paused)
    await view.advance(1_000)
    const displayed = view.texts('.stage-clock')
    await command({ kind: 'end' })
    const ended = await until('the end', () => factsOf(instructor, 0).find(({ kind }) => kind === 'ended'))
    expect(displayed).toEqual([formatClock(ended.atMs, 'm:ss')])
  })

  test('lists liveness properties apart from the invariants', async () => {
    const { view } = await openPausedRound(site, 1, 'heartbeat')
    const rowsOf = (name: string) => [...view.getByRole('group', { name }).querySelectorAll('[data-invariant]')]
    expect(rowsOf(viewText.safety.liveness).map(row => row.textContent)).toEqual([
      expect.stringContaining(heartbeatText.invariants['strong-completeness'].name),
      expect.stringContaining(heartbeatText.invariants['accuracy-returns'].name),
    ])
    expect(rowsOf(viewText.safety.invariants)).toHaveLength(Object.keys(heartbeatText.invariants).length - 2)
  })

  test('announces a violation, and shows its cluster only when the instructor selects it', async () => {
    const { view, students, command } = await openPausedRound(site, 6)
    const { name: invariant, sentence } = electionText.invariants['quorum-to-lead']
    await view.find('.safety-verdict', resultText.verdicts['not-tested'])
    await command({ kind: 'resume' })
    await leadWithoutMajority(students[5]!)
    await site.clock.advance(1_000)
    await view.find('h2', attention.violated({ cluster: 'Plover', invariant }))
    await view.advance(1_000)
    await view.waitForText(attention.selectToSee({ cluster: 'Plover' }))
    await view.user.click(await view.find('.cluster-row', 'Plover'))
    await view.find('.live-incident', sentence({ node: 'C', term: 1, count: 1, nodes: 5, voters: [], majority: 3 }))
    await view.find('[data-invariant="quorum-to-lead"] .invariant-status-broken')
    await view.findControl('button', new RegExp(`^Plover.*${resultText.verdicts.violated}`))
  })

  test('offers a newer incident, and shows it only when asked', async () => {
    const { view, students, command } = await openPausedRound(site, 2)
    await command({ kind: 'resume' })
    await leadWithoutMajority(students[0]!)
    await advanceUntilShown(site, view, '.live-incident', 'Node A')
    await leadWithoutMajority(students[1]!)
    await advanceUntilShown(site, view, '.newest-incident', 'Node B')
    expect((await view.find('.live-incident [data-part=decision]')).textContent).toContain('Node A')
    await view.user.click(await view.find('.newest-incident'))
    await view.find('.live-incident [data-part=decision]', 'Node B')
    await view.waitForNone('.newest-incident')
  })

  test('offers Ask, and leaves the vote to the bottom bar', async () => {
    const { view } = await openPausedRound(site, 1)
    await view.findControl('button', new RegExp(bar.resume))
    for (const name of [voteText.key, controlText.poll.send]) await view.click('button', name)
    await view.waitForNone('dialog')
    await view.find('.frame-next', lessonPlanText.next.votes)
  })

  describe('as time passes', { tags: 'slow' }, () => {
    test('only pauses with Space while a question is due, which waits under Ask', async () => {
      const { view, instructor, command } = await openPausedRound(site, 5, 'quorum-store', true)
      await command({ kind: 'resume' })
      await advanceUntilShown(site, view, '.frame-bottom button', controlText.poll.button)
      // The page's clock runs a little ahead of the instant at which the server pauses.
      await site.clock.advance(2_000)
      await pressSpaceFor(view, bar.pause)
      await until('the pause', () => instructor.lobby.paused)
      await view.find('.frame-next', bar.resume)
      await view.find('.topbar button', voteText.askWaiting({ count: 1 }))
      expect(view.all('.round-vote')).toEqual([])
    })

    test('asks a question that is due with a clicker, and then closes the vote and resumes with Space', async () => {
      const { view, instructor, students, command } = await openPausedRound(site, 5, 'quorum-store', true)
      await command({ kind: 'resume' })
      await advanceUntilShown(site, view, '.frame-bottom button', controlText.poll.button)
      await view.press('{PageDown}')
      await students[0]!.first('question', ({ question }) => question?.open === true)
      await until('the pause', () => instructor.lobby.paused)
      await pressSpaceFor(view, lessonPlanText.next.votes, lessonPlanText.next.answer, bar.resume)
      await view.waitForNone('.round-vote')
      await pressSpaceFor(view, bar.pause)
      await view.waitForText(viewText.stage.paused)
      expect(view.all('.round-vote')).toEqual([])
    })

    test("still calls for the lesson's vote after faults were healed", async () => {
      const { instructor, command, openView } = await openClass(site, 1)
      await command({ kind: 'session', plan: firstLesson })
      await startGuidedRound(instructor, firstLesson, true)
      await command({ kind: 'speed', speed: 4 }, { kind: 'pause' })
      const view = await openView()
      await view.user.click(await view.find('.quick-fault', faultText.types.loss.title))
      await heal(view, faultText.types.loss.title)
      await command({ kind: 'resume' })
      await site.clock.advanceUntil('the partition', () =>
        startedFaults(instructor).some(({ type }) => type === 'partition'),
      )
      await command({ kind: 'pause' })
      await heal(view, faultText.types.partition.title)
      await view.waitForText(viewText.faults.nextPreset({ fault: '', timing: '' }).trim())
      await command({ kind: 'resume' })
      await advanceUntilShown(site, view, '.frame-bottom button', controlText.poll.button)
    })

    test('names the leaderless, idle and split-brain clusters of eight in order, until they recover', async () => {
      // All students are idle in the third cluster, and two in the sixth.
      const { code, secret, instructor, students, setBots } = await startLargeClass(site.url, [
        [],
        [],
        [0, 1, 2, 3, 4],
        [],
        [],
        [1, 3],
      ])
      await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
      const view = await site.visit(`/instructor#${code}.${secret}`)
      const nameOf = (cluster: number): string => instructor.lobby.clusters[cluster]!.name
      const reachHeadline = (text: string) => advanceUntilShown(site, view, '.round-headline', text)
      await view.find('.stage-label')
      await reachHeadline(attention.idle({ cluster: nameOf(5), count: 2 }))
      const isolateLeader = { type: 'partition', params: { side: ['leader'] }, durationMs: null, seed: 1 }
      await expectOk(instructor.command({ kind: 'fault', cluster: 0, ...isolateLeader }))
      await reachHeadline(attention.leaders({ cluster: nameOf(0), count: 2 }))
      await view.find('.cluster-row', viewText.clusters.leaders({ count: 2 }))
      await view.find('.round-headline h2', new RegExp(attention.stuck({ cluster: nameOf(2), seconds: '\\d+' })))

      await view.user.click(await view.find('.cluster-row', viewText.clusters.idle({ count: 2 })))
      await expect.poll(() => view.all('.stage-label.is-idle')).toHaveLength(2)
      await view.press('r')
      await view.find('.student-rows li', studentText.presence.idle)
      await view.press('{Escape}')
      await setBots([...students[2]!, ...students[5]!], true)
      await expectOk(instructor.command({ kind: 'halt', cluster: null }))
      await reachHeadline(attention.nobody)
      await expectOk(instructor.command({ kind: 'pause' }))
    })

    test('reports an outage, reconnects by itself, and resumes without the students', async () => {
      const { view, command } = await openPausedRound(site, 1)
      await view.user.click(await view.find('.quick-fault', faultText.types.loss.title))
      await view.find('.fault-label')
      await command({ kind: 'resume' })
      await site.restart(async () => {
        await view.find('[role="alert"]', texts.link.lost)
        await view.find('.stage-clock')
      })
      await view.find('.stage-head', errorText['waiting-for-students'])
      await view.waitForNone('[role="alert"]', texts.link.lost)
      await view.find('.fault-label', faultText.types.loss.title)
      await view.click('button', bar.resume)
      await view.findControl('button', bar.pause)
    })
  })
})
