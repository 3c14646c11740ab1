// The stages of `replicated-log`. In each plot two leaders in turn are partitioned, and their new entries are deleted
// when they return.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryBetween, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { ReplicatedLogTypes } from './state.ts'

const timings = { patienceMs: 2_000, votingTimeMs: 21_000 }

/** The adversary lets the followers catch up before a partition, so that any of them can be elected. */
const CATCH_UP_MS = 8_000
/** Long enough for the majority to commit in a new term. A node that then keeps a conflicting entry applies it. */
const PARTITION_MS = 55_000

const twoPartitions = (firstAtMs: number, side: string[], secondAtMs: number, secondSide = 'leader'): MissionStep[] => [
  adversaryBetween(0, firstAtMs - CATCH_UP_MS),
  cued(faultBetween(firstAtMs, firstAtMs + PARTITION_MS, 'partition', { side }), {
    start: 'leaderCutOff',
    end: 'healed',
  }),
  adversaryBetween(firstAtMs, secondAtMs - CATCH_UP_MS),
  cued(partitionBetween(secondAtMs, secondAtMs + PARTITION_MS, secondSide), { start: 'leaderCutOff', end: 'healed' }),
  adversaryBetween(secondAtMs, LAP_MS),
]

/** A follower misses entries and times out. It returns to ask for votes just after the leader has been partitioned. */
const outdatedCandidateAt = (atMs: number) =>
  cued(partitionBetween(atMs - 33_000, atMs + 4_000, 'any-other'), { start: 'followerCutOff' })

// Without guidance, the second partition comes too late for a solo round, which ends with the follower's return.
export const stages: StagesDefinition<ReplicatedLogTypes> = {
  guided: {
    clients,
    timings,
    plans: [
      twoPartitions(50_000, ['leaders-minority'], 185_000, 'leaders-minority'),
      twoPartitions(44_000, ['leader'], 180_000, 'leaders-minority'),
    ],
  },
  unguided: {
    clients,
    timings: { ...timings, timeoutOrderShift: 2 },
    seat: 2,
    favoursPeer: true,
    plans: [
      [...twoPartitions(32_000, ['leader', 'student'], 161_000), outdatedCandidateAt(161_000)],
      [...twoPartitions(35_000, ['leader', 'student'], 164_000), outdatedCandidateAt(164_000)],
    ],
  },
}
