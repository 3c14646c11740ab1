// The interface between a mission and the simulation. A mission supplies node state, messages, actions, rules,
// invariants, a client workload and the text and views for the screens; the engine knows no protocol. Actions say what
// a node can do and rules say when to do it, so students and bots use the same actions. See
// docs/contributors/writing-a-mission.md.

import type { NodeBadge, Lesson, TimedText } from './view/screen.ts'
import type { AdversaryContext, AdversaryVerdict } from './adversary.ts'
import type { Complaint } from './clients.ts'
import type { Stages } from './stages.ts'
import type { MissionStep } from './plan.ts'
import type { StartPosition } from './start-position.ts'
import type { Chart } from './view/chart.ts'
import type { MissionPlay } from './view/play.ts'
import type { Incident, MissionStory } from './view/story.ts'
import type { Counterfactual } from './view/counterfactual.ts'
import type { Metric } from './metric.ts'
import type { Mistake, MistakeDescription } from './mistake.ts'
import type { SecretRoles } from './secret-roles.ts'
import type { Fields } from './fields.ts'
import type { Invariant } from './invariant.ts'
import type {
  ClockMs,
  Json,
  LatencyDistribution,
  InboxMessage,
  Level,
  MessageFamily,
  NodeEvent,
  NodeId,
  PendingRequest,
  Self,
  Rng,
  MissionTypes,
  Timings,
  TimingsOf,
  Trigger,
  Roles,
} from './types.ts'
import type { Workload } from './workload.ts'
import type { Fact, FactOf } from './facts.ts'
import type { ActionRefusal, RefusalFormatters } from './refusals.ts'

/** The only interface through which an action has effects outside its node. */
export interface Effects<S extends MissionTypes> {
  /** Sends a message. After `sync()`, the message is held until the write is durable. */
  send(to: NodeId, message: S['message']): void
  /** Replies to a client. After `sync()`, the reply is held until the write is durable. */
  reply(request: PendingRequest<S['operation']>, reply: S['reply']): void
  /** Redirects the client to another node. */
  redirect(request: PendingRequest<S['operation']>, to: NodeId): void
  /**
   * Sets cluster-wide parameters on all nodes at once, without a message, because the students agree on them aloud. The
   * values are stored in the timings, together with an `epoch` that counts the changes.
   */
  choose(values: { readonly [name: string]: number }): void
  /**
   * Starts an fsync of `self.disk`, so that the writes so far survive a power failure. Messages, replies and redirects
   * issued after this call are held until it completes.
   */
  sync(): void
}

/** One kind of action: its parameters, its button and its effect. */
export interface ActionSpec<S extends MissionTypes, A extends S['action']> {
  /** Marks an action that no decision card offers. Only a rule or a slider performs it. */
  isNeverOffered?: true
  /** The only role that has this action. Default: all roles. */
  role?: string
  /**
   * Marks an action that declines to serve a client or a peer. A wrong refusal costs availability but never safety, so
   * it is never named as the cause of a violation.
   */
  refuses?: true
  fields: Fields
  /** Returns the button's label: a verb and its object. */
  label(self: Self<S>): string
  /**
   * Returns the field values that are filled in automatically at help level L1 and above. At L0 the student enters
   * them.
   */
  autofill?(
    self: Self<S>,
    subject: InboxMessage<S['message']> | PendingRequest<S['operation']> | null,
  ): { readonly [field: string]: Json }
  /**
   * Returns the current values of the numeric fields, for a form or a slider. If absent, the form shows the defaults
   * and there is no slider.
   */
  currentValues?(self: Self<S>, to: NodeId | null): { readonly [field: string]: number }
  /** The trade-off shown below the slider, e.g. `sooner: more asks`. Keyed by field if there are several sliders. */
  tradeoff?: string | { readonly [field: string]: string }
  /**
   * For values that a rule also sets: returns the actions that give control back to the rule, or none if the rule
   * already has it. A value set by hand stays until then. Absent or null if no rule sets the values.
   */
  resetToAuto?(self: Self<S>, to: NodeId | null): readonly S['action'][] | null
  /** Returns whether a routine step's card may offer the action now. It is not a permission check. */
  isOffered(self: Self<S>, subject: InboxMessage<S['message']> | PendingRequest<S['operation']> | null): boolean
  /**
   * Returns why the action is impossible, or null. An action that only violates the protocol must not be refused,
   * except for `GRACE_MS` after it became unsafe. The mission's `refusals` has the text for each code.
   */
  refusal?(self: Self<S>, action: A): S['refusal'] | null
  /**
   * Returns extra fields for the `acted` fact, computed from the state just before the action, e.g. the term of the
   * committed entry. Invariants read only facts, and a witness of a few facts must suffice to show a violation.
   */
  extraFactFields?(self: Self<S>, action: A, decidedAtMs?: ClockMs): { readonly [name: string]: Json }
  /**
   * `decidedAtMs` is the node's clock as its player saw it when choosing the action. The default is `self.clockMs`. It
   * is earlier if a student's action had to wait, because the node was paused or slow.
   */
  perform(self: Self<S>, action: A, out: Effects<S>, decidedAtMs?: ClockMs): void
}

