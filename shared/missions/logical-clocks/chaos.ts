import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { limitsWithBentClocks } from '../usual/limits.ts'

const { 'power-cut': _powerCut, ...withPower } = limitsWithBentClocks

/**
 * What random plans may do here: everything but lies and the loss of what was just written. A disk that forgets a stamp
 * makes a clock go back, which is another mission's subject.
 */
export const chaosLimits: RandomFaultLimits = withPower

/** Messages overtake each other and get lost. Two sides work apart for a while, and meet again. One node crashes. */
export const chaos: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 5_000,
    jitterMs: 5_000,
    type: 'reorder',
    params: { from: ['all'], to: ['all'], share: 40, gap: 2 },
    durationMs: 215_000,
  },
  {
    do: 'fault',
    atMs: 55_000,
    jitterMs: 10_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 20 },
    durationMs: 60_000,
  },
  { do: 'fault', atMs: 135_000, jitterMs: 10_000, type: 'partition', params: { side: ['half'] }, durationMs: 50_000 },
  { do: 'fault', atMs: 225_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['any'] }, durationMs: 15_000 },
]
