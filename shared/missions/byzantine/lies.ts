// A traitor's plans. A plan is one number, so that a button can send it and a homework code can store it.

import type { NodeId } from '../../sim/model/types.ts'
import { battleOf, isCommander, LIES, notesOf, opposite, recipientsOf } from './state.ts'
import type { Lie, Plan, Self } from './state.ts'
import { majoritySizeOf, orderToRelay } from './votes.ts'

const BITS_PER_LIE = 2
const RECIPIENTS_MAX = 6
export const PLAN_MAX = (1 << (BITS_PER_LIE * RECIPIENTS_MAX)) - 1

/** Returns the plan that tells each recipient, in the order of their names, the lie at its index. */
export const planOf = (lies: readonly Lie[]): Plan =>
  lies.reduce((plan, lie, index) => plan | (LIES.indexOf(lie) << (BITS_PER_LIE * index)), 0)

/** Returns what a plan of this general tells each recipient. */
export const liesOf = (self: Self, plan: Plan): { [recipient: NodeId]: Lie } =>
  Object.fromEntries(
    recipientsOf(self).map((id, index) => [id, LIES[(plan >> (BITS_PER_LIE * index)) % LIES.length] ?? 'silence']),
  )

/** Returns whether a loyal general could have sent the same messages. */
export function isHonest(self: Self, plan: Plan): boolean {
  const lies = Object.values(liesOf(self, plan))
  const truths = isCommander(self) ? ['attack', 'retreat'] : [orderToRelay(self)]
  return truths.some(truth => lies.every(lie => lie === truth))
}

/** Returns the lies that come closest to splitting the loyal generals. Each exposes a common mistake. */
function strongestLies(self: Self): Lie[][] {
  const count = recipientsOf(self).length
  const repeat = (lie: Lie, times: number): Lie[] => Array.from({ length: times }, () => lie)
  const filled = (first: readonly Lie[], rest: Lie): Lie[] => [...first, ...repeat(rest, count)].slice(0, count)
  if (isCommander(self)) {
    const oneShort = repeat('attack', majoritySizeOf(self) - 1)
    return [
      filled(oneShort, 'retreat'),
      filled([...oneShort, 'attack'], 'retreat'),
      filled([...oneShort, 'late-attack'], 'retreat'),
      filled([...oneShort, 'silence'], 'attack'),
    ]
  }
  const truth = orderToRelay(self) ?? 'retreat'
  const half = Math.ceil(count / 2)
  return [
    repeat(opposite(truth), count),
    filled(repeat(opposite(truth), half), truth),
    filled(repeat('silence', half), 'attack'),
    filled(repeat('late-attack', half), opposite(truth)),
  ]
}

/** Returns the plans from which a traitor chooses: the strongest lies, aimed at each recipient. */
function suggestedPlans(self: Self): Plan[] {
  const patterns = strongestLies(self)
  const plans = recipientsOf(self).flatMap((_, shift) =>
    patterns.map(lies => planOf([...lies.slice(shift), ...lies.slice(0, shift)])),
  )
  return [...new Set(plans)].filter(plan => !isHonest(self, plan))
}

/** Returns the plans from which a bot draws. As commander, it gives its target an order that the votes overrule. */
export function botPlans(self: Self): Plan[] {
  const plans = suggestedPlans(self)
  const { target } = self.memory
  if (target === undefined || !isCommander(self)) return plans
  const misleading = plans.filter(plan => {
    const lies = liesOf(self, plan)
    const attackCount = Object.values(lies).filter(lie => lie === 'attack').length
    return attackCount >= majoritySizeOf(self) ? lies[target] !== 'attack' : lies[target] === 'attack'
  })
  return misleading.length > 0 ? misleading : plans
}

function suggestedPlanAt(self: Self, index: number): Plan {
  const plans = suggestedPlans(self)
  return plans[index % plans.length] ?? PLAN_MAX
}

/** Returns the traitor's draft if it deceives somebody, or else a suggestion, which differs from battle to battle. */
export function draftOf(self: Self): Plan {
  const { draft } = notesOf(self)
  return draft === null || isHonest(self, draft)
    ? suggestedPlanAt(self, battleOf(self) + (self.memory.suggestionShift ?? 0))
    : draft
}

/** Returns the plan with the next kind of lie for one recipient. It skips a plan that would deceive nobody. */
export function withNextLie(self: Self, plan: Plan, recipient: NodeId): Plan {
  const following = (lie: Lie): Lie => LIES[LIES.indexOf(lie) + 1] ?? LIES[0]
  const next = planOf(Object.entries(liesOf(self, plan)).map(([id, lie]) => (id === recipient ? following(lie) : lie)))
  return isHonest(self, next) ? withNextLie(self, next, recipient) : next
}

export const nextSuggestionOf = (self: Self): Plan =>
  suggestedPlanAt(self, suggestedPlans(self).indexOf(draftOf(self)) + 1)

export const silentPlanOf = (self: Self): Plan => planOf(recipientsOf(self).map(() => 'silence'))
