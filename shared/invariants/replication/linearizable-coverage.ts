import type { Model } from '../../consistency/model.ts'
import type { InvariantCoverage } from '../../sim/model/invariant.ts'
import type { FactNo, MissionTypes } from '../../sim/model/types.ts'
import type { HistorySpec } from '../../sim/model/workload.ts'
import { defineCoverage } from '../common/coverage.ts'
import { getOrCreate } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { completionOf, onCallFacts, trackCall } from './calls.ts'
import type { CallFact, PendingCalls } from './calls.ts'

/**
 * Per object: whether a mutating operation was invoked (`changed`), and the first success since then (`firstSuccess`).
 */
interface State {
  pending: PendingCalls
  objects: JsonMap<{ changed: boolean; firstSuccess: FactNo | null }>
}

/**
 * Counts linearizability as exercised by each response that carries a result, such as a value read, and that an earlier
 * response constrains. Objects that were never modified do not count, and neither do reads that overlap the first
 * response, because they leave the order unconstrained. O(1) per fact.
 */
export function linearizabilityCoverage<S extends MissionTypes>(spec: HistorySpec<S>, model: Model): InvariantCoverage {
  const onCallFact = (state: State & { exercisedCount: number }, fact: CallFact): void => {
    const event = trackCall(state.pending, fact)
    if (event === null || spec.includes?.(event.invocation.operation) === false) return
    const { invocation } = event
    const call = spec.call(invocation.operation as S['operation'])
    const end = event.kind === 'called' ? null : completionOf(spec, event)
    const operation = {
      id: invocation.n,
      client: invocation.client,
      ...call,
      status: end?.status ?? 'info',
      call: invocation.n,
      ret: end === null ? null : fact.n,
      result: end?.result,
    }
    const object = getOrCreate(state.objects, model.partition(operation), () => ({
      changed: false,
      firstSuccess: null,
    }))
    const isReadOnly = model.isReadOnly(operation)
    if (end === null) {
      if (!isReadOnly) object.changed = true
      return
    }
    if (end.status !== 'ok' || !object.changed) return
    if (end.result !== undefined && object.firstSuccess !== null && (object.firstSuccess < invocation.n || !isReadOnly))
      state.exercisedCount++
    object.firstSuccess ??= fact.n
  }
  return defineCoverage<State>({
    init: () => ({ pending: {}, objects: {} }),
    folds: onCallFacts(onCallFact),
  })
}
