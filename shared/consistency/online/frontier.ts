// Maintains all possible configurations of an object, response by response (just-in-time linearization: Lowe, "Testing
// for linearizability", 2017). A response is *retired*, that is, folded into the configurations, only when no operation
// called before it is still pending. The configurations therefore never guess a result, and never include an operation
// that later fails.

import type { Json } from '../../sim/model/json.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Operation } from '../history.ts'
import { sameJson } from '../json.ts'
import type { Model } from '../model.ts'
import { retain } from './kept.ts'
import type { Class, Configuration, ObjectState, OnlineLimits, Waiting } from './state.ts'

/**
 * The maximum number of responses retired per event. A long-pending operation leaves a backlog, but retiring it is not
 * urgent.
 */
const ANSWERS_PER_EVENT = 4

/** Retires the oldest responses that are ready. */
export function advance(object: ObjectState, model: Model, limits: OnlineLimits): void {
  for (let done = 0; done < ANSWERS_PER_EVENT && object.due.length > 0 && !object.stuck; done++) {
    const id = object.due[0] as number
    const { waiting } = object
    const target = waiting.find(one => one.operation.id === id) as Waiting
    const { operation } = target
    const ret = operation.ret as number
    const open = waiting.find(one => one.open)
    if (open !== undefined && open.operation.call < ret) return
    settleUnanswered(object, ret)
    const next = workOff(object, model, target, limits.configurations)
    if (next === null) {
      object.stuck = true
      return
    }
    retain(object, model, operation, limits.retained)
    // A linearization that includes this response has already been found.
    assert(next.length > 0, 'an explained answer left no configuration')
    object.configurations = next
    object.due.shift()
    waiting.splice(waiting.indexOf(target), 1)
  }
}

/** Moves the indeterminate operations called before `ret` from the waiting list to their equivalence classes. */
function settleUnanswered(object: ObjectState, ret: number): void {
  const { waiting, classes } = object
  for (let at = 0; at < waiting.length && (waiting[at] as Waiting).operation.call < ret; at++) {
    const { operation, overwrites } = waiting[at] as Waiting
    if (operation.status !== 'info') continue
    waiting.splice(at--, 1)
    object.unanswered++
    const like = classes.find(({ members }) => asksSame(members[0] as Operation, operation))
    if (like === undefined) classes.push({ members: [operation], overwrites })
    else like.members.push(operation)
  }
}

const asksSame = (a: Operation, b: Operation): boolean => a.f === b.f && sameJson(a.arg, b.arg)

/**
 * An intermediate configuration while a response is being retired.
 *
 * `before` is the state before the latest step, if no read has observed that step and it was an overwrite or an
 * indeterminate operation. Following such a step with an overwrite is redundant. `optional` is true if the step was
 * indeterminate and hid no other write, so that it is redundant before any operation whose outcome it does not change.
 */
interface Way extends Configuration {
  before: Json | undefined
  optional: boolean
}

/**
 * Returns the configurations after the response of `target`, or null if more than `configurationsMax` would have to be
 * explored.
 */
