import type { Model } from '#shared/consistency/model.ts'
import type { Operation } from '#shared/consistency/history.ts'
import type { Json } from '#shared/util/json.ts'
import { createModel } from '#shared/consistency/models/index.ts'
import type { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { bruteLinearizable } from './brute-force.ts'
import type { Sizes } from '../random.ts'
import { randomHistory, SMALL_SIZES, referenceObjects } from '../random.ts'
import type { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'

/** Far more than small histories need. */
const STEPS = 1_000_000

/** A checker under test. Returns the verdict on a history whose object started in one of the states in `from`. */
type Decide = (model: Model, operations: readonly Operation[], from: readonly Json[]) => 'fine' | 'violated' | 'unknown'

/** The result of a comparison. `seed` identifies the first history on which brute force disagreed, or is null. */
export interface ComparisonResult {
  seed: number | null
  fine: number
  violated: number
}

/**
 * Compares verdicts with brute force on random histories, and stops at the first disagreement. With
 * `severalStartStates`, some histories have several possible initial states.
 */
function compare(
  type: string,
  decide: Decide,
  seeds: readonly number[],
  sizes: Sizes = SMALL_SIZES,
  severalStartStates = true,
): ComparisonResult {
  const result: ComparisonResult = { seed: null, fine: 0, violated: 0 }
  for (const seed of seeds) {
    const {
      model: { init },
      operations,
    } = randomHistory(type, seed, sizes)
    const model = createModel(type, init)
    const from = severalStartStates && seed % 4 === 0 ? (referenceObjects[type]?.inits ?? []) : [init]
    const expected = bruteLinearizable(model, operations, from) ? 'fine' : 'violated'
    result[expected]++
    if (decide(model, operations, from) !== expected) return { ...result, seed }
  }
  return result
}

/** Compares a single-partition search with brute force. */
export function compareSearch(
  search: typeof checkLinearizability,
  type: string,
  seeds: readonly number[],
  sizes?: Sizes,
): ComparisonResult {
  return compare(
    type,
    (model, operations, from) => {
      const names = new Set(operations.map(operation => model.partition(operation)))
      const outcomes = [...names].map(name =>
        search(
          model,
          operations.filter(operation => model.partition(operation) === name),
          new StepMeter(STEPS),
          from,
        ),
      )
      return outcomes.find(outcome => outcome !== 'fine') ?? 'fine'
    },
    seeds,
    sizes,
  )
}

/** Compares a whole-history check, which creates its own models, with brute force. */
export function compareCheck(
  check: typeof checkCompleteHistory,
  type: string,
  seeds: readonly number[],
  sizes?: Sizes,
): ComparisonResult {
  return compare(
    type,
    ({ init }, operations) => check({ model: { type, init }, operations }, STEPS).verdict,
    seeds,
    sizes,
    false,
  )
}
