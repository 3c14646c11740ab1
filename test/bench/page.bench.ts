// Measures one aspect of the pages in a browser. Times are compared with the baseline as multiples of the reference
// loop, while their goals are in ms.

import { Argument } from '@commander-js/extra-typings'
import type { Browser } from 'playwright-core'
import type { Mission } from '#shared/sim/model/mission.ts'
import { NOISE } from './baseline.ts'
import type { Metric } from './baseline.ts'
import { benchCommand, missionOption, report, selectMissions } from './command.ts'
import { measureReferenceMs, percentile } from './measure.ts'
import { measureBots } from './page/bots.ts'
import { launchBrowser } from './page/browser.ts'
import { measureChallengeRuns } from './page/challenges.ts'
import { measurePuzzleEdits } from './page/puzzles.ts'
import { measureMoments, measureOpeningGrowth } from './page/replay.ts'
import { measureResponses } from './page/response.ts'
import { CHART_MS, measureStory } from './page/story.ts'
import { measureWeights } from './page/weight.ts'
import { forkBenchProcess, serve, SERVE } from './server-process.ts'
import { nextMessage } from '../helpers/next-message.ts'

const STORY_MS_MAX = 2_000
const MOMENT_MS_MAX = 100
/** Time in proportion to a round's length gives 1, and quadratic time 3. */
const OPENING_GROWTH_MAX = 1.5
const BOTS_MS_MAX = { start: 2_000, fault: 100 }
const EDIT_MS_MAX = 100
const RUN_MS_MAX = { medianMs: 1_000, worstMs: 3_000, frameMs: 200 }
/** A press waits for the next poll of the projector, which may take about this many reference loops. */
const ONE_POLL = { absolute: 30 }

type TimedPart = (browser: Browser, url: string, missions: readonly Mission[]) => AsyncGenerator<Metric>

const TIMED_PARTS = {
  response: measureResponses,
  async *story(browser, url, missions) {
    const goal = STORY_MS_MAX
    for (const mission of missions) {
      const { readyMs, pressMs, otherClusterMs, replayMs } = await measureStory(browser, url, mission)
      const story = `${mission.id}: story`
      yield { name: `${story} on the projector, ms from the end of the round`, value: readyMs }
      yield {
        name: `${story} on the projector, ms from a press ${CHART_MS / 1_000} s later`,
        value: pressMs,
        goal,
        tolerance: ONE_POLL,
      }
      yield { name: `${story} of another cluster, ms from the press`, value: otherClusterMs, goal, tolerance: ONE_POLL }
      yield { name: `${story} on the replay page, ms from the navigation`, value: replayMs, goal }
    }
  },
  async *replay(browser, url, missions) {
    const goal = MOMENT_MS_MAX
    for (const mission of missions) {
      for await (const { name: input, timesMs } of measureMoments(browser, url, mission)) {
        const name = `${mission.id}: ${input}`
        yield { name: `${name}, median ms`, value: percentile(timesMs, 50), goal, tolerance: NOISE.wallClock }
        yield { name: `${name}, 95th percentile ms`, value: percentile(timesMs, 95), goal }
      }
      yield {
        name: `${mission.id}: opening, CPU time per minute of 30 minutes to that of 10`,
        value: measureOpeningGrowth(mission),
        reference: 1,
        goal: OPENING_GROWTH_MAX,
        tolerance: NOISE.wallClock,
      }
    }
  },
  async *bots(browser, url, missions) {
    for (const { id } of missions) {
      const { startMs, faultMs } = await measureBots(browser, url, id)
      const tolerance = NOISE.wallClock
      yield { name: `${id}: start page to moving bots, ms`, value: startMs, goal: BOTS_MS_MAX.start, tolerance }
      const name = `${id}: press on a fault to its picture`
      yield { name: `${name}, median ms`, value: percentile(faultMs, 50), goal: BOTS_MS_MAX.fault, tolerance }
      yield { name: `${name}, worst ms`, value: Math.max(...faultMs) }
    }
  },
  async *puzzles(browser, url) {
    for await (const { id, medianMs, worstMs } of measurePuzzleEdits(browser, url)) {
      yield { name: `${id}: edit redrawn, median ms`, value: medianMs, goal: EDIT_MS_MAX, tolerance: NOISE.wallClock }
      yield { name: `${id}: edit redrawn, worst ms`, value: worstMs }
    }
  },
  async *challenges(browser, url, missions) {
    const ids = missions.map(({ id }) => id)
    for await (const { id, isSlow, medianMs, worstMs, frameMs } of measureChallengeRuns(browser, url, ids)) {
      const name = isSlow ? `${id}, slow CPU` : id
      const goals = isSlow ? undefined : RUN_MS_MAX
      yield {
        name: `${name}: Run to result, median ms`,
        value: medianMs,
        goal: goals?.medianMs,
        tolerance: NOISE.wallClock,
      }
      yield { name: `${name}: Run to result, worst ms`, value: worstMs, goal: goals?.worstMs }
      yield { name: `${name}: longest frame meanwhile, ms`, value: frameMs, goal: goals?.frameMs }
    }
  },
} satisfies Record<string, TimedPart>

/** Runs a part against a server in another process. */
async function measureTimes(part: TimedPart, browser: Browser, missions: readonly Mission[]): Promise<Metric[]> {
  const server = forkBenchProcess(import.meta.url)
  try {
    const url = `http://127.0.0.1:${await nextMessage<number>(server)}`
    const reference = measureReferenceMs()
    const metrics: Metric[] = []
    for await (const metric of part(browser, url, missions))
      metrics.push({ reference, tolerance: NOISE.tail, ...metric })
    return metrics
  } finally {
    server.send('stop')
  }
}

async function measure(): Promise<void> {
  const command = benchCommand('page')
    .addArgument(
      new Argument('<part>', 'what to measure').choices([
        'weight',
        'response',
        'story',
        'replay',
        'bots',
        'puzzles',
        'challenges',
      ] as const),
    )
    .addOption(missionOption())
    .parse()
  const [part] = command.processedArgs
  const missions = selectMissions(command.opts().mission)
  const browser = await launchBrowser()
  try {
    const metrics = await (part === 'weight'
      ? measureWeights(browser, missions)
      : measureTimes(TIMED_PARTS[part], browser, missions))
    report(command, { metrics })
  } finally {
    await browser.close()
  }
}

await (process.argv.includes(SERVE) ? serve() : measure())
