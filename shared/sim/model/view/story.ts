// The story of a round, which `shared/review/story` computes from the recording, and what a mission supplies for it.

import type { Fact, FactOf } from '../facts.ts'
import type { HarmDetail, IncidentContext } from '../incident.ts'
import type { MissionTypes, NodeId, Self } from '../types.ts'
import type { DiagramView, LaneState } from './sequence.ts'

/** One sentence of a story, with its picture. */
export interface StoryStep extends DiagramView {
  /**
   * An incident has a `fault`, the node's `knowledge`, its `decision` and the `harm`, and ends with a `what-if` or the
   * `rule`. A correct decision has a `fault`, the node's `knowledge`, the `rule` that it followed and the `result`.
   * `context` is something else that one must know, `related` is another mistake, and `assumption` replaces the
   * decision if no node is to blame.
   */
  kind:
    | 'context'
    | 'related'
    | 'fault'
    | 'knowledge'
    | 'decision'
    | 'assumption'
    | 'harm'
    | 'what-if'
    | 'rule'
    | 'result'
  /** A few words, such as "What node A could see". */
  heading: string
  /** Here and in the note, `**` marks bold text. */
  sentence: string
  /** A line in smaller type, such as the rule to remember. */
  note: string | null
}

/** The labels of a sequence diagram. A message, a request and a reply each have up to about 18 characters. */
export interface SequenceLabels<S extends MissionTypes = MissionTypes> {
  /** Never called for a crashed node. */
  state(self: Self<S>): LaneState
  message(body: S['message'], from?: NodeId): string
  request(operation: S['operation']): string
  reply(reply: S['reply']): string
}

/** A moment at which a node followed a rule, where doing otherwise could have done harm. */
export interface Safeguard {
  /** What the node did, and which rule made it, in the past tense. */
  sentence: string
  /** The label of the mark on its lane. */
  label: string
  /** What the rule prevents, in one timeless sentence. */
  result: string
  /** Among those that one fault provoked, the story prefers the highest. */
  priority: number
}

/** Text, with the facts whose messages and requests the diagram must draw for it. */
export interface Statement<S extends MissionTypes = MissionTypes> {
  text: string
  facts: readonly Fact<S>[]
}

/** A mission's part of a story. Each sentence has up to about 26 words, and uses the values that the labels show. */
export interface MissionStory<S extends MissionTypes = MissionTypes> {
  /**
   * Returns labels that show only what the incident is about, such as one key. A protocol that has logical clocks
   * shows them if the incident is about them. `clocks` asks for them in any case: on messages, or also on lanes.
   */
  labels(incident: IncidentContext<S>, options?: { clocks: 'messages' | 'lanes' }): SequenceLabels<S>
  /** Set if each retry makes work for its receiver, so that a diagram must not leave out repeated attempts. */
  drawsEveryAttempt?: true
  /** Returns the received message that the node applies next, if it queues messages and no action names them. */
  nextInQueue?(this: void, self: Self<S>): S['message'] | undefined
  /** Says what the node could see, without a verdict. `self` is its state just before the decision. */
  describeKnowledge(self: Self<S>, incident: IncidentContext<S>): string
  /** Returns up to two other events that one must know, such as the write that a read missed. */
  describeContext(incident: IncidentContext<S>): readonly Statement<S>[]
  /**
   * Replaces the invariant's sentence, if the facts can say more than its values do. The last reply among `facts` is
   * marked as wrong. Like `describeContext`, it runs on the server during the round, and reads no fact after the harm.
   */
  findHarm?(incident: IncidentContext<S>): (HarmDetail & { facts: readonly Fact<S>[] }) | null
  /**
   * Completes "Had node A waited, …" from the facts of a fork without the violation, in which those before
   * `firstChanged` are the round's own. After null, the story says what the harmed client got instead, or that the
   * violation is gone.
   */
  describeAlternative(incident: IncidentContext<S>, fork: readonly Fact<S>[], firstChanged: number): Statement<S> | null
  /** Returns the pause, crash or change of clock without which a safeguard would not have been needed, if any. */
  findProvocation?(incident: IncidentContext<S>): Fact | undefined
  /**
   * Called for each correct action and each expired request of a safe round, with the node's state just before it, and
   * all facts of the round.
   */
  safeguardOf(self: Self<S>, fact: FactOf<'acted' | 'expired', S>, facts: readonly Fact<S>[]): Safeguard | null
}
