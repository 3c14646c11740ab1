import type { History, Operation } from './history.ts'
import type { Precedes } from './linearizable/order.ts'
import { relax } from './linearizable/relax.ts'
import type { ViolationCheck } from './linearizable/relax.ts'
import { relaxationRulesFor } from './linearizable/relaxation-rules.ts'
import { models } from './models/index.ts'
import { register } from './models/register.ts'

/**
 * Returns the smallest set of register operations found that still violates a check, in call order. `before` is the
 * order that the check always enforces.
 */
export function minimiseRegisterWitness(
  { model: { type, init } }: History,
  operations: readonly Operation[],
  before: Precedes,
  violates: ViolationCheck,
): readonly Operation[] {
  const kind = Object.hasOwn(models, type) ? models[type]! : register
  return relax(operations, violates, relaxationRulesFor('register', kind.create(init), before)).toSorted(
    (a, b) => a.call - b.call,
  )
}
