// The story of a round, which `shared/review/story` computes from the recording, and what a mission supplies for it.

import type { Fact, FactOf } from '../facts.ts'
import type { Mistake } from '../mistake.ts'
import type { MissionTypes, NodeId, Self } from '../types.ts'
import type { DiagramView, LaneState } from './sequence.ts'

/** One sentence of a story, with its picture. */
export interface StoryStep extends DiagramView {
  /**
   * A violation has a `fault`, the node's `knowledge`, its `decision` and the `harm`, and ends with a `what-if`. A safe
   * round has a `fault`, the node's `knowledge`, the `rule` that it followed and the `result`. `context` is something
   * else that one must know, and `assumption` replaces the decision if no node is to blame.
   */
  kind: 'context' | 'fault' | 'knowledge' | 'decision' | 'assumption' | 'harm' | 'what-if' | 'rule' | 'result'
  /** A few words, such as "What A could see". */
  heading: string
  sentence: string
  /** A line in smaller type, such as the rule to remember. */
  note: string | null
}

/** The moment of a round that a cause or a story is about. */
export interface Incident<S extends MissionTypes = MissionTypes> {
  /** All facts of the round so far. A fact's number is its index. */
  facts: readonly Fact<S>[]
  /** The node that decided. Null if a violation is no node's fault. */
  node: NodeId | null
  /** Its action, or the event to which it did not respond. Without a node, the violation. */
  decision: Fact<S>
  /** Null in a safe round, and without a node. */
  mistake: Mistake | null
  /** Null in a safe round. */
  violation: FactOf<'violated'> | null
  /** The facts that prove the violation, in order. Empty in a safe round. */
  witness: readonly Fact<S>[]
}

/** The labels of a sequence diagram. A message, a request and a reply each have up to about 18 characters. */
export interface SequenceLabels<S extends MissionTypes = MissionTypes> {
  /** Never called for a crashed node. */
  state(self: Self<S>): LaneState
  message(body: S['message']): string
  request(operation: S['operation']): string
  reply(reply: S['reply']): string
}

/** A moment at which a node followed a rule, where doing otherwise could have done harm. */
export interface Safeguard {
  /** What the node did, and which rule made it, in the past tense. */
  sentence: string
  /** The label of the mark on its lane. */
  label: string
  /** What the rule prevents, in one sentence. */
  result: string
  /** Among those that one fault provoked, the story prefers the highest. Default: 0. */
  priority?: number
}

/** Text, with the facts whose messages and requests the diagram must draw for it. */
export interface Statement<S extends MissionTypes = MissionTypes> {
  text: string
  facts: readonly Fact<S>[]
}

/** A mission's part of a story. Each sentence has up to about 26 words, and uses the values that the labels show. */
export interface MissionStory<S extends MissionTypes = MissionTypes> {
  /** Returns labels that show only what the incident is about, such as one key. */
  labels(incident: Incident<S>): SequenceLabels<S>
  /** Says what the node could see, without a verdict. `self` is its state just before the decision. */
  describeKnowledge(self: Self<S>, incident: Incident<S>): string
  /** Returns up to two other events that one must know, such as the write that a read missed. */
  describeContext(incident: Incident<S>): readonly Statement<S>[]
  /**
   * Replaces the invariant's sentence, if the facts can say more than its values do. The last reply among the
   * statement's facts is marked as wrong.
   */
  describeHarm?(incident: Incident<S>): Statement<S> | null
  /**
   * Completes "Had A waited, …" from the facts of a fork without the violation, in which those before `firstChanged`
   * are the round's own. After null, the story says what the harmed client got instead, or that the violation is gone.
   */
  describeAlternative(incident: Incident<S>, fork: readonly Fact<S>[], firstChanged: number): Statement<S> | null
  /** Called for each correct action and each expired request of a safe round, with the node's state just before it. */
  safeguardOf(self: Self<S>, fact: FactOf<'acted' | 'expired', S>): Safeguard | null
}
