// The moment before a partition heals. A and B added milk again, and the other side removed it later, without having
// seen that add. A and B also removed the bread, which the other side still has, and both sides added eggs. So the
// merge meets a concurrent add and remove, a plain remove, and two concurrent adds.

import type { PositionModel } from '../../../sim/model/start-position.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { cued, partitionBetween } from '../../kit/stages.ts'
import { add, nextTag, remove } from '../or-set.ts'
import { initialDisk, stateOf } from '../state.ts'
import type { CrdtTypes, Disk, Item } from '../state.ts'
import { SMALL_SIDE } from '../workload.ts'

export const NODES = NODE_IDS.slice(0, 5)
/** Leaves the instructor time to pause the round and take bets. */
const HEAL_AT_MS = 12_000
/** How long the partition has lasted when the round begins. */
const PARTITIONED_FOR_MS = 45_000

const neighboursOf = (id: NodeId): NodeId[] =>
  NODES.filter(other => other !== id && SMALL_SIDE.includes(other) === SMALL_SIDE.includes(id))

/** Returns a node's replica. The clock readings are negative, because the updates precede the round. */
export function diskOf(id: NodeId): Disk {
  const before = initialDisk(NODES)
  const added = (item: Item, origin: NodeId, clockMs: number) =>
    add(stateOf(before, item), nextTag(stateOf(before, item), origin), clockMs)
  const removed = (item: Item, clockMs: number) => remove(stateOf(before, item), clockMs)
  return SMALL_SIDE.includes(id)
    ? {
        items: {
          milk: added('milk', 'A', -40_000),
          bread: removed('bread', -30_000),
          eggs: added('eggs', 'B', -10_000),
        },
      }
    : { items: { ...before.items, milk: removed('milk', -20_000), eggs: added('eggs', 'D', -25_000) } }
}

export const heal: PositionModel<CrdtTypes> = {
  nodes: NODES.length,
  minutes: 2,
  seats: ['A', 'C', 'B', 'D', 'E'],
  // All nodes gossip the milk just after the heal, so each receives the other side's state before anybody has merged.
  initialState: (id, { memory, clockMs }) => ({
    disk: diskOf(id),
    memory: {
      ...memory,
      gossipAtMs: clockMs + HEAL_AT_MS + 500,
      gossipCount: 0,
      startedAtMs: clockMs - PARTITIONED_FOR_MS,
      lastHeard: Object.fromEntries(neighboursOf(id).map(peer => [peer, clockMs])),
    },
  }),
  faultPlan: [cued(partitionBetween(0, HEAL_AT_MS, ...SMALL_SIDE), { end: 'healed' })],
}
