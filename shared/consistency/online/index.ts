// An incremental linearizability checker with bounded memory and plain JSON state. After each call or response, its
// verdict is that of the whole history so far, in which pending operations may or may not have taken effect.
//
// It maintains two structures per object. The *configurations* (`frontier.ts`) cover all linearizations up to a
// response before which no operation is still pending. The *order* (`order.ts`) is one linearization of everything
// after that. A response that fits the order is cheap. Otherwise `search.ts` searches for another order, and reports a
// violation if there is none.
//
// The cost of an event is bounded by `OnlineLimits`. It is usually linear in the number of concurrent operations, and
// exponential at worst.

import { fail } from '../../sim/model/assert.ts'
import type { Json } from '../../sim/model/json.ts'
import type { Operation, Status } from '../history.ts'
import type { Model } from '../model.ts'
import { evidenceOf } from './evidence.ts'
import type { Evidence } from './evidence.ts'
import { explain } from './explain.ts'
import { advance } from './frontier.ts'
import { isStill } from './kept.ts'
import { fits, isPlaced, stateBefore, trim } from './order.ts'
import { ONLINE_LIMITS } from './state.ts'
import type { ObjectState, OnlineLimits, OnlineState, Waiting } from './state.ts'

/**
 * The result of one event. `synthetic` is the synthetic operation, if any, that may take effect from now on so that the
 * same fault is not reported again. `unknown` means that a limit was exceeded. It is permanent for that object, because
 * its state cannot be recovered.
 */
export type Outcome =
  | { verdict: 'fine' }
  | { verdict: 'violated'; evidence: Evidence; amended: Operation | null }
  | { verdict: 'unknown'; partition: string; why: string }

export type { Evidence }

const FINE: Outcome = { verdict: 'fine' }

/** Returns the checker's initial state. */
export function startOnline(limits: OnlineLimits = ONLINE_LIMITS): OnlineState {
  return { limits, objects: {}, open: [] }
}

/** Returns the verdict on all events so far: `violated` if any object is, otherwise `unknown` if any object is. */
export function verdictOf(state: OnlineState): 'fine' | 'violated' | 'unknown' {
  let verdict: 'fine' | 'unknown' = 'fine'
  for (const name in state.objects) {
    const object = state.objects[name] as ObjectState
    if (object.verdict === 'violated') return 'violated'
    if (object.verdict === 'unknown') verdict = 'unknown'
  }
  return verdict
}

/**
 * Records the call of an operation, ignoring its response fields. Its `call` must be later than all previous events.
 */
export function called(state: OnlineState, model: Model, operation: Operation): Outcome {
  const partition = model.partition(operation)
  const name = `=${partition}`
  const object = (state.objects[name] ??= begin(partition, model.init, model.hash(model.init)))
  state.open.push({ id: operation.id, name })
  if (object.given !== null) return { verdict: 'unknown', partition, why: object.given }
  const open: Operation = { ...operation, status: 'info', ret: null, result: undefined }
  object.waiting.push({
    operation: open,
    open: true,
    still: model.pure(open),
    overwrites: model.sets?.(open)?.always === true,
  })
  if (object.waiting.length <= state.limits.waiting) return FINE
  return giveUp(
    object,
    object.stuck
      ? `more than ${state.limits.configurations} ways in which it may have gone`
      : `more than ${state.limits.waiting} operations wait for one answer`,
  )
}

/**
 * Records the response to an operation, or that none will ever arrive (`info`), and returns the outcome of this event
 * alone. `ret` is the event's position and must be later than all previous ones. `atMs` is its time, and is used only
 * if the operation has a call time. Throws `AssertionFailed` if the operation is not pending, or if it is an overwrite
 * that returns the previous value: this checker orders overwrites without looking at the state.
 *
 * After a violation, the offending response is discarded: a read is dropped, and any other operation becomes
 * indeterminate. In addition, an operation that would have made the response correct may take effect once, at any later
 * time (`Model.synthesize`, such as a write of 3 for a read of 3). A permanently lost write is therefore reported for
 * one read, not for every later one. Both steps only relax the history, so a second violation is independent: the real
 * history has no linearization even without the responses already reported.
 */
