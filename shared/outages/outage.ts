// What an outage is: a fault plan after a real incident, with the bots that suffer it and the bots that do not.

import type { OutagesText } from '#text/outages'
import { PLAN_FORMAT } from '../chaos/plan.ts'
import type { FaultPlan } from '../chaos/plan.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { RoundStage, Seed, Settings, SimMs } from '../sim/model/types.ts'

/** The key of an outage's sentences in the catalogue `outages`. Lessons and addresses store it. */
type OutageId = keyof OutagesText['stories']

type Parameters = NonNullable<Settings['chosen']>

/** How the bots behave. All of them hold `rules`, a misconception. Without it they follow the correct rules. */
interface BotBehaviour {
  rules?: string
  chosen?: Parameters
}

/** The bots of the real incident, or those with the cure. */
export type OutageVersion = 'before' | 'cured'

/** What an outage is meant to show. The page of the bots and the benchmark judge a run by it. */
interface Point {
  /** Returns the whole number that the outage's `finding` puts into words, from the facts of a run so far. */
  measure(facts: readonly Fact[], mission: MissionModel): number
  /** The smallest number that shows the point. */
  min: number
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
  /** The stage whose clients the bots serve. Default: the mission's own clients. */
  stage?: RoundStage
  before: BotBehaviour
  cured: BotBehaviour
  point: Point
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

/** Returns the point of an outage that violates this invariant. */
export const violationsOf = (invariant: string): Point => ({
  measure: facts => facts.filter(fact => fact.kind === 'violated' && fact.invariant === invariant).length,
  min: 1,
})

/** Returns the facts from the time of a step that has no condition. */
export const factsDuring = (
  { atMs, durationMs }: { atMs: SimMs; durationMs: number },
  facts: readonly Fact[],
): Fact[] => facts.filter(fact => fact.atMs >= atMs && fact.atMs < atMs + durationMs)
