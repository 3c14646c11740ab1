// The stages of `lease`. A lone student is first a worker, who is paused, and then the lock service, which sees the
// same pauses as silence.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { adversaryAround, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { LeaseTypes } from './state.ts'

const duplicates = cued(faultBetween(0, LAP_MS, 'duplicate', { from: ['all'], to: ['file'], share: 100 }), {
  start: 'duplicates',
})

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
  duplicates,
  ...network,
  ...Object.entries(pauses).map(([fromSecond, seconds]) => pauseHolder(1_000 * Number(fromSecond), 1_000 * seconds)),
]

const partitionHolderAt = (atMs: SimMs) => adversaryAround(partitionBetween(atMs, atMs + 30_000, 'holder'))

export const stages: StagesDefinition<LeaseTypes> = {
  guided: {
    clients,
    role: 'worker',
    plans: [
      withPauses(adversaryAround(), { 12: 18, 55: 28, 125: 20, 215: 28 }),
      withPauses(adversaryAround(), { 40: 24, 90: 28, 150: 18, 220: 28 }),
    ],
  },
  unguided: {
    clients,
    role: 'lock',
    plans: [
      withPauses(partitionHolderAt(150_000), { 12: 38, 60: 8, 100: 28, 195: 28, 255: 28 }),
      withPauses(partitionHolderAt(110_000), { 3: 38, 55: 10, 145: 28, 200: 28, 255: 28 }),
      withPauses(partitionHolderAt(275_000), { 25: 36, 85: 8, 125: 36, 205: 28 }),
    ],
  },
  // A paused holder blocks everybody until its lease expires. A short lease is over before its work can begin.
  challenge: {
    clients,
    role: 'lock',
    level: 'L3',
    minutes: 2,
    plans: [withPauses([], { 30: 45, 130: 45, 230: 45 }), withPauses([], { 50: 45, 140: 45, 240: 45 })],
    goal: { stall: { atMost: 32_000 }, unused: { atMost: 25 } },
    solution: { settings: ({ role }) => (role === 'lock' ? [{ kind: 'set-lease', leaseMs: 24_000 }] : []) },
  },
}
