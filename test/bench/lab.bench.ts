import { runExperiment } from '#client/pages/lab/experiment.ts'
import { LESSON_LAB_SETTINGS } from '#shared/lab/heartbeat.ts'
import { checkRatio, hashLoop, runInterleaved, parseJsonFlag, median, printReport } from './measure.ts'

/**
 * Measures how long the lab takes to compute all charts after one slider change, relative to a plain hash loop.
 */
const RATIO_MAX = 3.7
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
const medianMs = (name: keyof typeof runs): number => Math.round(median(runs[name].map(run => run.cpuMs)) * 10) / 10
const limits = [
  checkRatio("The lesson's numbers", medianMs('lesson'), medianMs('reference'), RATIO_MAX),
  checkRatio('A heartbeat every 0.05 s', medianMs('fastest'), medianMs('reference'), RATIO_MAX),
]
const times = (['lesson', 'fastest', 'reference'] as const).map(name => [name, String(medianMs(name))])
printReport(
  json,
  { bench: 'lab', limits },
  ['what', 'CPU ms'],
  times,
  limits.map(({ text }) => text),
)
process.exitCode = limits.every(({ ok }) => ok) ? 0 : 1
