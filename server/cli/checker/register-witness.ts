import type { History, Operation } from '#shared/consistency/history.ts'
import type { Precedes } from '#shared/consistency/linearizable/order.ts'
import { relax } from '#shared/consistency/linearizable/relax.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/relaxation-rules.ts'
import { models } from '#shared/consistency/models/index.ts'
import { register } from '#shared/consistency/models/register.ts'
import type { RegisterHistory } from './registers.ts'

export type Violated<Violation> = { verdict: 'violated'; registers: RegisterHistory; violation: Violation }
type RegisterWitness<Violation> = Violated<Violation> & { operations: readonly Operation[] }

/**
 * Returns the smallest set of register operations found that still violates a check, in call order. `before` is the
 * order that the check always enforces.
 */
export function minimiseRegisterWitness<Violation>(
  { model: { type, init } }: History,
  original: RegisterWitness<Violation>,
  before: Precedes,
  decide: (subset: readonly Operation[]) => { verdict: 'fine' | 'unknown' } | Violated<Violation>,
): RegisterWitness<Violation> {
  const kind = Object.hasOwn(models, type) ? models[type]! : register
  const rules = relaxationRulesFor('register', kind.create(init), before)
  const minimal = relax(original.operations, subset => decide(subset).verdict === 'violated', rules)
  const operations = minimal.toSorted((a, b) => a.call - b.call)
  const rechecked = decide(operations)
  // If the budget runs out here, fall back to the original violation, which is larger but equally valid.
  return rechecked.verdict === 'violated' ? { ...rechecked, operations } : original
}
