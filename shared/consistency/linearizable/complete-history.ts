import { groupBy } from '../../util/group-by.ts'
import type { History, Operation } from '../history.ts'
import type { Model } from '../model.ts'
import { createModel } from '../models/index.ts'
import { StepMeter } from '../verdict.ts'
import type { Verdict, Witness } from '../verdict.ts'
import { findWitness } from './explain/witness.ts'
import { checkLinearizability } from './search.ts'

/**
 * Step budget of each partition in the first pass, and its growth factor per pass. This keeps one hard partition from
 * starving the others.
 */
const FIRST_PASS_STEPS = 20_000
const PASS_GROWTH = 8

/**
 * Step budgets for minimising a witness: for checking one candidate subset of the operations (plus two steps per
 * operation in it), and in total. Preparing a subset costs one step per operation. Minimisation stops when the total is
 * used up.
 */
const CANDIDATE_STEPS_MAX = 10_000
const MINIMISE_STEPS_MAX = 500_000
/** Extra minimisation steps per operation: enough to halve the history about ten times, which leaves few operations. */
const MINIMISE_STEPS_PER_OP = 40

function witnessFor(type: string, model: Model, operations: readonly Operation[]): Witness {
  let stepsLeft = MINIMISE_STEPS_MAX + MINIMISE_STEPS_PER_OP * operations.length
  return findWitness({
    type,
    model,
    operations,
    from: [model.init],
    violates(subset, from) {
      stepsLeft -= subset.length
      if (stepsLeft <= 0) return 'stopped'
      const meter = new StepMeter(Math.min(CANDIDATE_STEPS_MAX + 2 * subset.length, stepsLeft))
      const outcome = checkLinearizability(model, subset, meter, from)
      stepsLeft -= meter.used
      return outcome === 'unknown' ? 'unknown' : outcome === 'violated'
    },
  })
}

/**
 * Decides whether a complete history is linearizable, and finds a witness if it is not. Checking each key separately is
 * sufficient (Herlihy and Wing, 1990, theorem 1). The verdict is `unknown` if it needs more than `stepsMax` search
 * steps. Throws `AssertionFailed` if the history's model is not in the registry.
 */
export function checkCompleteHistory({ model: { type, init }, operations }: History, stepsMax: number): Verdict {
  const model = createModel(type, init)
  const partitions = groupBy(operations, op => model.partition(op))
  let undecided = [...partitions.values()]
  let stepsLeft = stepsMax
  let tooLarge = 0
  for (let steps = FIRST_PASS_STEPS; undecided.length > 0; steps *= PASS_GROWTH) {
    const retry: typeof undecided = []
    for (const partition of undecided) {
      const allotted = Math.min(steps, stepsLeft)
      const meter = new StepMeter(allotted)
      const outcome = checkLinearizability(model, partition, meter)
      if (outcome === 'violated') return { verdict: 'violated', witness: witnessFor(type, model, partition) }
      // A search that stopped with steps left ran out of memory, and would do so again.
      if (outcome === 'unknown' && meter.used < allotted) tooLarge++
      else if (outcome === 'unknown') retry.push(partition)
      stepsLeft -= meter.used
    }
    undecided = retry
    if (stepsLeft <= 0) break
  }
  const unknown = undecided.length + tooLarge
  if (unknown === 0) return { verdict: 'fine' }
  const where = partitions.size === 1 ? '' : ` for ${unknown} of ${partitions.size} keys`
  return { verdict: 'unknown', why: `The search was stopped before it had tried all orders${where}.` }
}
