import type { Order } from './graph.ts'

/**
 * An ordering edge inferred from the read `reader`. `overwritten`: the write `from` precedes the reader, which returned
 * another write `to` of the same object, so `from` precedes `to`. `missed`: `from` is the reader itself, and the write
 * `to` follows the version that it read, so the reader precedes `to`.
 */
export interface Inferred {
  from: number
  to: number
  reader: number
  why: 'overwritten' | 'missed'
}

/**
 * A bad pattern (Bouajjani et al., POPL 2017) and the accesses involved. Its path consists of edges from `order` and
 * `inferred`. Each inferred edge depends only on edges inferred before it.
 */
export type BadPattern =
  /** The causal order has a cycle. */
  | { kind: 'cyclic-co'; order: Order; stuck: readonly number[] }
  /** A read returned the initial value, although the write `newer` causally precedes it. */
  | { kind: 'write-co-init-read'; order: Order; newer: number; read: number }
  /** A read returned a write, although the write `newer` lies causally between the two. */
  | { kind: 'write-co-read'; order: Order; newer: number; read: number }
  /** The union of the causal order and the conflict order of concurrent writes has a cycle. */
  | { kind: 'cyclic-cf'; order: Order; inferred: readonly Inferred[] }
  /** A read returned the initial value, although `newer` precedes it in its client's view. */
  | { kind: 'write-hb-init-read'; order: Order; inferred: readonly Inferred[]; newer: number; read: number }
  /** A client must have seen each of two writes before the other. The last inferred edge closes the cycle. */
  | { kind: 'cyclic-hb'; order: Order; inferred: readonly Inferred[] }
  /** The constraints on a single total order for all clients have a cycle. The last inferred edge closes it. */
  | { kind: 'cyclic-view'; order: Order; inferred: readonly Inferred[] }
