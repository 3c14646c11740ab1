import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { usualLimits } from '../usual/limits.ts'

/** What random plans may do: everything but lies and bent clocks, which alone say when a node tells its news. */
export const chaosLimits: RandomFaultLimits = usualLimits

/** Halves, and a calm in which all lists must meet. Then one node is alone, and at last there are halves again. */
export const chaos: readonly MissionStep[] = [
  { do: 'fault', atMs: 12_000, jitterMs: 8_000, type: 'partition', params: { side: ['half'] }, durationMs: 60_000 },
  { do: 'fault', atMs: 145_000, jitterMs: 10_000, type: 'partition', params: { side: ['any'] }, durationMs: 45_000 },
  { do: 'fault', atMs: 220_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 50_000 },
]
