// Measures how soon the replay page shows a moment after its row is chosen, on a messy round of a class.

import type { Browser } from 'playwright-core'
import type { Mission } from '#shared/sim/model/mission.ts'
import { openRecording, showDiagram, showStage } from '../../e2e/replay/steps.ts'
import { playWitnessedRound } from '../../shared/review/moments/witnessed-round.ts'
import { openPage } from './browser.ts'

/** This seed gives an unguided round without a start position. */
const SEED = 2
/** A longer list is sampled evenly. */
const ROWS_MAX = 20

/**
 * Runs in the page. Presses rows of the current list, and returns the time from each press until the frame that shows
 * its moment has been painted. The stage draws in a frame of its own, so the wait is for the frame after that too.
 */
async function timeRows({ isBackward, countMax }: { isBackward: boolean; countMax: number }): Promise<number[]> {
  const painted = () => new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)))
  const all = [...document.querySelectorAll<HTMLElement>('.replay-row')]
  const rows = all.filter((_, index) => index % Math.ceil(all.length / countMax) === 0)
  const timesMs = []
  for (const row of isBackward ? rows.toReversed() : rows) {
    await new Promise(resolve => setTimeout(resolve, 50))
    const startMs = performance.now()
    row.click()
    do await painted()
    while (document.querySelector(`.replay-panes[data-moment="${row.dataset['row']}"]`) === null)
    if (document.querySelector('.replay-stage:not([data-hidden])') !== null) await painted()
    timesMs.push(performance.now() - startMs)
    if (document.querySelector('.panel-error') !== null) throw new Error(`the moment ${row.dataset['row']} failed`)
  }
  return timesMs
}

/**
 * Returns the time from a press to its picture in ms, for the rows of the cluster and of two nodes. Each direction and
 * view gets a fresh page, so that no moment has been computed before.
 */
export async function* measureMoments(browser: Browser, url: string, mission: Mission) {
  const { recording } = playWitnessedRound(mission, 'class', SEED)
  for (const view of ['picture', 'diagram'] as const)
    for (const direction of ['forward', 'backward'] as const) {
      const { page, context } = await openPage(browser)
      await page.goto(`${url}/replay`)
      await openRecording(page, recording)
      await (view === 'diagram' ? showDiagram(page) : showStage(page))
      const timesMs: number[] = []
      for (const tab of [0, 1, 2]) {
        await page.locator('.replay-tabs').getByRole('radio').nth(tab).click()
        timesMs.push(...(await page.evaluate(timeRows, { isBackward: direction === 'backward', countMax: ROWS_MAX })))
      }
      await context.close()
      yield { view, direction, timesMs }
    }
}
