import { decideCausal, toWitnessEdges, involvedOperations } from './causal/decide.ts'
import type { CausalViolation, CausalVerdict } from './causal/decide.ts'
import type { CausalLevel } from './causal/patterns.ts'
import { describeCausalViolation } from './causal/describe.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { realTimeOrder, programOrder } from '#shared/consistency/linearizable/order.ts'
import { relax } from '#shared/consistency/linearizable/relax.ts'
import type { RelaxationRules } from '#shared/consistency/linearizable/relax.ts'
import { decidePartition } from './linearizable/decide/index.ts'
import { explainViolation } from '#shared/consistency/linearizable/explain/anomalies.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/relaxation-rules.ts'
import type { Model } from '#shared/consistency/model.ts'
import { models } from '#shared/consistency/models/index.ts'
import { registerUnsupportedReason } from './registers.ts'
import { checkSequentialConsistency } from './sequential/search.ts'
import { describeByClient } from './describe.ts'
import { createSharedBudget } from '#shared/consistency/verdict.ts'
import type { SearchBudget, ConsistencyCheck, RunMetered, Verdict, Witness } from '#shared/consistency/verdict.ts'
import type { Violated } from './registers.ts'

/** Step budget of each quick check that runs before the full search, such as checking one partition on its own. */
const QUICK_CHECK_STEPS = 200_000
/** Step budget for deriving constraints from the reads-from relation. */
const CONSTRAINT_STEPS = 2_000_000
/**
 * Step budgets for minimising a witness: for checking one candidate subset of the operations, and in total.
 * Minimisation stops when the total is used up.
 */
const CANDIDATE_STEPS_MAX = 20_000
const MINIMISE_STEPS_MAX = 2_000_000

interface CheckContext {
  history: History
  model: Model
  rules: RelaxationRules
  budget: SearchBudget
}

/**
 * Builds a witness from operations that violate sequential consistency. The caller passes only a few if it knows the
 * cause. If the minimised operations are all in one partition, they are explained as a single-object anomaly.
 */
function buildWitness(context: CheckContext, operations: readonly Operation[]): Witness {
  const { history, model, rules, budget } = context
  const { type, init } = history.model
  const runMetered = createSharedBudget({ ...budget, steps: MINIMISE_STEPS_MAX })
  const violates = (subset: readonly Operation[]): boolean | 'unknown' => {
    const outcome = runMetered(CANDIDATE_STEPS_MAX, meter => checkSequentialConsistency(model, subset, meter))
    return outcome === 'unknown' ? 'unknown' : outcome === 'violated'
  }
  let minimal = relax(operations, violates, rules)
  // An operation may become useless only after others are removed, and dropping it can allow further relaxation.
  for (let next = rules.dropUseless(minimal); next.length < minimal.length; next = rules.dropUseless(minimal))
    minimal = relax(next, violates, rules)
  minimal = minimal.toSorted((a, b) => a.call - b.call)
  const [partition, ...others] = groupBy(minimal, op => model.partition(op)).keys()
  if (partition !== undefined && others.length === 0) {
    const { anomaly, sentence } = explainViolation(type, { operations: minimal, from: [init], before: programOrder })
    return { operations: minimal, partition, from: [init], edges: [], anomaly, sentence }
  }
  const base = { operations: minimal, partition: null, from: [init] }
  const causal = findCausalViolation(
    { ...history, operations: minimal },
    createSharedBudget({ steps: QUICK_CHECK_STEPS }),
  )
  if (causal === null || causal.violation.kind === 'no-assignment')
    return {
      ...base,
      edges: [],
      anomaly: 'no-order',
      sentence: `No total order of the operations explains their results and preserves each client's order: ${describeByClient(minimal)}.`,
    }
  return {
    ...base,
    edges: toWitnessEdges(causal.registers, causal.violation),
    anomaly: causal.violation.kind,
    sentence: describeCausalViolation(causal.registers, causal.violation, 'sequential consistency'),
  }
}

/**
 * Returns a violation if the reads-from relation rules out every total order. Returns null if it does not, which proves
 * nothing, or if this is not a register history. A violation of causal convergence also violates sequential
 * consistency, and is returned instead if it involves fewer operations.
 */
function findCausalViolation(history: History, runMetered: RunMetered): Violated<CausalViolation> | null {
  if (registerUnsupportedReason(history, 'Causality') !== null) return null
  const decideAt = (level: CausalLevel): CausalVerdict =>
    runMetered(CONSTRAINT_STEPS, meter => decideCausal(history.operations, history.model.init, level, meter))
  const singleView = decideAt('one')
  if (singleView.verdict !== 'violated') return null
  const convergence = decideAt('convergence')
  return convergence.verdict === 'violated' &&
    involvedOperations(convergence.registers, convergence.violation).length <
      involvedOperations(singleView.registers, singleView.violation).length
    ? convergence
    : singleView
}

/**
 * Returns whether real-time order implies program order. It does not if a response and the client's next call have the
 * same time.
 */
const realTimeImpliesProgramOrder = (operations: readonly Operation[]): boolean =>
  [...groupBy(operations, ({ client }) => client).values()].every(clientOps =>
    clientOps.every(
      (op, index) => op.status !== 'ok' || index + 1 === clientOps.length || realTimeOrder(op, clientOps[index + 1]!),
    ),
  )

function run(history: History, budget: SearchBudget): Verdict {
  const { type, init } = history.model
  const kind = Object.hasOwn(models, type) ? models[type] : undefined
  if (kind === undefined) return { verdict: 'unknown', why: `There is no model called "${type}".` }
  const model = kind.create(init)
  const rules = relaxationRulesFor(type, model, programOrder)
  const runMetered = createSharedBudget(budget)
  const relevant = rules.dropUseless(history.operations.filter(({ status }) => status !== 'fail'))
  const context: CheckContext = { history, model, rules, budget }
  // If every key is linearizable, so is the history (Herlihy and Wing, theorem 1), which makes it sequential.
  const suspects = [...groupBy(relevant, op => model.partition(op)).values()].filter(
    partitionOps =>
      runMetered(QUICK_CHECK_STEPS, meter => decidePartition(type, model, partitionOps, meter).outcome) !== 'fine',
  )
  if (suspects.length === 0 && realTimeImpliesProgramOrder(relevant)) return { verdict: 'fine' }
  const causal = findCausalViolation({ ...history, operations: relevant }, runMetered)
  if (causal !== null)
    return {
      verdict: 'violated',
      witness: buildWitness(context, involvedOperations(causal.registers, causal.violation)),
    }
  for (const partitionOps of suspects)
    if (runMetered(QUICK_CHECK_STEPS, meter => checkSequentialConsistency(model, partitionOps, meter)) === 'violated')
      return { verdict: 'violated', witness: buildWitness(context, partitionOps) }
  const outcome = runMetered(Infinity, meter => checkSequentialConsistency(model, relevant, meter))
  if (outcome === 'violated') return { verdict: 'violated', witness: buildWitness(context, relevant) }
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
export const sequential: ConsistencyCheck = {
  title: 'Sequential consistency',
  statement: "One total order of all operations explains their results and preserves each client's order.",
  concept: 'sequential consistency',
  prevention:
    'Put the writes to all objects into one total order, and let no client read before its own writes are in it.',
  run,
}
