// The interface between a protocol and the simulation: all that is needed to run it, check its invariants and draw a
// sequence diagram. The engine knows no protocol. Actions say what a node can do and rules say when to do it, so
// students and bots use the same actions. A model has no text, boards or cards: mission.ts adds those.

import type { AdversaryContext, AdversaryVerdict } from './adversary.ts'
import type { StageModels } from './stages.ts'
import type { PositionModel } from './start-position.ts'
import type { SecretRoles } from './secret-roles.ts'
import type { Fields } from './fields.ts'
import type { InvariantCheck } from './invariant.ts'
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
import type { Fact } from './facts.ts'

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

/** One kind of action: its parameters and its effect. */
export interface ActionModel<S extends MissionTypes, A extends S['action']> {
  fields: Fields
  /**
   * Returns the field values that are filled in automatically at help level L1 and above. At L0 the student enters
   * them.
   */
  autofill?(
    self: Self<S>,
    subject: InboxMessage<S['message']> | PendingRequest<S['operation']> | null,
  ): { readonly [field: string]: Json }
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
export interface RuleModel<S extends MissionTypes> {
  on: readonly Trigger[]
  /** Decides the help level from which the rule runs automatically: routines at L1, handlers at L2, decisions at L3. */
  category: 'routine' | 'handler' | 'decision'
  /** The only role whose players are shown the rule. Default: all roles. The engine does not filter by it. */
  role?: string
  when(self: Self<S>, event: NodeEvent<S>): boolean
  act(self: Self<S>, event: NodeEvent<S>, rng: Rng): readonly S['action'][]
}

/** A plausible but wrong version of the protocol, defined as changes to its rules. */
export interface MisconceptionModel<S extends MissionTypes> {
  /** Rules to replace or add, by id. Null removes the rule. */
  replaces: { readonly [rule: string]: RuleModel<S> | null }
  /** The invariants that it violates. Alternatively, `missesObjective` names the metric whose objective it misses. */
  violates: readonly string[]
  missesObjective?: string
  heldBy: 'one' | 'all'
  /** Whether it does harm only if some nodes lack it. A cluster of bots then gives it to one node by default. */
  isHarmlessIfShared?: boolean
  /** The start position that exposes it, if a run from the initial state hardly ever does. */
  position?: string
}

/** The shape and identity of one kind of message. */
export interface MessageModel<M> {
  family: MessageFamily
  /**
   * Stands for the kind in message ids. Default: the kind. Latencies and losses are drawn from the id, so set this to
   * the former name when you rename a kind, and every seeded run stays the same.
   */
  idLabel?: string
  /** Returns the subject of the message, which is part of its id. Must be the same for a retransmission. */
  subject(message: M): string
  isHollow?(message: M): boolean
  /** Set if no duplicate can do harm, whatever its receiver does. A story then draws only the first copy to arrive. */
  ignoresDuplicates?: true
}

/** What a node knows when it starts. */
export interface NodeStart<S extends MissionTypes> extends Pick<Self<S>, 'id' | 'peers' | 'clockMs' | 'timings'> {
  restarted: boolean
  rng: Rng
}

/** The algorithm that the nodes run. */
export interface ProtocolModel<S extends MissionTypes = MissionTypes> {
  /** Returns a node's initial state. After a crash (`restarted`), only `memory` is used: the node keeps its disk. */
  initialState(node: NodeStart<S>): { disk: S['disk']; memory: S['memory'] }
  /**
   * The keys of `disk` that hold lists of immutable entries, such as a log. Snapshots share those entries, so a write
   * need not copy them.
   */
  immutableLists?: readonly string[]
  messages: { readonly [K in S['message']['kind']]: MessageModel<Extract<S['message'], { kind: K }>> }
  /** Runs on each delivery, before any rule. Bookkeeping only: decisions belong in rules. */
  onDelivery(self: Self<S>, from: NodeId, message: S['message']): void
  /** Returns each timer's due time on the node's clock, or null if it is not running. Depends only on `self`. */
  timers(self: Self<S>): { readonly [name: string]: ClockMs | null }
  actions: { readonly [K in S['action']['kind']]: ActionModel<S, Extract<S['action'], { kind: K }>> }
  rules: { readonly [id: string]: RuleModel<S> }
  /** The rules that run automatically at each help level. A bot runs all rules. */
  levels: { readonly [L in Level]: readonly string[] }
  misconceptions: { readonly [id: string]: MisconceptionModel<S> }
}

/** A cluster-wide parameter that is chosen before the round. */
export interface ParameterModel {
  min: number
  max(nodes: number): number
  defaultValue(nodes: number): number
}

/** How a round is set up: its nodes, timings, roles and network. */
export interface SetupModel<S extends MissionTypes = MissionTypes> {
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
  positions?: { readonly [id: string]: PositionModel<S> }
  /** Cluster-wide parameters, by their names in the timings. */
  parameters?: { readonly [name: string]: ParameterModel }
  latency: LatencyDistribution
}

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
  /** Returns the node that was granted the lock last or, once it has released it, the next in line. */
  grantee(state: object): NodeId | null
  /** Returns whether the holder is between its read and its write, where a fault is most instructive. */
  isInCriticalSection(state: object): boolean
  /** Returns whether the holder has checked its lease, and has yet to send its write. */
  hasCheckedLease(state: object): boolean
}

/** The faults that a mission allows, and how fault plans find their targets. */
export interface FaultModel<S extends MissionTypes> {
  /**
   * Decides what the fault `adversary` does with a message that is about to arrive. It is asked again every second
   * while it holds the message, for at most `adversaryHoldMsMax`.
   */
  adversary?(message: AdversaryContext<S>): AdversaryVerdict
  /** The longest time for which the adversary holds a message. Default: `ADVERSARY_HOLD_MS_MAX`. */
  adversaryHoldMsMax?: number
  /** Bounds random plans. If it omits power failures, they are not allowed in this mission at all. */
  randomLimits: RandomFaultLimits
  /** Whether clock faults are allowed during a round. False if the mission's safety depends on accurate clocks. */
  allowsClockFaults: boolean
  /** Leader tracking. Absent in a mission without leaders, whose screens then never mention one. */
  leaderTracker?: LeaderTracker
  /** Lock holder tracking. Absent in a mission without a lock. */
  lockTracker?: LockTracker
}

/** A protocol with its clients, faults and invariants. Every `Mission` is one. `defineModel` builds one by itself. */
export interface MissionModel<S extends MissionTypes = MissionTypes> {
  id: string
  /** It identifies recordings from before release 3.0. Never raise it: stored rounds would not replay. */
  version: number
  setup: SetupModel<S>
  protocol: ProtocolModel<S>
  workload: Workload<S>
  faults: FaultModel<S>
  /** How each stage changes a run. Absent if nobody plays the protocol. */
  stages?: StageModels<S>
  scoring: { invariants: { readonly [id: string]: InvariantCheck } }
}