/**
 * A condition and the actions to take when it holds. Rules run in listed order; each sees the earlier ones' effects.
 */
export interface Rule<S extends MissionTypes> {
  on: readonly Trigger[]
  /** Decides the help level from which the rule runs automatically: routines at L1, handlers at L2, decisions at L3. */
  category: 'routine' | 'handler' | 'decision'
  /** The only role whose players are shown the rule. Default: all roles. The engine does not filter by it. */
  role?: string
  /** The rule as text, shown to students as a hint and in the list of rules that they apply by hand. */
  sentence: TimedText
  when(self: Self<S>, event: NodeEvent<S>): boolean
  act(self: Self<S>, event: NodeEvent<S>, rng: Rng): readonly S['action'][]
}

/** A plausible but wrong version of the protocol, defined as changes to its rules. */
export interface Misconception<S extends MissionTypes> {
  /** The misconception, phrased as a student who holds it would state it. */
  statement: string
  /** Rules to replace or add, by id. Null removes the rule. */
  replaces: { readonly [rule: string]: Rule<S> | null }
  /** The invariants that it violates. Alternatively, `missesObjective` names the metric whose objective it misses. */
  violates: readonly string[]
  missesObjective?: string
  heldBy: 'one' | 'all'
  /** The start position that exposes it, if a run from the initial state hardly ever does. */
  position?: string
}

/** The shape and identity of one kind of message. */
export interface MessageDefinition<M> {
  family: MessageFamily
  /**
   * Stands for the kind in message ids. Default: the kind. Latencies and losses are drawn from the id, so set this to
   * the former name when you rename a kind, and every seeded run stays the same.
   */
  idLabel?: string
  /** Returns the subject of the message, which is part of its id. Must be the same for a retransmission. */
  subject(message: M): string
  isHollow?(message: M): boolean
}

/** A kind of message with its text in one language. */
export interface MessageSpec<M> extends MessageDefinition<M> {
  /** The message's name on all screens, in one or two words, such as "RequestVote". */
  label: string
  /** Replaces `label` if the message is hollow. */
  hollowLabel?: string | undefined
}

/** The path of a field in one of a mission's types, such as `disk.ledger.*.purchase`. `*` matches any index or key. */
export type HiddenField = `${'disk' | 'memory' | 'message' | 'action' | 'operation' | 'reply'}.${string}`

/**
 * The faults that random plans may use in a mission, by fault type, with bounds on their durations and parameters.
 * Where no bound is given, the fault's own limits apply.
 */
export interface RandomFaultLimits {
  readonly [fault: string]: {
    durationMs?: readonly [min: number, max: number]
    /** A range for an integer parameter, or the allowed options for a choice or a set of nodes. */
    params?: { readonly [name: string]: readonly [min: number, max: number] | readonly string[] }
  }
}

/**
 * Tracks which nodes act as leader: `fold` updates its state with each fact. A node leads until it steps down or
 * crashes, so a partitioned or paused node may still count. Use it through `watchLeaders` in `shared/chaos/leaders.ts`.
 */
export interface LeaderTracker {
  /** Returns the initial state, as plain JSON. */
  init(): object
  fold(state: object, fact: Fact): void
  /** Returns the time within which a correctly played cluster usually has a leader again. */
  expectedRecoveryMs(timings: Timings): number
  /** Returns all current leaders. The first is "the leader": the one with the highest term, if there are terms. */
  leaders(state: object): readonly NodeId[]
  /**
   * The id of the mission's own metric for the time without a leader. Reports then use that metric's running total
   * `withoutMs`. If absent, they count the time during which no running node was leader.
   */
  leaderlessMetric?: string
}

/** Tracks the lock holder, for fault plans that target it: `fold` updates its state with each fact. */
export interface LockTracker {
  /** Returns the initial state, as plain JSON. */
  init(): object
  fold(state: object, fact: Fact): void
  /** Returns the node that acquired the lock last, or null if none has yet. */
  holder(state: object): NodeId | null
  /** Returns whether the holder is between its read and its write, where a fault is most instructive. */
  isInCriticalSection(state: object): boolean
}

