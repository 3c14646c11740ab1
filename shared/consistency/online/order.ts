// Maintains one linearization of the responses so far. Most responses fit it directly: a write at the end, and a read
// at a point where its value was current. A search is needed only when a response does not fit.

import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { ObjectState, OrderEntry } from './state.ts'

/** Returns the state before index `index` of the order, or the final state if `index` is the order's length. */
export const stateBefore = ({ order, orderStartState }: ObjectState, index: number): Json =>
  index === 0 ? orderStartState : (order[index - 1] as OrderEntry).state

/**
 * Adds a completed operation to the order if it fits without moving another, and returns whether it did. Takes time
 * linear in the retained part of the order.
 */
export function tryInsertIntoOrder(object: ObjectState, model: Model, operation: Operation): boolean {
  const { order } = object
  for (let index = order.length - 1; index >= 0; index--) {
    const entry = order[index] as OrderEntry
    if (entry.id !== operation.id) continue
    // The operation was linearized before its result was known.
    const after = model.step(stateBefore(object, index), operation)
    if (after === undefined || !model.equal(after, entry.state)) return false
    entry.ret = operation.ret
    return true
  }
  const { id, call, ret } = operation
  const state = model.step(stateBefore(object, order.length), operation)
  if (state !== undefined) {
    order.push({ id, call, ret, state })
    return true
  }
  // Try earlier points where it leaves the state unchanged, but never before an operation that precedes it in real
  // time.
  for (let index = order.length - 1; index >= 0; index--) {
    const next = order[index] as OrderEntry
    if (next.ret !== null && next.ret < call) return false
    const before = stateBefore(object, index)
    const same = model.step(before, operation)
    if (same === undefined || !model.equal(before, same)) continue
    order.splice(index, 0, { id, call, ret, state: same })
    return true
  }
  return false
}

export const isInLinearization = (object: ObjectState, id: number): boolean =>
  object.order.some(entry => entry.id === id)

/**
 * Drops the prefix of the order into which no operation can be inserted any more: everything up to the last operation
 * that returned before all pending ones were called.
 */
export function trimOrder(object: ObjectState): void {
  const { order, waiting } = object
  const pendingSince = waiting.find(({ pending }) => pending)?.operation.call ?? Infinity
  let index = order.length - 1
  while (index >= 0) {
    const { ret } = order[index] as OrderEntry
    if (ret !== null && ret < pendingSince) break
    index--
  }
  if (index < 0) return
  object.orderStartState = stateBefore(object, index + 1)
  order.splice(0, index + 1)
}
