import type { CausalOrder } from './graph.ts'

/**
 * An ordering edge inferred from the read `reader`. `overwritten`: the write `from` precedes the reader, which returned
 * another write `to` of the same object, so `from` precedes `to`. `missed`: `from` is the reader itself, and the write
 * `to` follows the version that it read, so the reader precedes `to`.
 */
export interface InferredEdge {
  from: number
  to: number
  reader: number
  reason: 'overwritten' | 'missed'
}

/**
 * A bad pattern is a combination of ordering edges that proves a violation of causal consistency (Bouajjani et al.,
 * POPL 2017). The numbers identify accesses (reads and writes) by their index in the history. The path that
 * demonstrates the pattern consists of edges from `order` and `inferred`. Each inferred edge depends only on edges
 * inferred before it.
 */
export type BadPattern =
  /** The causal order has a cycle. */
  | { kind: 'cyclic-co'; order: CausalOrder; blocked: readonly number[] }
  /** A read returned the initial value, although the write `newer` causally precedes it. */
  | { kind: 'write-co-init-read'; order: CausalOrder; newer: number; read: number }
  /** A read returned a write, although the write `newer` lies causally between the two. */
  | { kind: 'write-co-read'; order: CausalOrder; newer: number; read: number }
  /** The union of the causal order and the conflict order of concurrent writes has a cycle. */
  | { kind: 'cyclic-cf'; order: CausalOrder; inferred: readonly InferredEdge[] }
  /** A read returned the initial value, although `newer` precedes it in its client's view. */
  | { kind: 'write-hb-init-read'; order: CausalOrder; inferred: readonly InferredEdge[]; newer: number; read: number }
  /** A client must have seen each of two writes before the other. The last inferred edge closes the cycle. */
  | { kind: 'cyclic-hb'; order: CausalOrder; inferred: readonly InferredEdge[] }
  /** The constraints on a single total order for all clients have a cycle. The last inferred edge closes it. */
  | { kind: 'cyclic-view'; order: CausalOrder; inferred: readonly InferredEdge[] }
