import type { MissionStep } from '../../sim/model/plan.ts'

const atWork = { kind: 'holder-at-work' } as const
const slow = { shape: 'uniform', correlation: 0 } as const

/**
 * All round the network copies the letters to the file, and some copies are slow: they come when the lock has moved on,
 * and nobody has had to wait for them. A holder sleeps through its lease. Another writes in time, and all that it
 * writes is 40 s on its way. At last one more sleeps. Clocks run true.
 */
export const chaos: readonly MissionStep[] = [
  { do: 'fault', atMs: 0, type: 'duplicate', params: { from: ['all'], to: ['file'], share: 100 }, durationMs: 280_000 },
  {
    do: 'fault',
    atMs: 1_000,
    type: 'latency',
    params: { from: ['all'], to: ['file'], ...slow, extraMs: 26_000, spreadMs: 6_000, share: 30 },
    durationMs: 279_000,
  },
  {
    do: 'fault',
    atMs: 30_000,
    lateMs: 10_000,
    when: atWork,
    type: 'pause',
    params: { nodes: ['holder'] },
    durationMs: 40_000,
  },
  {
    do: 'fault',
    atMs: 135_000,
    lateMs: 10_000,
    when: atWork,
    type: 'latency',
    params: { from: ['holder'], to: ['file'], ...slow, extraMs: 40_000, spreadMs: 0, share: 100 },
    durationMs: 30_000,
  },
  {
    do: 'fault',
    atMs: 240_000,
    lateMs: 10_000,
    when: atWork,
    type: 'pause',
    params: { nodes: ['holder'] },
    durationMs: 40_000,
  },
]
