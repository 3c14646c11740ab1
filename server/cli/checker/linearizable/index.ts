import { groupBy } from '#shared/util/group-by.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { SearchBudget, ConsistencyCheck, Verdict, Witness } from '#shared/consistency/verdict.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { decidePartition } from './decide/index.ts'
import { realTimeOrder } from '#shared/consistency/linearizable/order.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { findWitness } from '#shared/consistency/linearizable/explain/witness.ts'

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

function witnessFor(
  type: string,
  model: Model,
  partition: string,
  operations: readonly Operation[],
  budget: SearchBudget,
): Witness {
  let stepsLeft = MINIMISE_STEPS_MAX + MINIMISE_STEPS_PER_OP * operations.length
  return findWitness({
    type,
    model,
    partition,
    operations,
    from: [model.init],
    before: realTimeOrder,
    violates(subset, from) {
      stepsLeft -= subset.length
      if (stepsLeft <= 0 || budget.shouldStop?.() === true) return 'stopped'
      const meter = new StepMeter({ ...budget, steps: Math.min(CANDIDATE_STEPS_MAX + 2 * subset.length, stepsLeft) })
      const outcome = checkLinearizability(model, subset, meter, from)
      stepsLeft -= meter.used
      return outcome === 'unknown' ? 'unknown' : outcome === 'violated'
    },
  })
}

function run({ model: { type, init }, operations }: History, budget: SearchBudget): Verdict {
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined) return { verdict: 'unknown', why: `There is no model called "${type}".` }
  const model = kind.create(init)
  const partitions = groupBy(operations, op => model.partition(op))
  let undecided = [...partitions]
  let stepsLeft = budget.steps
  let tooLarge = 0
  for (let steps = FIRST_PASS_STEPS; undecided.length > 0; steps *= PASS_GROWTH) {
    const retry: typeof undecided = []
    for (const partition of undecided) {
      const allotted = Math.min(steps, stepsLeft)
      const meter = new StepMeter({ ...budget, steps: allotted })
      const { outcome, violating } = decidePartition(type, model, partition[1], meter)
      if (outcome === 'violated')
        return { verdict: 'violated', witness: witnessFor(type, model, partition[0], violating, budget) }
      // A search that stopped with steps left ran out of memory, and would do so again.
      if (outcome === 'unknown' && meter.used < allotted) tooLarge++
      else if (outcome === 'unknown') retry.push(partition)
      stepsLeft -= meter.used
    }
    undecided = retry
    if (stepsLeft <= 0 || budget.shouldStop?.() === true) break
  }
  const unknown = undecided.length + tooLarge
  if (unknown === 0) return { verdict: 'fine' }
  const where = partitions.size === 1 ? '' : ` for ${unknown} of ${partitions.size} keys`
  return { verdict: 'unknown', why: `The search was stopped before it had tried all orders${where}.` }
}

/**
 * Linearizability of complete histories. Checking each key separately is sufficient (Herlihy and Wing, 1990, theorem
 * 1). The verdict is `unknown` if the budget runs out.
 */
export const linearizable: ConsistencyCheck = {
  title: 'Linearizability',
  statement:
    'Every operation takes effect atomically between its invocation and its response, and its result reflects all earlier effects.',
  concept: 'linearizability',
  prevention:
    'Answer a read only after asking a majority, or as a leader that a majority has just confirmed, and answer a write only when a majority has stored it.',
  run,
}
