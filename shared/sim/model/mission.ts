// What playing a protocol in a class adds to its model (mission-model.ts): text, buttons, a judge, metrics, screens
// and a lesson. See docs/contributors/writing-a-mission.md.

import type { FaultParams } from './fault.ts'
import type { Counterfactual, LaneBadge, Lesson, NodeBadge, TimedText } from './view/screen.ts'
import type { AdversaryContext, AdversaryVerdict } from './adversary.ts'
import type { Complaint } from './clients.ts'
import type { StagesDefinition } from './stages.ts'
import type { StartPosition } from './start-position.ts'
import type { MissionPlay } from './view/play.ts'
import type { MissionStory } from './view/story.ts'
import type { ExposedBy, HarmDetail, IncidentContext, SubjectQuery } from './incident.ts'
import type { Metric } from './metric.ts'
import type {
  ActionModel,
  FaultModel,
  MessageModel,
  MisconceptionModel,
  MissionModel,
  ParameterModel,
  ProtocolModel,
  RuleModel,
  SetupModel,
} from './mission-model.ts'
import type { Mistake, MistakeDescription } from './mistake.ts'
import type { Invariant } from './invariant.ts'
import type { InboxMessage, Level, NodeEvent, NodeId, PendingRequest, Self, MissionTypes } from './types.ts'
import type { MissionWorkload } from './workload.ts'
import type { Fact, FactOf } from './facts.ts'
import type { ActionRefusal, RefusalFormatters } from './refusals.ts'

/** A kind of action with its button. */
export interface ActionSpec<S extends MissionTypes, A extends S['action']> extends ActionModel<S, A> {
  /** Marks an action that no decision card offers. Only a rule, the board or a challenge performs it. */
  isNeverOffered?: true
  /**
   * Marks an action that declines to serve a client or a peer. A wrong refusal costs availability but never safety, so
   * it is never named as the cause of a violation.
   */
  refuses?: true
  /** Returns the button's label: a verb and its object. */
  label(self: Self<S>): string
  /** Returns the current values of the numeric fields, for a form. If absent, the form shows the defaults. */
  currentValues?(self: Self<S>, to: NodeId | null): { readonly [field: string]: number }
  /** Returns whether a routine step's card may offer the action now. It is not a permission check. */
  isOffered(self: Self<S>, subject: InboxMessage<S['message']> | PendingRequest<S['operation']> | null): boolean
}

/** A rule with its text in one language. */
export interface Rule<S extends MissionTypes> extends RuleModel<S> {
  /** The rule as text, shown to students as a hint and in the list of rules that they apply by hand. */
  sentence: TimedText
}

/** A misconception with its text in one language. */
interface Misconception<S extends MissionTypes> extends MisconceptionModel<S> {
  replaces: { readonly [rule: string]: Rule<S> | null }
  /** The misconception, phrased as a student who holds it would state it. */
  statement: string
}

/** A kind of message with its text in one language. */
export interface MessageSpec<M> extends MessageModel<M> {
  /** The message's name on all screens, in one or two words, such as "RequestVote". */
  label: string
  /** Replaces `label` if the message is hollow. */
  hollowLabel?: string | undefined
}

/** The path of a field in one of a mission's types, such as `disk.ledger.*.purchase`. `*` matches any index or key. */
export type HiddenField = `${'disk' | 'memory' | 'message' | 'action' | 'operation' | 'reply'}.${string}`

/** A cluster-wide parameter with its text in one language. */
export interface ClusterParameter extends ParameterModel {
  label: string
  /** Only a switch has one: a sentence on what it does while it is on. A switch is 1, or by default 0. */
  switchHint?: string
}

/** The text for each of a mission's refusal codes. A mission cannot reuse a code of `ActionRefusal`. */
export type MissionRefusalFormatters<R extends { readonly code: string }> = {
  readonly [C in R['code']]: C extends ActionRefusal['code'] ? never : RefusalFormatters<R>[C]
}

