import type { Json } from '../../../sim/model/json.ts'
import type { Operation } from '../../history.ts'
import type { Model } from '../../model.ts'
import { answersOld } from '../../models/replaced.ts'
import type { Meter } from '../../verdict.ts'
import { setConflict } from './set.ts'
import { queueConflict } from './unordered-queue.ts'
import { unanswered } from '../relax.ts'
import { isLinearizable } from '../search.ts'
import type { Outcome } from '../search.ts'
import { decideByZones } from '../zones.ts'

/** `broken`: where it is violated, operations that break it, with few answers if those are known at once. */
interface Decided {
  outcome: Outcome
  broken: readonly Operation[]
}

const FINE: Decided = { outcome: 'fine', broken: [] }

/**
 * Whether one partition is linearizable from the state `init`: without a search where its model has a way, which takes
 * nothing from the meter. `type`: the model by its name in the registry.
 */
export function decide(
  type: string,
  model: Model,
  operations: readonly Operation[],
  meter: Meter,
  init: Json = model.init,
): Decided {
  if (type === 'register' && !operations.some(answersOld)) {
    const zones = decideByZones(operations, init)
    if (zones !== null) return zones.verdict === 'fine' ? FINE : { outcome: 'violated', broken: zones.operations }
  }
  if (type === 'set') {
    const conflict = setConflict(operations, init)
    if (conflict === null) return FINE
    const adds = operations.filter(one => one.f === 'add' && one.status !== 'fail' && !conflict.includes(one))
    return { outcome: 'violated', broken: [...conflict, ...adds.map(unanswered)] }
  }
  if (type === 'unordered-queue') {
    const conflict = queueConflict(operations, init as readonly Json[])
    if (conflict !== 'unknown') return conflict === null ? FINE : { outcome: 'violated', broken: conflict }
  }
  return { outcome: isLinearizable(model, operations, meter, [init]), broken: operations }
}
