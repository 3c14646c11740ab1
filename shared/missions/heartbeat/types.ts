import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'

type Belief = 'alive' | 'suspected'

export interface Heartbeat {
  /** Only numbers that were set by hand outlast a crash: what was heard is worth nothing when a node wakes. */
  disk: {
    /** How often it beats. */
    intervalMs: number
    /** Timeouts that were set by hand, by peer; no rule tunes these. */
    waitsMs: { [peer: NodeId]: number }
  }
  memory: {
    /** When this node last woke up with an empty memory; the start of the round counts. */
    wokeAtMs: ClockMs
    /** Its last beat. */
    beat: number
    beatAtMs: ClockMs | null
    /** What is known of each peer. */
    of: { [peer: NodeId]: Known }
  }
  message: Message
  action: Action
  operation: { kind: 'none' }
  reply: { kind: 'none' }
  refusal: never
}

export interface Known {
  belief: Belief
  /** When it was last suspected, by the own clock; null for never. What was heard before is no news. */
  suspectedAtMs: ClockMs | null
  /** When its last beat arrived, by the own clock; null before the first. */
  heardAtMs: ClockMs | null
  beat: number
  /** Times between its latest beats' arrivals, oldest first. */
  gapsMs: number[]
  /** After this long without a beat it would be suspected, where no other time was set by hand. */
  timeoutMs: number
}

export interface Message {
  kind: 'beat'
  beat: number
}

export type Action =
  | { kind: 'beat' }
  | { kind: 'suspect'; peer: NodeId }
  | { kind: 'trust'; letter: number }
  | { kind: 'set-timeout'; peer: NodeId; timeoutMs: number }
  | { kind: 'set-all'; timeoutMs: number }
  | { kind: 'set-interval'; intervalMs: number }
  /** A timeout is what the gaps ask for, and from now on follows them. */
  | { kind: 'tune'; peer: NodeId; timeoutMs: number }

export type Self = AnySelf<Heartbeat>

/** Gaps that a node keeps of each peer. */
export const GAPS_KEPT = 8
/** Timeouts that can be set, in ms. */
export const TIMEOUT_MS = { min: 10_000, most: 40_000 } as const
export const INTERVAL_MS = { min: 2_000, most: 12_000 } as const
