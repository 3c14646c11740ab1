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

/**
 * On a violation, `violating` holds operations that show it, already narrowed down if a specialised algorithm found it.
 */
interface Decided {
  outcome: Outcome
  broken: readonly Operation[]
}

const FINE: Decided = { outcome: 'fine', broken: [] }

/**
 * Decides whether one partition is linearizable from the state `init`. Uses a specialised algorithm if one applies,
 * which does not consume the meter, and the general search otherwise. `type` is the model's registry name.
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
