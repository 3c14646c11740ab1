import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import { findOrder } from '../linearizable/search.ts'
import type { Model } from '../model.ts'
import { Meter } from '../verdict.ts'
import { retainedHistory, tellsAll } from './kept.ts'
import { stateBefore } from './order.ts'
import type { Configuration, ObjectState, Placed } from './state.ts'

/** Divisors of the step budget: for the local repair of the current order, and for each of the two full searches. */
const NEAR = 64
const ALL = 2

/**
 * Searches for a new linearization when the response of `operation` does not fit the current order, and stores it in
 * `object`.
 *
 * It first reorders only the part since `operation` was called, which usually succeeds. Next it runs the offline
 * search, which prunes better, on the retained operations. If that is inconclusive, it runs Wing and Gong's search with
 * memoisation from each configuration (Lowe, "Testing for linearizability", 2017). If the retained history is not
 * exact, the offline search runs last instead, and can only prove a violation.
 */
export function explain(
  object: ObjectState,
  model: Model,
  operation: Operation,
  stepsMax: number,
): 'fine' | 'violated' | 'unknown' {
  if (mend(object, model, operation, { steps: Math.ceil(stepsMax / NEAR) })) return 'fine'
  const steps = Math.ceil(stepsMax / ALL)
  const isExact = tellsAll(object)
  const retainedOutcome = isExact ? searchRetained(object, model, steps) : 'unknown'
  if (retainedOutcome !== 'unknown') return retainedOutcome
  const outcome = searchOn(object, model, { steps })
  return outcome === 'unknown' && !isExact && searchRetained(object, model, steps) === 'violated' ? 'violated' : outcome
}

/**
 * Runs the offline search on the retained operations. A `fine` outcome is conclusive, and replaces the current order,
 * only if the retained history is exact (`isRetentionExact`).
 */
function searchRetained(object: ObjectState, model: Model, steps: number): 'fine' | 'violated' | 'unknown' {
  const { outcome, explained } = findOrder(
    model,
    retainedHistory(object, model),
    new Meter({ steps }),
    object.retained.since.from,
  )
  if (explained === null || !tellsAll(object)) return outcome
  let state = (object.orderFrom = explained.from)
  object.order = explained.order().map(one => {
    state = model.step(state, one) as Json
    return { id: one.id, call: one.call, ret: one.ret, state }
  })
  return outcome
}

/** Searches for a linearization from each configuration in turn. */
function searchOn(object: ObjectState, model: Model, budget: { steps: number }): 'fine' | 'violated' | 'unknown' {
  for (const configuration of object.configurations) {
    const search = new Search(entriesFrom(object, configuration), model, budget)
    if (search.from(configuration.state, undefined)) {
      object.orderFrom = configuration.state
      object.order = search.order
      return 'fine'
    }
    if (budget.steps <= 0) return 'unknown'
  }
  return 'violated'
}

/**
 * Tries to repair the current order, keeping it fixed up to the last operation that returned before `operation` was
 * called. Returns whether it succeeded.
 */
function mend(object: ObjectState, model: Model, operation: Operation, budget: { steps: number }): boolean {
  const { order } = object
  const from = order.findLastIndex(({ ret }) => ret !== null && ret < operation.call) + 1
  const entries: Entry[] = []
  for (const { operation: one, open, still, overwrites } of object.waiting) {
    const place = order.findIndex(({ id }) => id === one.id)
    if (one.status === 'ok' && (place >= from || one.id === operation.id))
      entries.push({ operation: one, must: true, still, overwrites, over: one.ret as number, like: -1 })
    // Skip an operation that will never return and is not in the order: it may have been in the trimmed prefix.
    else if (one.status === 'info' && !still && (place >= from || (open && place < 0)))
      entries.push({ operation: one, must: false, still, overwrites, over: Infinity, like: -1 })
  }
  const search = new Search(entries, model, budget)
  if (!search.from(stateBefore(object, from), undefined)) return false
  order.splice(from, order.length, ...search.order)
  return true
}

