// The types of the replicated shopping list, and a node's initial state.

import type { NodeStart } from '../../sim/model/mission-model.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { ClockMs, Level, NodeId, PendingRequest, Self as NodeSelf } from '../../sim/model/types.ts'
import type { LastHeard } from '../kit/view.ts'
import type { Difference, ItemState, Tag, Verdict } from './or-set.ts'

export interface CrdtTypes {
  disk: Disk
  memory: Memory
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
  timings: ReturnType<typeof timings>
}

export type Self = NodeSelf<CrdtTypes>

export const GROCERIES = ['milk', 'bread', 'eggs'] as const

/** `booking` is the only item of the start position `last-seat`, and occurs nowhere else. */
export type Item = (typeof GROCERIES)[number] | 'booking'

/** The state that survives a crash: the node's replica. */
export interface Disk {
  items: { [I in Item]?: ItemState }
  /** Set by the student, in place of the default. */
  gossipIntervalMs?: number
}

/** The state that a crash erases. */
interface Memory {
  /** The received states that await their merge, oldest first. */
  queue: ReceivedState[]
  /** The node's latest verdicts, oldest first. */
  verdicts: Decided[]
  /** When the next step of the merge became due. It increases with every step, so that its timer fires again. */
  stepAtMs: ClockMs
  gossipAtMs: ClockMs
  /** Selects the item of the next gossip. */
  gossipCount: number
  lastHeard: LastHeard
  /** A peer that has sent nothing counts as silent from this time on. */
  startedAtMs: ClockMs
  /** What last changed the tags of each item. Only the screens use it. */
  changes: { [I in Item]?: Change }
}

/** A client's update at this node, or a merge with the state that `from` sent. */
type Change = { atMs: ClockMs } & ({ kind: 'add' } | { kind: 'remove' } | { kind: 'merge'; from: NodeId })

export type ReceivedState = { from: NodeId; item: Item; state: ItemState; atMs: ClockMs }

/** A tag about which a node must decide: it is in only one of its own state and the state that `from` sent. */
export type Question = Difference & { item: Item; from: NodeId }

type Decided = Question & { verdict: Verdict }

export type Message = { kind: 'state'; item: Item; state: ItemState }

export type Action =
  | { kind: 'update'; request: number }
  | { kind: 'reply'; request: number }
  | { kind: 'answer'; request: number }
  | ({ kind: 'decide'; verdict: Verdict } & Tag)
  | { kind: 'merge' }
  | { kind: 'gossip' }
  | { kind: 'set-gossip'; intervalMs: number }
  | { kind: 'sell'; request: number }
  | { kind: 'refuse-sale'; request: number }

/** The mission's types as they appear in facts, where actions have their `extraFactFields`. */
export interface CrdtFactTypes extends CrdtTypes {
  action:
    | Exclude<Action, { kind: 'decide' | 'answer' }>
    | (Extract<Action, { kind: 'decide' }> & Question)
    | (Extract<Action, { kind: 'answer' }> & OwnAdd)
}

/** A client's latest acknowledged add, which it presents so that it can read its own write. */
export type OwnAdd = { item: Item; tag: Tag }

export type Operation =
  /** The client retains `previous` in case this add is not acknowledged. An item's owner is its only writer. */
  | { kind: 'add'; item: Item; previous: OwnAdd; isOwner?: true }
  | { kind: 'remove'; item: Item }
  | { kind: 'read'; item: Item }
  | ({ kind: 'read-own' } & OwnAdd)
  | { kind: 'book'; item: 'booking' }

export type Request = PendingRequest<Operation>

export type Reply =
  | ({ kind: 'added' } & OwnAdd)
  /** `seen` holds the adds that the remove observed. */
  | { kind: 'removed'; item: Item; seen: ItemState['seen'] }
  | { kind: 'value'; item: Item; state: ItemState }
  /** `seen` holds the earlier bookings that the node had seen. */
  | { kind: 'booked'; tag: Tag; seen: ItemState['seen'] }
  | { kind: 'sold-out' }

export type Refusal = { code: 'other-request' } | { code: 'other-tag' } | { code: 'not-ready' }

/** Returns the protocol's durations. At help level L0 students gossip and merge by hand, so gossip is rarer. */
export const timings = (level: Level) => ({ gossipIntervalMs: level === 'L0' ? 32_000 : 8_000 })

export const gossipIntervalOf = (self: Self): number => self.disk.gossipIntervalMs ?? self.timings.gossipIntervalMs

/** Allows for the varying delay of a message. */
const SILENCE_MARGIN_MS = 2_000

/** Returns the peers that have missed two gossips in a row, and for how long each has been silent. */
export const silentPeersOf = (self: Self): { peer: NodeId; silentMs: number }[] =>
  self.peers
    .map(peer => ({ peer, silentMs: self.clockMs - (self.memory.lastHeard[peer] ?? self.memory.startedAtMs) }))
    .filter(
      ({ silentMs }) =>
        silentMs > 2 * Math.max(gossipIntervalOf(self), self.timings.gossipIntervalMs) + SILENCE_MARGIN_MS,
    )

/** The clock reading of the updates that precede a round: five minutes before the clocks read zero. */
const BEFORE_ROUND_MS = -300_000

/** The state of an item that nobody has added. */
export const NEVER_ADDED: ItemState = { tags: [], seen: {}, changedAtMs: BEFORE_ROUND_MS, observedByRemoves: {} }

export const stateOf = ({ items }: Disk, item: Item): ItemState => items[item] ?? NEVER_ADDED

/** Returns the items of a replica, in the order of the screens. */
export const itemsOf = ({ items }: Disk): Item[] =>
  [...GROCERIES, 'booking' as const].filter(item => items[item] !== undefined)

/** Returns the list that all replicas begin with. Every node has added each item once, and two tags remain. */
export function initialDisk(nodes: readonly NodeId[]): Disk {
  const firstAddsOf = (origins: readonly NodeId[]) => Object.fromEntries(origins.map(origin => [origin, 1]))
  const heldFrom = (...origins: NodeId[]): ItemState => ({
    ...NEVER_ADDED,
    tags: origins.map(origin => ({ origin, count: 1 })),
    seen: firstAddsOf(nodes),
    observedByRemoves: firstAddsOf(nodes.filter(node => !origins.includes(node))),
  })
  return { items: { milk: heldFrom('A'), bread: heldFrom('B'), eggs: heldFrom() } }
}

/** Returns a node's initial state. The nodes gossip at different times, and begin with different items. */
export function initialState(start: NodeStart<CrdtTypes>): { disk: Disk; memory: Memory } {
  const { id, peers, clockMs, rng } = start
  const { gossipIntervalMs } = start.timings
  return {
    disk: initialDisk([id, ...peers].toSorted()),
    memory: {
      queue: [],
      verdicts: [],
      stepAtMs: clockMs - 1,
      gossipAtMs: clockMs + rng.between('first gossip', id, 1_000, gossipIntervalMs),
      gossipCount: NODE_IDS.indexOf(id),
      lastHeard: {},
      startedAtMs: clockMs,
      changes: {},
    },
  }
}
