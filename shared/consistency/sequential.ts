import { decideCausal, reasonsOf, suspectsOf } from './causal/decide.ts'
import type { CausalBreak, CausalVerdict } from './causal/decide.ts'
import type { Level } from './causal/patterns.ts'
import { describeCausalViolation } from './causal/words.ts'
import { grouped } from './grouped.ts'
import type { History, Operation } from './history.ts'
import { inTime, ofOneClient } from './linearizable/order.ts'
import { relax } from './linearizable/relax.ts'
import type { Rules } from './linearizable/relax.ts'
import { decide } from './linearizable/decide/index.ts'
import { explain } from './linearizable/explain/anomalies.ts'
import { rulesFor } from './linearizable/useless.ts'
import type { Model } from './model.ts'
import { models } from './models/index.ts'
import { refuseRegisters } from './registers.ts'
import type { Registers } from './registers.ts'
import { isSequential } from './sequential/search.ts'
import { describeByClient } from './tell.ts'
import { spendOf } from './verdict.ts'
import type { Budget, Check, Spend, Verdict, Witness } from './verdict.ts'

/** Step budget of a quick check. There can be one per partition, and a few more. */
const STEPS_QUICK = 200_000
/** Step budget for deriving constraints from the reads-from relation. */
const STEPS_REASONS = 2_000_000
/** Step budgets for minimising a witness: per candidate, and in total. Minimisation stops when the total is used up. */
const STEPS_QUESTION = 20_000
const STEPS_QUESTIONS = 2_000_000

interface Case {
  history: History
  model: Model
  rules: Rules
  budget: Budget
  spend: Spend
}
function breaksOf({ model, budget }: Case): (operations: readonly Operation[]) => boolean | 'unknown' {
  const spend = spendOf({ ...budget, steps: STEPS_QUESTIONS })
  return operations => {
    const outcome = spend(STEPS_QUESTION, meter => isSequential(model, operations, meter))
    return outcome === 'unknown' ? 'unknown' : outcome === 'violated'
  }
}

/**
 * Builds a witness from operations that violate sequential consistency. The caller passes only a few if it knows the
 * cause. If the minimised operations are all in one partition, they are explained as a single-object anomaly.
 */
function witness(here: Case, operations: readonly Operation[]): Witness {
  const {
    history: {
      model: { type, init },
    },
    model,
    rules,
  } = here
  const breaks = breaksOf(here)
  let few = relax(operations, breaks, rules)
  // An operation may become useless only after others are removed, and dropping it can allow further relaxation.
  for (let next = rules.helpful(few); next.length < few.length; next = rules.helpful(few))
    few = relax(next, breaks, rules)
  few = few.toSorted((a, b) => a.call - b.call)
  const [partition, ...others] = grouped(few, one => model.partition(one)).keys()
  if (partition !== undefined && others.length === 0) {
    const { shape, sentence } = explain(type, { operations: few, from: [init], before: ofOneClient })
    return { operations: few, partition, from: [init], edges: [], shape, sentence }
  }
  const whole = { operations: few, partition: null, from: [init] }
  const known = againstCausality({
    ...here,
    history: { ...here.history, operations: few },
    spend: spendOf({ steps: STEPS_QUICK }),
  })
  if (known === null || known.found.kind === 'no-assignment')
    return {
      ...whole,
      edges: [],
      shape: 'no-order',
      sentence: `No one order of all operations explains their answers and keeps each client's own: ${describeByClient(few)}.`,
    }
  return {
    ...whole,
    edges: reasonsOf(known.registers, known.found),
    shape: known.found.kind,
    sentence: describeCausalViolation(known.registers, known.found, 'sequential consistency'),
  }
}

/**
 * Returns a violation if the reads-from relation rules out every total order. Returns null if it does not, which proves
 * nothing, or if this is not a register history. A violation of causal convergence also violates sequential
 * consistency, and is returned instead if it involves fewer operations.
 */
function againstCausality({ history, spend }: Case): { registers: Registers; found: CausalBreak } | null {
  if (refuseRegisters(history, 'Causality') !== null) return null
  const decideAt = (level: Level): CausalVerdict =>
    spend(STEPS_REASONS, meter => decideCausal(history.operations, history.model.init, level, meter))
  const one = decideAt('one')
  if (one.verdict !== 'violated') return null
  const settled = decideAt('convergence')
  return settled.verdict === 'violated' &&
    suspectsOf(settled.registers, settled.found).length < suspectsOf(one.registers, one.found).length
    ? settled
    : one
}

/**
 * Returns whether real-time order implies program order. It does not if a response and the client's next call have the
 * same time.
 */
const timeKeepsClients = (operations: readonly Operation[]): boolean =>
  [...grouped(operations, ({ client }) => client).values()].every(own =>
    own.every((one, at) => one.status !== 'ok' || at + 1 === own.length || inTime(one, own[at + 1]!)),
  )

function run(history: History, budget: Budget): Verdict {
  const { type, init } = history.model
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined) return { verdict: 'unknown', why: `There is no model called "${type}".` }
  const model = kind.make(init)
  const rules = rulesFor(type, model, ofOneClient)
  const spend = spendOf(budget)
  const helpful = rules.helpful(history.operations.filter(({ status }) => status !== 'fail'))
  const here: Case = { history: { ...history, operations: helpful }, model, rules, budget, spend }
  // If every key is linearizable, so is the history (Herlihy and Wing, theorem 1), which makes it sequential.
  const suspects = [...grouped(helpful, one => model.partition(one)).values()].filter(
    some => spend(STEPS_QUICK, meter => decide(type, model, some, meter).outcome) !== 'fine',
  )
  if (suspects.length === 0 && timeKeepsClients(helpful)) return { verdict: 'fine' }
  const known = againstCausality(here)
  if (known !== null) return { verdict: 'violated', witness: witness(here, suspectsOf(known.registers, known.found)) }
  for (const some of suspects)
    if (spend(STEPS_QUICK, meter => isSequential(model, some, meter)) === 'violated')
      return { verdict: 'violated', witness: witness(here, some) }
  const outcome = spend(Infinity, meter => isSequential(model, helpful, meter))
  if (outcome === 'violated') return { verdict: 'violated', witness: witness(here, helpful) }
  return outcome === 'fine'
    ? { verdict: 'fine' }
    : { verdict: 'unknown', why: 'The search was stopped before it had tried all orders.' }
}

/**
 * Sequential consistency for any model (Lamport, "How to make a multiprocessor computer that correctly executes
 * multiprocess programs", 1979). Unlike linearizability it is not compositional, so the check looks for one order
 * across all keys.
 *
 * The order must respect program order but not real time. A client runs one operation at a time, or moves on without a
 * response. An indeterminate operation follows its client's earlier operations, does not precede the later ones, and
 * may never take effect.
 *
 * Cheaper checks run before the full search: linearizability, which is sufficient, then the reads-from constraints and
 * each key on its own, which are necessary. Witnesses are minimised as for linearizability.
 */
export const sequential: Check = {
  title: 'Sequential consistency',
  statement: 'All operations have one order that explains their answers and keeps the order of each client.',
  concept: 'sequential consistency',
  prevention:
    'Put all writes into one order, of all objects together, and let no client read before its own writes are in it.',
  run,
}
