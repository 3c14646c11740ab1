import type { Json } from '#shared/util/json.ts'
import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { returnsPrevious } from '#shared/consistency/models/previous-value.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'
import { findSetConflict } from './set.ts'
import { findQueueConflict } from './unordered-queue.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import type { SearchOutcome } from '#shared/consistency/linearizable/search.ts'
import { decideByZones } from '../zones.ts'

/**
 * On a violation, `violating` holds operations that show it, already narrowed down if a specialised algorithm found it.
 */
interface Decision {
  outcome: SearchOutcome
  violating: readonly Operation[]
}

const FINE: Decision = { outcome: 'fine', violating: [] }

/**
 * Decides whether one partition (the operations on one independent object) is linearizable from the state `init`. Uses
 * a specialised algorithm if one applies, which consumes no steps from `meter`, and the general search otherwise.
 * `type` is the model's registry name.
 */
export function decidePartition(
  type: string,
  model: Model,
  operations: readonly Operation[],
  meter: StepMeter,
  init: Json = model.init,
): Decision {
  if (type === 'register' && !operations.some(returnsPrevious)) {
    const zones = decideByZones(operations, init)
    if (zones !== null) return zones.verdict === 'fine' ? FINE : { outcome: 'violated', violating: zones.operations }
  }
  if (type === 'set') {
    const conflict = findSetConflict(operations, init)
    if (conflict === null) return FINE
    const adds = operations.filter(op => op.f === 'add' && op.status !== 'fail' && !conflict.includes(op))
    return { outcome: 'violated', violating: [...conflict, ...adds.map(toIndeterminate)] }
  }
  if (type === 'unordered-queue') {
    const conflict = findQueueConflict(operations, init as readonly Json[])
    if (conflict !== 'unknown') return conflict === null ? FINE : { outcome: 'violated', violating: conflict }
  }
  return { outcome: checkLinearizability(model, operations, meter, [init]), violating: operations }
}
