// Measures what a faultless student meets in a self-paced solo round.

import { possibleMistakesOnCard } from '#shared/analysis/decisions/possible-mistakes.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs, Stage } from '#shared/sim/model/types.ts'
import { answerCorrectly, BEGINNER_PACE_MS, scoreDecisionCards, settingsOf } from './card-students.ts'
import { loadCentralDecision } from './stages.ts'

/** The most cards before the challenge, including practice. */
export const SOLO_CARDS_MAX = 20
/** A student has met a fault if they answer a card during it, or this soon after its end. */
const AFTERMATH_MS = 20_000

/** Plays one round. A fault whose condition never holds counts as planned, but not as met. */
export async function surveySoloRound(mission: Mission, stage: Stage, seed: number) {
  const isCentral = await loadCentralDecision(mission)
  const options = { seed, stage, isSolo: true, isSelfPaced: true, paceMs: BEGINNER_PACE_MS }
  const answeredAtMs: SimMs[] = []
  const faults: { fromMs: SimMs; toMs: SimMs }[] = []
  let meetsCentral = false
  let offersCentralMistake = false
  const watcher = scoreDecisionCards(mission, {
    ...options,
    strategy(turn) {
      const { level, self, situation, atMs } = turn
      answeredAtMs.push(atMs)
      meetsCentral ||= isCentral(self, situation)
      offersCentralMistake ||= possibleMistakesOnCard(mission, level, self, situation).some(({ code }) =>
        mission.scoring.centralMistakes.includes(code),
      )
      return answerCorrectly(turn)
    },
    onFact(fact) {
      if (fact.kind === 'fault-started' && fact.type !== 'adversary')
        faults.push({ fromMs: fact.atMs, toMs: (fact.endsAtMs ?? Infinity) + AFTERMATH_MS })
    },
  })
  const settings = settingsOf(mission, options)
  const steps = missionSteps(mission, seed, settings.durationMs, settings)
  return {
    cardCount: mission.play.coach(mission.stages[stage]?.role).length + answeredAtMs.length,
    meetsCentral: meetsCentral && offersCentralMistake,
    plannedFaultCount: steps.filter(step => step.do === 'fault' && step.type !== 'adversary').length,
    metFaultCount: faults.filter(({ fromMs, toMs }) => answeredAtMs.some(ms => ms >= fromMs && ms <= toMs)).length,
    stars: watcher.studentScore(settings.playedBy.indexOf('student'))?.stars,
  }
}
