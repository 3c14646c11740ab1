// Measures how soon a story appears on a slow computer: on the projector view of a class, and on the replay page.

import type { Browser, Page } from 'playwright-core'
import type { Mission } from '#shared/sim/model/mission.ts'
import { openProjector, playRound, recordingIdOf, showing } from '../../e2e/instructor/scripted-projector.ts'
import { openPage, slowDown } from './browser.ts'

const CLUSTERS = 8
/** How long the projector shows the chart before the story is due. In a class, the chart and the vote take minutes. */
export const CHART_MS = 15_000
const TIMEOUT_MS = 90_000
const FIGURE = '.story-step .sequence-figure svg'
const STORY = { kind: 'result', part: 'story' } as const

/** Returns the time from `trigger` until a story's figure is there. Unlike a locator, it looks in every frame. */
async function timeFigure(page: Page, trigger: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now()
  await trigger()
  await page.waitForFunction(selector => document.querySelector(selector) !== null, FIGURE, { timeout: TIMEOUT_MS })
  return performance.now() - startMs
}

/**
 * Plays eight clusters for four minutes, seven with mistakes. The projector's times include its wait for a poll.
 *
 * - `readyMs`: from the end of the round, if the story is due at once and the server has built it.
 * - `pressMs`: from the instructor's press, `CHART_MS` after the end of the round.
 * - `otherClusterMs`: from the instructor's choice of another cluster.
 * - `replayMs`: from the navigation to the replay page, with an empty cache.
 */
export async function measureStory(browser: Browser, url: string, mission: Mission) {
  const mistaken = ['agreeing', ...Object.keys(mission.protocol.misconceptions)]
  const strategies = Array.from({ length: CLUSTERS - 1 }, (_, index) => mistaken[index % mistaken.length]!)
  const clusters = playRound(mission, [...strategies, 'good'])
  const session = await openPage(browser)
  const { page, context } = session
  const { show, initial } = await openProjector(page, url, mission, clusters)
  async function reloadDuringRound(): Promise<void> {
    const playing = initial.clusters.map(cluster => ({ ...cluster, recording: null, result: null }))
    await show({ phase: 'round', clusters: playing }, '.projector-timer')
    await page.reload()
    await page.locator('.projector-timer').waitFor()
  }

  await reloadDuringRound()
  await slowDown(session)
  const readyMs = await timeFigure(page, () => show(showing(STORY), 'body'))
  await reloadDuringRound()
  await Promise.all([show({}, '.projector-chart'), page.waitForTimeout(CHART_MS)])
  const pressMs = await timeFigure(page, () => show(showing(STORY), 'body'))
  await show({}, '.projector-chart')
  const otherClusterMs = await timeFigure(page, () => show(showing({ ...STORY, story: 1 }), 'body'))
  // Intercepting requests has disabled the cache.
  const replayMs = await timeFigure(page, () => page.goto(`${url}/replay/${recordingIdOf(1)}#step=1`))
  await context.close()
  return { readyMs, pressMs, otherClusterMs, replayMs }
}