/** The setup of a round that people play. */
export interface MissionSetup<S extends MissionTypes = MissionTypes> extends SetupModel<S> {
  positions?: { readonly [id: string]: StartPosition<S> }
  parameters?: { readonly [name: string]: ClusterParameter }
  /** Returns the simulation speed at the start of a round. */
  speed(level: Level): number
}

/** The algorithm as students play it: with its text, and a verdict on each move. */
export interface Protocol<S extends MissionTypes = MissionTypes> extends ProtocolModel<S> {
  messages: { readonly [K in S['message']['kind']]: MessageSpec<Extract<S['message'], { kind: K }>> }
  actions: { readonly [K in S['action']['kind']]: ActionSpec<S, Extract<S['action'], { kind: K }>> }
  rules: { readonly [id: string]: Rule<S> }
  misconceptions: { readonly [id: string]: Misconception<S> }
  /**
   * The fields that exist only for the invariants, the metrics or the debrief. They are removed from the facts and the
   * state that a student's page receives. Rules and views must not read them.
   */
  hiddenFields?: readonly HiddenField[]
  /** The text for each reason why an action can be refused. */
  refusals: MissionRefusalFormatters<S['refusal']>
  /**
   * Returns the mistake in responding to `event` with `action`, or null if a correct node could have done so. `nothing`
   * means ignoring the event. A student's page calls it too, so it must not read the `hiddenFields`.
   */
  judge(self: Self<S>, event: NodeEvent<S>, action: S['action'] | 'nothing'): Mistake | null
}

/** The faults that a round injects, and those that an instructor is offered. */
interface MissionFaults<S extends MissionTypes> extends FaultModel<S> {
  adversary(message: AdversaryContext<S>): AdversaryVerdict
  /** The presets that make a point in this mission, as `TYPE/PRESET`. "More faults" offers their types first. */
  suggested: readonly string[]
  /** The parameters in which the fault bar's buttons differ from those of other missions, by type. */
  buttonParams?: { readonly [type: string]: FaultParams }
}

/** What is checked and measured in a round. */
export interface Scoring<S extends MissionTypes = MissionTypes> {
  invariants: { readonly [id: string]: Invariant }
  metrics: { readonly [id: string]: Metric }
  /**
   * The codes of the mistakes that the mission exists to teach, the most important first. Its clients and its network
   * must usually expose each of them, which the benchmark `consequences` measures.
   */
  centralMistakes: readonly string[]
  /**
   * The name of each assumption that an invariant may report in `values.assumption`, by code. It is a phrase of at most
   * ten words that completes "Broken assumption:", such as "bounded clock drift".
   */
  assumptions?: { readonly [code: string]: string }
  /**
   * Returns whether a wrong move can lead to this violation at all. Use it to rule out moves that concern other data or
   * another invariant. The action has its `extraFactFields`, and `facts` are indexed by number. It is not asked
   * whether a wasteful move violated safety, because none can.
   */
  couldCause(
    move: FactOf<'acted', S>,
    violation: FactOf<'violated'>,
    facts: readonly Fact<S>[],
    mistake: Mistake,
  ): boolean
  /**
   * Returns whether a late decision of the node that a violation names can lead to it. `trigger` is its Wait, or the
   * event that it left unanswered. Default: every one can.
   */
  couldDelayCause?(
    trigger: Fact<S>,
    violation: FactOf<'violated'>,
    facts: readonly Fact<S>[],
    mistake: Mistake,
  ): boolean
  /**
   * Returns whether a mistake caused a later complaint that proves no violation. Default: if both concern the same
   * request. The server calls it during the round, so it must read no fact after the complaint. It is also asked,
   * without that default, about each unsafe mistake if a complaint names an invariant but is in no witness.
   */
  causedComplaint?(incident: IncidentContext<S>, complaint: FactOf<'complained'>): boolean
  /** The invariant that the others only protect. If a mistake violates several, this one is told as its harm. */
  gravestInvariant?: string
  /**
   * Returns the key, flight or peer that a fact concerns, in constant time. Mistakes on different subjects cannot
   * affect each other. Undefined, the default, stands for the whole cluster. Null marks a violation that can span
   * subjects: its incident then concerns the whole cluster.
   */
  subjectOf?(query: SubjectQuery<S>): string | null | undefined
  /**
   * The rules that find the fault which exposed a mistake or broke an assumption, by its code. The first that finds
   * one applies. Without an entry no fault is named, as is right if the node knew enough.
   */
  exposedBy?: { readonly [code: string]: readonly ExposedBy<S>[] }
  /**
   * Returns the facts whose messages and requests an incident involves, the most important first. Its story draws them.
   * `involvementOf` documents the `defaults`. The server calls it during the round, so it must read no fact after the
   * harm, and take at most linear time.
   */
  involvedFacts(incident: IncidentContext<S>, defaults: readonly Fact<S>[]): readonly Fact<S>[]
  /**
   * A measure of replication progress, read from a replica's disk in `unit`s such as terms or entries. Used to show how
   * far a replica lags. Absent if nothing is replicated.
   */
  replicationProgress?: { unit: string; of(disk: S['disk']): number }
}

