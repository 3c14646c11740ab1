// The stages of `replicated-log`. In each plot two leaders in turn are partitioned, and their new entries are deleted
// when they return. The adversary rests meanwhile.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryBetween, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { ReplicatedLogTypes } from './state.ts'

const timings = { patienceMs: 3_000, votingTimeMs: 18_000 }

/** The adversary lets the followers catch up before a partition, so that any of them can be elected. */
const CATCH_UP_MS = 8_000

/** The first partition is short, because a lone student is in it. */
const twoPartitions = (firstAtMs: number, side: string[], secondAtMs: number, secondSide = 'leader'): MissionStep[] => [
  adversaryBetween(0, firstAtMs - CATCH_UP_MS),
  cued(faultBetween(firstAtMs, firstAtMs + 42_000, 'partition', { side }), { start: 'leaderCutOff', end: 'healed' }),
  adversaryBetween(firstAtMs + 42_000, secondAtMs - CATCH_UP_MS),
  cued(partitionBetween(secondAtMs, secondAtMs + 60_000, secondSide), { start: 'leaderCutOff', end: 'healed' }),
  adversaryBetween(secondAtMs + 60_000, LAP_MS),
]

/** A follower misses entries and times out. It returns to ask for votes just after the leader has been partitioned. */
const outdatedCandidateAt = (atMs: number) =>
  cued(partitionBetween(atMs - 45_000, atMs + 4_000, 'any-other'), { start: 'followerCutOff' })

export const stages: StagesDefinition<ReplicatedLogTypes> = {
  guided: {
    clients,
    timings,
    plans: [
      twoPartitions(64_000, ['leaders-minority'], 200_000, 'leaders-minority'),
      twoPartitions(48_000, ['leader'], 195_000, 'leaders-minority'),
    ],
  },
  unguided: {
    clients,
    timings: { ...timings, patienceMs: 9_000, timeoutOrderShift: 3 },
    seat: 2,
    favoursPeer: true,
    plans: [
      [...twoPartitions(62_000, ['leader', 'student'], 220_000), ...[62_000, 220_000].map(outdatedCandidateAt)],
      [...twoPartitions(85_000, ['leader', 'student'], 205_000, 'leaders-minority'), outdatedCandidateAt(85_000)],
    ],
  },
  // Raft has no setting that trades safety for anything, so the challenge is its hardest position.
  challenge: { position: 'figure-8', minutes: 3, plans: [], goal: { repaired: { atLeast: 5 } }, solution: {} },
}
