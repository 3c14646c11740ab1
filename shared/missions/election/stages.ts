// The stages of `election`. The adversary replaces each leader after a minute or so, so that most seats get to lead.
// The partitions strike about when it silences a leader. An earlier one would only leave the cluster without any.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { onceLeaderExists } from '../kit/defaults.ts'
import { adversaryBetween, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { probingClients as clients } from './adversary.ts'
import type { ElectionTypes } from './state.ts'

const timings = { timeoutMarginMs: 5_000, votingTimeMs: 20_000, batchSize: 32 }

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

const adversary = adversaryBetween(0, LAP_MS)

const cutOff = (fromMs: number, toMs: number, side: string): MissionStep =>
  cued(onceLeaderExists({ ...partitionBetween(fromMs, toMs, side), jitterMs: 0 }, 0), {
    start: 'leaderCutOff',
    end: 'healed',
  })

export const stages: StagesDefinition<ElectionTypes> = {
  guided: {
    clients,
    timings,
    plans: [
      [adversary, cutOff(180_000, 230_000, 'leader')],
      [adversary, cutOff(80_000, 130_000, 'leader')],
    ],
  },
  unguided: {
    clients,
    timings,
    seat: 2,
    favoursPeer: true,
    plans: [
      [adversary, cutOff(97_000, 130_000, 'leader')],
      [adversary, cued(faultBetween(157_000, 160_000, 'power-cut', { nodes: ['all'] }), { end: 'powerFailure' })],
      [adversary, cutOff(265_000, 300_000, 'leaders-minority')],
    ],
  },
  challenge: {
    level: 'L3',
    minutes: 2,
    timings: { clusterTimeoutMs: 18_000 },
    plans: [crashAndOutages(36_000), crashAndOutages(33_000)],
  },
}