/** A cluster-wide parameter that is chosen before the round. */
export interface ClusterParameter {
  label: string
  min: number
  max(nodes: number): number
  defaultValue(nodes: number): number
}

/** The text for each of a mission's refusal codes. A mission cannot reuse a code of `ActionRefusal`. */
export type MissionRefusalFormatters<R extends { readonly code: string }> = {
  readonly [C in R['code']]: C extends ActionRefusal['code'] ? never : RefusalFormatters<R>[C]
}

/** How a round is set up: its nodes, timings, roles and network. */
export interface MissionSetup<S extends MissionTypes = MissionTypes> {
  /** The cluster sizes, including any bot-only nodes. */
  nodes: { min: number; defaultCount: number; max: number }
  /** The number of nodes that no student can play, such as time masters. They are the last nodes. Default: 0. */
  botOnlyNodes?: number
  /** Returns the named durations. The engine itself reads only `clockErrorMs`, the bound on initial clock offsets. */
  timings(level: Level): TimingsOf<S>
  /**
   * Returns each node's initial clock offset in ms, at most `clockErrorMs` either way. Use it for reference clocks that
   * agree with each other. No student's page receives the offsets. Default: an independent draw for each node.
   */
  drawClockOffsets?(nodes: readonly NodeId[], rng: Rng): number[]
  /**
   * Assigns the roles that `lesson.roles` describes. `turn` is the seat that gets the role that only one node has.
   * Absent in a mission without roles.
   */
  assignRoles?(nodes: readonly NodeId[], turn: number): Roles
  /**
   * In a mission without roles, changes each node's initial state so that the seat `Settings.turn` gets the most
   * instructive part. Solo practice names the student's seat. Not called in a round without `turn`.
   */
  giveHeadStart?(state: Pick<Self<S>, 'disk' | 'memory'>, isFavoured: boolean): void
  /** Roles that change during a round and that only their holders know. Absent in a mission without any. */
  secretRoles?: SecretRoles
  /** Start positions, by id. */
  positions?: { readonly [id: string]: StartPosition<S> }
  /** Cluster-wide parameters, by their names in the timings. */
  parameters?: { readonly [name: string]: ClusterParameter }
  /** Returns the simulation speed at the start of a round. */
  speed(level: Level): number
  latency: LatencyDistribution
}

/** The algorithm that the nodes run. */
export interface Protocol<S extends MissionTypes = MissionTypes> {
  /** Returns a node's initial state. After a crash (`restarted`), only `memory` is used: the node keeps its disk. */
  initialState(
    id: NodeId,
    peers: readonly NodeId[],
    clockMs: ClockMs,
    timings: TimingsOf<S>,
    restarted: boolean,
    rng: Rng,
  ): { disk: S['disk']; memory: S['memory'] }
  /**
   * The keys of `disk` that hold lists of immutable entries, such as a log. Snapshots share those entries, so a write
   * need not copy them.
   */
  immutableLists?: readonly string[]
  /**
   * The fields that exist only for the invariants, the metrics or the debrief. They are removed from the facts and the
   * state that a student's page receives. Rules and views must not read them.
   */
  hiddenFields?: readonly HiddenField[]
  messages: { readonly [K in S['message']['kind']]: MessageSpec<Extract<S['message'], { kind: K }>> }
  /** Runs on each delivery, before any rule. Bookkeeping only: decisions belong in rules. */
  onDelivery(self: Self<S>, from: NodeId, message: S['message']): void
  /** Returns each timer's due time on the node's clock, or null if it is not running. Depends only on `self`. */
  timers(self: Self<S>): { readonly [name: string]: ClockMs | null }
  actions: { readonly [K in S['action']['kind']]: ActionSpec<S, Extract<S['action'], { kind: K }>> }
  /** The text for each reason why an action can be refused. */
  refusals: MissionRefusalFormatters<S['refusal']>
  rules: { readonly [id: string]: Rule<S> }
  /** The rules that run automatically at each help level. A bot runs all rules. */
  levels: { readonly [L in Level]: readonly string[] }
  misconceptions: { readonly [id: string]: Misconception<S> }
  /**
   * Returns the mistake in responding to `event` with `action`, or null if a correct node could have done so. `nothing`
   * means ignoring the event. A student's page calls it too, so it must not read the `hiddenFields`.
   */
  judge(self: Self<S>, event: NodeEvent<S>, action: S['action'] | 'nothing'): Mistake | null
}

