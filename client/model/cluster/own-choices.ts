import { WRONG_COSTS } from '#shared/sim/model/limits.ts'
import type { Choice, Scenario } from '#shared/sim/model/scenario.ts'

/**
 * The numbers that only this mission lets a class choose. Every mission has a price for a wrong answer; one names it
 * among its choices so that its nodes know it.
 */
export const ownChoices = ({ choices = {} }: Pick<Scenario, 'choices'>): [name: string, Choice][] =>
  Object.entries(choices).filter(([name]) => name !== WRONG_COSTS)
