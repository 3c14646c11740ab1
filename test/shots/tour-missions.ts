// Tours the student's screens on the solo page, from rounds that were simulated beforehand and are resumed paused.
import type { Page } from 'playwright-core'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { texts as soloText, textsIn as soloTextIn } from '#text/solo'
import { PHONE_VIEWPORT, SHORT_VIEWPORT, TABLET_VIEWPORT } from '../e2e/page-pool.ts'
import { savedSoloRound } from '../e2e/student/resume-solo.ts'
import { openReview, skipCoachButton, waitForCanvas, waitForDebrief } from '../e2e/student/steps.ts'
import type { StudentSetup } from '../shared/review/debrief/students.ts'
import { LARGE_FONT_PHONE, SIDEWAYS_PHONE, STUDENT_SCREENS, unscrolled, UPRIGHT_PHONE } from './layout-problems.ts'
import { playSoloRound, situationsBySecond } from './solo-rounds.ts'
import type { TourContext } from './tour-context.ts'

const ROUND_MS = 120_000
/** A round and its debrief fit these without scrolling. */
const ROOMY_SCREENS = [SHORT_VIEWPORT, TABLET_VIEWPORT, PHONE_VIEWPORT].map(unscrolled)
/** On a phone, a review's captions follow its card and its board, so it scrolls. */
const REVIEW_SCREENS = [unscrolled(SHORT_VIEWPORT), unscrolled(TABLET_VIEWPORT), PHONE_VIEWPORT]
// The pages of `tourMissions` have the size of the shortest screen, so these lists leave it out.
const SMALL_SCREENS = STUDENT_SCREENS.filter(screen => screen !== SIDEWAYS_PHONE)
const ROUND_SCREENS = SMALL_SCREENS.map(screen => (screen === UPRIGHT_PHONE ? unscrolled(screen) : screen))
const NARROWEST = [LARGE_FONT_PHONE]

let restartCount = 0

/**
 * Starts an open solo page anew, with another query and perhaps a saved round. It runs only the page's entry module
 * again, because a reload would spend most of its time on the modules that all missions share.
 */
async function restartSolo(page: Page, start: { search: string; saved?: string }): Promise<void> {
  await page.locator('#app > :not(.not-running)').first().waitFor()
  await page.evaluate(({ search, saved }) => {
    sessionStorage.clear()
    if (saved !== undefined) sessionStorage.setItem('netsplit-practice', saved)
    history.replaceState(null, '', search)
    document.title = ''
  }, start)
  // Vitest would rewrite an `import` in a function.
  await page.evaluate(`import(document.querySelector('script[type=module]').src + '?${++restartCount}').then(() => {})`)
  // The old screen stays until the mission has loaded, and may look like the new one. The title is set with the new.
  await page.evaluate(async () => {
    while (document.title === '') await new Promise(resolve => void setTimeout(resolve, 10))
  })
}

async function showRound(page: Page, mission: Mission, recording: Recording, atMs: number): Promise<void> {
  await restartSolo(page, savedSoloRound(mission, recording, atMs))
  await waitForCanvas(page)
}

/** Shows a moment of a round, and simulates no more of it than that needs. */
function showRoundAt(page: Page, mission: Mission, setup: Pick<StudentSetup, 'seed' | 'level'>, atMs: number) {
  const { recording } = playSoloRound(mission, { ...setup, durationMs: ROUND_MS, endAtMs: atMs + 1_000 })
  return showRound(page, mission, recording, atMs)
}

/** Presses a button without the pointer, which a new screen ignores at first. */
const activate = (page: Page, selector: string): Promise<void> => page.locator(selector).last().dispatchEvent('click')

async function endRound(page: Page, label: string): Promise<void> {
  await activate(page, '.play-menu > button')
  await activate(page, `.play-menu > .menu-items button:has-text("${label}")`)
  await waitForDebrief(page)
}

async function showBriefing(page: Page, { id }: Mission): Promise<void> {
  await restartSolo(page, { search: `?mission=${id}&seed=7` })
  await page.locator('.solo-briefing').waitFor()
}

async function showPractice(page: Page): Promise<void> {
  await activate(page, '.solo-briefing .button-primary')
  await page.locator('.coach-remark').waitFor({ state: 'attached' })
  await waitForCanvas(page)
}

/** Estimates the space that a situation needs on the card, in characters. */
function lengthOf(situation: Situation | undefined): number {
  if (situation === undefined) return 0
  const { facts, rule, options } = situation
  return [facts, rule, ...options.map(({ label, note = '' }) => (label + note).padEnd(20))].join('').length
}

