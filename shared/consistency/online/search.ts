import { getOrInsert } from '../../util/collections.ts'
import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import { findLinearization } from '../linearizable/search.ts'
import type { SearchOutcome } from '../linearizable/search.ts'
import type { Model } from '../model.ts'
import { StepMeter } from '../verdict.ts'
import { retainedHistory, isRetentionExact } from './retention.ts'
import { stateBefore } from './order.ts'
import type { Configuration, ObjectState, OrderEntry, WaitingOperation } from './state.ts'

/**
 * The step budget is divided by these: for the local repair of the current order, and for each of the two full
 * searches.
 */
const REPAIR_DIVISOR = 64
const FULL_SEARCH_DIVISOR = 2

/**
 * Searches for a new linearization when the response of `operation` does not fit the current order, and stores it in
 * `object`.
 *
 * It first reorders only the part since `operation` was called, which usually succeeds. Next it runs the offline
 * search, which prunes better, on the retained operations. If that is inconclusive, it runs Wing and Gong's search with
 * memoisation from each configuration (Lowe, "Testing for linearizability", 2017). If the retained history is not
 * exact, the offline search runs last instead, and can only prove a violation.
 */
export function relinearize(object: ObjectState, model: Model, operation: Operation, stepsMax: number): SearchOutcome {
  if (repairOrder(object, model, operation, { steps: Math.ceil(stepsMax / REPAIR_DIVISOR) })) return 'fine'
  const steps = Math.ceil(stepsMax / FULL_SEARCH_DIVISOR)
  const isExact = isRetentionExact(object)
  const retainedOutcome = isExact ? searchRetained(object, model, steps) : 'unknown'
  if (retainedOutcome !== 'unknown') return retainedOutcome
  const outcome = searchFromConfigurations(object, model, { steps })
  return outcome === 'unknown' && !isExact && searchRetained(object, model, steps) === 'violated' ? 'violated' : outcome
}

/**
 * Runs the offline search on the retained operations. A `fine` outcome is conclusive, and replaces the current order,
 * only if the retained history is exact (`isRetentionExact`).
 */
function searchRetained(object: ObjectState, model: Model, steps: number): SearchOutcome {
  const { outcome, linearization } = findLinearization(
    model,
    retainedHistory(object, model),
    new StepMeter(steps),
    object.retained.start.from,
  )
  if (linearization === null || !isRetentionExact(object)) return outcome
  let state = (object.orderStartState = linearization.from)
  object.order = linearization.order().map(item => {
    state = model.step(state, item) as Json
    return { id: item.id, call: item.call, ret: item.ret, state }
  })
  return outcome
}

