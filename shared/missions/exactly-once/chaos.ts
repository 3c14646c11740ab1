import type { RandomFaultLimits } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { max, usualLimits } from '../usual/limits.ts'

/** What random plans may do here: everything but lies and bent clocks, by which the desk would work faster. */
export const chaosLimits: RandomFaultLimits = { ...usualLimits, loss: { ...usualLimits.loss, ...max(90_000) } }

/**
 * The network copies some of the first charges, and loses the first answers: so nearly every till soon has a silence
 * to decide on. Then each story of a silence has its time. Charges and answers are lost. Charges are kept back, and
 * reach the bank all at once. Its answers alone are lost, and it crashes before the tills have tried again. At last one
 * till does not reach it.
 */
export const chaos: readonly MissionStep[] = [
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 2_000,
    type: 'duplicate',
    params: { from: ['all'], to: ['bank'], share: 50 },
    durationMs: 14_000,
  },
  {
    do: 'fault',
    atMs: 8_000,
    jitterMs: 2_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 14_000,
  },
  {
    do: 'fault',
    atMs: 24_000,
    jitterMs: 2_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 30 },
    durationMs: 42_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'hold',
    params: { from: ['all'], to: ['bank'] },
    durationMs: 28_000,
  },
  {
    do: 'fault',
    atMs: 185_000,
    jitterMs: 5_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 15_000,
  },
  { do: 'fault', atMs: 196_000, jitterMs: 4_000, type: 'crash', params: { nodes: ['bank'] }, durationMs: 10_000 },
  {
    do: 'fault',
    atMs: 245_000,
    jitterMs: 10_000,
    type: 'one-way',
    params: { from: ['any-till'], to: ['bank'] },
    durationMs: 35_000,
  },
]
