import type { Page } from 'playwright-core'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { resumeSoloRound } from '../e2e/student/resume-solo.ts'
import { waitForCanvas, waitForDebrief } from '../e2e/student/steps.ts'
import {
  LARGE_FONT_LAPTOP,
  LARGE_FONT_PHONE,
  NARROW_PHONE,
  SIDEWAYS_PHONE,
  UPRIGHT_PHONE,
  ZOOMED_LAPTOP,
} from './layout-problems.ts'
import { playSoloRound, situationsBySecond } from './solo-rounds.ts'
import type { TourContext } from './tour-context.ts'

export const STUDENT_SCREENS = [
  SIDEWAYS_PHONE,
  UPRIGHT_PHONE,
  NARROW_PHONE,
  ZOOMED_LAPTOP,
  LARGE_FONT_LAPTOP,
  LARGE_FONT_PHONE,
]
const ROUND_MS = 120_000

type Stop = (name: string) => Promise<void>

/**
 * Tours the practice, the round and the debrief of every mission on small screens, with time stopped. Spanish has the
 * longer texts, so it also gets the screens between these three, and the sliders of L3.
 */
export async function tourSmallScreens({ url, visit, capture, wants }: TourContext): Promise<void> {
  const page = await visit('/healthz')
  for (const mission of Object.values(missions)) {
    if (!wants(`small-${mission.id}-`)) continue
    const { recording } = playSoloRound(mission, { seed: 7, level: 'L1', durationMs: ROUND_MS, mistakePercent: 10 })
    const fullest = situationsBySecond(mission, recording).reduce((a, b) =>
      lengthOf(b.first) > lengthOf(a.first) ? b : a,
    )
    for (const language of ['en', 'es']) {
      const prefix = `small-${mission.id}-${language}`
      if (!wants(prefix)) continue
      const stop: Stop = name => capture(`${prefix}-${name}`, page, false, STUDENT_SCREENS)
      const isThorough = language === 'es'
      await page.goto(`${url}/healthz`)
      await page.evaluate(() => sessionStorage.clear())
      await page.goto(`${url}/solo?mission=${mission.id}&seed=7&lang=${language}`)
      await tourPractice(page, stop, isThorough)

      await resumeSoloRound(page, mission, recording, fullest.atMs)
      await waitForCanvas(page)
      // A resumed round is paused. The notice that says so would cover a part of the board.
      await page.locator('.play-notices').evaluate(notices => notices.toggleAttribute('hidden'))
      await stop('round')
      await page.locator('.play-menu > button').click()
      if (!isThorough) await stop('menu')
      // The fourth item ends the round.
      await page.locator('.play-menu-items button').nth(3).click()
      await waitForDebrief(page)
      await stop('debrief')
      if (isThorough) await tourLaterSteps(page, stop)
      if (isThorough) await tourSliders(page, stop, mission)
    }
  }
}

/** Estimates the space that a situation needs on the card, in characters. */
function lengthOf(situation: Situation | undefined): number {
  if (situation === undefined) return 0
  const { facts, rule, options } = situation
  return [facts, rule, ...options.map(({ label, note = '' }) => (label + note).padEnd(20))].join('').length
}

async function tourPractice(page: Page, stop: Stop, isThorough: boolean): Promise<void> {
  await page.locator('.solo .button-primary').click()
  await page.locator('.solo-briefing').waitFor()
  if (isThorough) await stop('briefing')
  await page.locator('.solo-briefing .button-primary').click()
  await page.locator('.coach-remark').waitFor()
  await waitForCanvas(page)
  if (isThorough) {
    await page.locator('[data-ready] .decision-option').last().click()
    // The right choice plays on until its effect shows.
    await page.locator('.coach-paused').waitFor()
  }
  await stop('practice')
}

async function tourLaterSteps(page: Page, stop: Stop): Promise<void> {
  const screen = page.locator('.debrief-screen')
  for (let number = 2; (await screen.getAttribute('data-step')) !== 'closing'; number++) {
    await page.locator('.debrief-buttons .button').last().click()
    await stop(`debrief-${number}`)
  }
}

async function tourSliders(page: Page, stop: Stop, mission: Mission): Promise<void> {
  const { recording } = playSoloRound(mission, { seed: 7, level: 'L3', durationMs: ROUND_MS, mistakePercent: 0 })
  // The solo page saves its own round when it is left.
  await page.goto(new URL('/healthz', page.url()).href)
  await resumeSoloRound(page, mission, recording, ROUND_MS / 2)
  await waitForCanvas(page)
  await stop('sliders')
}
