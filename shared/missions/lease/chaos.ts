import type { MissionStep } from '../../sim/model/plan.ts'

const atWork = { kind: 'holder-at-work' } as const
const slow = { shape: 'uniform', correlation: 0 } as const
const copies = {
  do: 'fault',
  type: 'duplicate',
  params: { from: ['all'], to: ['file'], share: 100 },
  durationMs: 280_000,
} as const

/**
 * All round the network makes three of each letter to the file, and some are slow: they come when the count has moved
 * on, and nobody has had to wait for them. A holder sleeps through its lease. Later one writes in time, and all that it
 * writes is 40 s on its way. The rest of the round is for the customers who have piled up. Clocks run true.
 */
export const chaos: readonly MissionStep[] = [
  { ...copies, atMs: 0 },
  { ...copies, atMs: 500 },
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 10_000,
    type: 'latency',
    params: { from: ['all'], to: ['file'], ...slow, extraMs: 34_000, spreadMs: 6_000, share: 30 },
    durationMs: 269_000,
  },
  {
    do: 'fault',
    atMs: 20_000,
    jitterMs: 10_000,
    when: atWork,
    type: 'pause',
    params: { nodes: ['holder'] },
    durationMs: 40_000,
  },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    when: atWork,
    type: 'latency',
    params: { from: ['holder'], to: ['file'], ...slow, extraMs: 40_000, spreadMs: 0, share: 100 },
    durationMs: 30_000,
  },
]
