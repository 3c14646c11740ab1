import type { Model } from '../../consistency/model.ts'
import type { Coverage } from '../../sim/model/claim.ts'
import type { FactNo } from '../../sim/model/types.ts'
import type { HistorySpec } from '../../sim/model/scenario.ts'
import type { MissionTypes } from '../../sim/model/types.ts'
import { entryAt } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { endOf, seeCall } from './calls.ts'
import type { CallFact, OpenCalls } from './calls.ts'

/**
 * Per object: whether a mutating operation was invoked (`changed`), and the first success since then (`firstSuccess`).
 */
interface State {
  open: OpenCalls
  objects: Table<{ changed: boolean; firstSuccess: FactNo | null }>
}

/**
 * Counts linearizability as exercised by each response that carries a result, such as a value read, and that an earlier
 * response constrains. Objects that were never modified do not count, and neither do reads that overlap the first
 * response, because they leave the order unconstrained. O(1) per fact.
 */
export function readsTry<S extends MissionTypes>(spec: HistorySpec<S>, model: Model): Coverage {
  const see = (state: State & { exercisedCount: number }, fact: CallFact): void => {
    const event = seeCall(state.open, fact)
    if (event === null) return
    const { invocation } = event
    const call = spec.call(invocation.operation as S['operation'])
    const end = event.kind === 'called' ? null : endOf(spec, event)
    const operation = {
      id: invocation.n,
      client: invocation.customer,
      ...call,
      status: end?.status ?? 'info',
      call: invocation.n,
      ret: end === null ? null : fact.n,
      result: end?.result,
    }
    const object = entryAt(state.objects, model.partition(operation), () => ({ changed: false, firstSuccess: null }))
    const isPure = model.isReadOnly(operation)
    if (end === null) {
      if (!isPure) object.changed = true
      return
    }
    if (end.status !== 'ok' || !object.changed) return
    if (end.result !== undefined && object.firstSuccess !== null && (object.firstSuccess < invocation.n || !isPure))
      state.exercisedCount++
    object.firstSuccess ??= fact.n
  }
  return trials<State>({
    init: () => ({ open: {}, objects: {} }),
    folds: { asked: see, requested: see, replied: see, expired: see, unreached: see },
  })
}