/** Spanish has the longer texts, so it gets every small screen, the fullest card of a round, and all other steps. */
async function tourInSpanish({ capture, captureLayout }: TourContext, page: Page, mission: Mission): Promise<void> {
  const name = `mission-${mission.id}-es`
  await showBriefing(page, mission)
  await captureLayout(`${name}-briefing`, page, NARROWEST)
  await showPractice(page)
  await activate(page, '[data-ready] .decision-option')
  // The right choice plays on until its effect shows.
  await page.locator('.coach-paused').waitFor({ state: 'attached' })
  await captureLayout(`${name}-practice`, page, SMALL_SCREENS)

  const { recording } = playSoloRound(mission, { seed: 7, level: 'L1', durationMs: ROUND_MS, mistakePercent: 10 })
  const fullest = situationsBySecond(mission, recording).reduce((a, b) =>
    lengthOf(b.first) > lengthOf(a.first) ? b : a,
  )
  await showRound(page, mission, recording, fullest.atMs)
  await capture(`${name}-round`, page, false, ROUND_SCREENS)
  await endRound(page, soloTextIn('es').end)
  await capture(`${name}-debrief`, page, false, SMALL_SCREENS)
  for (let number = 2; (await page.locator('.debrief-screen').getAttribute('data-step')) !== 'closing'; number++) {
    await activate(page, '.debrief-buttons .button')
    await captureLayout(`${name}-debrief-${number}`, page, NARROWEST)
  }
}

/** English gets the shortest and the narrowest screen, and those on which nothing may scroll. */
async function tourInEnglish({ captureLayout }: TourContext, page: Page, mission: Mission): Promise<void> {
  const name = `mission-${mission.id}-en`
  await showBriefing(page, mission)
  await showPractice(page)
  await captureLayout(`${name}-practice`, page, NARROWEST)
  await showRoundAt(page, mission, { seed: 1 }, 50_000)
  await captureLayout(`${name}-round`, page, [...NARROWEST, ...ROOMY_SCREENS])
  await endRound(page, soloText.end)
  await captureLayout(`${name}-debrief`, page, [...NARROWEST, ...REVIEW_SCREENS])
}

/** Tours the practice, the round and the debrief of every mission, in both languages. */
export async function tourMissions(tour: TourContext): Promise<void> {
  for (const [language, tourMission] of Object.entries({ es: tourInSpanish, en: tourInEnglish })) {
    const page = await tour.visit(`/solo?mission=quorum-store&lang=${language}`)
    await page.setViewportSize(SIDEWAYS_PHONE)
    for (const mission of Object.values(missions))
      if (tour.wants(`mission-${mission.id}-${language}`)) await tourMission(tour, page, mission)
    await page.goto(`${tour.url}/healthz`)
  }
}

/** Tours what all missions share: the course page, the briefing, the coach, a second try and the closing. */
export async function tourSolo({ url, visit, capture, captureLight }: TourContext): Promise<void> {
  const page = await visit('/course')
  async function stop(name: string, selector: string, screens = ROOMY_SCREENS): Promise<void> {
    await page.locator(selector).first().waitFor()
    await capture(`solo-${name}`, page, true, screens)
  }
  await page.getByText(missions['quorum-store']!.play.goal.slice(0, -1)).waitFor()
  await capture('course', page)
  await captureLight('course', page)
  await page.goto(`${url}/solo?mission=quorum-store`)
  const mission = missions['quorum-store']!
  await showBriefing(page, mission)
  await stop('briefing', '.solo-briefing', [])
  await showPractice(page)
  await activate(page, '[data-ready] [data-option="reply-value"]')
  await stop('wrong-pick', '.is-crossed', [])
  await skipCoachButton(page).click()
  await activate(page, '[data-ready] [data-option="store"]')
  await stop('mistake', '[data-option="continue"]', NARROWEST)

  const { recording } = playSoloRound(mission, { seed: 1, durationMs: ROUND_MS, mistakePercent: 10 })
  await restartSolo(page, savedSoloRound(mission, recording, ROUND_MS))
  await stop('cluster', '.debrief-cluster .lanes-drawing', [...STUDENT_SCREENS, unscrolled(PHONE_VIEWPORT)])
  await openReview(page)
  await stop('second-try', '.debrief-offer', [...STUDENT_SCREENS, unscrolled(PHONE_VIEWPORT)])
  await activate(page, '[data-ready] .decision-option')
  await stop('second-try-verdict', '.debrief-verdict', REVIEW_SCREENS)
  while ((await page.locator('.debrief-closing').count()) === 0) await activate(page, '.debrief-buttons .button')
  await activate(page, '.exam-question button')
  await stop('closing', '.exam-reason:not(:empty)')

  await page.goto(`${url}/course?lang=es#replicated-log`)
  await page.locator('a[href$="figure-7"]').waitFor()
  await capture('course-played-es', page)
}
