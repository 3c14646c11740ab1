import type { FactKind, FactOf, Severity } from './facts.ts'
import type { FactNo, Json, MissionTypes, NodeId, Roles, SimMs, TimingsOf } from './types.ts'

/** The interface through which an invariant reports violations and schedules checks. */
export interface InvariantReporter {
  readonly nowMs: SimMs
  /**
   * Reports a violation, at most once per `key`. `witness` is the smallest set of facts found that still shows the
   * violation, in causal order. `values` are the arguments of the invariant's `sentence`.
   */
  reportViolation(key: string, witness: readonly FactNo[], values: { readonly [name: string]: Json }): void
  /**
   * Schedules a call of the invariant's `onCheckDue`. Needed when the mere passing of time can violate the invariant.
   */
  checkAt(atMs: SimMs, key: string): void
}

/** What an invariant knows about its cluster at the start of the round. */
export interface ClusterInfo<S extends MissionTypes = MissionTypes> {
  nodes: readonly NodeId[]
  timings: TimingsOf<S>
  majority: number
  /** Absent in a mission without roles. */
  roles?: Roles
}

/** One handler for each kind of fact that the invariant reads. Each must take constant or logarithmic time. */
export type FactHandlers<T, S extends MissionTypes = MissionTypes> = {
  // Method syntax makes the parameters bivariant, so a mission's typed handlers fit the engine without a cast.
  readonly [K in FactKind]?: {
    handle(state: T, fact: FactOf<K, S>, checker: InvariantReporter, cluster: ClusterInfo<S>): void
  }['handle']
}

/**
 * Counts how often an invariant was exercised, to distinguish one that held from one that was never tested. It is
 * exercised by an event after which a wrong rule would violate it, never by the mere passing of time. Only the code
 * that displays invariants does this counting. The simulation does not, so no fact or digest depends on it.
 */
export interface InvariantCoverage {
  init(cluster: ClusterInfo): CoverageState
  /** Handlers with the same time bounds as the invariant's. Their `checker` supplies the time and ignores reports. */
  folds: FactHandlers<CoverageState>
  /**
   * Some events exercise the invariant only after a wait, such as a deadline. Returns when each current wait ends, or
   * `Infinity` if that depends on future events.
   */
  pendingUntilMs?(state: CoverageState, cluster: ClusterInfo): readonly SimMs[]
}
/** The state that every `InvariantCoverage` has: the number of times that the invariant was exercised. */
export interface CoverageState {
  exercisedCount: number
}

/** The translatable text of an invariant. */
export interface InvariantText {
  /** A short name for the screens, the textbook's if there is one, such as "Linearizability". */
  name: string
  /** The statement of the invariant, for the class. */
  statement: string
  /** The rule that would have prevented a violation. */
  prevention: string
  /** Explains a violation with this round's names and times. The text must follow from the witness alone. */
  sentence(values: { readonly [name: string]: Json }): string
  /** The formal argument, if `sentence` only names the anomaly. It is shown with the witness. */
  proof?(values: { readonly [name: string]: Json }): string
}

/**
 * An invariant, checked during the run by handlers that update its state with each fact. Its state `T` is plain JSON,
 * so checkpoints and forks include it. The default for `T` lets one registry hold invariants with different state
 * types.
 */
export interface InvariantCheck<T = unknown, S extends MissionTypes = MissionTypes> {
  severity: Severity
  /** The only start position in which it can be violated. Other rounds do not list it. Default: any round. */
  position?: string
  /** Returns the initial state. May schedule a check through `checker`. */
  init(cluster: ClusterInfo<S>, checker: InvariantReporter): T
  folds: FactHandlers<T, S>
  onCheckDue?(state: T, key: string, checker: InvariantReporter, cluster: ClusterInfo<S>): void
  coverage: InvariantCoverage
}

/** An invariant with its text in one language. */
export interface Invariant<T = unknown> extends InvariantCheck<T>, InvariantText {}
