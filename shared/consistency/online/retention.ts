// A bounded window of each object's recent operations, retained for finding witnesses and for the offline search.

import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { WindowStart, EquivalenceClass, ObjectState } from './state.ts'

/** Returns whether an operation is read-only, taking its result into account if it has completed. */
export const isKnownReadOnly = (model: Model, operation: Operation): boolean =>
  operation.status === 'ok' && model.isReadOnlyGivenResult !== undefined
    ? model.isReadOnlyGivenResult(operation)
    : model.isReadOnly(operation)

/**
 * Adds an operation to the retained window just before it is retired (see `frontier.ts`). When the window is full,
 * drops the oldest operations up to a point just before an update, so that a register's later reads keep the write that
 * they depend on. If the window reaches twice `retainedMax` without such a point, drops the oldest read, which a
 * witness can always omit, or restarts the window if it has no reads.
 */
export function retainOperation(object: ObjectState, model: Model, operation: Operation, retainedMax: number): void {
  const { retained } = object
  const { retired } = retained
  if (
    retained.next === null &&
    retired.length >= retainedMax >> 1 &&
    !isKnownReadOnly(model, operation) &&
    object.configurations.every(item => item.applied.length === 0)
  ) {
    retained.next = { start: windowStartOf(object, model), after: retired.length }
  }
  if (retired.length >= retainedMax && retained.next !== null) {
    retired.splice(0, retained.next.after)
    retained.start = retained.next.start
    retained.next = null
    retained.thinned = false
  }
  if (retired.length >= 2 * retainedMax) {
    const oldest = retired.findIndex(item => isKnownReadOnly(model, item))
    retained.thinned = oldest >= 0
    if (oldest >= 0) retired.splice(oldest, 1)
    else {
      retired.length = 0
      retained.start = windowStartOf(object, model)
    }
  }
  retired.push(operation)
}

function windowStartOf({ configurations }: ObjectState, model: Model): WindowStart {
  const from: Json[] = []
  const uncertain = new Set<number>()
  for (const { state, applied, maybeApplied, satisfiedReads } of configurations) {
    if (!from.some(item => model.equal(item, state))) from.push(state)
    for (const id of [...applied, ...maybeApplied, ...satisfiedReads]) uncertain.add(id)
  }
  return {
    from,
    uncertain: [...uncertain],
    hasConsumed: configurations.some(({ consumed }) => consumed.some(count => count > 0)),
  }
}

/**
 * Returns whether the retained history is exact: linearizable if and only if the full history is. Otherwise it can
 * prove a violation, but not linearizability.
 */
export const isRetentionExact = ({ retained: { start, thinned } }: ObjectState): boolean =>
  !thinned && !start.hasConsumed && start.uncertain.length === 0

/**
 * Returns the retained history in call order, with pending operations as indeterminate. It is a relaxation of the full
 * history: any order that explains the full history also explains it.
 */
export function retainedHistory(object: ObjectState, model: Model): Operation[] {
  const { start, retired } = object.retained
  const operations: Operation[] = object.classes.flatMap((item: EquivalenceClass) => item.members)
  for (const operation of [...retired, ...object.waiting.map(item => item.operation)]) {
    if (!start.uncertain.includes(operation.id)) operations.push(operation)
    else if (!isKnownReadOnly(model, operation))
      operations.push({ ...operation, status: 'info', ret: null, result: undefined })
  }
  return operations.filter(item => item.status !== 'info' || !model.isReadOnly(item)).sort((a, b) => a.call - b.call)
}
