// Maintains all possible configurations of an object, response by response (just-in-time linearization: Lowe, "Testing
// for linearizability", 2017). A configuration is a state of the object together with the overlapping operations that
// have already taken effect. To *retire* a response is to update the configurations with it and remove it from the
// waiting list. That happens only when no operation called before the response is still pending, so the configurations
// never guess a result, and never include an operation that later fails.

import type { Json } from '../../util/json.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Operation } from '../history.ts'
import { sameJson } from '../../util/json.ts'
import type { Model } from '../model.ts'
import { retainOperation } from './retention.ts'
import type { EquivalenceClass, Configuration, ObjectState, OnlineLimits, WaitingOperation } from './state.ts'

/**
 * The maximum number of responses retired per event. A long-pending operation leaves a backlog, but retiring it is not
 * urgent.
 */
const RETIRED_PER_EVENT_MAX = 4

/** Retires the oldest responses for which no operation called before them is still pending. */
export function retireReadyResponses(object: ObjectState, model: Model, limits: OnlineLimits): void {
  for (let done = 0; done < RETIRED_PER_EVENT_MAX && object.toRetire.length > 0 && !object.stuck; done++) {
    const id = object.toRetire[0] as number
    const { waiting } = object
    const target = waiting.find(item => item.operation.id === id) as WaitingOperation
    const { operation } = target
    const ret = operation.ret as number
    const firstPending = waiting.find(item => item.pending)
    if (firstPending !== undefined && firstPending.operation.call < ret) return
    classifyIndeterminate(object, ret)
    const next = retire(object, model, target, limits.configurations)
    if (next === null) {
      object.stuck = true
      return
    }
    retainOperation(object, model, operation, limits.retained)
    // A linearization that includes this response has already been found.
    assert(next.length > 0, 'an explained answer left no configuration')
    object.configurations = next
    object.toRetire.shift()
    waiting.splice(waiting.indexOf(target), 1)
  }
}

/** Moves the indeterminate operations called before `ret` from the waiting list to their equivalence classes. */
function classifyIndeterminate(object: ObjectState, ret: number): void {
  const { waiting, classes } = object
  for (let index = 0; index < waiting.length && (waiting[index] as WaitingOperation).operation.call < ret; index++) {
    const { operation, overwrites } = waiting[index] as WaitingOperation
    if (operation.status !== 'info') continue
    waiting.splice(index--, 1)
    object.indeterminate++
    const sameClass = classes.find(({ members }) => isSameRequest(members[0] as Operation, operation))
    if (sameClass === undefined) classes.push({ members: [operation], overwrites })
    else sameClass.members.push(operation)
  }
}

const isSameRequest = (a: Operation, b: Operation): boolean => a.f === b.f && sameJson(a.arg, b.arg)

/**
 * An intermediate configuration while a response is being retired.
 *
 * `before` is the state before the latest step, if no read has observed that step and it was an overwrite or an
 * indeterminate operation. Following such a step with an overwrite is redundant. `optional` is true if the step was
 * indeterminate and hid no other write, so that it is redundant before any operation whose outcome it does not change.
 */
interface Candidate extends Configuration {
  before: Json | undefined
  optional: boolean
}

/**
 * Returns the configurations after the response of `target`, or null if more than `configurationsMax` would have to be
 * explored.
 */
