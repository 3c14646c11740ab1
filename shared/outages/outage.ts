// What an outage is: a fault plan after a real incident, with the bots that suffer it and the bots that do not.

import type { OutagesText } from '#text/outages'
import { PLAN_FORMAT } from '../chaos/plan.ts'
import type { FaultPlan } from '../chaos/plan.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { Seed, Settings } from '../sim/model/types.ts'

/** The key of an outage's sentences in the catalogue `outages`. Lessons and addresses store it. */
export type OutageId = keyof OutagesText['stories']

type Parameters = NonNullable<Settings['chosen']>

/** How the bots behave. All of them hold `rules`, a misconception. Without it they follow the correct rules. */
export interface BotBehaviour {
  rules?: string
  chosen?: Parameters
}

export interface Outage {
  id: OutageId
  /** The address of the account that the story follows. */
  source: string
  missionId: string
  nodes: number
  plan: FaultPlan
  /** The cluster's parameters in a class. */
  chosen: Parameters
  /** Whether scripted students show the point too. `npm run bench -- outages` measures that. */
  isForClass: boolean
  /** The seed of the bots' runs. */
  seed: Seed
  before: BotBehaviour
  cured: BotBehaviour
}

interface OutageDefinition extends Omit<Outage, 'plan' | 'chosen'> {
  /** The plan's title, which is the same in every language. */
  name: string
  steps: readonly PlanStep[]
}

/** Completes an outage. A class gets the parameters that the bots have before the cure, but never their belief. */
export const defineOutage = ({ name, steps, ...outage }: OutageDefinition): Outage => ({
  ...outage,
  plan: { format: PLAN_FORMAT, title: name, missionId: outage.missionId, seed: null, steps },
  chosen: outage.before.chosen ?? {},
})