/** What the screens show during a round. */
export interface MissionView<S extends MissionTypes = MissionTypes> {
  describeMessage(self: Self<S>, message: InboxMessage<S['message']>): string
  describeRequest(self: Self<S>, request: PendingRequest<S['operation']>): string
  describeReply(reply: S['reply']): string
  /** Describes an operation briefly, for views of the whole cluster. */
  describeOperation(operation: S['operation']): string
  /**
   * Describes a fact from the global view, or returns null to use `shared/describe/facts.ts`. If the fact is part of a
   * witness, `violation` is the violation that it belongs to.
   */
  describeFact(fact: Fact, violation?: FactOf<'violated'>): string | null
  /** Formats the catalogue entry of a mistake that `node` has made or is about to make. */
  describeMistake(node: NodeId, mistake: Mistake): MistakeDescription
  /** Formats a complaint in the client's words, such as "A confirmed 7, then D gave me 5." */
  describeComplaint(complaint: Complaint): string
  /** Formats what `MissionStory.findHarm` has found. */
  describeHarm(harm: HarmDetail): string
  /**
   * The headline of the class's vote, by the code of a complaint or else the id of an invariant. It says in plain words
   * what went wrong, and names no node.
   */
  symptoms: { readonly [code: string]: string }
  /** Summarises a node's true state. While the node is crashed, `self.memory` is an empty object. */
  badge(self: Self<S>): NodeBadge
  /**
   * If a badge shows one of several subjects, returns the fields that make it show the subject of an incident. `disk`
   * is empty before the node's first write.
   */
  badgeOfSubject?(disk: Partial<S['disk']>, subject: string): Partial<NodeBadge>
  /** Summarises a running node's true state for its lane. It must not read the node's clock. */
  lane(self: Self<S>): LaneBadge
  describeBadge(summary: NodeBadge['summary']): string
}

/** A mission: a playable protocol with its invariants, metrics, faults and lesson. Build one with `defineMission`. */
export interface Mission<S extends MissionTypes = MissionTypes> extends MissionModel<S> {
  lesson: Lesson
  setup: MissionSetup<S>
  protocol: Protocol<S>
  workload: MissionWorkload<S>
  faults: MissionFaults<S>
  stages: StagesDefinition<S>
  scoring: Scoring<S>
  view: MissionView<S>
  play: MissionPlay<S> & { counterfactual?: Counterfactual<Mission> }
  story: MissionStory<S>
  /** The catalogues from which it was built, by name. Stored stories refer to their messages. */
  catalogues: { readonly [name: string]: object }
}
