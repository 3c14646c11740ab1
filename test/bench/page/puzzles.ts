// Measures how soon a puzzle is redrawn after an edit, on a slow computer.

import type { Browser, Page } from 'playwright-core'
import { formatAddress } from '#client/model/puzzle/address.ts'
import { puzzles } from '#shared/puzzles/registry.ts'
import { makeMoveByMouse, winHeading } from '../../e2e/puzzles/steps.ts'
import { median } from '../measure.ts'
import { openPage, slowDown } from './browser.ts'

declare const editTimesMs: number[]

/** How often the last move is taken back and made again. */
const REPEATS = 2

/** Records the time from each click on the diagram or on Undo until the next frame has been painted. */
function timeEdits(): void {
  const timesMs: number[] = []
  Object.assign(window, { editTimesMs: timesMs })
  addEventListener('click', ({ target, timeStamp }) => {
    if (target instanceof Element && target.closest('[role=radio]') === null)
      requestAnimationFrame(() => setTimeout(() => timesMs.push(performance.now() - timeStamp)))
  })
}

/** Waits until the last edit has been painted and its animations have ended, as a player who reads it does. */
const waitForPaint = (page: Page): Promise<unknown> =>
  page.evaluate(async () => {
    await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve, 50)))
    await Promise.allSettled(document.getAnimations().map(({ finished }) => finished))
  })

/** Plays each puzzle's stored attack in a newly loaded page, whose code is therefore cold. */
export async function* measurePuzzleEdits(browser: Browser, url: string) {
  for (const puzzle of puzzles) {
    const session = await openPage(browser, timeEdits)
    const { page, context } = session
    await page.goto(`${url}/puzzles${formatAddress(puzzle)}`, { waitUntil: 'networkidle' })
    await page.locator('.seq-drawing').waitFor()
    await slowDown(session)
    const { attack } = puzzle
    for (const [index, move] of [...attack, ...Array.from({ length: REPEATS }, () => attack.at(-1)!)].entries()) {
      if (index >= attack.length) await page.locator('.puzzle-move').last().click()
      await waitForPaint(page)
      await makeMoveByMouse(page, puzzle, move)
      await waitForPaint(page)
    }
    await winHeading(page).waitFor()
    const timesMs = await page.evaluate(() => editTimesMs)
    await context.close()
    yield { id: puzzle.id, medianMs: median(timesMs), worstMs: Math.max(...timesMs) }
  }
}
