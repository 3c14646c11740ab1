import { partitionPoint } from '../../util/collections.ts'
import type { Model } from '../model.ts'
import type { SearchProblem } from './problem.ts'
import type { StateTable } from './states.ts'

/** An index for finding the possible setters of a read. A setter is an operation for which `Model.sets` is defined. */
export class SetterIndex {
  private readonly problem: SearchProblem
  private readonly states: StateTable
  /** For each kind, the number of the state that it sets, or -1. */
  private readonly stateSetByKind: Int32Array
  /** The completed setters in call order. */
  private readonly byCall: readonly number[]
  /** A segment tree over `byCall` with the latest return below each node. The leaves start at index `leaves`. */
  private readonly lastRet: Float64Array
  private readonly leaves: number
  /** The unconditional setters in return order, and the prefix maxima of their calls. */
  private readonly byRet: readonly number[]
  private readonly lastCall: Float64Array

  /** Takes O(n log n). */
  constructor(model: Model, problem: SearchProblem, states: StateTable) {
    const { kinds, kind, call, ret } = problem
    this.problem = problem
    this.states = states
    const sets = kinds.map(operation => model.sets?.(operation))
    this.stateSetByKind = Int32Array.from(sets, effect => (effect === undefined ? -1 : states.numberOf(effect.state)))
    this.byCall = [...kind.keys()].filter(i => this.stateSetByKind[kind[i] as number] !== -1)
    let leaves = 1
    while (leaves < this.byCall.length) leaves *= 2
    this.leaves = leaves
    this.lastRet = new Float64Array(2 * leaves).fill(-1)
    for (const [index, i] of this.byCall.entries()) this.lastRet[leaves + index] = ret[i] as number
    for (let node = leaves - 1; node > 0; node--)
      this.lastRet[node] = Math.max(this.lastRet[2 * node] as number, this.lastRet[2 * node + 1] as number)
    this.byRet = this.byCall
      .filter(i => sets[kind[i] as number]?.always === true)
      .sort((a, b) => (ret[a] as number) - (ret[b] as number))
    let last = -1
    this.lastCall = Float64Array.from(this.byRet, i => (last = Math.max(last, call[i] as number)))
  }

  /**
   * Returns, for each completed operation, the position by which it has certainly set the state: its return, or
   * infinity.
   */
  setBy(): Float64Array {
    const setBy = new Float64Array(this.problem.completed.length).fill(Infinity)
    for (const i of this.byRet) setBy[i] = this.problem.ret[i] as number
    return setBy
  }

  /** Returns whether operations of `kind` set a state that may satisfy reads of the kind `read`. */
  maySatisfy(kind: number, read: number): boolean {
    const state = this.stateSetByKind[kind] as number
    return state !== -1 && !this.states.cannotSatisfy(state, read)
  }

  /**
   * Appends to `setters` the completed operations that could be the last setter before `read` and whose state may
   * satisfy it. Such an operation was called before the read returned, and no unconditional setter lies entirely
   * between it and the read.
   */
  collectSetters(read: number, setters: number[]): void {
    const { call, ret } = this.problem
    const returnedCount = firstAbove(this.byRet, ret, call[read] as number)
    const cutoff = returnedCount === 0 ? -1 : (this.lastCall[returnedCount - 1] as number)
    this.collect(1, 0, this.leaves, firstAbove(this.byCall, call, ret[read] as number), cutoff, read, setters)
  }

  /**
   * Collects the suitable setters below a tree node, which covers `width` indices from `first`. Visits only those with
   * an index below `limit` that return after `cutoff`.
   */
  private collect(
    node: number,
    first: number,
    width: number,
    limit: number,
    cutoff: number,
    read: number,
    setters: number[],
  ): void {
    if (first >= limit || (this.lastRet[node] as number) <= cutoff) return
    if (width > 1) {
      this.collect(2 * node, first, width / 2, limit, cutoff, read, setters)
      this.collect(2 * node + 1, first + width / 2, width / 2, limit, cutoff, read, setters)
      return
    }
    const setter = this.byCall[first] as number
    const { kind } = this.problem
    if (this.maySatisfy(kind[setter] as number, kind[read] as number)) setters.push(setter)
  }
}

/** Returns the first index in `order` whose value in `values` exceeds `bound`. `order` must be sorted by that value. */
function firstAbove(order: readonly number[], values: Float64Array, bound: number): number {
  return partitionPoint(order, index => (values[index] as number) <= bound)
}
