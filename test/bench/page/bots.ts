// Measures how soon a cluster of bots moves after a press on the start page, and how soon it shows a fault.

import type { Browser } from 'playwright-core'
import { texts as joinTexts } from '#text/join'
import { healAll, quickFault } from '../../e2e/bots/steps.ts'
import { openPage } from './browser.ts'

/** Times since the Unix epoch, which two pages can compare. */
declare const botTimes: { pressedAtMs: number; movedAtMs?: number; faultMs: number[] }

const FAULTS = ['Partition', 'Drop', 'Delay', 'Crash']

/**
 * Notes when the first frame with the bots' canvas and their labels has been painted, and the time from each press on a
 * fault until a frame with its label has. The stage draws its canvas in the same frame as its labels.
 */
function timePresses(): void {
  const times: typeof botTimes = { pressedAtMs: Number(sessionStorage['pressedAtMs']), faultMs: [] }
  Object.assign(window, { botTimes: times })
  const afterPaintOf = (selector: string, then: () => void): void =>
    void requestAnimationFrame(() =>
      document.querySelector(selector) === null ? afterPaintOf(selector, then) : setTimeout(then),
    )
  if (location.pathname === '/bots')
    afterPaintOf(
      '.stage:has(canvas) .stage-label',
      () => (times.movedAtMs = performance.timeOrigin + performance.now()),
    )
  addEventListener('click', ({ target, timeStamp }) => {
    sessionStorage['pressedAtMs'] = performance.timeOrigin + timeStamp
    if (target instanceof Element && target.closest('.quick-fault') !== null)
      afterPaintOf('.fault-label', () => times.faultMs.push(performance.now() - timeStamp))
  })
}

/** Starts with an empty cache. The start page's link is pointed at the mission, as the course's links are. */
export async function measureBots(browser: Browser, url: string, missionId: string) {
  const { page, context } = await openPage(browser, timePresses)
  await page.goto(url, { waitUntil: 'networkidle' })
  const link = page.getByRole('link', { name: joinTexts.bots })
  await link.evaluate((a: HTMLAnchorElement, id) => void (a.hash = `mission=${id}&faults=none`), missionId)
  await link.click()
  await page.waitForFunction(() => botTimes.movedAtMs !== undefined, undefined, { polling: 200 })
  for (const [index, name] of FAULTS.entries()) {
    await quickFault(page, name).click()
    await page.waitForFunction(count => botTimes.faultMs.length > count, index, { polling: 200 })
    await healAll(page)
  }
  const { pressedAtMs, movedAtMs = NaN, faultMs } = await page.evaluate(() => botTimes)
  await context.close()
  return { startMs: movedAtMs - pressedAtMs, faultMs }
}
