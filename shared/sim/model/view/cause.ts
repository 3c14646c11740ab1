// What a mission supplies to the class's debrief: its true state at the moments that led to a violation. The class
// first sees the pictures and votes on which node broke a rule, so only `evidence` and `mistake` may give the answer.
// Text names nodes ("Node A") and clients, and never students or clusters.

import type { Fact, FactOf } from '../facts.ts'
import type { Mistake } from '../mistake.ts'
import type { Interference } from '../results.ts'
import type { MissionTypes, NodeId } from '../types.ts'
import type { GlobalState } from './screen.ts'

/** A violation, the decision that caused it, and access to the round in which it happened. */
export interface TracedCause<S extends MissionTypes = MissionTypes, M extends Mistake = Mistake> {
  /** The node that broke a rule. */
  node: NodeId
  /** The wrong move or, if `isLate`, the fact to which the node did not respond in time. */
  decision: Fact<S>
  isLate: boolean
  mistake: M
  fault: FactOf<'fault-started'> | null
  /** As in `RootCause`. */
  interference?: Interference | undefined
  violation: FactOf<'violated'>
  /** The facts that prove the violation, in order. */
  witness: readonly Fact<S>[]
  /** All facts of the round. A fact's number is its index. */
  facts: readonly Fact<S>[]
  /**
   * Returns the true state at a fact: before an action takes effect, and after a fault has. Each new fact costs a
   * replay.
   */
  stateAt(this: void, fact: Fact<S>): GlobalState<S>
}

/** One value of a node's state, such as a register or a log entry. */
export interface CauseCell {
  /** Empty for a slot that holds nothing. */
  label: string
  note?: string
  /** `solid` marks the value that the slide is about, and `muted` one that does not matter. Default: `outlined`. */
  fill?: 'solid' | 'muted' | 'outlined'
}

/** One node's state, in one to three cells. */
export interface CauseRow {
  node: NodeId
  cells: readonly CauseCell[]
  isLeader?: boolean
}

/** The cluster at one moment. */
export interface CauseScene<S extends MissionTypes = MissionTypes> {
  /** Gives the moment's time and state. */
  fact: Fact<S>
  /** What happens, without a verdict, such as "Node B answers a write". */
  title: string
  /** Replaces `CauseExplanation.rowsOf` for this moment. */
  rows?: readonly CauseRow[]
  /**
   * What `node` produces at this moment, such as a reply to a client, and the nodes whose responses it used. `isWrong`
   * marks the symptom.
   */
  outcome?: { node: NodeId; sources: readonly NodeId[]; heading: string; value: string; isWrong?: boolean }
  /** Up to three short lines beside a node, for facts that the cells do not show. Not for the node of `outcome`. */
  notes?: { readonly [node: NodeId]: readonly string[] }
  /**
   * The nodes to mark in the answer, with a few words on why this moment was wrong or right. `column` marks only the
   * cell with that index in their rows.
   */
  evidence?: { nodes: readonly NodeId[]; text: string; isCorrect: boolean; column?: number }
}

export interface CauseExplanation<S extends MissionTypes = MissionTypes> {
  /** The question's headline: what went wrong, without naming a node. */
  symptom: string
  /** The violated invariant, in one plain sentence. */
  invariant: string
  /** The rule or the key that the class needs to judge the pictures. */
  legend: string
  /** The answer's headline: which node did what. */
  mistake: string
  /** The second node on the ballot: where the symptom appeared, or another node in the pictures. */
  otherNode: NodeId
  /** Headings of the cells, if they need any. */
  columns?: readonly string[]
  /** Returns a row for every node, with only the state that the violation is about. */
  rowsOf(this: void, state: GlobalState<S>): readonly CauseRow[]
  decision: CauseScene<S>
  /**
   * Replaces the generic scene of the fault or, if there was no fault, of a message in transit. It is another fault, or
   * any moment that the class needs to know about.
   */
  fault?: CauseScene<S> | FactOf<'fault-started'>
  /** Up to three short lines, shown if a partition keeps the culprit's `solid` value from the other side. */
  blockedNote?: readonly string[]
  effect: CauseScene<S>
}
