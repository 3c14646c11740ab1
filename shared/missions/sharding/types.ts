import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'

/** One of the ten parts of the key space, 0 to 9: the first digit of its keys. */
export type Range = number
/** What was written; every other key is 0. */
type Values = { [key: string]: number }

/** The data of a range. Its epoch begins at 1 and grows by one with each move. */
export interface Shard {
  range: Range
  epoch: number
  values: Values
}

/** Who owns each range, and under which epoch, as far as a node has heard. Both by range. */
export interface RangeMap {
  owners: NodeId[]
  epochs: number[]
}

/** A range that was given away, and of which the new owner has not said yet that it has it. */
interface Leaving {
  shard: Shard
  to: NodeId
  /** The giver goes on serving from its old copy, against the rules. */
  isServed: boolean
}

export interface Disk {
  map: RangeMap
  /** The ranges that this node serves, in their order. */
  held: Shard[]
  /** By range: the highest epoch under which this node ever had it; 0 for never. */
  taken: number[]
  leaving: Leaving | null
  /** With so many customers in line the desk is crowded. */
  crowdedFrom: number
}

export interface Memory {
  heardAtMs: LastHeard
  /** Customers of the last half minute, oldest first: served here, or sent on `to` a peer. */
  seen: { range: Range; atMs: ClockMs; to: NodeId | null }[]
  deskFreeAtMs: ClockMs
  /** When the desk last left a crowd waiting; null since its line ran empty, or a range was given away. */
  crowdedAtMs: ClockMs | null
  /** When somebody last had to wait at the desk, or the node took a range or offered help. */
  busyAtMs: ClockMs
  /** When each peer last offered help that was not used yet. */
  offeredAtMs: LastHeard
  /** The last crowd or offer. It never goes back, so an old offer does not ring again when a crowd is over. */
  promptedAtMs: ClockMs
  /** The node's own last offer of help, until a range comes. For its screen: no rule reads it. */
  ownOffer: { to: NodeId; atMs: ClockMs } | null
  /**
   * The first half of a sentence that waits for its peer: "Give 9" or "Offer help". `ranked`: the peers, the most
   * fitting first, as it looked then; so their keys stand still while the student chooses.
   */
  hand: { holds: Range | 'help'; sinceMs: ClockMs; ranked: NodeId[] } | null
  toldAtMs: ClockMs
  /** When the range that leaves was last sent, and how often since the node started. */
  sentAtMs: ClockMs
  sends: number
}

export type Message =
  | { kind: 'move'; shard: Shard }
  | { kind: 'have'; range: Range; epoch: number }
  | { kind: 'map'; map: RangeMap }
  | { kind: 'help' }

export type Action =
  | { kind: 'serve'; request: number }
  | { kind: 'redirect'; request: number }
  | { kind: 'pick'; range: string }
  | { kind: 'give'; to: NodeId }
  | { kind: 'volunteer' }
  | { kind: 'offer'; to: NodeId }
  | { kind: 'put-back' }
  | { kind: 'serve-on' }
  | { kind: 'take'; letter: number }
  | { kind: 'confirm'; letter: number }
  | { kind: 'forget'; letter: number }
  | { kind: 'forget-early' }
  | { kind: 'learn'; letter: number }
  | { kind: 'repeat' }
  | { kind: 'tell' }
  | { kind: 'set-line'; crowdedFrom: number }

export type Operation = { kind: 'read'; key: string } | { kind: 'write'; key: string; value: number }
/** `epoch`: that under which the node had the key's range. */
export type Reply = ({ kind: 'value'; value: number } | { kind: 'stored' }) & { key: string; epoch: number }

/** Why an action cannot be done. */
export type Refusal = {
  code: 'desk-busy' | 'not-here' | 'no-other-owner' | 'one-at-a-time' | 'nothing-in-hand' | 'nothing-leaves'
}

export interface Sharding {
  disk: Disk
  memory: Memory
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
}

export type Self = AnySelf<Sharding>
/** A node without its inbox, which is all that ranges and load are reckoned from. */
export type Node = Omit<Self, 'inbox'>
