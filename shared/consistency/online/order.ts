// Maintains one linearization of the responses so far. Most responses fit it directly: a write at the end, and a read
// at a point where its value was current. A search is needed only when a response does not fit.

import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { ObjectState, Placed } from './state.ts'

/** Returns the state before index `index` of the order, or the final state if `index` is the order's length. */
export const stateBefore = ({ order, orderFrom }: ObjectState, at: number): Json =>
  at === 0 ? orderFrom : (order[at - 1] as Placed).state

/**
 * Adds a completed operation to the order if it fits without moving another, and returns whether it did. Takes time
 * linear in the retained part of the order.
 */
export function fits(object: ObjectState, model: Model, operation: Operation): boolean {
  const { order } = object
  for (let at = order.length - 1; at >= 0; at--) {
    const placed = order[at] as Placed
    if (placed.id !== operation.id) continue
    // The operation was linearized before its result was known.
    const after = model.step(stateBefore(object, at), operation)
    if (after === undefined || !model.equal(after, placed.state)) return false
    placed.ret = operation.ret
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
  for (let at = order.length - 1; at >= 0; at--) {
    const next = order[at] as Placed
    if (next.ret !== null && next.ret < call) return false
    const before = stateBefore(object, at)
    const same = model.step(before, operation)
    if (same === undefined || !model.equal(before, same)) continue
    order.splice(at, 0, { id, call, ret, state: same })
    return true
  }
  return false
}

export const isPlaced = (object: ObjectState, id: number): boolean => object.order.some(one => one.id === id)

/**
 * Drops the prefix of the order into which no operation can be inserted any more: everything up to the last operation
 * that returned before all pending ones were called.
 */
export function trim(object: ObjectState): void {
  const { order, waiting } = object
  const openSince = waiting.find(({ open }) => open)?.operation.call ?? Infinity
  let at = order.length - 1
  while (at >= 0) {
    const { ret } = order[at] as Placed
    if (ret !== null && ret < openSince) break
    at--
  }
  if (at < 0) return
  object.orderFrom = stateBefore(object, at + 1)
  order.splice(0, at + 1)
}