/** Returns the operations that may follow a configuration. */
function entriesFrom(object: ObjectState, { used, free, read, spent }: Configuration): Entry[] {
  const entries: Entry[] = []
  for (const { operation, still, overwrites } of object.waiting) {
    const { id, status, ret } = operation
    if (used.includes(id) || read.includes(id)) continue
    if (status === 'ok')
      entries.push({ operation, must: !free.includes(id), still, overwrites, over: ret as number, like: -1 })
    else if (!still) entries.push({ operation, must: false, still, overwrites, over: Infinity, like: -1 })
  }
  object.classes.forEach(({ members, overwrites }, no) => {
    const first = spent[no] ?? 0
    for (let at = first; at < members.length; at++)
      entries.push({
        operation: members[at] as Operation,
        must: false,
        still: false,
        overwrites,
        over: Infinity,
        like: at > first ? entries.length - 1 : -1,
      })
  })
  return entries
}

/**
 * An operation for the search. `required`: it has to be linearized. `deadline`: its return position, or infinity if it
 * has none. A completed operation is optional if it may have taken effect unobserved before the search's starting
 * point. `equivalentIndex`: the index of an equivalent entry that must be used first, or -1.
 */
interface Entry {
  operation: Operation
  must: boolean
  still: boolean
  overwrites: boolean
  over: number
  like: number
}

/** A memoised dead end: the state, and a bit set of the entries that were linearized. */
interface Failed {
  state: Json
  done: readonly number[]
}

class Search {
  readonly order: Placed[] = []
  private readonly entries: readonly Entry[]
  /** A bit set of the linearized entries. */
  private readonly done: number[]
  /** Whether every update is an overwrite. If so, an optional update is useful only if it is read immediately. */
  private readonly allOverwrite: boolean
  /** Whether `Model.cannotSatisfy` can prune the search, which requires that no entry sets the state. */
  private readonly looksAhead: boolean
  private readonly failed = new Map<number, Failed[]>()
  private readonly model: Model
  private readonly budget: { steps: number }

  constructor(entries: readonly Entry[], model: Model, budget: { steps: number }) {
    this.entries = entries
    this.model = model
    this.budget = budget
    this.allOverwrite = this.entries.every(({ still, overwrites }) => still || overwrites)
    this.looksAhead =
      model.hopeless !== undefined &&
      !entries.some(({ operation, still }) => !still && model.sets?.(operation) !== undefined)
    this.done = Array.from({ length: (this.entries.length >> 5) + 1 }, () => 0)
  }

  private isDone(at: number): boolean {
    return ((this.done[at >> 5] as number) & (1 << (at & 31))) !== 0
  }

  private put(at: number, state: Json): void {
    const { id, call, ret } = (this.entries[at] as Entry).operation
    this.order.push({ id, call, ret, state })
    this.done[at >> 5] = (this.done[at >> 5] as number) ^ (1 << (at & 31))
  }

  private takeBack(at: number): void {
    this.order.pop()
    this.done[at >> 5] = (this.done[at >> 5] as number) ^ (1 << (at & 31))
  }

  /**
   * Returns the remaining required entry that returns first, or -1 if there is none. No operation called after that
   * return may precede it.
   */
  private next(): number {
    let next = -1
    let over = Infinity
    for (let at = 0; at < this.entries.length; at++) {
      const entry = this.entries[at] as Entry
      if (!entry.must || entry.over >= over || this.isDone(at)) continue
      next = at
      over = entry.over
    }
    return next
  }

  /**
   * Returns the earliest return among the remaining optional entries. Linearizing an operation called before that
   * position still allows any of them to follow.
   */
  private freeUntil(): number {
    let until = Infinity
    for (let at = 0; at < this.entries.length; at++) {
      const { must, over } = this.entries[at] as Entry
      if (!must && over < until && !this.isDone(at)) until = over
    }
    return until
  }