/** The faults that a mission injects and allows, and how fault plans find their targets. */
interface MissionFaults<S extends MissionTypes> {
  /** The fault plan of a run without a stage. It exercises every invariant. */
  plan: readonly MissionStep[]
  /**
   * Decides what the fault `adversary` does with a message that is about to arrive. It is asked again every second
   * while it holds the message, for at most `ADVERSARY_HOLD_MS_MAX`.
   */
  adversary?(message: AdversaryContext<S>): AdversaryVerdict
  /** Bounds random plans. If it omits power failures, they are not allowed in this mission at all. */
  randomLimits: RandomFaultLimits
  /** Whether clock faults are allowed during a round. False if the mission's safety depends on accurate clocks. */
  allowsClockFaults: boolean
  /** The three to five fault types that "More faults" offers first. Default: some that suit any protocol. */
  suggested?: readonly string[]
  /** Leader tracking. Absent in a mission without leaders, whose screens then never mention one. */
  leaderTracker?: LeaderTracker
  /** Lock holder tracking. Absent in a mission without a lock. */
  lockTracker?: LockTracker
}

/** What is checked and measured in a round. */
export interface Scoring<S extends MissionTypes = MissionTypes> {
  invariants: { readonly [id: string]: Invariant }
  metrics: { readonly [id: string]: Metric }
  /**
   * The name of each assumption that an invariant may report in `values.assumption`, by code. It is a phrase of at most
   * ten words that completes "Broken assumption:", such as "bounded clock drift".
   */
  assumptions?: { readonly [code: string]: string }
  /**
   * Returns whether a wrong move can lead to this violation at all. Use it to rule out moves that concern other data or
   * another invariant. The action has its `extraFactFields`, and `facts` are indexed by number. Default: every wrong
   * move can, except that a wasteful one never violates safety.
   */
  couldCause?(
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
   * Returns whether a fault can help to explain this violation. A fault that cannot is named only if it disturbed the
   * messages involved and no other had a part. `move` is the decision, if it was an action. Default: every fault can.
   */
  couldExpose?(
    fault: FactOf<'fault-started'>,
    violation: FactOf<'violated'>,
    move?: FactOf<'acted', S>,
    facts?: readonly Fact<S>[],
  ): boolean
  /**
   * Returns the facts whose messages and requests an incident involves, the most important first. Its cause names a
   * fault that disturbed them, and its story draws them. `involvementOf` documents the `defaults`. The server calls it
   * during the round, so it must read no fact after the violation, and take at most linear time.
   */
  involvedFacts?(incident: Incident<S>, defaults: readonly Fact<S>[]): readonly Fact<S>[]
  /**
   * A measure of replication progress, read from a replica's disk in `unit`s such as terms or entries. Used to show how
   * far a replica lags. Absent if nothing is replicated.
   */
  replicationProgress?: { unit: string; of(disk: S['disk']): number }
}

/** What the screens show during a round. */
export interface MissionView<S extends MissionTypes = MissionTypes> {
  chart?: Chart
  describeMessage(self: Self<S>, message: InboxMessage<S['message']>): string
  describeRequest(self: Self<S>, request: PendingRequest<S['operation']>): string
  describeReply(reply: S['reply']): string
  /** Describes an operation briefly, for views of the whole cluster. Default: the operation's fields. */
  describeOperation?(operation: S['operation']): string
  /**
   * Describes a fact from the global view, or returns null to use `shared/describe/facts.ts`. If the fact is part of a
   * witness, `violation` is the violation that it belongs to.
   */
  describeFact?(fact: Fact, violation?: FactOf<'violated'>): string | null
  /** Formats the catalogue entry of a mistake that `node` has made or is about to make. */
  describeMistake(node: NodeId, mistake: Mistake): MistakeDescription
  /** Formats a complaint in the client's words, such as "A confirmed 7, then D gave me 5." */
  describeComplaint(complaint: Complaint): string
  badge(state: { disk: S['disk']; memory: S['memory'] }, self: Self<S>): NodeBadge
  describeBadge(summary: NodeBadge['summary']): string
}

/** A mission: a playable protocol with its invariants, metrics, faults and lesson. Build one with `defineMission`. */
export interface Mission<S extends MissionTypes = MissionTypes> {
  id: string
  /** Stored in recordings. Increment it whenever the same inputs would produce different facts. */
  version: number
  title: string
  lesson: Lesson
  setup: MissionSetup<S>
  protocol: Protocol<S>
  workload: Workload<S>
  faults: MissionFaults<S>
  stages: Stages<S>
  scoring: Scoring<S>
  view: MissionView<S>
  play: MissionPlay<S> & { counterfactual?: Counterfactual<Mission> }
  story: MissionStory<S>
}
