import { decideCausal, toWitnessEdges, involvedOperations } from './causal/decide.ts'
import type { CausalViolation } from './causal/decide.ts'
import type { CausalLevel } from './causal/patterns.ts'
import { describeCausalViolation } from './causal/describe.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { programOrder } from '#shared/consistency/linearizable/order.ts'
import { minimiseRegisterWitness, registerUnsupportedReason } from './registers.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import type { SearchBudget, ConsistencyCheck, Verdict, Witness } from '#shared/consistency/verdict.ts'
import type { Violated } from './registers.ts'

function buildWitness(
  history: History,
  original: Violated<CausalViolation>,
  level: CausalLevel,
  propertyName: string,
  meter: StepMeter,
): Witness {
  const { model } = history
  const recheck = (subset: readonly Operation[]) => decideCausal(subset, model.init, level, meter)
  const suspects = { ...original, operations: involvedOperations(original.registers, original.violation) }
  const { operations, registers, violation } = minimiseRegisterWitness(history, suspects, programOrder, recheck)
  return {
    operations,
    partition: null,
    from: [model.init],
    edges: toWitnessEdges(registers, violation),
    anomaly: violation.kind,
    sentence: describeCausalViolation(registers, violation, propertyName),
  }
}

function createCheck(level: CausalLevel, title: string, statement: string, propertyName: string): ConsistencyCheck {
  return {
    title,
    statement,
    concept: 'causal consistency',
    prevention: 'Send each write with its causal dependencies, and make it visible only after they are.',
    run(history: History, budget: SearchBudget): Verdict {
      const unsupportedReason = registerUnsupportedReason(history, 'Causal consistency')
      if (unsupportedReason !== null) return { verdict: 'unknown', why: unsupportedReason }
      const meter = new StepMeter(budget)
      const decision = decideCausal(history.operations, history.model.init, level, meter)
      if (decision.verdict !== 'violated') return decision
      return { verdict: 'violated', witness: buildWitness(history, decision, level, propertyName, meter) }
    },
  }
}

/**
 * Causal consistency of register histories: `read` and `write`, or `get` and `put`. Other operations give the verdict
 * `unknown`.
 *
 * Causal order is the transitive closure of program order and the reads-from relation (Ahamad et al., "Causal memory",
 * 1995, after Lamport, 1978). There is a check for each of the three variants that Bouajjani, Enea, Guerraoui and Hamza
 * distinguish (POPL 2017):
 * - `weak-causal` (CC): each read on its own is explained by some order of its causal past. A client may see two
 *   concurrent writes in one order now and in the opposite order later.
 * - `causal` (CM): each client sees its causal past in one order that explains all its reads. Two clients may see
 *   concurrent writes in different orders. This variant gets the plain name because it is the original definition,
 *   textbooks teach it, and students expect that a client never sees an overwritten value return.
 * - `causal-convergence` (CCv): all clients agree on one order of concurrent writes. Neither CM nor CCv implies the
 *   other.
 *
 * Each read reads from one write. If writes have equal values, a history passes when some reads-from assignment does.
 * An indeterminate write took effect if it was read, and does not precede its client's later operations. A read without
 * a result is ignored.
 */
export const causalChecks = {
  'weak-causal': createCheck(
    'weak',
    'Weak causal consistency',
    'No client reads a value when it knows of a newer one.',
    'weak causal consistency',
  ),
  causal: createCheck(
    'memory',
    'Causal memory',
    'Each client sees the writes in one order, in which causes come before effects.',
    'causal memory',
  ),
  'causal-convergence': createCheck(
    'convergence',
    'Causal convergence',
    'All clients agree on one order of the writes, in which causes come before effects.',
    'causal convergence',
  ),
} as const satisfies { readonly [id: string]: ConsistencyCheck }
