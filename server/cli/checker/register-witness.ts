import type { History, Operation } from '#shared/consistency/history.ts'
import type { Precedes } from '#shared/consistency/linearizable/order.ts'
import { relax } from '#shared/consistency/linearizable/relax.ts'
import type { ViolationCheck } from '#shared/consistency/linearizable/relax.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/relaxation-rules.ts'
import { models } from '#shared/consistency/models/index.ts'
import { register } from '#shared/consistency/models/register.ts'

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