/** Searches for a linearization from each configuration in turn. */
function searchFromConfigurations(object: ObjectState, model: Model, budget: { steps: number }): SearchOutcome {
  for (const configuration of object.configurations) {
    const search = new Search(entriesFrom(object, configuration), model, budget)
    if (search.searchFrom(configuration.state, undefined)) {
      object.orderStartState = configuration.state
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
function repairOrder(object: ObjectState, model: Model, operation: Operation, budget: { steps: number }): boolean {
  const { order } = object
  const from = order.findLastIndex(({ ret }) => ret !== null && ret < operation.call) + 1
  const entries: Entry[] = []
  for (const waiting of object.waiting) {
    const { operation: item, pending, readOnly } = waiting
    const position = order.findIndex(({ id }) => id === item.id)
    if (item.status === 'ok' && (position >= from || item.id === operation.id)) entries.push(toEntry(waiting, true))
    // Skip an operation that will never return and is not in the order: it may have been in the trimmed prefix.
    else if (item.status === 'info' && !readOnly && (position >= from || (pending && position < 0)))
      entries.push(toEntry(waiting, false))
  }
  const search = new Search(entries, model, budget)
  if (!search.searchFrom(stateBefore(object, from), undefined)) return false
  order.splice(from, order.length, ...search.order)
  return true
}

/** Returns the operations that may follow a configuration. */
function entriesFrom(object: ObjectState, { applied, maybeApplied, satisfiedReads, consumed }: Configuration): Entry[] {
  const entries: Entry[] = []
  for (const waiting of object.waiting) {
    const { id, status } = waiting.operation
    if (applied.includes(id) || satisfiedReads.includes(id)) continue
    if (status === 'ok') entries.push(toEntry(waiting, !maybeApplied.includes(id)))
    else if (!waiting.readOnly) entries.push(toEntry(waiting, false))
  }
  object.classes.forEach(({ members, overwrites }, classIndex) => {
    const first = consumed[classIndex] ?? 0
    for (let index = first; index < members.length; index++)
      entries.push({
        ...toEntry({ operation: members[index] as Operation, readOnly: false, overwrites }, false),
        equivalentIndex: index > first ? entries.length - 1 : -1,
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
  required: boolean
  readOnly: boolean
  overwrites: boolean
  deadline: number
  equivalentIndex: number
}

/** Creates the entry of an operation. Only a response sets a deadline. */
function toEntry({ operation, readOnly, overwrites }: Omit<WaitingOperation, 'pending'>, required: boolean): Entry {
  const deadline = operation.status === 'ok' ? (operation.ret as number) : Infinity
  return { operation, required, readOnly, overwrites, deadline, equivalentIndex: -1 }
}

/** A memoised dead end: the state, and a bit set of the entries that were linearized. */
interface DeadEnd {
  state: Json
  done: readonly number[]
}

class Search {
  readonly order: OrderEntry[] = []
  private readonly entries: readonly Entry[]
  /** A bit set of the linearized entries. */
  private readonly done: number[]
  /** Whether every update is an overwrite. If so, an optional update is useful only if it is read immediately. */
  private readonly allOverwrite: boolean
  /** Whether `Model.cannotSatisfy` can prune the search, which requires that no entry sets the state. */
  private readonly canPrune: boolean
  private readonly deadEnds = new Map<number, DeadEnd[]>()
  private readonly model: Model
  private readonly budget: { steps: number }

  constructor(entries: readonly Entry[], model: Model, budget: { steps: number }) {
    this.entries = entries
    this.model = model
    this.budget = budget
    this.allOverwrite = this.entries.every(({ readOnly, overwrites }) => readOnly || overwrites)
    this.canPrune =
      model.cannotSatisfy !== undefined &&
      !entries.some(({ operation, readOnly }) => !readOnly && model.sets?.(operation) !== undefined)
    this.done = Array.from({ length: (this.entries.length >> 5) + 1 }, () => 0)
  }

  private isDone(index: number): boolean {
    return ((this.done[index >> 5] as number) & (1 << (index & 31))) !== 0
  }

  private apply(index: number, state: Json): void {
    const { id, call, ret } = (this.entries[index] as Entry).operation
    this.order.push({ id, call, ret, state })
    this.done[index >> 5] = (this.done[index >> 5] as number) ^ (1 << (index & 31))
  }

  private undo(index: number): void {
    this.order.pop()
    this.done[index >> 5] = (this.done[index >> 5] as number) ^ (1 << (index & 31))
  }

  /**
   * Returns the remaining required entry that returns first, or -1 if there is none. No operation called after that
   * return may precede it.
   */
  private next(): number {
    let next = -1
    let deadline = Infinity
    for (let index = 0; index < this.entries.length; index++) {
      const entry = this.entries[index] as Entry
      if (!entry.required || entry.deadline >= deadline || this.isDone(index)) continue
      next = index
      deadline = entry.deadline
    }
    return next
  }

  /**
   * Returns the earliest return among the remaining optional entries. Linearizing an operation called before that
   * position still allows any of them to follow.
   */
  private optionalDeadline(): number {
    let until = Infinity
    for (let index = 0; index < this.entries.length; index++) {
      const { required, deadline } = this.entries[index] as Entry
      if (!required && deadline < until && !this.isDone(index)) until = deadline
    }
    return until
  }

  /**
   * Returns whether the remaining entries can be linearized from `state`. `before` is the state before the previous
   * step, if that step was optional and nothing has depended on it yet.
   */
  searchFrom(state: Json, before: Json | undefined): boolean {
    const { entries, model } = this
    const reads: number[] = []
    let next = this.next()
    const optionalDeadline = this.optionalDeadline()
    // Linearize matching reads immediately. They change nothing, so this is safe unless it would rule out an optional
    // entry.
    for (let index = 0; next >= 0 && index < entries.length; index++) {
      const { required, readOnly, operation } = entries[index] as Entry
      if (
        !required ||
        !readOnly ||
        this.isDone(index) ||
        operation.call > Math.min(optionalDeadline, (entries[next] as Entry).deadline) ||
        model.step(state, operation) === undefined
      )
        continue
      this.apply(index, state)
      reads.push(index)
      if (index !== next) continue
      // The bound has moved, so rescan for reads that are now candidates.
      next = this.next()
      index = -1
    }
    if (next < 0) return true
    if (!this.isDeadEnd(state)) {
      if (this.tryCandidates(state, reads.length > 0 ? undefined : before, next)) return true
      this.recordDeadEnd(state)
    }
    for (const index of reads.reverse()) this.undo(index)
    return false
  }

  /** Tries every candidate for the next step. `next` is the required entry that returns first. */
  private tryCandidates(state: Json, before: Json | undefined, next: number): boolean {
    const { entries, model } = this
    const target = entries[next] as Entry
    this.budget.steps -= 1 + (entries.length >> 5)
    const tryEntry = (index: number): boolean => {
      const { operation, required, deadline, equivalentIndex } = entries[index] as Entry
      if (this.budget.steps <= 0) return false
      if (
        operation.call > target.deadline ||
        this.isDone(index) ||
        (equivalentIndex >= 0 && !this.isDone(equivalentIndex))
      )
        return false
      const after = model.step(state, operation)
      if (
        after === undefined ||
        (!required && model.equal(after, state)) ||
        (this.canPrune &&
          target.readOnly &&
          target.operation.result !== undefined &&
          model.cannotSatisfy?.(after, target.operation) === true)
      )
        return false
      if (before !== undefined) {
        // Prune if the previous, optional step makes no difference to this one.
        const without = model.step(before, operation)
        if (without !== undefined && model.equal(without, after)) return false
      }
      if (
        !required &&
        (this.order.some(item => item.call > deadline) ||
          (this.allOverwrite && !this.satisfiesRead(after, target.deadline)))
      )
        return false
      this.apply(index, after)
      if (this.searchFrom(after, required ? undefined : state)) return true
      this.undo(index)
      return false
    }
    if (tryEntry(next)) return true
    for (let index = 0; index < entries.length; index++)
      if (index !== next && (entries[index] as Entry).required && tryEntry(index)) return true
    for (let index = 0; index < entries.length; index++)
      if (!(entries[index] as Entry).required && tryEntry(index)) return true
    return false
  }

  /** Returns whether `state` satisfies a remaining required read that was called no later than `deadline`. */
  private satisfiesRead(state: Json, deadline: number): boolean {
    for (let index = 0; index < this.entries.length; index++) {
      const { required, readOnly, operation } = this.entries[index] as Entry
      if (
        required &&
        readOnly &&
        operation.call <= deadline &&
        !this.isDone(index) &&
        this.model.step(state, operation) !== undefined
      )
        return true
    }
    return false
  }

  private keyOf(state: Json): number {
    let key = this.model.hash(state)
    for (const bits of this.done) key = Math.imul(key ^ bits, 0x9e3779b1) ^ (key >>> 15)
    return key
  }

  private isDeadEnd(state: Json): boolean {
    return (
      this.deadEnds
        .get(this.keyOf(state))
        ?.some(
          item => item.done.every((bits, index) => bits === this.done[index]) && this.model.equal(item.state, state),
        ) === true
    )
  }

  private recordDeadEnd(state: Json): void {
    getOrInsert(this.deadEnds, this.keyOf(state), () => []).push({ state, done: [...this.done] })
  }
}
