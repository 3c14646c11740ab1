import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import { PairTable, UNSET } from './pair-table.ts'

/** The result of `StateTable.after` for an operation that is not possible in the state. */
export const IMPOSSIBLE = -1

/** Approximate memory limit for stored states (256 MB). Beyond it, the search returns `unknown`. */
const BYTES_MAX = 1 << 28
/** Estimated size of a state: a fixed overhead, plus a cost per array item or one byte per character of a string. */
const STATE_OVERHEAD_BYTES = 100
const BYTES_PER_ITEM = 8

/**
 * Interns the states of a search and caches the model's transitions. Two states are equal exactly when their numbers
 * are. Transitions are keyed by operation kind, because a step depends only on `f`, `arg` and `result`.
 */
export class StateTable {
  private readonly model: Model
  private readonly kinds: readonly Operation[]
  private readonly states: Json[] = []
  /** Numbers of primitive states. A native `Map` benefits from the engine's cached string hashes. */
  private readonly primitives = new Map<Json, number>()
  private readonly byHash = new Map<number, number[]>()
  private readonly transitions = new PairTable()
  private readonly unsatisfiable = new PairTable()
  private bytes = 0

  /** `kinds` holds one representative operation of each kind. */
  constructor(model: Model, kinds: readonly Operation[]) {
    this.model = model
    this.kinds = kinds
  }

  at(number: number): Json {
    return this.states[number] as Json
  }

  /** Returns the number of a state, interning it if it is new. */
  numberOf(state: Json): number {
    if (typeof state !== 'object' || state === null) {
      const existing = this.primitives.get(state)
      if (existing !== undefined) return existing
      this.primitives.set(state, this.states.length)
      return this.add(state)
    }
    const hash = this.model.hash(state)
    const bucket = this.byHash.get(hash)
    if (bucket === undefined) this.byHash.set(hash, [this.states.length])
    else {
      for (const number of bucket) if (this.model.equal(this.at(number), state)) return number
      bucket.push(this.states.length)
    }
    return this.add(state)
  }

  private add(state: Json): number {
    this.bytes +=
      STATE_OVERHEAD_BYTES +
      (typeof state === 'string' ? state.length : Array.isArray(state) ? BYTES_PER_ITEM * state.length : 0)
    return this.states.push(state) - 1
  }

  /** Whether the stored states exceed the memory limit. */
  get isFull(): boolean {
    return this.bytes > BYTES_MAX
  }

  /** Returns the number of the state after an operation of this kind, or `IMPOSSIBLE`. */
  after(state: number, kind: number): number {
    const known = this.transitions.get(state, kind)
    if (known !== UNSET) return known
    const stepped = this.model.step(this.at(state), this.kinds[kind] as Operation)
    const next = stepped === undefined ? IMPOSSIBLE : this.numberOf(stepped)
    this.transitions.set(state, kind, next)
    return next
  }

  /** Returns the cached result of `Model.cannotSatisfy` for this state and a read of this kind. */
  cannotSatisfy(state: number, kind: number): boolean {
    let known = this.unsatisfiable.get(state, kind)
    if (known === UNSET) {
      known = this.model.cannotSatisfy?.(this.at(state), this.kinds[kind] as Operation) === true ? 1 : 0
      this.unsatisfiable.set(state, kind, known)
    }
    return known === 1
  }
}