function retire(
  object: ObjectState,
  model: Model,
  target: WaitingOperation,
  configurationsMax: number,
): Configuration[] | null {
  const ret = target.operation.ret as number
  const { id } = target.operation
  const { classes } = object
  const reads: Operation[] = []
  const others: WaitingOperation[] = []
  for (const item of object.waiting) {
    if (item.operation.call > ret) break
    if (item.readOnly) reads.push(item.operation)
    else if (item.operation.id !== target.operation.id) others.push(item)
  }
  const hideable = others.filter(item => item.overwrites).map(item => item.operation.id)
  const allOverwrite = (target.readOnly || target.overwrites) && [...others, ...classes].every(item => item.overwrites)
  const canPrune =
    target.readOnly &&
    target.operation.result !== undefined &&
    model.cannotSatisfy !== undefined &&
    ![...others.map(item => item.operation), ...classes.map(item => item.members[0] as Operation)].some(
      item => model.sets?.(item) !== undefined,
    )
  const candidates: Candidate[] = object.configurations.map(item => ({ ...item, before: undefined, optional: false }))
  const after: Configuration[] = []
  for (let index = 0; index < candidates.length; index++) {
    if (candidates.length > configurationsMax) return null
    const candidate = applyReads(candidates[index] as Candidate, reads, model)
    const { applied, maybeApplied, satisfiedReads, consumed } = candidate
    const settled = applied.includes(id) || satisfiedReads.includes(id)
    if (settled || maybeApplied.includes(id))
      addUndominated(
        after,
        {
          state: candidate.state,
          hash: candidate.hash,
          applied: without(applied, id),
          maybeApplied: without(maybeApplied, id),
          satisfiedReads: without(satisfiedReads, id),
          consumed,
        },
        model,
      )
    if (settled) continue
    /** Returns the state after `operation`, or undefined if the step is impossible or can be pruned. */
    const tryStep = (operation: Operation, overwrites: boolean): Json | undefined => {
      if (candidate.before !== undefined && overwrites) return undefined
      const state = model.step(candidate.state, operation)
      if (state === undefined || (canPrune && model.cannotSatisfy?.(state, target.operation) === true)) return undefined
      if (candidate.before === undefined || !candidate.optional) return state
      const sooner = model.step(candidate.before, operation)
      return sooner !== undefined && model.equal(sooner, state) ? undefined : state
    }
    /** Returns whether a state is useless: every possible update overwrites it, and no waiting read matches it. */
    const isUseless = (state: Json): boolean =>
      allOverwrite && !reads.some(item => !satisfiedReads.includes(item.id) && model.step(state, item) !== undefined)
    const hiddenAfter = (overwrites: boolean, ownId: number | null): number[] => {
      const hidden = overwrites ? hideable.filter(item => !applied.includes(item)) : maybeApplied
      return ownId === null ? hidden : without(hidden, ownId)
    }
    if (!target.readOnly) {
      const state = tryStep(target.operation, target.overwrites)
      if (state !== undefined)
        addUndominated(
          after,
          {
            state,
            hash: model.hash(state),
            applied,
            maybeApplied: hiddenAfter(target.overwrites, id),
            satisfiedReads,
            consumed,
          },
          model,
        )
    }
    for (const { operation, overwrites } of others) {
      if (applied.includes(operation.id)) continue
      const state = tryStep(operation, overwrites)
      if (state === undefined || isUseless(state)) continue
      const before = overwrites ? candidate.state : undefined
      addUndominated(
        candidates,
        {
          state,
          hash: model.hash(state),
          applied: withId(applied, operation.id),
          maybeApplied: hiddenAfter(overwrites, operation.id),
          satisfiedReads,
          consumed,
          before,
          optional: false,
        },
        model,
        index,
      )
    }
    for (let classIndex = 0; classIndex < classes.length; classIndex++) {
      const { members, overwrites } = classes[classIndex] as EquivalenceClass
      if ((consumed[classIndex] ?? 0) >= members.length) continue
      const state = tryStep(members[0] as Operation, overwrites)
      if (state === undefined || isUseless(state)) continue
      const hidden = hiddenAfter(overwrites, null)
      const optional = hidden.length === maybeApplied.length
      // An operation that leaves the state unchanged is still useful if it hides other writes.
      if (optional && model.equal(state, candidate.state)) continue
      addUndominated(
        candidates,
        {
          state,
          hash: model.hash(state),
          applied,
          maybeApplied: hidden,
          satisfiedReads,
          consumed: incrementAt(consumed, classIndex),
          before: candidate.state,
          optional,
        },
        model,
        index,
      )
    }
  }
  return after
}

/** Linearizes every completed read that matches the state. This is always safe, because reads change nothing. */
function applyReads(candidate: Candidate, reads: readonly Operation[], model: Model): Candidate {
  let { satisfiedReads } = candidate
  for (const item of reads)
    if (!satisfiedReads.includes(item.id) && model.step(candidate.state, item) !== undefined)
      satisfiedReads = withId(satisfiedReads, item.id)
  return satisfiedReads === candidate.satisfiedReads ? candidate : { ...candidate, satisfiedReads, before: undefined }
}

/**
 * Adds a configuration unless an existing one with the same state dominates it. Also removes the configurations that
 * the new one dominates, except while the caller is iterating over the list, which it signals by passing `from`.
 */
function addUndominated<C extends Configuration>(all: C[], item: C, model: Model, from?: number): void {
  for (let index = 0; index < all.length; index++) {
    const other = all[index] as C
    if (other.hash !== item.hash || !model.equal(other.state, item.state)) continue
    if (dominates(other, item)) return
    if (from === undefined && dominates(item, other)) all.splice(index--, 1)
  }
  all.push(item)
}

/**
 * Returns whether `a` dominates `b`, given equal states. It is better to have consumed fewer indeterminate operations,
 * to have satisfied more reads, and to have an update in `maybeApplied`, where it can count as applied or not.
 */
const dominates = (a: Configuration, b: Configuration): boolean =>
  a.applied.every(id => b.applied.includes(id)) &&
  b.applied.every(id => a.applied.includes(id) || a.maybeApplied.includes(id)) &&
  b.maybeApplied.every(id => a.maybeApplied.includes(id)) &&
  b.satisfiedReads.every(id => a.satisfiedReads.includes(id)) &&
  a.consumed.every((count, classIndex) => count <= (b.consumed[classIndex] ?? 0))

const without = (ids: number[], id: number): number[] => (ids.includes(id) ? ids.filter(item => item !== id) : ids)
const withId = (ids: readonly number[], id: number): number[] => [...ids, id].sort((a, b) => a - b)
const incrementAt = (consumed: readonly number[], classIndex: number): number[] =>
  Array.from(
    { length: Math.max(consumed.length, classIndex + 1) },
    (_, index) => (consumed[index] ?? 0) + (index === classIndex ? 1 : 0),
  )
