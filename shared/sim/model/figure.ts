import type { ClusterInfo } from './claim.ts'
import type { Fact } from './facts.ts'
import type { NodeId } from './types.ts'

/** Counts and times, added up since a round began. */
export type Sums = { readonly [name: string]: number }

/** A number made from facts, with its objective. */
export interface Figure {
  title: string
  unit: 'ms' | 'count' | 'percent'
  /** Plain state, folded over the facts of one cluster. */
  init(cluster: ClusterInfo): object
  fold(state: object, fact: Fact): void
  /** Null while there is nothing to say. */
  value(state: object, nowMs: number): number | null
  /**
   * What it adds up, and its value over a stretch in which the sums grew by so much. Absent where it tells of one
   * event, such as the last heal.
   */
  sums?: { at(state: object, nowMs: number): Sums; value(grown: Sums): number | null }
  /** The same of one node alone, for a figure with which a mission pays. */
  valueAt?(state: object, nowMs: number, node: NodeId): number | null
  objective: { atMost?: number; atLeast?: number } | null
  /** What bots that play well reach over many rounds: at most this much in at least so many percent of them. */
  shares?: readonly { percent: number; atMost: number }[]
}
