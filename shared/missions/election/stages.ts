// The stages of `election`. The adversary replaces the leader about once a minute, so that most seats get to lead. It
// rests during a partition.

import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { onceLeaderExists } from '../kit/defaults.ts'
import { adversaryAround, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { ElectionTypes } from './state.ts'

const timings = { timeoutMarginMs: 5_000, votingTimeMs: 15_000 }

/** The leader crashes, and its successor is cut off twice for `outageMs`. */
const crashAndOutages = (outageMs: number): MissionStep[] => [
  onceLeaderExists(
    { atMs: 40_000, jitterMs: 10_000, type: 'crash', params: { nodes: ['leader'] }, durationMs: 30_000 },
    10_000,
  ),
  ...[175_000, 245_000].map(atMs =>
    onceLeaderExists({ ...partitionBetween(atMs, atMs + outageMs, 'leader'), jitterMs: 0 }, 10_000),
  ),
]

const cutOff = (fromMs: number, toMs: number, side: string) =>
  cued(partitionBetween(fromMs, toMs, side), { start: 'leaderCutOff', end: 'healed' })

export const stages: StagesDefinition<ElectionTypes> = {
  guided: {
    clients,
    timings,
    plans: [adversaryAround(cutOff(160_000, 185_000, 'leader')), adversaryAround(cutOff(40_000, 60_000, 'leader'))],
  },
  unguided: {
    clients,
    timings,
    seat: 2,
    favoursPeer: true,
    plans: [
      adversaryAround(cutOff(265_000, 300_000, 'leaders-minority')),
      [
        ...adversaryAround(cutOff(270_000, 300_000, 'leader')),
        cued(faultBetween(32_000, 35_000, 'power-cut', { nodes: ['all'] }), { end: 'powerFailure' }),
      ],
      adversaryAround(cutOff(150_000, 175_000, 'leaders-minority')),
    ],
  },
  challenge: {
    level: 'L3',
    minutes: 2,
    timings: { clusterTimeoutMs: 18_000 },
    plans: [crashAndOutages(36_000), crashAndOutages(33_000)],
    goal: { deposed: { atMost: 1 }, detection: { atMost: 60_000 } },
    solution: { settings: () => [{ kind: 'set-timeout', timeoutMs: 46_000 }] },
  },
}
