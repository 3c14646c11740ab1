import type { Json } from '../util/json.ts'
import { sameJson } from '../util/json.ts'
import type { Operation } from './history.ts'
import { hashOf } from './json.ts'

/**
 * The sequential specification of an object. States are immutable plain JSON, so that an online check can be stored,
 * cloned and forked.
 */
export interface Model<S extends Json = Json> {
  readonly init: S
  /**
   * Returns the state after `operation`, or undefined if the operation cannot produce its result in `state`. An
   * undefined `result` matches any response. Must depend only on the operation's `f`, `arg` and `result`.
   */
  step(state: S, operation: Operation): S | undefined
  equal(a: S, b: S): boolean
  /** Returns a 32-bit integer that is the same for equal states. */
  hash(state: S): number
  /**
   * Returns the operation's partition, usually its key. Operations in different partitions never affect each other, so
   * each partition is checked separately (Herlihy and Wing's locality; Horn and Kroening's P-compositionality, 2015).
   */
  partition(operation: Operation): string
  /**
   * Returns whether the operation is read-only in every state and with any result. A write of the current value does
   * not qualify.
   */
  isReadOnly(operation: Operation): boolean
  /**
   * Returns whether the operation is read-only given its result: it changes no state in which that result is possible.
   * A rejected compare-and-set is an example. Such an operation can be linearized as soon as it matches the state.
   * Defaults to `isReadOnly`. Must not be called for a pending operation.
   */
  isReadOnlyGivenResult?(operation: Operation): boolean
  /**
   * Returns the state that the operation sets, if that depends only on the operation, such as the value of a write.
   * Returns undefined otherwise. `always` is true if the operation certainly sets the state, and false if it may change
   * nothing, like a compare-and-set without a result.
   */
  sets?(operation: Operation): { state: S; always: boolean } | undefined
  /**
   * Returns true if `state` cannot lead to a state that satisfies `read` (a read-only operation with a result), except
   * through an operation for which `sets` is defined. An example is a register that holds another value than the
   * result. This only prunes the search, so it is always safe to return false or to omit the method.
   */
  cannotSatisfy?(state: S, read: Operation): boolean
  /**
   * Returns an unobserved operation that would make the result of `operation` possible in `state`, such as a write of 3
   * for a read of 3. Returns null if there is no simple one. The online check uses it to continue after a violation
   * without reporting the effects of the same fault again.
   */
  synthesize?(state: S, operation: Operation): Pick<Operation, 'f' | 'arg'> | null
  /**
   * True if every operation that is not read-only is possible in every state, and `sets` always reports `always`.
   * States that are never read again are then interchangeable.
   */
  readonly total?: boolean
}

/** The members that all built-in models share: states are compared as JSON, and each key is a separate object. */
export const jsonStatePerKey = { equal: sameJson, hash: hashOf, partition: ({ key }: Operation) => key ?? '' }
