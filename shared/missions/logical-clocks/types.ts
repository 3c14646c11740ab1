import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'

export const VERBS = ['create', 'pay', 'ship', 'cancel'] as const
export type Verb = (typeof VERBS)[number]
export const ORDERS = [1, 2, 3] as const
export type Relation = 'before' | 'after' | 'concurrent'
export const RELATIONS: readonly Relation[] = ['before', 'after', 'concurrent']

/** How often a node may send again, in ms: from before an answer can be there to as long as a customer waits. */
export const REPEAT_MS = { min: 2_000, most: 40_000 } as const

/** A Lamport clock, then a vector: one number for each node, in the order of their names. */
export type Stamp = readonly [clock: number, ...vector: number[]]

/** An operation on an order, as its maker stamped it. */
export interface Entry {
  /** Its maker and the maker's number of the request. */
  name: string
  node: NodeId
  /** The how manyth operation of its maker. */
  nth: number
  verb: Verb
  order: number
  stamp: Stamp
  /** How many operations of each node its maker had applied when it made this one: what it rests on. */
  rests: readonly number[]
}

export interface LogicalClocks {
  disk: {
    /** The stamp of the node's last event. */
    stamp: Stamp
    /** All operations that this node has applied, by clock and then by maker. */
    log: Entry[]
    /** Own operations that some peer has not acknowledged, and who has. */
    outbox: { name: string; acks: NodeId[] }[]
    /** After so long what some peer has not acknowledged is sent again. */
    repeatMs: number
  }
  memory: {
    sentAtMs: ClockMs
    heardAtMs: LastHeard
    /** The operations about which a waiting customer asks, once the book has grown since. */
    asked?: { request: number; names: string[] }
  }
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
}

export type Message = { kind: 'op'; entry: Entry } | { kind: 'got'; name: string }

export type Action =
  | { kind: 'stamp'; request: number; stamp: number[] }
  | { kind: 'apply'; letter: number; stamp: number[] }
  | { kind: 'ack'; letter: number }
  | { kind: 'note'; letter: number }
  | { kind: 'repeat' }
  | { kind: 'set-repeat'; repeatMs: number }
  | { kind: 'answer'; request: number; relation: Relation }
  | { kind: 'too-few'; request: number }

/** What a customer brings along of its last answer: the operation that it placed. */
export interface Brought {
  name: string
  stamp: Stamp
}
export type Operation = { kind: 'place'; verb: Verb; order: number; after: Brought | null } | { kind: 'compare' }
export type Reply =
  | { kind: 'placed'; entry: Entry }
  | { kind: 'relation'; first: string; second: string; relation: Relation }
  | { kind: 'too-few' }

export type Self = AnySelf<LogicalClocks>

/** Why an action cannot be done. `name`: of an operation. */
export type Refusal =
  | { code: 'asks-which-first' }
  | { code: 'places-order' }
  | { code: 'not-in-book'; name: string }
  | { code: 'in-book' }
  | { code: 'too-few-operations' }
