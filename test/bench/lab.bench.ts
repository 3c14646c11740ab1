import { runExperiment } from '#client/pages/lab/experiment.ts'
import { LESSON_SETTINGS } from '#shared/lab/heartbeat.ts'
import { hashLoop, inTurn, parseJsonFlag, median, print } from './table.ts'

/**
 * Measures how long the lab takes to compute all charts after one slider change, relative to a plain hash loop. The
 * page's budget for computing and drawing is 100 ms.
 */
const MS_MAX = 100
const HASH_ITERATIONS = 20_000_000
const WARM_UPS = 3
const RUNS = 11
const json = parseJsonFlag(process.argv.slice(2))
let moved = 0
const runs = inTurn(
  {
    reference: () => hashLoop(HASH_ITERATIONS),
    lesson: () => runExperiment({ ...LESSON_SETTINGS, timeoutS: 0.3 + (moved++ % 80) / 100 }, 1).runs,
    fastest: () => runExperiment({ ...LESSON_SETTINGS, intervalS: 0.05, timeoutS: 0.3 + (moved++ % 80) / 100 }, 1).runs,
  },
  WARM_UPS,
  RUNS,
)
const ms = (name: keyof typeof runs): number => Math.round(median(runs[name].map(run => run.ms)) * 10) / 10
const metrics = {
  lessonMs: ms('lesson'),
  fastestMs: ms('fastest'),
  referenceMs: ms('reference'),
  ratio: Math.round((ms('lesson') / ms('reference')) * 100) / 100,
  msMax: MS_MAX,
}
print(
  json,
  metrics,
  ['what', 'ms', 'at most'],
  [
    ["the lesson's numbers", `${metrics.lessonMs}`, `${MS_MAX}`],
    ['a beat every 0.05 s', `${metrics.fastestMs}`, `${MS_MAX}`],
    ['reference', `${metrics.referenceMs}`, '-'],
  ],
  [`Ratio to ${HASH_ITERATIONS / 1_000_000} M words hashed: ${metrics.ratio}.`],
)
