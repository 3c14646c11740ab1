import { describe, expect, test } from 'vitest'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { withFaultsInAllRounds } from '../../helpers/lesson-faults.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts as controlText } from '#text/lesson-controls'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as viewText } from '#text/instructor-view'
import { texts as missionText } from '#text/missions/quorum-store'
import { texts as voteText } from '#text/vote'
import { factsOf, startRound, until } from '../../server/harness/classroom.ts'
import { startGuidedRound } from '../../server/harness/lesson.ts'
import { setUpSite } from '../harness/site.ts'
import { advanceUntilShown, openClass, openPausedRound, pressSpaceFor } from './steps.ts'

const { opening, partition } = missionText.lesson.cues
const { poll } = controlText
const ONE_MISSED = voteText.askMissed({ count: 1 })
const ONE_WAITING = voteText.askWaiting({ count: 1 })

describe('a question that the instructor missed', { tags: 'slow' }, () => {
  const site = setUpSite()

  /** Opens a single round at the moment when its opening question is due. */
  async function openDueQuestion() {
    const round = await openPausedRound(site, 1, 'quorum-store', true)
    await round.command({ kind: 'resume' })
    await advanceUntilShown(site, round.view, '.frame-prompt', opening.question)
    return round
  }

  /** Plays a lesson's first round until its partition is over. */
  async function missLessonVote({ isOneScreen = false } = {}) {
    const created = await openClass(site, 1)
    const { instructor, command } = created
    await command({ kind: 'session', plan: firstLesson })
    await startGuidedRound(instructor, firstLesson, true)
    await command({ kind: 'speed', speed: 4 })
    const view = await created.openView()
    await view.find('.stage-label')
    if (isOneScreen) await view.press('w')
    await site.clock.advanceUntil('the end of the partition', () =>
      factsOf(instructor, 0).some(fact => fact.kind === 'fault-ended' && fact.type === 'partition'),
    )
    return { ...created, view }
  }

  test('can be asked later in a single round', async () => {
    const { view, instructor, students } = await openDueQuestion()
    await advanceUntilShown(site, view, '.topbar button', ONE_MISSED)
    await view.find('.frame-next', viewText.bar.pause)
    for (const name of [ONE_MISSED, poll.send]) await view.click('button', name)
    await students[0]!.first('question', ({ question }) => question?.text === opening.question)
    await pressSpaceFor(view, lessonPlanText.next.votes, lessonPlanText.next.answer, viewText.bar.resume)
    await until('the round to resume', () => !instructor.lobby.paused)
    await view.waitForNone('.round-vote')
    expect(view.texts('.topbar button')).toContain(voteText.key)
  })

  test('waits under Ask while a cluster is projected, on every page, and leaves the bottom bar', async () => {
    const { view, openView } = await openDueQuestion()
    await view.find('.frame-bottom button', poll.button)
    const lectern = await openView()
    await lectern.click('button', viewText.projection.start)
    await view.waitForNone('.frame-bottom button', poll.button)
    await advanceUntilShown(site, view, '.topbar button', ONE_WAITING)
    expect(view.all('.frame-bottom button', poll.button)).toEqual([])
  })

  test("waits under Ask if only the instructor injects a lesson's faults", async () => {
    const { instructor, command, openView } = await openClass(site, 1)
    const plan = withFaultsInAllRounds(firstLesson, 'none')
    await command({ kind: 'session', plan })
    await startGuidedRound(instructor, plan, true)
    await command({ kind: 'speed', speed: 4 })
    const view = await openView()
    await advanceUntilShown(site, view, '.topbar button', ONE_WAITING)
    expect(view.all('.frame-bottom button', poll.button)).toEqual([])
  })

  test('does not exist for the trial student, whose round leads to the replay or the next round', async () => {
    const { instructor, joinAsTrial, openView, endRound } = await openClass(site)
    await joinAsTrial()
    await startRound(instructor, 5, true, { mission: 'quorum-store', level: 'L2' })
    const view = await openView()
    await view.find('.stage-label')
    await advanceUntilShown(site, view, '.fault-label', 'Partition')
    expect(view.texts('.frame-prompt').join('')).toBe('')
    expect(view.texts('.topbar button')).toContain(voteText.key)
    await endRound()
    await view.find('.frame-next', betweenText.playReplay)
    expect(view.all('.count-round')).toEqual([])
    await view.click('button', lessonPlanText.next.round)
    await view.find('.frame-next', lessonPlanText.next.start)
  })

  test('is not offered again if it was skipped', async () => {
    const { view, endRound } = await openDueQuestion()
    await view.click('button', lessonPlanText.next.skipVote)
    await endRound()
    await view.find('.between-rounds')
    expect(view.all('.topbar button', ONE_MISSED)).toEqual([])
  })

  test('is due again in the next round if it was skipped', async () => {
    const { view, instructor, endRound } = await openDueQuestion()
    await view.click('button', lessonPlanText.next.skipVote)
    await endRound()
    await view.find('.between-rounds')
    await startRound(instructor, 5, true, { mission: 'quorum-store', level: 'L2' })
    await advanceUntilShown(site, view, '.frame-bottom button', poll.button)
    await view.find('.frame-prompt', opening.question)
  })

  test('is not claimed by a tab that was opened after its moment', async () => {
    const { view, openView } = await openDueQuestion()
    await advanceUntilShown(site, view, '.topbar button', ONE_MISSED)
    const second = await openView()
    await second.find('.stage-label')
    await second.advance(1_000)
    expect(second.texts('.topbar button')).toContain(voteText.key)
  })

  test("is offered while a lesson's round is paused", async () => {
    const { view, command, students } = await missLessonVote()
    await command({ kind: 'pause' })
    await view.click('button', ONE_WAITING)
    await view.click('button', poll.send)
    await students[0]!.first('question', ({ question }) => question?.text === partition.question)
  })

  test('is offered after a round in one-screen mode, which has no top bar', async () => {
    const { view, endRound } = await missLessonVote({ isOneScreen: true })
    await advanceUntilShown(site, view, '.one-screen > footer', poll.button)
    await endRound()
    await view.waitForNone('.one-screen > footer', poll.button)
    await view.press('w')
    await view.click('button', ONE_MISSED)
    await view.find('option', poll.missed({ question: partition.question }))
  })

  test("can be asked once in a lesson's debrief, also after a reload", async () => {
    const { view, students, endRound } = await missLessonVote()
    await advanceUntilShown(site, view, '.frame-bottom button', poll.button)
    await endRound()
    await view.reload()
    for (const name of [ONE_MISSED, poll.sendAfter]) await view.click('button', name)
    await students[0]!.first('question', ({ question }) => question?.text === partition.question)
    await view.click('button', poll.takeOff, 'dialog')
    await view.waitForNone('.votes-count')
    expect(view.all('.topbar button', ONE_MISSED)).toEqual([])
  })
})
