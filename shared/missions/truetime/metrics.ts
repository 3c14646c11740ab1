import { countMetric, medianLatency, recoveryTime } from '../kit/checks.ts'
import type { TrueTimeTypes } from './state.ts'

/** The number of polls, which is what a shorter poll interval costs. */
const polls = countMetric<TrueTimeTypes>(fact => fact.kind === 'acted' && fact.action.kind === 'poll')

const LATENCY_OBJECTIVE_MS = 25_000

export const metrics = {
  'write-time': medianLatency('committed', LATENCY_OBJECTIVE_MS),
  'read-time': medianLatency('value', LATENCY_OBJECTIVE_MS),
  polls,
  recovery: recoveryTime<TrueTimeTypes>(
    () => true,
    [
      { percent: 90, atMost: 30_000 },
      { percent: 100, atMost: 60_000 },
    ],
  ),
}
