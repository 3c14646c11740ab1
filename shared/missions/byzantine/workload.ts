// The clients of `byzantine`.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { opposite, SCHEDULE } from './state.ts'
import type { ByzantineTypes } from './state.ts'

/**
 * An army complains if its scout finds that another army did the opposite. It cannot know that both generals were
 * loyal, so it names no invariant. The report counts as harmed, because it is no decided battle.
 */
function findAnomaly(history: readonly FinishedRequest<ByzantineTypes>[]): Anomaly<ByzantineTypes> | null {
  const [own, scouted] = history.slice(-2)
  if (own?.reply?.kind !== 'decision' || scouted?.reply?.kind !== 'report') return null
  const { battle, order } = own.reply
  if (scouted.reply.order !== opposite(order)) return null
  const values = { battle, order, general: own.node, other: scouted.node }
  return { code: 'split', values, invariant: null, harmed: scouted, evidence: [own] }
}

/** Every general has an army, the traitor too. It asks once in each battle. */
export const workload: MissionWorkload<ByzantineTypes> = {
  clientCount: nodes => nodes,
  script: ({ client, n, nodes }) => ({
    atMs: (n - 1) * SCHEDULE.battleMs + SCHEDULE.armyAsksMs,
    node: nodes[client] ?? '',
    operation: { kind: 'decide', battle: n },
  }),
  deadlineMs: SCHEDULE.decideByMs - SCHEDULE.armyAsksMs,
  findAnomaly,
  guarantee: { name: 'interactive consistency', invariants: ['agreement', 'validity'] },
}
