// Measures how soon the replay page shows a moment after its row is chosen or the cursor is dragged, on a messy round
// of a class. Also measures how the time to open a round grows with its length.

import type { Browser, Page } from 'playwright-core'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { ReplayLists } from '#client/model/replay/rows.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { openRecordingInSteps } from '#shared/recording/open.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { openRecording, showDiagram, showStage } from '../../e2e/replay/steps.ts'
import { answerCarelessly, playDecisionCards } from '../../shared/missions/card-students.ts'
import { playWitnessedRound } from '../../shared/review/moments/witnessed-round.ts'
import { medianCpuMs, runInterleaved } from '../measure.ts'
import { openPage } from './browser.ts'

/** This seed gives an unguided round without a start position. */
const SEED = 2
/** A longer list is sampled evenly. */
const ROWS_MAX = 20
/** A drag crosses the round in this many moves, so that nearly each needs a seek and a new diagram. */
const DRAG_MOVES = 20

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

/** Runs in the page, while the mouse is pressed on the lanes. Like `timeRows`, for each move of the pointer. */
async function timeMoves({ isBackward, count }: { isBackward: boolean; count: number }): Promise<number[]> {
  const painted = () => new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)))
  const track = document.querySelector('.lanes-track.is-interactive')!
  const readCursor = () => track.querySelector('[role="slider"]')!.getAttribute('aria-valuenow')
  const { left, width } = track.getBoundingClientRect()
  // The names of the lanes take up the start of the track.
  const xs = Array.from({ length: count }, (_, index) => left + width * (0.2 + (0.75 * index) / count))
  const timesMs = []
  for (const clientX of isBackward ? xs.toReversed() : xs) {
    await new Promise(resolve => setTimeout(resolve, 20))
    const before = readCursor()
    const startMs = performance.now()
    track.dispatchEvent(new PointerEvent('pointermove', { clientX, bubbles: true }))
    await painted()
    if (document.querySelector('.replay-stage:not([data-hidden])') !== null) await painted()
    timesMs.push(performance.now() - startMs)
    // The first move may land where the cursor already is.
    if (timesMs.length > 1 && readCursor() === before) throw new Error('the cursor did not follow the pointer')
    if (document.querySelector('.panel-error') !== null) throw new Error(`the moment at ${readCursor()} s failed`)
  }
  return timesMs
}

async function timeDrag(page: Page, isBackward: boolean): Promise<number[]> {
  await page.locator('.lanes-track.is-interactive').hover({ position: { x: 2, y: 2 } })
  await page.mouse.down()
  const timesMs = await page.evaluate(timeMoves, { isBackward, count: DRAG_MOVES })
  await page.mouse.up()
  return timesMs
}

/**
 * Returns the time from a move or a press to its picture in ms, in the tabs of the cluster and of two nodes. Each
 * direction and view gets a fresh page, so that no moment has been computed before.
 */
export async function* measureMoments(browser: Browser, url: string, mission: Mission) {
  const { recording } = playWitnessedRound(mission, 'class', SEED)
  for (const view of ['picture', 'diagram'] as const)
    for (const direction of ['forward', 'backward'] as const) {
      const isBackward = direction === 'backward'
      const { page, context } = await openPage(browser)
      await page.goto(`${url}/replay`)
      await openRecording(page, recording)
      await (view === 'diagram' ? showDiagram(page) : showStage(page))
      const dragsMs: number[] = []
      const pressesMs: number[] = []
      for (const tab of [0, 1, 2]) {
        await page.locator('.replay-tabs').getByRole('radio').nth(tab).click()
        dragsMs.push(...(await timeDrag(page, isBackward)))
        pressesMs.push(...(await page.evaluate(timeRows, { isBackward, countMax: ROWS_MAX })))
      }
      await context.close()
      yield { name: `${view}, ${direction}`, timesMs: pressesMs }
      yield { name: `${view}, dragged ${direction}`, timesMs: dragsMs }
    }
}

/** Returns a function that opens a careless class's round as the page does, and returns the number of its rows. */
function prepareOpening(mission: Mission, minutes: number): () => number {
  const round = { seed: SEED, durationMs: minutes * 60_000, paceMs: 5_000, strategy: answerCarelessly(35) }
  const text = encodeRecording(playDecisionCards(mission, round))
  return () => {
    const opened = runToCompletion(openRecordingInSteps({ [mission.id]: mission }, text))
    if (!opened.ok) fail(`the round of ${mission.id} did not open`)
    return new ReplayLists(runToCompletion(buildReplayRound(opened.replayed)), null, null).cluster.length
  }
}

/** Returns the CPU time per minute to open a round of 30 minutes in Node, over that for one of 10. Linear is 1. */
export function measureOpeningGrowth(mission: Mission): number {
  const [short, long] = [prepareOpening(mission, 10), prepareOpening(mission, 30)]
  // The first opening also compiles the mission's code.
  short()
  const runs = runInterleaved({ short, long }, 0, 1)
  return medianCpuMs(runs.long) / 30 / (medianCpuMs(runs.short) / 10)
}
