// Five replicas reconnect after a long outage, during which only a few messages got through. Each has another list,
// with tags that are new to its peers and tags that they have long removed.

import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { PositionModel } from '../../../sim/model/start-position.ts'
import { add, correctVerdict, merge, nextTag, remove } from '../or-set.ts'
import type { ItemState } from '../or-set.ts'
import { GROCERIES, initialDisk, stateOf } from '../state.ts'
import type { CrdtTypes, Disk } from '../state.ts'

const NODES = NODE_IDS.slice(0, 5)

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
  faultPlan: [],
}
