import { grouped } from '../grouped.ts'
import type { History, Operation } from '../history.ts'
import type { Model } from '../model.ts'
import { models } from '../models/index.ts'
import type { Budget, Check, Verdict, Witness } from '../verdict.ts'
import { Meter } from '../verdict.ts'
import { decide } from './decide/index.ts'
import { inTime } from './order.ts'
import { isLinearizable } from './search.ts'
import { linearizabilityText, witnessOf } from './explain/witness.ts'

/**
 * Step budget of each partition in the first pass, and its growth factor per pass. This keeps one hard partition from
 * starving the others.
 */
const STEPS_FIRST = 20_000
const STEPS_FACTOR = 8

/**
 * Step budgets for minimising a witness: per candidate (plus two per operation in it), and in total. Preparing a
 * candidate costs one step per operation. Minimisation stops when the total is used up.
 */
const STEPS_QUESTION = 10_000
const STEPS_QUESTIONS = 500_000
/** Extra minimisation steps per operation: enough to halve the history about ten times, which leaves few operations. */
const STEPS_AN_OPERATION = 40

function witnessFor(
  type: string,
  model: Model,
  partition: string,
  operations: readonly Operation[],
  budget: Budget,
): Witness {
  let stepsLeft = STEPS_QUESTIONS + STEPS_AN_OPERATION * operations.length
  return witnessOf({
    type,
    model,
    partition,
    operations,
    from: [model.init],
    before: inTime,
    breaks(some, from) {
      stepsLeft -= some.length
      if (stepsLeft <= 0 || budget.spent?.() === true) return 'stopped'
      const meter = new Meter({ ...budget, steps: Math.min(STEPS_QUESTION + 2 * some.length, stepsLeft) })
      const outcome = isLinearizable(model, some, meter, from)
      stepsLeft -= meter.used
      return outcome === 'unknown' ? 'unknown' : outcome === 'violated'
    },
  })
}

function run({ model: { type, init }, operations }: History, budget: Budget): Verdict {
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined) return { verdict: 'unknown', why: `There is no model called "${type}".` }
  const model = kind.make(init)
  const partitions = grouped(operations, one => model.partition(one))
  let open = [...partitions]
  let stepsLeft = budget.steps
  let tooLarge = 0
  for (let steps = STEPS_FIRST; open.length > 0; steps *= STEPS_FACTOR) {
    const again: typeof open = []
    for (const partition of open) {
      const given = Math.min(steps, stepsLeft)
      const meter = new Meter({ ...budget, steps: given })
      const { outcome, broken } = decide(type, model, partition[1], meter)
      if (outcome === 'violated')
        return { verdict: 'violated', witness: witnessFor(type, model, partition[0], broken, budget) }
      // A search that stopped with steps left ran out of memory, and would do so again.
      if (outcome === 'unknown' && meter.used < given) tooLarge++
      else if (outcome === 'unknown') again.push(partition)
      stepsLeft -= meter.used
    }
    open = again
    if (stepsLeft <= 0 || budget.spent?.() === true) break
  }
  const unknown = open.length + tooLarge
  if (unknown === 0) return { verdict: 'fine' }
  const where = partitions.size === 1 ? '' : ` for ${unknown} of ${partitions.size} keys`
  return { verdict: 'unknown', why: `The search was stopped before it had tried all orders${where}.` }
}

/**
 * Linearizability of complete histories. Checking each key separately is sufficient (Herlihy and Wing, 1990, theorem
 * 1). The verdict is `unknown` if the budget runs out.
 */
export const linearizable: Check = {
  title: 'Linearizability',
  ...linearizabilityText,
  run,
}
