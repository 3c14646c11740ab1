import { runExperiment } from '#client/pages/lab/experiment.ts'
import { LESSON_LAB_SETTINGS } from '#shared/lab/heartbeat.ts'
import { hashLoop, runInterleaved, parseJsonFlag, median, printReport } from './measure.ts'

/**
 * Measures how long the lab takes to compute all charts after one slider change, relative to a plain hash loop. The
 * page's budget for computing and drawing is 100 ms.
 */
const MS_MAX = 100
const HASH_ITERATIONS = 20_000_000
const WARM_UPS = 3
const RUNS = 11
const json = parseJsonFlag(process.argv.slice(2))
let moveCount = 0
const runs = runInterleaved(
  {
    reference: () => hashLoop(HASH_ITERATIONS),
    lesson: () => runExperiment({ ...LESSON_LAB_SETTINGS, timeoutS: 0.3 + (moveCount++ % 80) / 100 }, 1).runs,
    fastest: () =>
      runExperiment({ ...LESSON_LAB_SETTINGS, intervalS: 0.05, timeoutS: 0.3 + (moveCount++ % 80) / 100 }, 1).runs,
  },
  WARM_UPS,
  RUNS,
)
const medianMs = (name: keyof typeof runs): number => Math.round(median(runs[name].map(run => run.ms)) * 10) / 10
const metrics = {
  lessonMs: medianMs('lesson'),
  fastestMs: medianMs('fastest'),
  referenceMs: medianMs('reference'),
  ratio: Math.round((medianMs('lesson') / medianMs('reference')) * 100) / 100,
  msMax: MS_MAX,
}
printReport(
  json,
  metrics,
  ['what', 'ms', 'at most'],
  [
    ["the lesson's numbers", `${metrics.lessonMs}`, `${MS_MAX}`],
    ['a heartbeat every 0.05 s', `${metrics.fastestMs}`, `${MS_MAX}`],
    ['reference', `${metrics.referenceMs}`, '-'],
  ],
  [`Ratio to ${HASH_ITERATIONS / 1_000_000} M words hashed: ${metrics.ratio}.`],
)
