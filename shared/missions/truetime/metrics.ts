import { medianLatency, recoveryTime } from '../kit/checks.ts'

const LATENCY_OBJECTIVE_MS = 25_000

export const metrics = {
  'write-time': medianLatency('committed', LATENCY_OBJECTIVE_MS),
  'read-time': medianLatency('value', LATENCY_OBJECTIVE_MS),
  recovery: recoveryTime({ 90: 30_000, 100: 60_000 }),
}
