import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'

/**
 * Limits on the memory per object and the work per event. Exceeding `waiting`, `indeterminate` or `steps` ends the
 * checking of that object, which then reports `unknown`.
 */
export interface OnlineLimits {
  /** Operations that are pending, or have completed but are not yet retired (see `frontier.ts`). */
  waiting: number
  /** Configurations explored to retire one response. Beyond this limit, no further response is retired. */
  configurations: number
  /** Indeterminate operations, each of which may take effect at any later time. */
  indeterminate: number
  /** Search steps per response. */
  steps: number
  /** Retired operations retained for witnesses and searches. The window can temporarily hold twice as many. */
  retained: number
}

/**
 * Default limits, sized for a game in one classroom. A round with a few hundred operations per object is retained in
 * full, and a third of them may be indeterminate.
 */
export const ONLINE_LIMITS: OnlineLimits = {
  waiting: 512,
  configurations: 1_024,
  indeterminate: 256,
  steps: 50_000,
  retained: 384,
}

/**
 * One possible situation of an object after a response: its state, and the later-returning operations that have already
 * taken effect. Operations are listed by id in ascending order.
 */
export interface Configuration {
  state: Json
  hash: number
  /** Updates that have taken effect. */
  applied: number[]
  /**
   * Updates that may have taken effect unobserved, just before an overwrite. Alternatively, they may still take effect
   * later.
   */
  maybeApplied: number[]
  /** Read-only operations that have taken effect. */
  satisfiedReads: number[]
  /**
   * The number of operations applied from each equivalence class of indeterminate ones (`ObjectState.classes`). Missing
   * trailing entries are 0.
   */
  consumed: number[]
}

/**
 * An operation that is not yet retired: it is pending, or the configurations have not been updated with its response
 * (see `frontier.ts`).
 */
export interface WaitingOperation {
  operation: Operation
  /** Whether it is pending: a response may still arrive. */
  pending: boolean
  /** Whether it is known to be read-only. */
  readOnly: boolean
  /** Whether it is possible in every state and always leaves the same state. */
  overwrites: boolean
}

/** An equivalence class of indeterminate operations with the same `f` and `arg`, which are interchangeable. */
export interface EquivalenceClass {
  members: Operation[]
  overwrites: boolean
}

/** An entry of the current linearization: an operation's id, its call and return positions, and the state after it. */
export interface OrderEntry {
  id: number
  call: number
  ret: number | null
  state: Json
}

/** The starting point of a window of retained operations. */
export interface WindowStart {
  /** The possible states of the object at that point. */
  from: Json[]
  /**
   * Operations that some configurations had already applied at that point. A witness must treat them as indeterminate.
   */
  uncertain: number[]
  /** Whether some configuration had already applied an indeterminate operation. */
  hasConsumed: boolean
}

/** The window of retained operations in which witnesses are found. */
interface RetainedWindow {
  start: WindowStart
  /** The operations retired since the window's start, in response order. */
  retired: Operation[]
  /** The window's next starting point, and the number of operations in `retired` that precede it. */
  next: { start: WindowStart; after: number } | null
  /** Whether read-only operations have been dropped from `retired`. */
  thinned: boolean
  /**
   * The ids of operations whose responses are explained only by a synthetic operation, which the checker invented to
   * continue after a violation.
   */
  excused: number[]
}

/** The checker's record of one object. */
export interface ObjectState {
  partition: string
  verdict: 'fine' | 'violated' | 'unknown'
  /** The reason why checking stopped, or null while it continues. */
  stopReason: string | null
  /** In call order. */
  waiting: WaitingOperation[]
  /** The ids of the completed operations in `waiting`, in response order. */
  toRetire: number[]
  /** All possible configurations after the last retired response, except for dominated ones. */
  configurations: Configuration[]
  /**
   * Whether retiring the next response exceeded the configuration limit. If so, no more responses are retired and
   * `waiting` keeps growing.
   */
  stuck: boolean
  classes: EquivalenceClass[]
  /** The number of indeterminate operations in `classes`. */
  indeterminate: number
  /** The number of synthetic operations added to continue after violations. Their ids are -1, -2, and so on. */
  syntheticCount: number
  /** The state at the start of `order`, which is the retained suffix of a linearization of all responses so far. */
  orderStartState: Json
  order: OrderEntry[]
  retained: RetainedWindow
}

/** The complete state of the checker, as plain JSON. */
export interface OnlineCheckerState {
  limits: OnlineLimits
  /** By partition name, prefixed with `=` so that no name collides with a built-in property such as `__proto__`. */
  objects: { [name: string]: ObjectState }
  /** The object of each pending operation. */
  pending: { id: number; name: string }[]
}
