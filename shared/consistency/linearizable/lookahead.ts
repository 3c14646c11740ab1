import { getOrInsert } from '../../util/collections.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { SearchProblem } from './problem.ts'
import { SetterIndex } from './setter-index.ts'
import type { StateTable } from './states.ts'

/** The number of reads beyond the current candidates that are checked for reachability. */
const LOOKAHEAD_READS = 4

/**
 * The maximum number of reads examined to prove that a state is dead (no read will observe it). If more would be
 * needed, the state counts as live.
 */
const DEAD_STATE_READS_MAX = 32

/**
 * The maximum number of (read, setter) pairs. Thousands of concurrent operations exceed it, which disables lookahead.
 */
const SETTERS_MAX = 1 << 22

/**
 * Lookahead for the search: detects that a remaining read has become unreachable, or that the current state is dead (no
 * read will observe it). A *setter* is an operation for which `Model.sets` is defined.
 *
 * A read is unreachable if `Model.cannotSatisfy` rules out the current state and all the read's possible setters are
 * used up. A possible setter is called before the read returns, sets a state that is not ruled out, and can be the last
 * setter before the read.
 *
 * Proof: suppose that the read is satisfied after all. Then some remaining operation sets the state, so take the last
 * one that does before the read. No setter lies between them, so its state is not ruled out. Nor does an unconditional
 * setter lie between them in real time, since that would be a later setter. It is therefore a possible setter that is
 * not used up.
 */
export class Lookahead {
  private readonly problem: SearchProblem
  private readonly setterIndex: SetterIndex
  private readonly states: StateTable
  /** For each completed operation, the first read with a result at or after it in call order. */
  private readonly nextRead: Int32Array
  /** For each read, the offset of its possible completed setters in `setters`. */
  private readonly settersStart: Int32Array
  private readonly setters: readonly number[]
  /**
   * The inverse index: for each completed operation, the offset in `readers` of the reads for which it is a possible
   * setter.
   */
  private readonly readersStart: Int32Array
  private readonly readers: Int32Array
  /**
   * For each completed operation, the position by which it has certainly set the state: its return, or infinity. Null
   * if pruning by dead states (see `isDead`) is not valid for this model.
   */
  private readonly setBy: Float64Array | null
  /** The suffix minima of `setBy`. */
  private readonly firstSetBy: Float64Array
  /** For each kind of read, the groups of indeterminate operations that could set a suitable state. */
  private readonly groupsFor = new Map<number, readonly number[]>()

  private constructor(
    problem: SearchProblem,
    setterIndex: SetterIndex,
    states: StateTable,
    nextRead: Int32Array,
    settersStart: Int32Array,
    setters: readonly number[],
    setBy: Float64Array | null,
  ) {
    this.problem = problem
    this.setterIndex = setterIndex
    this.states = states
    this.nextRead = nextRead
    this.settersStart = settersStart
    this.setters = setters
    this.readersStart = new Int32Array(nextRead.length + 1)
    for (const setter of setters) this.readersStart[setter + 2] = (this.readersStart[setter + 2] ?? 0) + 1
    for (let i = 2; i <= nextRead.length; i++)
      this.readersStart[i] = (this.readersStart[i] as number) + (this.readersStart[i - 1] as number)
    this.readers = new Int32Array(setters.length)
    for (let read = 0; read + 1 < settersStart.length; read++) {
      for (let i = settersStart[read] as number; i < (settersStart[read + 1] as number); i++) {
        const setter = setters[i] as number
        const offset = this.readersStart[setter + 1] as number
        this.readers[offset] = read
        this.readersStart[setter + 1] = offset + 1
      }
    }
    this.setBy = setBy
    this.firstSetBy = new Float64Array(problem.completed.length + 1).fill(Infinity)
    for (let i = problem.completed.length - 1; i >= 0; i--)
      this.firstSetBy[i] = Math.min(this.firstSetBy[i + 1] as number, setBy?.[i] ?? Infinity)
  }

  /**
   * Builds the lookahead. Returns null if the model has no `cannotSatisfy` method or `SETTERS_MAX` is exceeded. Takes
   * O(n log n) times the number of concurrent operations.
   */
  static create(model: Model, problem: SearchProblem, states: StateTable): Lookahead | null {
    if (model.cannotSatisfy === undefined) return null
    const { completed, readOnly } = problem
    const isRead = (i: number): boolean => readOnly[i] === 1 && (completed[i] as Operation).result !== undefined
    const nextRead = new Int32Array(completed.length + 1).fill(completed.length)
    for (let i = completed.length - 1; i >= 0; i--) nextRead[i] = isRead(i) ? i : (nextRead[i + 1] as number)

    const setterIndex = new SetterIndex(model, problem, states)
    const start = new Int32Array(completed.length + 1)
    const setters: number[] = []
    for (let i = 0; i < completed.length; i++) {
      if (isRead(i)) setterIndex.collectSetters(i, setters)
      if (setters.length > SETTERS_MAX) return null
      start[i + 1] = setters.length
    }
    return new Lookahead(
      problem,
      setterIndex,
      states,
      nextRead,
      start,
      setters,
      model.total === true ? setterIndex.setBy() : null,
    )
  }

