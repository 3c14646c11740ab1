// The stages of `lease`. A lone student is a worker, who is paused. The lock service sees the same pauses as silence.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { adversaryAround, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { LeaseTypes } from './state.ts'

const duplicates = faultBetween(0, LAP_MS, 'duplicate', { from: ['all'], to: ['file'], share: 100 })

/** Adds a second duplicate of each write. With one, the adversary runs out of stale writes while a holder is paused. */
const lateWrites: MissionStep[] = [duplicates, ...adversaryAround()]

/** Pauses the next holder that is at work. The second pause of a round follows its check: see `lockTracker`. */
const pauseHolder = (atMs: SimMs, durationMs: number): MissionStep => ({
  ...cued(faultBetween(atMs, atMs + durationMs, 'pause', { nodes: ['holder'] }), {
    start: 'holderPaused',
    end: 'holderResumed',
  }),
  when: { kind: 'holder-at-work' },
})

/** Returns a plan in which holders are paused, each from the given second on and for so many seconds. */
const withPauses = (network: readonly MissionStep[], pauses: { [fromSecond: number]: number }): MissionStep[] => [
  cued(duplicates, { start: 'duplicates' }),
  ...network,
  ...Object.entries(pauses).map(([fromSecond, seconds]) => pauseHolder(1_000 * Number(fromSecond), 1_000 * seconds)),
]

/** Loses the holder's release, if it sends one meanwhile. Waiters would lose their places in a longer partition. */
const partitionLockAt = (atMs: SimMs): MissionStep[] => [
  ...lateWrites,
  cued(partitionBetween(atMs, atMs + 11_000, 'lock'), { end: 'lockReconnected' }),
]

export const stages: StagesDefinition<LeaseTypes> = {
  guided: {
    clients,
    role: 'worker',
    plans: [
      withPauses(lateWrites, { 22: 44, 75: 36, 165: 30, 230: 30 }),
      withPauses(lateWrites, { 40: 44, 90: 36, 170: 24, 220: 30 }),
    ],
  },
  unguided: {
    clients,
    role: 'worker',
    classOnlyRoles: ['lock'],
    homeworkMinutes: role => (role === 'file' ? 5 : undefined),
    plans: [
      withPauses(partitionLockAt(10_000), { 35: 38, 85: 8, 161: 30, 200: 30, 240: 30 }),
      withPauses(partitionLockAt(135_000), { 38: 38, 90: 10, 161: 30, 200: 30, 245: 30 }),
      withPauses(partitionLockAt(145_000), { 50: 36, 95: 8, 161: 36, 200: 30, 240: 30 }),
    ],
  },
  // A lease can outlast the three short pauses. One that outlasts the long pause blocks the other workers for too long.
  challenge: {
    clients,
    role: 'lock',
    // Without a margin a holder always begins its work, so that every lease shows how long it would have had to be.
    timings: { marginMs: 0, workMs: 6_000 },
    plans: [
      [
        pauseHolder(20_000, 26_000),
        pauseHolder(80_000, 45_000),
        pauseHolder(165_000, 26_000),
        pauseHolder(230_000, 26_000),
      ],
    ],
  },
}
