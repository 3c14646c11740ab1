import { expect, test } from 'vitest'
import { findObstacle, followOption } from '#client/model/student/card-controller.ts'
import type { Detour } from '#client/model/student/card-state.ts'
import { correctAnswerTo } from '#shared/analysis/decisions/correct-answer.ts'
import { countMoves } from '#shared/analysis/decisions/decision-quality.ts'
import { completeAction, waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { cardToRepeat, judgeSecondTry } from '#shared/review/debrief/second-try.ts'
import type { RepeatableCard, SecondTry } from '#shared/review/debrief/second-try.ts'
import { markOptions } from '#shared/review/moments/marked-options.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { DecisionOption } from '#shared/sim/model/view/play.ts'
import { describeEachMission } from '../../../helpers/missions.ts'
import { playMessyRound } from '../story/messy-round.ts'

/** Presses an option as the page does, then everything that it leads to. A form gets a correct node's values. */
function tryOption(mission: Mission, card: RepeatableCard, option: DecisionOption, from: Detour | null): SecondTry[] {
  const { self, level, situation } = card
  const next = followOption(option, from)
  if (next === 'wait') return [judgeSecondTry(mission, card, waitActionFor(situation))]
  let detour: Detour
  if ('action' in next) {
    const obstacle = findObstacle({ mission, level, self }, next)
    if (obstacle === null) return [judgeSecondTry(mission, card, next.action)]
    if ('refusal' in obstacle) return []
    detour = obstacle.detour
  } else detour = next
  if ('options' in detour) return detour.options.flatMap(nested => tryOption(mission, card, nested, detour))
  const { action } = detour.form
  const correct = correctAnswerTo(mission, level, self, situation)
  const values = correct?.kind === action.kind ? correct : completeAction(mission, self, action)
  return [judgeSecondTry(mission, card, { ...values, ...action })]
}

describeEachMission(mission => {
  test('the strip adds up to the score, and a second try agrees with the marks', () => {
    const { recording, results } = playMessyRound(mission, 2)
    const seats = results.quality
      .result()
      .toSorted((a, b) => countMoves(b.decisions).wrong - countMoves(a.decisions).wrong)
    const { reviews, score } = runToCompletion(buildDebriefInSteps(mission, recording, seats[0]!.seat))
    const answers = reviews.flatMap(({ source }) => (source?.isCounted ? [source] : []))
    expect({ ...countMoves(answers), late: 0 }).toEqual({ ...score?.moves, late: 0 })

    const repeatable = reviews.filter(review => cardToRepeat(review) !== null)
    expect(repeatable.length).toBeGreaterThan(0)
    for (const review of repeatable) {
      const card = cardToRepeat(review)!
      for (const [index, { id, isAllowed, pressed }] of markOptions(mission, review.source!, card).entries()) {
        const tries = tryOption(mission, card, card.situation.options[index]!, null)
        const where = `${id} at ${review.atMs} ms`
        expect(
          tries.filter(({ optionId }) => optionId !== id),
          where,
        ).toEqual([])
        expect(
          tries.some(({ mistake }) => mistake === null),
          where,
        ).toBe(isAllowed)
        expect(tries, where).toEqual(expect.arrayContaining(pressed === null ? [] : [{ optionId: id, ...pressed }]))
      }
    }
  })
})
