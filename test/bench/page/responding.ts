// Measures how soon a student's page responds on a slow computer: to a press, and to the end of the round.

import type { Browser, Page } from 'playwright-core'
import { LINGER_MS } from '#client/model/student/card-controller.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { resumeSoloRound } from '../../e2e/student/resume-solo.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { playDecisionCards } from '../../shared/missions/card-students.ts'
import { median } from '../measure.ts'
import { openPage } from './browser.ts'
import type { PageSession } from './browser.ts'

export const CPU_SLOWDOWN = 4
const ROUND_MS = 300_000
/** The presses are measured in the part of the round after this time. */
const RESUME_AT_MS = 150_000
const PRESS_COUNT = 5
const CLASS_SPEED = 4

export const slowDown = ({ cdp }: PageSession): Promise<unknown> =>
  cdp.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })

/** Returns the time from `trigger` until the frame in which the elements that match `selector` have changed. */
async function timeChange(page: Page, selector: string, trigger: () => Promise<unknown>): Promise<number> {
  const watcher = await page.evaluateHandle(query => {
    const markup = (): string => [...document.querySelectorAll(query)].map(({ outerHTML }) => outerHTML).join()
    const before = markup()
    const paintedAtMs = new Promise<number>(resolve => {
      new MutationObserver((_, observer) => {
        if (markup() === before) return
        observer.disconnect()
        requestAnimationFrame(() => setTimeout(() => resolve(Date.now())))
      }).observe(document.body, { childList: true, subtree: true, attributeFilter: ['class'] })
    })
    return { paintedAtMs }
  }, selector)
  const startMs = Date.now()
  await trigger()
  return (await watcher.evaluate(({ paintedAtMs }) => paintedAtMs)) - startMs
}

/** Presses the first free option of the next decision, skipping ahead to it, and returns the time until that shows. */
async function timePress(page: Page): Promise<number> {
  const option = page.locator('[data-ready]:not([data-card^=idle], [data-card^=bet]) .decision-option.is-rest').first()
  // A card ignores presses while it still shows the last one.
  await page.waitForTimeout(2 * LINGER_MS)
  const skip = page.locator('.skip-ahead')
  while (!(await option.isVisible())) await skip.click({ timeout: 500 }).catch(() => undefined)
  const key = (await option.getAttribute('aria-keyshortcuts')) ?? '1'
  const elapsedMs = await timeChange(page, '.decision-options', () => page.keyboard.down(key))
  await page.keyboard.up(key)
  return elapsedMs
}

/** Returns the time of a press in the middle of a solo round, and that of the debrief after its five minutes. */
export async function measureSoloResponses(browser: Browser, url: string, mission: Mission) {
  const session = await openPage(browser, null)
  const { page, context } = session
  const seats = [soloOptionsOfStage(mission, 'guided').seat]
  await page.goto(`${url}/solo`)
  const recording = playDecisionCards(mission, { seed: 1, level: 'L2', seats, durationMs: ROUND_MS })
  await resumeSoloRound(page, mission, recording, RESUME_AT_MS)
  await page.getByRole('button', { name: 'Resume' }).first().click()
  await page.locator('.live-board-canvas canvas').waitFor()
  await slowDown(session)
  const pressTimesMs: number[] = []
  while (pressTimesMs.length < PRESS_COUNT) pressTimesMs.push(await timePress(page))
  // The round saves itself when the page is left, so leave it before saving another.
  await page.goto(`${url}/solo`)
  await resumeSoloRound(page, mission, recording, ROUND_MS - 1_000)
  await page.waitForLoadState('networkidle')
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: /^End/ }).focus()
  const debriefMs = await timeChange(page, '.recap-caption time, .debrief-headline', () => page.keyboard.press('Enter'))
  await context.close()
  return { mission: mission.id, pressMs: median(pressTimesMs), worstPressMs: Math.max(...pressTimesMs), debriefMs }
}

/** Returns the time from the instructor's command to end a class's round of five minutes until a student's debrief. */
export async function measureClassDebrief(browser: Browser, url: string, missionId: string): Promise<number> {
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const session = await openPage(browser, null)
  const { page, context } = session
  await page.goto(`${url}/play?code=${code}#name=Ann`)
  await page.getByText('You are A.').waitFor()
  await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: 5, minutes: 6 }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await expectOk(instructor.command({ kind: 'speed', speed: CLASS_SPEED }))
  await page.waitForTimeout(ROUND_MS / CLASS_SPEED)
  await slowDown(session)
  const debriefMs = await timeChange(page, '.recap-caption time, .debrief-headline', () =>
    expectOk(instructor.command({ kind: 'end' })),
  )
  await context.close()
  return debriefMs
}