  /**
   * Returns whether the remaining entries can be linearized from `state`. `before` is the state before the previous
   * step, if that step was optional and nothing has depended on it yet.
   */
  from(state: Json, before: Json | undefined): boolean {
    const { entries, model } = this
    const reads: number[] = []
    let next = this.next()
    const freeUntil = this.freeUntil()
    // Linearize matching reads immediately. They change nothing, so this is safe unless it would rule out an optional
    // entry.
    for (let at = 0; next >= 0 && at < entries.length; at++) {
      const { must, still, operation } = entries[at] as Entry
      if (
        !must ||
        !still ||
        this.isDone(at) ||
        operation.call > Math.min(freeUntil, (entries[next] as Entry).over) ||
        model.step(state, operation) === undefined
      )
        continue
      this.put(at, state)
      reads.push(at)
      if (at !== next) continue
      // The bound has moved, so rescan for reads that are now candidates.
      next = this.next()
      at = -1
    }
    if (next < 0) return true
    if (!this.hasFailed(state)) {
      if (this.goesOn(state, reads.length > 0 ? undefined : before, next)) return true
      this.noteFailed(state)
    }
    for (const at of reads.reverse()) this.takeBack(at)
    return false
  }

  /** Tries every candidate for the next step. `next` is the required entry that returns first. */
  private goesOn(state: Json, before: Json | undefined, next: number): boolean {
    const { entries, model } = this
    const target = entries[next] as Entry
    this.budget.steps -= 1 + (entries.length >> 5)
    const tries = (at: number): boolean => {
      const { operation, must, over, like } = entries[at] as Entry
      if (this.budget.steps <= 0) return false
      if (operation.call > target.over || this.isDone(at) || (like >= 0 && !this.isDone(like))) return false
      const after = model.step(state, operation)
      if (
        after === undefined ||
        (!must && model.equal(after, state)) ||
        (this.looksAhead &&
          target.still &&
          target.operation.result !== undefined &&
          model.hopeless?.(after, target.operation) === true)
      )
        return false
      if (before !== undefined) {
        // Prune if the previous, optional step makes no difference to this one.
        const without = model.step(before, operation)
        if (without !== undefined && model.equal(without, after)) return false
      }
      if (!must && (this.order.some(one => one.call > over) || (this.allOverwrite && !this.isRead(after, target.over))))
        return false
      this.put(at, after)
      if (this.from(after, must ? undefined : state)) return true
      this.takeBack(at)
      return false
    }
    if (tries(next)) return true
    for (let at = 0; at < entries.length; at++) if (at !== next && (entries[at] as Entry).must && tries(at)) return true
    for (let at = 0; at < entries.length; at++) if (!(entries[at] as Entry).must && tries(at)) return true
    return false
  }

  /** Returns whether `state` satisfies a remaining required read that was called no later than `deadline`. */
  private isRead(state: Json, over: number): boolean {
    for (let at = 0; at < this.entries.length; at++) {
      const { must, still, operation } = this.entries[at] as Entry
      if (
        must &&
        still &&
        operation.call <= over &&
        !this.isDone(at) &&
        this.model.step(state, operation) !== undefined
      )
        return true
    }
    return false
  }

  private keyOf(state: Json): number {
    let key = this.model.hash(state)
    for (const word of this.done) key = Math.imul(key ^ word, 0x9e3779b1) ^ (key >>> 15)
    return key
  }

  private hasFailed(state: Json): boolean {
    return (
      this.failed
        .get(this.keyOf(state))
        ?.some(one => one.done.every((word, at) => word === this.done[at]) && this.model.equal(one.state, state)) ===
      true
    )
  }

  private noteFailed(state: Json): void {
    const key = this.keyOf(state)
    const failed = { state, done: [...this.done] }
    const there = this.failed.get(key)
    if (there === undefined) this.failed.set(key, [failed])
    else there.push(failed)
  }
}
