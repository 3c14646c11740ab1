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
import type { Json } from '../../util/json.ts'
import type { Operation, OperationStatus } from '../history.ts'
import type { Model } from '../model.ts'
import { collectEvidence } from './evidence.ts'
import type { ViolationEvidence } from './evidence.ts'
import { relinearize } from './search.ts'
import { retireReadyResponses } from './frontier.ts'
import { isKnownReadOnly } from './retention.ts'
import { tryInsertIntoOrder, isInLinearization, stateBefore, trimOrder } from './order.ts'
import { ONLINE_LIMITS } from './state.ts'
import type { ObjectState, OnlineLimits, OnlineCheckerState, WaitingOperation } from './state.ts'

/**
 * The result of one event. After a violation, the checker may invent an operation that would have made the response
 * correct, so that the same fault is not reported again. `synthetic` is that operation, or null. `unknown` means that a
 * limit was exceeded. It is permanent for that object, because its state cannot be recovered.
 */
export type EventOutcome =
  | { verdict: 'fine' }
  | { verdict: 'violated'; evidence: ViolationEvidence; synthetic: Operation | null }
  | { verdict: 'unknown' }

export type { ViolationEvidence }

const FINE: EventOutcome = { verdict: 'fine' }

/** Returns the checker's initial state. */
export function createOnlineChecker(limits: OnlineLimits = ONLINE_LIMITS): OnlineCheckerState {
  return { limits, objects: {}, pending: [] }
}

/**
 * Records the call of an operation, ignoring its response fields. Its `call` must be later than all previous events.
 */
