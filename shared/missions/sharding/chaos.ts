import type { MissionStep } from '../../sim/model/plan.ts'
import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import { max, usualLimits } from '../usual/limits.ts'

/** What random plans may do here: everything but lies and bent clocks, which would make a desk work faster. */
export const chaosLimits: RandomFaultLimits = { ...usualLimits, loss: { ...usualLimits.loss, ...max(90_000) } }

const loss = { do: 'fault', type: 'loss', params: { from: ['all'], to: ['all'], share: 20 } } as const

/** Letters are lost while the first ranges move. A node crashes: its ranges are away, not lost. Then loss again. */
export const chaos: readonly MissionStep[] = [
  { ...loss, atMs: 10_000, jitterMs: 8_000, durationMs: 80_000 },
  { do: 'fault', atMs: 140_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 30_000 },
  { ...loss, atMs: 200_000, jitterMs: 10_000, durationMs: 60_000 },
]