  private groupsOf(kind: number): readonly number[] {
    const groupKinds = this.problem.indeterminate.kind
    return getOrInsert(this.groupsFor, kind, () =>
      [...groupKinds.keys()].filter(group => this.setterIndex.maySatisfy(groupKinds[group] as number, kind)),
    )
  }

  /** Returns whether any read is unreachable from the outset, such as a read of a value that was never written. */
  hasUnreachableReadAtStart(state: number, isLinearized: Uint8Array, usedCounts: Int32Array): boolean {
    const { nextRead } = this
    const count = this.problem.completed.length
    for (let read = nextRead[0] as number; read < count; read = nextRead[read + 1] as number)
      if (this.isUnreachable(state, read, isLinearized, usedCounts)) return true
    return false
  }

  /**
   * Returns whether a read is unreachable. Checks the candidates in `choices` from `start` to `end`, and the first few
   * reads from `next` on, none of which is linearized yet. `isLinearized` flags the linearized completed operations,
   * and `usedCounts` counts the used operations of each indeterminate group.
   */
  hasUnreachableRead(
    state: number,
    choices: Int32Array,
    start: number,
    end: number,
    next: number,
    isLinearized: Uint8Array,
    usedCounts: Int32Array,
  ): boolean {
    const { problem, nextRead } = this
    const count = problem.completed.length
    for (let i = start; i < end; i++) {
      const operation = choices[i] as number
      if (nextRead[operation] === operation && this.isUnreachable(state, operation, isLinearized, usedCounts))
        return true
    }
    if (next === count) return false
    for (
      let read = nextRead[next] as number, ahead = 0;
      read < count && ahead < LOOKAHEAD_READS;
      read = nextRead[read + 1] as number, ahead++
    ) {
      if (this.isUnreachable(state, read, isLinearized, usedCounts)) return true
    }
    return false
  }

  /**
   * Returns whether the state is dead: it cannot satisfy any remaining read that may occur before the state is
   * certainly overwritten. If every update is possible in every state (`Model.total`), two dead states with the same
   * remaining operations are equivalent, because the operations before the next overwrite include no read with a result
   * and so are possible in both.
   */
  isDead(state: number, choices: Int32Array, start: number, end: number, next: number): boolean {
    const {
      problem: { kind, call },
      nextRead,
      setBy,
      firstSetBy,
      states,
    } = this
    if (setBy === null) return false
    let horizon = firstSetBy[next] as number
    for (let i = start; i < end; i++) {
      const operation = choices[i] as number
      if (nextRead[operation] !== operation) horizon = Math.min(horizon, setBy[operation] as number)
      else if (!states.cannotSatisfy(state, kind[operation] as number)) return false
    }
    let read = nextRead[next] as number
    for (
      let ahead = 0;
      read < kind.length && (call[read] as number) < horizon;
      read = nextRead[read + 1] as number, ahead++
    ) {
      if (ahead === DEAD_STATE_READS_MAX || !states.cannotSatisfy(state, kind[read] as number)) return false
    }
    return true
  }

  /**
   * Returns a candidate that unconditionally sets a state that no remaining read can observe, or -1. Requires a dead
   * state of a total model. The candidate can be linearized immediately: no read needs it later, because it is a
   * possible setter for none, and no read needs the current state.
   */
  findDeadSetter(choices: Int32Array, start: number, end: number, isLinearized: Uint8Array): number {
    const { setBy, readers, readersStart } = this
    for (let i = start; i < end; i++) {
      const operation = choices[i] as number
      if (setBy?.[operation] === Infinity) continue
      let reader = readersStart[operation] as number
      while (reader < (readersStart[operation + 1] as number) && isLinearized[readers[reader] as number] === 1) reader++
      if (reader === readersStart[operation + 1]) return operation
    }
    return -1
  }

  private isUnreachable(state: number, read: number, isLinearized: Uint8Array, usedCounts: Int32Array): boolean {
    const {
      problem: { kind, ret, indeterminate },
      setters,
      settersStart,
    } = this
    const of = kind[read] as number
    if (!this.states.cannotSatisfy(state, of)) return false
    for (let i = settersStart[read] as number; i < (settersStart[read + 1] as number); i++)
      if (isLinearized[setters[i] as number] === 0) return false
    for (const group of this.groupsOf(of)) {
      const member = (indeterminate.start[group] as number) + (usedCounts[group] as number)
      if (
        member < (indeterminate.start[group + 1] as number) &&
        (indeterminate.call[member] as number) < (ret[read] as number)
      )
        return false
    }
    return true
  }
}
