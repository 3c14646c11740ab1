import { describe, expect, test } from 'vitest'
import { DAY_MS } from '#server/ownership/wall-clock.ts'
import { cueAt, cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts as homeText } from '#text/class-home'
import { texts as common } from '#text/common'
import { texts } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as viewText } from '#text/instructor-view'
import { texts as electionText } from '#text/missions/election'
import { texts as projectorText } from '#text/projector'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as voteText } from '#text/vote'
import { pausedLesson, startGuidedRound } from '../../server/harness/lesson.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass, openPausedRound, pressSpaceFor, setAdvanced, showDrawerSection, withPages } from './steps.ts'

describe('the instructor view after a round', () => {
  let aheadMs = 0
  const site = setUpSite(() => ({ wallMs: () => Date.now() + aheadMs }))
  const VIOLATION = electionText.invariants['quorum-to-lead'].sentence({
    node: 'C',
    term: 1,
    count: 1,
    nodes: 3,
    voters: [],
    majority: 2,
  })

  /** Opens the debrief of a lesson's first round, which had a violation in Plover. */
  async function openDebrief() {
    const created = withPages(site, await pausedLesson(site.url, site.clock))
    await created.endRound()
    return { ...created, view: await created.openView() }
  }

  test("shows a cluster's first violation when it is clicked", async () => {
    const { view } = await openDebrief()
    await view.user.click(await view.find('.cluster-row', /^Plover.*Not safe: \d+ violation/))
    await view.find('.cluster-summary', VIOLATION)
    await view.find('a[href*="/replay/"]', betweenText.openReplay)
  })

  test('leaves the round out of the results, and counts it again from the class home', async () => {
    const { view } = await openDebrief()
    await view.click('button', frameText.doNotCount)
    await view.find('h2', betweenText.uncounted({ round: 1 }))
    await view.find('.preview', projectorText.uncounted)
    await view.click('button', frameText.home)
    await view.find('.past-round', common.rounds.uncounted)
    await view.click('button', frameText.countAgain)
    await view.find('.past-round', /Not safe|1 not safe/)
  })

  test('says why a round could not be left out', async () => {
    const { view } = await openDebrief()
    view.profile.intercept = ({ method }) => (method === 'PUT' ? Promise.reject(new TypeError('Offline')) : undefined)
    await view.click('button', frameText.doNotCount)
    await view.find('.count-round [role="alert"]')
  })

  test('links to the replay of the selected cluster, which lists its violation', async () => {
    const { view } = await openDebrief()
    await view.user.click(await view.find('.cluster-row', /^Plover.*Not safe: \d+ violation/))
    await view.user.click(await view.find('a[href*="/replay/"]', betweenText.openReplay))
    const replay = view.profile.tabs[1]!
    const row = await replay.find('.replay-row[data-tone="harm"]')
    await replay.user.click(row)
    await replay.find('.replay-account [data-part="harm"]', VIOLATION)
  })

  test('has the results after a restart, briefs the class again, and closes it', async () => {
    const { view } = await openPausedRound(site, 1)
    for (const name of [viewText.bar.end, viewText.bar.confirmEnd]) await view.click('button', name)
    await view.waitForText(betweenText.debriefTitle({ round: 1 }))
    await setAdvanced(view)
    await site.restart()
    await view.reload()
    await view.findByRole('rowheader', { name: /Heron/ })
    const { href } = await view.findControl<HTMLAnchorElement>('link', texts.debrief.replayOf({ cluster: 'Heron' }))
    expect((await fetch(href.replace('/replay/', '/api/recordings/'))).status).toBe(200)
    await showDrawerSection(view, 'round')
    await view.click('button', lessonPlanText.next.brief)
    await view.find('.frame-next', lessonPlanText.next.start)
    await view.click('button', frameText.home)
    await view.find('.past-lessons')
    await view.user.click(await view.find('.topbar .menu > button'))
    for (const name of [texts.bar.close, texts.bar.reallyClose]) await view.click('button', name)
    await view.waitForText(texts.link.over)
  })

  describe('the class home', () => {
    test('follows the last step, and starts a lesson whose rounds have one number everywhere', async () => {
      const { view, instructor, command, openProjector } = await openDebrief()
      await command({ kind: 'session-go', ...cuePositionsOf(missionLesson('election')).at(-1)! })
      await pressSpaceFor(view, lessonPlanText.next.end)
      await view.find('.past-incident summary', 'Plover')
      const projector = await openProjector()
      instructor.clearReceived()
      await pressSpaceFor(view, homeText.start)
      const { running } = await instructor.first('session', update => update.running !== null)
      await startGuidedRound(instructor, running!.plan)
      await view.find('.frame-step b', frameText.phases.round({ n: 2 }))
      await projector.waitForText(projectorText.roundTitle({ n: 2 }))
    })

    test('can be visited during a lesson, which ends early only after a confirmation', async () => {
      const { view } = await openDebrief()
      await view.click('button', frameText.home)
      await pressSpaceFor(view, homeText.backToLesson)
      await view.waitForText(betweenText.debriefTitle({ round: 1 }))
      await view.click('button', frameText.end.label)
      await view.click('button', frameText.end.label, 'dialog')
      await view.click('button', homeText.single)
      await view.findByRole('radio', { name: new RegExp(texts.activities.single[0]), checked: true })
    })

    test('offers to ask a question between lessons', async () => {
      const { view, command } = await openDebrief()
      await command({ kind: 'session', plan: null })
      await view.find('.past-lessons')
      await view.click('button', voteText.key)
      await view.find('[data-dialog="poll"] form')
    })

    test('offers to set homework after a lesson with a practice round and a challenge', async () => {
      const { command, endRound, join, openView } = await openClass(site)
      const [student, view] = [await join(), await openView()]
      const positions = cuePositionsOf(firstLesson)
      await command({ kind: 'session', plan: firstLesson })
      // A practice round has no number.
      const practice = positions.find(at => cueAt(firstLesson, at)?.kind === 'round')!
      await command({ kind: 'session-go', ...practice }, { kind: 'start', chaos: true })
      await endRound()
      await view.find('.frame-step b', frameText.phases.round({ n: 1 }))
      const challenge = positions.find(at => cueAt(firstLesson, at)?.kind === 'challenge')!
      await command({ kind: 'session-go', ...challenge })
      await pressSpaceFor(view, lessonPlanText.next.closeChallenge)
      await view.find('.frame-next', lessonPlanText.cues.mistakes)
      await command({ kind: 'session-go', ...positions.at(-1)! })
      await student.find('.shown-words')
      await pressSpaceFor(view, lessonPlanText.next.end)
      await view.find('.home-work a', homeText.setHomework)
      await student.waitForNone('.shown-words')
    })
  })

  describe('a day after a lesson that nobody ended', () => {
    async function openFromStartPage() {
      const { instructor, openView } = withPages(site, await pausedLesson(site.url, site.clock))
      const view = await openView()
      await view.find('.frame-next')
      await view.goto('/')
      aheadMs += DAY_MS
      await view.click('link', 'Distributed systems')
      return { view, instructor }
    }

    test("shows yesterday's violation with the second click", async () => {
      const { view } = await openFromStartPage()
      await view.click('link', homeText.replayOf({ round: 1 }))
      await view.profile.tabs[1]!.find('.lanes-mark.is-violation')
      await view.profile.tabs[1]!.waitForText('Plover')
    })

    test('starts the next lesson with the second click, where students join', async () => {
      const { view, instructor } = await openFromStartPage()
      await view.click('button', homeText.start)
      await view.find('.join-code')
      await expect.poll(() => instructor.all('session').at(-1)?.running?.plan.mission.missionId).toBe('lease')
    })
  })
})