function workOff(
  object: ObjectState,
  model: Model,
  target: Waiting,
  configurationsMax: number,
): Configuration[] | null {
  const ret = target.operation.ret as number
  const { id } = target.operation
  const { classes } = object
  const reads: Operation[] = []
  const others: Waiting[] = []
  for (const one of object.waiting) {
    if (one.operation.call > ret) break
    if (one.still) reads.push(one.operation)
    else if (one.operation.id !== target.operation.id) others.push(one)
  }
  const hideable = others.filter(one => one.overwrites).map(one => one.operation.id)
  const allOverwrite = (target.still || target.overwrites) && [...others, ...classes].every(one => one.overwrites)
  const looksAhead =
    target.still &&
    target.operation.result !== undefined &&
    model.hopeless !== undefined &&
    ![...others.map(one => one.operation), ...classes.map(one => one.members[0] as Operation)].some(
      one => model.sets?.(one) !== undefined,
    )
  const ways: Way[] = object.configurations.map(one => ({ ...one, before: undefined, optional: false }))
  const after: Configuration[] = []
  for (let at = 0; at < ways.length; at++) {
    if (ways.length > configurationsMax) return null
    const way = readAll(ways[at] as Way, reads, model)
    const { used, free, read, spent } = way
    const settled = used.includes(id) || read.includes(id)
    if (settled || free.includes(id))
      addTo(
        after,
        {
          state: way.state,
          hash: way.hash,
          used: without(used, id),
          free: without(free, id),
          read: without(read, id),
          spent,
        },
        model,
      )
    if (settled) continue
    /** Returns the state after `operation`, or undefined if the step is impossible or can be pruned. */
    const stepped = (operation: Operation, overwrites: boolean): Json | undefined => {
      if (way.before !== undefined && overwrites) return undefined
      const state = model.step(way.state, operation)
      if (state === undefined || (looksAhead && model.hopeless?.(state, target.operation) === true)) return undefined
      if (way.before === undefined || !way.optional) return state
      const sooner = model.step(way.before, operation)
      return sooner !== undefined && model.equal(sooner, state) ? undefined : state
    }
    /** Returns whether a state is useless: every possible update overwrites it, and no waiting read matches it. */
    const isLost = (state: Json): boolean =>
      allOverwrite && !reads.some(one => !read.includes(one.id) && model.step(state, one) !== undefined)
    const hides = (overwrites: boolean, own: number | null): number[] => {
      const hidden = overwrites ? hideable.filter(one => !used.includes(one)) : free
      return own === null ? hidden : without(hidden, own)
    }
    if (!target.still) {
      const state = stepped(target.operation, target.overwrites)
      if (state !== undefined)
        addTo(after, { state, hash: model.hash(state), used, free: hides(target.overwrites, id), read, spent }, model)
    }
    for (const { operation, overwrites } of others) {
      if (used.includes(operation.id)) continue
      const state = stepped(operation, overwrites)
      if (state === undefined || isLost(state)) continue
      const before = overwrites ? way.state : undefined
      addTo(
        ways,
        {
          state,
          hash: model.hash(state),
          used: withOne(used, operation.id),
          free: hides(overwrites, operation.id),
          read,
          spent,
          before,
          optional: false,
        },
        model,
        at,
      )
    }
    for (let no = 0; no < classes.length; no++) {
      const { members, overwrites } = classes[no] as Class
      if ((spent[no] ?? 0) >= members.length) continue
      const state = stepped(members[0] as Operation, overwrites)
      if (state === undefined || isLost(state)) continue
      const hidden = hides(overwrites, null)
      const optional = hidden.length === free.length
      // An operation that leaves the state unchanged is still useful if it hides other writes.
      if (optional && model.equal(state, way.state)) continue
      addTo(
        ways,
        {
          state,
          hash: model.hash(state),
          used,
          free: hidden,
          read,
          spent: spendOne(spent, no),
          before: way.state,
          optional,
        },
        model,
        at,
      )
    }
  }
  return after
}

/** Linearizes every completed read that matches the state. This is always safe, because reads change nothing. */
function readAll(way: Way, reads: readonly Operation[], model: Model): Way {
  let { read } = way
  for (const one of reads)
    if (!read.includes(one.id) && model.step(way.state, one) !== undefined) read = withOne(read, one.id)
  return read === way.read ? way : { ...way, read, before: undefined }
}

/**
 * Adds a configuration unless an existing one with the same state dominates it. Removes those that it dominates, unless
 * `from` is given, which means that the caller is iterating over the list.
 */
function addTo<C extends Configuration>(all: C[], one: C, model: Model, from?: number): void {
  for (let at = 0; at < all.length; at++) {
    const other = all[at] as C
    if (other.hash !== one.hash || !model.equal(other.state, one.state)) continue
    if (isAsGood(other, one)) return
    if (from === undefined && isAsGood(one, other)) all.splice(at--, 1)
  }
  all.push(one)
}

/**
 * Returns whether `a` dominates `b`, given equal states. It is better to have consumed fewer indeterminate operations,
 * to have satisfied more reads, and to have an update in `maybeApplied`, where it can count as applied or not.
 */
const isAsGood = (a: Configuration, b: Configuration): boolean =>
  a.used.every(id => b.used.includes(id)) &&
  b.used.every(id => a.used.includes(id) || a.free.includes(id)) &&
  b.free.every(id => a.free.includes(id)) &&
  b.read.every(id => a.read.includes(id)) &&
  a.spent.every((count, no) => count <= (b.spent[no] ?? 0))

const without = (ids: number[], id: number): number[] => (ids.includes(id) ? ids.filter(one => one !== id) : ids)
const withOne = (ids: readonly number[], id: number): number[] => [...ids, id].sort((a, b) => a - b)
const spendOne = (spent: readonly number[], no: number): number[] =>
  Array.from({ length: Math.max(spent.length, no + 1) }, (_, at) => (spent[at] ?? 0) + (at === no ? 1 : 0))