export function answered(
  state: OnlineState,
  model: Model,
  id: number,
  status: Status,
  result: Json | undefined,
  ret: number,
  atMs?: number,
): Outcome {
  const at = state.open.findIndex(one => one.id === id)
  if (at < 0) fail(`operation ${id} is not open`)
  const object = state.objects[(state.open[at] as { name: string }).name] as ObjectState
  state.open.splice(at, 1)
  if (object.given !== null) return { verdict: 'unknown', partition: object.partition, why: object.given }
  const waiting = object.waiting.find(one => one.operation.id === id) as Waiting
  if (waiting.overwrites && result !== undefined) fail(`operation ${id} overwrites, and may answer nothing`)
  const outcome = settle(state, object, model, waiting, status, result, ret, atMs ?? null)
  if (outcome.verdict === 'unknown') return outcome
  advance(object, model, state.limits)
  trim(object)
  // Report a violation even if this event also exceeds the limit.
  const tooMany =
    object.unanswered > state.limits.unanswered
      ? giveUp(object, `more than ${state.limits.unanswered} operations were never answered`)
      : FINE
  return outcome.verdict === 'violated' ? outcome : tooMany
}

/** Creates the record of an object in the state `from`, with no operations. */
function begin(partition: string, from: Json, hash: number): ObjectState {
  return {
    partition,
    verdict: 'fine',
    given: null,
    waiting: [],
    due: [],
    configurations: [{ state: from, hash, used: [], free: [], read: [], spent: [] }],
    stuck: false,
    classes: [],
    unanswered: 0,
    amended: 0,
    orderFrom: from,
    order: [],
    retained: {
      since: { from: [from], doubtful: [], spent: false },
      past: [],
      next: null,
      thinned: false,
      excused: [],
    },
  }
}

/** Checks one response and updates the object. */
function settle(
  state: OnlineState,
  object: ObjectState,
  model: Model,
  waiting: Waiting,
  status: Status,
  result: Json | undefined,
  ret: number,
  atMs: number | null,
): Outcome {
  const { operation } = waiting
  if (status === 'info') {
    leaveOpen(object, waiting)
    return FINE
  }
  // List the fields explicitly. JSON drops an undefined `result`, so a spread would give a cloned state a different key
  // order, and the clone must serialise to the same text as the original.
  const { id, client, f, key, arg, call } = operation
  const answer: Operation = {
    id,
    client,
    f,
    key,
    arg,
    status,
    call,
    ret,
    result,
    ...(operation.atMs === undefined ? {} : { atMs: [operation.atMs[0], atMs] }),
  }
  if (status === 'fail') {
    object.waiting.splice(object.waiting.indexOf(waiting), 1)
    if (!isPlaced(object, operation.id)) return FINE
  } else {
    waiting.operation = answer
    waiting.still = isStill(model, waiting.operation)
    waiting.open = false
    if (fits(object, model, waiting.operation)) {
      object.due.push(operation.id)
      return FINE
    }
  }
  const found = explain(object, model, waiting.operation, state.limits.steps)
  if (found === 'unknown') return giveUp(object, `more than ${state.limits.steps} steps to explain one answer`)
  if (found === 'fine') {
    if (status === 'ok') object.due.push(operation.id)
    return FINE
  }
  const evidence = evidenceOf(object, model, answer)
  object.verdict = 'violated'
  // The current order still explains all earlier responses.
  if (status === 'fail') insert(object, waiting)
  waiting.operation = operation
  waiting.still = model.pure(operation)
  leaveOpen(object, waiting)
  return { verdict: 'violated', evidence, amended: status === 'ok' ? amend(object, model, answer) : null }
}

/**
 * Adds a synthetic indeterminate operation that would have made the response correct. Returns it, or null if the model
 * offers none.
 */
function amend(object: ObjectState, model: Model, answer: Operation): Operation | null {
  const amends = model.amend?.(stateBefore(object, object.order.length), answer) ?? null
  if (amends === null) return null
  const operation: Operation = {
    ...answer,
    ...amends,
    id: -++object.amended,
    status: 'info',
    call: answer.ret as number,
    ret: null,
    result: undefined,
  }
  object.waiting.push({
    operation,
    open: false,
    still: model.pure(operation),
    overwrites: model.sets?.(operation)?.always === true,
  })
  return operation
}

/**
 * Marks an operation as never returning, so that it may take effect at any later time, or never. Drops it if it is
 * read-only.
 */
function leaveOpen(object: ObjectState, waiting: Waiting): void {
  waiting.open = false
  if (waiting.still) object.waiting.splice(object.waiting.indexOf(waiting), 1)
}

/** Reinserts an operation into the waiting list, in call order. */
function insert(object: ObjectState, waiting: Waiting): void {
  const at = object.waiting.findIndex(one => one.operation.call > waiting.operation.call)
  object.waiting.splice(at < 0 ? object.waiting.length : at, 0, waiting)
}

/** Stops checking an object and discards its data. Its verdict becomes `unknown` unless it is already `violated`. */
function giveUp(object: ObjectState, given: string): Outcome {
  const { partition, verdict } = object
  Object.assign(object, begin(partition, null, 0), { verdict: verdict === 'violated' ? verdict : 'unknown', given })
  return { verdict: 'unknown', partition, why: given }
}
