// A bounded window of each object's recent operations, retained for finding witnesses and for the offline search.

import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { Beginning, Class, ObjectState } from './state.ts'

/** Returns whether an operation is read-only, taking its result into account if it has completed. */
export const isStill = (model: Model, operation: Operation): boolean =>
  operation.status === 'ok' && model.still !== undefined ? model.still(operation) : model.pure(operation)

/**
 * Retains an operation that is about to be retired. When the window is full, drops the oldest operations up to a point
 * just before an update, so that a register's later reads keep the write that they depend on. If there has been no such
 * point for a long time, drops the oldest read, which a witness can always omit, or restarts the window if it has no
 * reads.
 */
export function retain(object: ObjectState, model: Model, operation: Operation, retainedMax: number): void {
  const { retained } = object
  const { past } = retained
  if (
    retained.next === null &&
    past.length >= retainedMax >> 1 &&
    !isStill(model, operation) &&
    object.configurations.every(one => one.used.length === 0)
  ) {
    retained.next = { since: beginningOf(object, model), after: past.length }
  }
  if (past.length >= retainedMax && retained.next !== null) {
    past.splice(0, retained.next.after)
    retained.since = retained.next.since
    retained.next = null
    retained.thinned = false
  }
  if (past.length >= 2 * retainedMax) {
    const oldest = past.findIndex(one => isStill(model, one))
    retained.thinned = oldest >= 0
    if (oldest >= 0) past.splice(oldest, 1)
    else {
      past.length = 0
      retained.since = beginningOf(object, model)
    }
  }
  past.push(operation)
}

function beginningOf({ configurations }: ObjectState, model: Model): Beginning {
  const from: Json[] = []
  const doubtful = new Set<number>()
  for (const { state, used, free, read } of configurations) {
    if (!from.some(one => model.equal(one, state))) from.push(state)
    for (const id of [...used, ...free, ...read]) doubtful.add(id)
  }
  return { from, doubtful: [...doubtful], spent: configurations.some(({ spent }) => spent.some(count => count > 0)) }
}

/**
 * Returns whether the retained history is exact: linearizable if and only if the full history is. Otherwise it can
 * prove a violation, but not linearizability.
 */
export const tellsAll = ({ retained: { since, thinned } }: ObjectState): boolean =>
  !thinned && !since.spent && since.doubtful.length === 0

/**
 * Returns the retained history in call order, with pending operations as indeterminate. It is a relaxation of the full
 * history: any order that explains the full history also explains it.
 */
export function retainedHistory(object: ObjectState, model: Model): Operation[] {
  const { since, past } = object.retained
  const operations: Operation[] = object.classes.flatMap((one: Class) => one.members)
  for (const operation of [...past, ...object.waiting.map(one => one.operation)]) {
    if (!since.doubtful.includes(operation.id)) operations.push(operation)
    else if (!isStill(model, operation)) operations.push({ ...operation, status: 'info', ret: null, result: undefined })
  }
  return operations.filter(one => one.status !== 'info' || !model.pure(one)).sort((a, b) => a.call - b.call)
}
