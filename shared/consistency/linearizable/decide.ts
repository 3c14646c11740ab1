import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'
import type { StepMeter } from '../verdict.ts'
import { checkLinearizability } from './search.ts'
import type { SearchOutcome } from './search.ts'
import { decideByZones } from './zones.ts'

/**
 * On a violation, `violating` holds operations that show it, already narrowed down if the zone algorithm found it.
 */
interface Decision {
  outcome: SearchOutcome
  violating: readonly Operation[]
}

const FINE: Decision = { outcome: 'fine', violating: [] }

/**
 * Decides whether one partition (the operations on one independent object) is linearizable from the state `init`. Uses
 * the zone algorithm if it applies, which consumes no steps from `meter`, and the general search otherwise.
 * `type` is the model's registry name.
 */
export function decidePartition(
  type: string,
  model: Model,
  operations: readonly Operation[],
  meter: StepMeter,
  init: Json = model.init,
): Decision {
  if (type === 'register') {
    const zones = decideByZones(operations, init)
    if (zones !== null) return zones.verdict === 'fine' ? FINE : { outcome: 'violated', violating: zones.operations }
  }
  return { outcome: checkLinearizability(model, operations, meter, [init]), violating: operations }
}
