// Measures how a mission's stages play, with scripted students on the real cards.

import { actionsOf } from '#shared/analysis/decisions/situations.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { isAdversary } from '#shared/sim/model/secret-roles.ts'
import type { MissionTypes, NodeId, Self } from '#shared/sim/model/types.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { answerCorrectly, judgeOption, runDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions } from './card-students.ts'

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
