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

/** Stops the leader for so many seconds, from the given second on or as soon as there is one. */
const stopLeader = (type: 'crash' | 'pause', fromSecond: number, seconds: number): MissionStep =>
  onceLeaderExists(
    { atMs: 1_000 * fromSecond, jitterMs: 6_000, type, params: { nodes: ['leader'] }, durationMs: 1_000 * seconds },
    10_000,
  )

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
  // A timeout can outlast the three short pauses. One that outlasts the long pause is too slow after the crash.
  challenge: {
    // The random part is at most 10 s. A wider one would hide which silences the chosen timeout outlasts.
    timings: { clusterTimeoutMs: 18_000, timeoutMaxMs: 28_000 },
    plans: [
      [
        stopLeader('crash', 15, 30),
        stopLeader('pause', 90, 18),
        stopLeader('pause', 130, 22),
        stopLeader('pause', 170, 24),
        stopLeader('pause', 220, 45),
      ],
    ],
  },
}