export function recordCall(state: OnlineCheckerState, model: Model, operation: Operation): EventOutcome {
  const partition = model.partition(operation)
  const name = `=${partition}`
  const object = (state.objects[name] ??= createObjectState(partition, model.init, model.hash(model.init)))
  state.pending.push({ id: operation.id, name })
  if (object.stopReason !== null) return { verdict: 'unknown' }
  addWaiting(object, model, { ...operation, status: 'info', ret: null, result: undefined }, true)
  if (object.waiting.length <= state.limits.waiting) return FINE
  return giveUp(
    object,
    object.stuck
      ? `more than ${state.limits.configurations} possible configurations`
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
export function recordResponse(
  state: OnlineCheckerState,
  model: Model,
  id: number,
  status: OperationStatus,
  result: Json | undefined,
  ret: number,
  atMs?: number,
): EventOutcome {
  const index = state.pending.findIndex(item => item.id === id)
  if (index < 0) fail(`operation ${id} is not open`)
  const object = state.objects[(state.pending[index] as { name: string }).name] as ObjectState
  state.pending.splice(index, 1)
  if (object.stopReason !== null) return { verdict: 'unknown' }
  const waiting = object.waiting.find(item => item.operation.id === id) as WaitingOperation
  if (waiting.overwrites && result !== undefined) fail(`operation ${id} overwrites, and may answer nothing`)
  const outcome = checkResponse(state, object, model, waiting, status, result, ret, atMs ?? null)
  if (outcome.verdict === 'unknown') return outcome
  retireReadyResponses(object, model, state.limits)
  trimOrder(object)
  // Report a violation even if this event also exceeds the limit.
  const tooMany =
    object.indeterminate > state.limits.indeterminate
      ? giveUp(object, `more than ${state.limits.indeterminate} operations were never answered`)
      : FINE
  return outcome.verdict === 'violated' ? outcome : tooMany
}

/** Creates the record of an object in the state `from`, with no operations. */
function createObjectState(partition: string, from: Json, hash: number): ObjectState {
  return {
    partition,
    verdict: 'fine',
    stopReason: null,
    waiting: [],
    toRetire: [],
    configurations: [{ state: from, hash, applied: [], maybeApplied: [], satisfiedReads: [], consumed: [] }],
    stuck: false,
    classes: [],
    indeterminate: 0,
    syntheticCount: 0,
    orderStartState: from,
    order: [],
    retained: {
      start: { from: [from], uncertain: [], hasConsumed: false },
      retired: [],
      next: null,
      thinned: false,
      excused: [],
    },
  }
}

/** Checks one response and updates the object. */
function checkResponse(
  state: OnlineCheckerState,
  object: ObjectState,
  model: Model,
  waiting: WaitingOperation,
  status: OperationStatus,
  result: Json | undefined,
  ret: number,
  atMs: number | null,
): EventOutcome {
  const { operation } = waiting
  if (status === 'info') {
    markIndeterminate(object, waiting)
    return FINE
  }
  // List the fields explicitly. JSON drops an undefined `result`, so a spread would give a cloned state a different key
  // order, and the clone must serialise to the same text as the original.
  const { id, client, f, key, arg, call } = operation
  const response: Operation = {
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
    if (!isInLinearization(object, operation.id)) return FINE
  } else {
    waiting.operation = response
    waiting.readOnly = isKnownReadOnly(model, waiting.operation)
    waiting.pending = false
    if (tryInsertIntoOrder(object, model, waiting.operation)) {
      object.toRetire.push(operation.id)
      return FINE
    }
  }
  const searchOutcome = relinearize(object, model, waiting.operation, state.limits.steps)
  if (searchOutcome === 'unknown') return giveUp(object, `more than ${state.limits.steps} steps to explain one answer`)
  if (searchOutcome === 'fine') {
    if (status === 'ok') object.toRetire.push(operation.id)
    return FINE
  }
  const evidence = collectEvidence(object, model, response)
  object.verdict = 'violated'
  // The current order still explains all earlier responses.
  if (status === 'fail') insert(object, waiting)
  waiting.operation = operation
  waiting.readOnly = model.isReadOnly(operation)
  markIndeterminate(object, waiting)
  return { verdict: 'violated', evidence, synthetic: status === 'ok' ? addSynthetic(object, model, response) : null }
}

/**
 * Adds a synthetic indeterminate operation that would have made the response correct. Returns it, or null if the model
 * offers none.
 */
function addSynthetic(object: ObjectState, model: Model, response: Operation): Operation | null {
  const request = model.synthesize?.(stateBefore(object, object.order.length), response) ?? null
  if (request === null) return null
  const operation: Operation = {
    ...response,
    ...request,
    id: -++object.syntheticCount,
    status: 'info',
    call: response.ret as number,
    ret: null,
    result: undefined,
  }
  addWaiting(object, model, operation, false)
  return operation
}

function addWaiting(object: ObjectState, model: Model, operation: Operation, pending: boolean): void {
  const overwrites = model.sets?.(operation)?.always === true
  object.waiting.push({ operation, pending, readOnly: model.isReadOnly(operation), overwrites })
}

/**
 * Marks an operation as never returning, so that it may take effect at any later time, or never. Drops it if it is
 * read-only.
 */
function markIndeterminate(object: ObjectState, waiting: WaitingOperation): void {
  waiting.pending = false
  if (waiting.readOnly) object.waiting.splice(object.waiting.indexOf(waiting), 1)
}

/** Reinserts an operation into the waiting list, in call order. */
function insert(object: ObjectState, waiting: WaitingOperation): void {
  const index = object.waiting.findIndex(item => item.operation.call > waiting.operation.call)
  object.waiting.splice(index < 0 ? object.waiting.length : index, 0, waiting)
}

/** Stops checking an object and discards its data. Its verdict becomes `unknown` unless it is already `violated`. */
function giveUp(object: ObjectState, reason: string): EventOutcome {
  const { partition, verdict } = object
  Object.assign(object, createObjectState(partition, null, 0), {
    verdict: verdict === 'violated' ? verdict : 'unknown',
    stopReason: reason,
  })
  return { verdict: 'unknown' }
}
