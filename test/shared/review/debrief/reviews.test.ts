import { describe, expect, test } from 'vitest'
import { actionsOf, answersTo, warnedActionFor } from '#shared/analysis/decisions/situations.ts'
import { judgeAnswer } from '#shared/analysis/decisions/judge-move.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import { playMessyRound } from '../story/messy-round.ts'
import { answerCorrectly, playDecisionCards } from '../../missions/card-students.ts'
import type { Strategy } from '../../missions/card-students.ts'
import { withTestPlan } from '../../missions/test-rounds.ts'
import { playWithPlantedMistake } from './planted-mistake.ts'

const quorumStore = missions['quorum-store']!
const debriefOf = (recording: Recording, seat = 0) => runToCompletion(buildDebriefInSteps(quorumStore, recording, seat))
const play = (strategy: Strategy, seed = 1, seats = [0]): Recording =>
  playDecisionCards(withTestPlan(quorumStore), {
    seed,
    seats,
    durationMs: 180_000,
    strategy,
  })

describe('the reviewed decision', () => {
  test('is a sound wait if the student made no mistake', () => {
    expect(debriefOf(play(answerCorrectly)).firstReview?.source).toMatchObject({ choice: 'nothing', mistake: null })
  })

  test('is an unanswered card of an idle student', () => {
    const { getMoment, kind } = debriefOf(play(() => null)).firstReview!
    const { decision } = getMoment()
    expect([kind, decision.action, decision.mistake?.code]).toEqual(['delay', 'nothing', 'delay'])
    expect(quorumStore.protocol.judge(decision.self, decision.situation!.event, 'nothing') === null).toBe(false)
  })

  test("is the student's best incident", { tags: 'slow' }, () => {
    const { recording, results } = playMessyRound(quorumStore, 2)
    const { id, subject, violation, complaint } = results.incidents.best(({ node }) => node === 'B')!
    expect(debriefOf(recording, 1).firstReview?.getMoment()).toMatchObject({
      incident: { id, complaint },
      decision: { subject, violation },
    })
  })

  test('is the wait that hid a card, to which the violation is traced', () => {
    const mission = missions['latency-budget']!
    const round = playWithPlantedMistake(mission, 4)!
    const { atMs, getMoment } = runToCompletion(buildDebriefInSteps(mission, round.recording, round.seat)).firstReview!
    expect([atMs, getMoment().decision.violation?.severity]).toEqual([round.mistake.atMs, 'liveness'])
  })

  test('is a harmless wrong action rather than an earlier delay that lost a client', () => {
    const { firstReview, score } = debriefOf(
      play(turn => {
        if (turn.atMs < 60_000) return null
        const right = answerCorrectly(turn)
        return right?.kind === 'reply-value'
          ? (actionsOf(turn.situation.options).find(({ kind }) => kind === 'write-back') ?? right)
          : right
      }),
    )
    expect(score?.moves.late).toBeGreaterThan(0)
    expect(firstReview?.kind).toBe('mistake')
  })

  test('is a press that was withdrawn after a warning, if that was the only wrong answer', () => {
    let hasErred = false
    const recording = play(turn => {
      const { mission, self, situation, atMs } = turn
      const isUnsafe = (answer: PartialAction) => judgeAnswer(mission, self, situation, answer)?.severity === 'unsafe'
      const index = answersTo(situation).findIndex(isUnsafe)
      if (hasErred || index < 0 || atMs < 30_000) return answerCorrectly(turn)
      hasErred = true
      return warnedActionFor(situation, index)
    })
    expect(debriefOf(recording).firstReview).toMatchObject({ source: { kind: 'warned' }, isHarmful: false })
  })
})
