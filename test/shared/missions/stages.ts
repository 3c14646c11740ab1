// Measures how a mission's stages play, with scripted students on the real cards.

import { watchChallenge } from '#shared/analysis/mission-metrics.ts'
import { actionsOf } from '#shared/analysis/decisions/situations.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ChallengeOutcome } from '#shared/sim/model/results.ts'
import { isAdversary } from '#shared/sim/model/secret-roles.ts'
import type { MissionTypes, NodeId, Self } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { answerCorrectly, answersOf, judgeOption, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions, Strategy } from './card-students.ts'

/**
 * Returns whether a card poses the decision that its mission is about, which every seat should meet in a lesson. Each
 * mission has one in MISSION/central-decision.ts.
 */
export type CentralDecision<S extends MissionTypes = MissionTypes> = (self: Self<S>, situation: Situation<S>) => boolean

export async function loadCentralDecision({ id }: Mission): Promise<CentralDecision> {
  const module: { isCentralDecision: CentralDecision } = await import(/* @vite-ignore */ `./${id}/central-decision.ts`)
  return module.isCentralDecision
}

/** An answered card that had a wrong option. Cards are of one kind if they offer the same kinds of actions. */
export interface AnsweredCard {
  kind: string
  /** The right options, each as `wait` or its position on the card. */
  rightKeys: string[]
}

/** Plays a round without a mistake, and returns what its students met. */
export function surveyCards(mission: Mission, isCentral: CentralDecision, options: DecisionCardRoundOptions) {
  const cards: AnsweredCard[] = []
  const centralNodes = new Set<NodeId>()
  let firstDecisionMs = Infinity
  runDecisionCards(mission, {
    ...options,
    onLook({ atMs, queue: [card] }) {
      if (card !== undefined && card.options.length > 1) firstDecisionMs = Math.min(firstDecisionMs, atMs)
    },
    strategy(turn) {
      const { self, situation } = turn
      if (isCentral(self, situation)) centralNodes.add(self.id)
      const rightKeys = situation.options.flatMap((option, index) => {
        const isRight = judgeOption(turn, option).some(({ mistake }) => mistake === null)
        return isRight ? [option.choice === 'wait' ? 'wait' : `key ${index + 1}`] : []
      })
      const kind = [...new Set(actionsOf(situation.options).map(action => action.kind))].toSorted().join('/')
      if (rightKeys.length < situation.options.length && !isAdversary(mission, self)) cards.push({ kind, rightKeys })
      return answerCorrectly(turn)
    },
  })
  return { cards, centralNodes, firstDecisionMs }
}

/** Plays the challenge, with its stored solution or without touching anything. */
export function playChallenge(
  mission: Mission,
  options: DecisionCardRoundOptions,
  how: 'solution' | 'untouched',
): ChallengeOutcome {
  const { settings, choose } = mission.stages.challenge.solution
  const solve: Strategy = turn => {
    const id = choose?.(turn.self, turn.situation)
    const option = turn.situation.options.find(other => other.id === id)
    return option === undefined ? answerCorrectly(turn) : (answersOf(turn.situation, option)[0] ?? null)
  }
  const facts: Fact[] = []
  const round = runDecisionCards(mission, {
    ...(how === 'solution' ? { strategy: solve, settings } : { strategy: () => null }),
    ...options,
    stage: 'challenge',
    onFact: fact => facts.push(fact),
  })
  const watcher = watchChallenge(mission, round)
  for (const fact of facts) watcher.onFact(fact)
  return watcher.outcome()
}
