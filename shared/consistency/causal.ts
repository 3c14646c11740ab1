import { decideCausal, reasonsOf, suspectsOf } from './causal/decide.ts'
import type { CausalBreak } from './causal/decide.ts'
import type { Level } from './causal/patterns.ts'
import { describeCausalViolation } from './causal/words.ts'
import type { History, Operation } from './history.ts'
import { ofOneClient } from './linearizable/order.ts'
import { fewest } from './register-witness.ts'
import { refuseRegisters } from './registers.ts'
import type { Registers } from './registers.ts'
import { Meter } from './verdict.ts'
import type { Budget, Check, Verdict, Witness } from './verdict.ts'

function witnessOf(
  history: History,
  whole: { registers: Registers; found: CausalBreak },
  level: Level,
  promised: string,
  meter: Meter,
): Witness {
  const { model } = history
  const look = (some: readonly Operation[]) => decideCausal(some, model.init, level, meter)
  const suspects = suspectsOf(whole.registers, whole.found)
  const few = fewest(history, suspects, ofOneClient, some => look(some).verdict === 'violated')
  const again = look(few)
  // If the budget runs out here, fall back to the original violation, which is larger but equally valid.
  const { operations, registers, found } =
    again.verdict === 'violated' ? { ...again, operations: few } : { ...whole, operations: suspects }
  return {
    operations,
    partition: null,
    from: [model.init],
    edges: reasonsOf(registers, found),
    shape: found.kind,
    sentence: describeCausalViolation(registers, found, promised),
  }
}

function check(level: Level, title: string, statement: string, promised: string): Check {
  return {
    title,
    statement,
    concept: 'causal consistency',
    prevention: 'Send with each write what its writer had seen, and show it nowhere before that is there.',
    run(history: History, budget: Budget): Verdict {
      const refused = refuseRegisters(history, 'Causal consistency')
      if (refused !== null) return { verdict: 'unknown', why: refused }
      const meter = new Meter(budget)
      const decided = decideCausal(history.operations, history.model.init, level, meter)
      switch (decided.verdict) {
        case 'fine':
          return decided
        case 'unknown':
          return decided
        case 'violated':
          return { verdict: 'violated', witness: witnessOf(history, decided, level, promised, meter) }
      }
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
  'weak-causal': check(
    'weak',
    'Weak causal consistency',
    'Nobody reads a value when it knows of a newer one.',
    'weak causal consistency',
  ),
  causal: check(
    'memory',
    'Causal memory',
    'Each client sees the writes in one order, in which causes come before effects.',
    'causal memory',
  ),
  'causal-convergence': check(
    'convergence',
    'Causal convergence',
    'All clients agree on one order of the writes, in which causes come before effects.',
    'causal convergence',
  ),
} as const satisfies { readonly [id: string]: Check }
