// The rounds that the contracts of one mission share. Each is played when a test first needs it, and is released after
// the test file. Facts, recordings and states are frozen, so that no contract can change what the next one reads.

import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { cloneJson } from '#shared/sim/model/json.ts'
import type { Mission, Rule } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { MissionTypes, Stage } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import type { World } from '#shared/sim/model/world.ts'
import { deepFreeze, memoize } from '../../../memoize.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { runMission } from '../../invariants/missions.ts'
import { answerCarelessly, answerCorrectly } from '../card-students.ts'
import type { Strategy } from '../card-students.ts'
import { playCardClass, playMisledClass } from '../cause-samples.ts'
import { sampleMoments } from '../play-samples.ts'
import { planKept } from '../transcripts/plan.ts'
import { misconceptionPlan } from './misconceptions.ts'
import { correctRulesPlan, playChecked } from './rounds.ts'

/** Returns the mission with rules that report each of their decisions, with the mistake that `judge` finds or null. */
function withJudgedRules(mission: Mission, report: (mistake: Mistake | null) => void): Mission {
  const judged = (rule: Rule<MissionTypes>): Rule<MissionTypes> => ({
    ...rule,
    act(self, event, rng) {
      const actions = rule.act(self, event, rng)
      if (rule.category === 'decision')
        for (const action of actions) report(mission.protocol.judge(self, event, action))
      return actions
    },
  })
  const rules = Object.fromEntries(Object.entries(mission.protocol.rules).map(([id, rule]) => [id, judged(rule)]))
  return { ...mission, protocol: { ...mission.protocol, rules } }
}

/** Returns the first rounds of correct rules and of each misconception, and the round of each stored transcript. */
export const misconceptionPlans = (mission: Mission): HeadlessOptions[] =>
  Object.entries({ good: { violates: [] }, ...mission.protocol.misconceptions }).flatMap(([rules, { violates }]) => [
    ...seedsUpTo(sampleSize({ test: 1, soak: 30 })).map(seed => misconceptionPlan(mission, rules, seed)),
    ...violates.map(invariant => planKept(mission.id, rules, invariant)),
  ])

/** Freezes a round of students, except for its watcher, which caches its answers. */
function frozen<Round extends { facts: readonly Fact[]; recording: Recording }>(round: Round): Round {
  deepFreeze([round.facts, round.recording])
  return round
}

/** Also returns every answered card, and every complaint with its client's history at that time. */
function playCarelessClass(mission: Mission, stage: Stage) {
  const cards: Situation[] = []
  const complaints: { fact: FactOf<'complained'>; history: World['clients'][number]['history'] }[] = []
  const round = playCardClass(mission, {
    seed: 1,
    stage,
    onFact(fact, { world }) {
      if (fact.kind === 'complained') complaints.push({ fact, history: cloneJson(world.clients[fact.client]!.history) })
    },
    strategy(turn) {
      cards.push(turn.situation)
      return answerCarelessly(40)(turn)
    },
  })
  return { ...frozen(round), cards: Object.freeze(cards), complaints: deepFreeze(complaints) }
}

const LONE_STRATEGIES = {
  faultless: answerCorrectly,
  careless: answerCarelessly(40),
  waiting: ({ situation }) => waitActionFor(situation),
} satisfies Record<string, Strategy>

/** Returns the shared rounds of a mission, without playing any. */
export function createRoundSet(mission: Mission) {
  const { min, defaultCount, max } = mission.setup.nodes
  const screenSetups = [
    [defaultCount, 'L2'],
    [max, 'L2'],
    [min, 'L1'],
    [defaultCount, 'L0'],
  ] as const
  return {
    /** Correct bots under random faults, with the verdict of `judge` on each of their decisions. */
    randomFaults: memoize((seed: number) => {
      const verdicts: (Mistake | null)[] = []
      const judged = withJudgedRules(mission, verdict => verdicts.push(verdict))
      return deepFreeze({ ...playChecked(mission.id, correctRulesPlan(mission, seed), judged), verdicts })
    }),
    /** Bots that play any plan, such as one of `misconceptionPlans`. */
    bots: memoize((plan: HeadlessOptions) => deepFreeze(runMission(mission, plan))),
    /** A class that answers every card of the first stage correctly. */
    faultlessClass: memoize(() => frozen(playCardClass(mission, { seed: 1, stage: 'guided' }))),
    /** A class that answers two cards in five at random, in each of the first two stages. */
    carelessClasses: memoize(
      () => [playCarelessClass(mission, 'guided'), playCarelessClass(mission, 'unguided')] as const,
    ),
    /** A class whose students all hold a misconception. */
    misledClass: memoize((misconception: string) => frozen(playMisledClass(mission, misconception, 1, defaultCount))),
    /** One student at A among bots, under the mission's fault plan. */
    loneStudent: memoize((kind: keyof typeof LONE_STRATEGIES, seed: number) =>
      frozen(playCardClass(mission, { seed, seats: [0], durationMs: 180_000, strategy: LONE_STRATEGIES[kind] })),
    ),
    /** Moments and mistakes of somewhat careless classes, in the extreme cluster sizes and at each level with cards. */
    screens: memoize(() =>
      seedsUpTo(sampleSize({ test: 1, soak: 20 })).flatMap(seed =>
        screenSetups.map(([nodes, level]) => deepFreeze(sampleMoments(mission, seed, nodes, level))),
      ),
    ),
  }
}

export type RoundSet = ReturnType<typeof createRoundSet>
