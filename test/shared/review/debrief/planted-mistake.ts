// Plays rounds in which a student answers every card correctly, except for one wrong option at one random card.

import { stateBeforeStep } from '#shared/analysis/decisions/events.ts'
import { SHOWN_MS_MAX } from '#shared/analysis/decisions/recent-states.ts'
import { actionsOf, completeAction, situationsOf, waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import { GRACE_MS } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Self, SimMs, Stage } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { isWait } from '#shared/sim/model/wait.ts'
import { LOOK_INTERVAL_MS, answerCorrectly, playDecisionCards, runDecisionCards } from '../../missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../../missions/card-students.ts'

const NODE_COUNT = 5
const ROUND_MS = 180_000

export interface PlantedRound {
  recording: Recording
  seat: number
  mistake: { atMs: SimMs; situationKey: string; choice: PartialAction }
}

/** Returns the options of a card, each with an id that lasts as long as the card and its mistake or null. */
function judgeOptions(mission: Mission, self: Self, situation: Situation) {
  const { key, event, options } = situation
  const actions = actionsOf(options).map(choice => ({
    id: `${key} ${JSON.stringify(choice)}`,
    choice,
    mistake: mission.protocol.judge(self, event, completeAction(mission, self, choice)),
  }))
  if (!options.some(({ choice }) => choice === 'wait')) return actions
  const mistake = mission.protocol.judge(self, event, 'nothing')
  return [...actions, { id: `${key} wait`, choice: waitActionFor(situation), mistake }]
}

/**
 * Plays a round correctly, and lists the wrong options of each card. It leaves out those that the rules of scoring
 * may excuse, because they were right earlier or the node was slow, and those that the node would refuse.
 */
function listWrongOptions(mission: Mission, round: DecisionCardRoundOptions): PlantedRound['mistake'][][] {
  const lastAllowedMs = new Map<string, SimMs>()
  const cards: PlantedRound['mistake'][][] = []
  let isSlow = false
  function noteAllowed(self: Self, situations: readonly Situation[], atMs: SimMs): void {
    for (const { id, mistake } of situations.flatMap(situation => judgeOptions(mission, self, situation)))
      if (mistake === null) lastAllowedMs.set(id, atMs)
  }
  runDecisionCards(mission, {
    ...round,
    onLook({ sim, seat, atMs, self, situations }) {
      isSlow = (sim.world.nodes[seat]?.processingMs ?? 0) > 0
      if (self !== null) noteAllowed(self, situations, atMs)
    },
    // A move may be right only between two replies that arrive within one look.
    onFact(fact, sim) {
      const node = fact.kind === 'delivered' ? sim.world.nodes.find(({ self }) => self.id === fact.node) : undefined
      if (node?.playedBy !== 'student') return
      const self = stateBeforeStep(node.self, fact)
      noteAllowed(self, situationsOf(mission, node.level, self), fact.atMs)
    },
    strategy(turn) {
      const { self, situation, atMs } = turn
      const wrong = judgeOptions(mission, self, situation)
        .filter(({ id, choice, mistake }) => {
          const periodMs = mistake?.severity === 'wasteful' && !isWait(choice) ? SHOWN_MS_MAX : GRACE_MS
          return atMs - (lastAllowedMs.get(id) ?? -Infinity) > periodMs + LOOK_INTERVAL_MS
        })
        .filter(
          ({ choice }) =>
            !mission.protocol.actions[choice.kind]?.refusal?.(self, completeAction(mission, self, choice)),
        )
      if (!isSlow && wrong.length > 0)
        cards.push(wrong.map(({ choice }) => ({ atMs, situationKey: situation.key, choice })))
      return answerCorrectly(turn)
    },
  })
  return cards
}

/** Returns a round with one mistake, or null if no card of the seat had a wrong option. The seed selects the seat. */
export function playWithPlantedMistake(mission: Mission, seed: number, stage?: Stage): PlantedRound | null {
  const seat = seed % NODE_COUNT
  const round = {
    seed,
    seats: [seat],
    ...(stage === undefined ? { nodes: NODE_COUNT, durationMs: ROUND_MS } : { stage }),
  }
  const rng = createRng(seed, 'planted mistake')
  const pick = <T>(name: string, items: readonly T[]): T | undefined =>
    items[rng.between('pick', name, 0, Math.max(0, items.length - 1))]
  const mistake = pick('option', pick('card', listWrongOptions(mission, round)) ?? [])
  if (mistake === undefined) return null
  const recording = playDecisionCards(mission, {
    ...round,
    strategy: turn => (turn.atMs === mistake.atMs ? mistake.choice : answerCorrectly(turn)),
  })
  return { recording, seat, mistake }
}

/** Returns the decision that the round's debrief opens on. */
export const firstReviewOf = (mission: Mission, { recording, seat }: PlantedRound): Review | null =>
  runToCompletion(buildDebriefInSteps(mission, recording, seat)).firstReview

/** Returns whether a review is about the planted mistake: its time, its card and its option. */
export function isAboutMistake(review: Review | null, { mistake }: PlantedRound): boolean {
  if (!review?.source?.mistake) return false
  const { action, situation } = review.getMoment().decision
  const isSameOption = action === 'nothing' ? isWait(mistake.choice) : action.kind === mistake.choice.kind
  return review.atMs === mistake.atMs && situation?.key === mistake.situationKey && isSameOption
}
