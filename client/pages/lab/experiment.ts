import {
  expectedSuspicionRate,
  measureTimeouts,
  heartbeatTimelines,
  LESSON_LAB_SETTINGS,
} from '#shared/lesson/lab/heartbeat.ts'
import type { TimeoutMeasurement, LabSettings, HeartbeatTimeline } from '#shared/lesson/lab/heartbeat.ts'
import type { Seed } from '#shared/sim/model/types.ts'

/** Bounds on the number of simulated runs behind the charts. Small enough to recompute while a slider is dragged. */
const RUNS_MAX = 200
const RUNS_MIN = 30
export const RUN_DURATION_S = 30
/** Duration covered by the heartbeat timeline chart, in seconds. */
export const TIMELINE_DURATION_S = 20
/** Number of equal steps into which a chart's x axis (the timeout) is divided. */
const TIMEOUT_STEPS = 40

export interface LabResults {
  curve: TimeoutMeasurement[]
  current: TimeoutMeasurement
  expectedSuspectedShare: number
  strips: HeartbeatTimeline[]
  runs: number
}

/** Computes everything the lab page displays. `timeoutS` may lie outside the charts' range. */
export function runExperiment(settings: LabSettings, seed: Seed): LabResults {
  const {
    intervalS,
    slowShare,
    extraS: [min, max],
    timeoutS,
  } = settings
  const meanS = intervalS + (slowShare * (min + max)) / 2
  const lessonMeanS =
    LESSON_LAB_SETTINGS.intervalS +
    (LESSON_LAB_SETTINGS.slowShare * (LESSON_LAB_SETTINGS.extraS[0] + LESSON_LAB_SETTINGS.extraS[1])) / 2
  // Shorter intervals cost more per run, so scale the runs to simulate about as many heartbeats as the lesson's
  // settings do.
  const runs = Math.max(RUNS_MIN, Math.min(RUNS_MAX, Math.round((RUNS_MAX * meanS) / lessonMeanS)))
  const from = intervalS * 1.5
  const to = Math.max(intervalS + max, intervalS * 2) + 0.1
  const timeouts = Array.from(
    { length: TIMEOUT_STEPS + 1 },
    (_, index) => Math.round((from + ((to - from) * index) / TIMEOUT_STEPS) * 1_000) / 1_000,
  )
  const points = measureTimeouts(settings, [...timeouts, timeoutS], runs, RUN_DURATION_S, seed)
  return {
    curve: points.slice(0, -1),
    current: points.at(-1) as TimeoutMeasurement,
    expectedSuspectedShare: expectedSuspicionRate(settings),
    strips: heartbeatTimelines(settings, seed, TIMELINE_DURATION_S),
    runs,
  }
}
