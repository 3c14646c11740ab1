// The start positions of `crdt`, without their text.

import type { PositionModel } from '../../sim/model/start-position.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { cued, partitionBetween } from '../kit/stages.ts'
import { fiveListsClients } from './adversary.ts'
import { add, correctVerdict, merge, nextTag, remove } from './or-set.ts'
import type { ItemState } from './or-set.ts'
import { GROCERIES, initialDisk, NEVER_ADDED, stateOf } from './state.ts'
import type { CrdtTypes, Disk, Item } from './state.ts'
import { SMALL_SIDE } from './workload.ts'

// The moment before a partition heals. A and B added milk again, and the other side removed it later, without having
// seen that add. A and B also removed the bread, which the other side still has, and both sides added eggs. So the
// merge meets a concurrent add and remove, a plain remove, and two concurrent adds.

export const NODES = NODE_IDS.slice(0, 5)
/** Leaves the instructor time to pause the round and ask for predictions. */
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

// What a merge cannot do. The set holds the bookings of a flight's last seat, and a node sells the seat if its replica
// has none. During a partition both sides sell it. The replicas then converge, on two bookings.

const SEAT_HEAL_AT_MS = 34_000

export const lastSeat: PositionModel<CrdtTypes> = {
  nodes: 5,
  minutes: 2,
  seats: ['A', 'C', 'B', 'D', 'E'],
  initialState: (_id, { memory }) => ({ disk: { items: { booking: NEVER_ADDED } }, memory }),
  faultPlan: [cued(partitionBetween(0, SEAT_HEAL_AT_MS, ...SMALL_SIDE), { end: 'healed' })],
}

// Five replicas reconnect after a long outage, during which only a few messages got through. Each has another list,
// with tags that are new to its peers and tags that they have long removed.

/** What happened to each item. `A+` is an add at A, `A-` a remove, and with `A<B` A merges B's state. */
const HISTORIES = {
  milk: 'A+ B+ C<A A<B D+ E<D D+ C- E-',
  bread: 'C+ D+ A<C B<C A- E+ E<D A<E E-',
  eggs: 'B+ A<B C<B E+ D<E D<C C+ A- A+',
}
const OUTAGE_MS = 200_000
const STEP_MS = 20_000

function stateAfterOutage(id: NodeId, item: keyof typeof HISTORIES): ItemState {
  const states = new Map<NodeId, ItemState>()
  const stateAt = (node: NodeId): ItemState => states.get(node) ?? stateOf(initialDisk(NODES), item)
  for (const [index, [node = '', sign, peer = '']] of HISTORIES[item].split(' ').entries()) {
    const state = stateAt(node)
    const clockMs = index * STEP_MS - OUTAGE_MS
    if (sign === '+') states.set(node, add(state, nextTag(state, node), clockMs))
    else states.set(node, sign === '-' ? remove(state, clockMs) : merge(state, stateAt(peer), correctVerdict))
  }
  return stateAt(id)
}

/** Returns a node's replica at the start of the round. */
export const diskAfterOutage = (id: NodeId): Disk => ({
  items: Object.fromEntries(GROCERIES.map(item => [item, stateAfterOutage(id, item)])),
})

export const fiveLists: PositionModel<CrdtTypes> = {
  nodes: NODES.length,
  minutes: 3,
  seats: NODES,
  // All nodes gossip the same item at once, so each receives the others' states before anybody has merged them.
  initialState: (id, { memory, clockMs }) => ({
    disk: diskAfterOutage(id),
    memory: { ...memory, gossipAtMs: clockMs + 100, gossipCount: 0 },
  }),
  clients: fiveListsClients,
  faultPlan: [],
}
