// What students of every mission must earn in a class and in homework, and what they must not.

import { describe, expect, test } from 'vitest'
import { createPracticeRound } from '#client/solo/solo-game.ts'
import type { AnswerVerdict } from '#shared/analysis/decisions/self-pacing.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import { homeworkRoundOf, HOMEWORK_STAGE } from '#shared/lesson/homework/round.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { ClassServiceFold } from '#shared/analysis/class-service.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { sum } from '#shared/util/arithmetic.ts'
import { sampleCases } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { settingsOf } from '../card-students.ts'
import { BLIND_STUDENTS, erringOnce, gradeHomework, homeworkRolesOf } from '../scored-students.ts'
import { servedCounterOf } from '../served-counter.ts'
import type { RoundSet } from './round-set.ts'

const LONE_SEEDS = sampleCases([1, 2], 1)
const HOMEWORK_SEEDS = sampleCases([1, 2, 3], 1)
/** With fewer answers, a single wasteful one would cost more than one grade. */
const ANSWERS_MIN = 10

/** Declares the tests of a mission's scores and grades. */
export function scoringContract(mission: Mission, rounds: RoundSet): void {
  test('a faultless class is safe at a human pace, without a wrong answer', () => {
    const result = rounds.faultlessClass().watcher.result()
    expect([verdictOf(result), result.moves.wrong]).toEqual(['safe', 0])
  })

  test("the nodes' counters, the cluster's result and the projector agree on the clients served", () => {
    for (const { facts, watcher, recording } of rounds.carelessClasses()) {
      const { served } = watcher.result().availability
      const projector = new ClassServiceFold(mission, [watcher], false)
      runToCompletion(projector.advanceInSteps(Infinity))
      expect(projector.result().served).toBe(served)

      const counters = nodeIds(recording.header.settings.nodes).map(node => servedCounterOf(mission, facts, node))
      // A node's counter drops only when the complaint reaches it.
      const undeliveredCount =
        facts.filter(fact => fact.kind === 'complained' && fact.wasServed).length -
        facts.filter(fact => fact.kind === 'complaint-received' && fact.wasServedHere).length
      expect(sum(counters) - undeliveredCount).toBe(served)
    }
  })

  test('an idle class is not tested', () => {
    const { watcher } = playPacedClass(mission, { seed: 1, paceMs: 3_000, strategyOf: () => 'idle' })
    expect(verdictOf(watcher.result())).toBe('not-tested')
  })

  test.each(LONE_SEEDS)('a faultless student gets three stars and the full grade (seed %i)', seed =>
    expect(rounds.loneStudent('faultless', seed).watcher.studentScore(0)).toMatchObject({ stars: 3, percent: 100 }),
  )

  // With a running clock, a student who only waits stalls their node, and so avoids most cards that need a move.
  test.each(LONE_SEEDS)('waiting at every card earns at most one star (seed %i)', seed =>
    expect(rounds.loneStudent('waiting', seed).watcher.studentScore(0)?.stars).toBeLessThanOrEqual(1),
  )

  test('homework is the round that the page starts', () => {
    const round = homeworkRoundOf(mission, soloOptionsOfStage(mission, HOMEWORK_STAGE), 1)
    expect(createPracticeRound({ ...round, mission }).settings).toEqual(settingsOf(mission, { seed: 1, homework: {} }))
  })

  describe.each(homeworkRolesOf(mission).flatMap(role => HOMEWORK_SEEDS.map(seed => [role, seed] as const)))(
    'homework in the role %s with seed %i',
    (role, seed) => {
      test('gives a slow, faultless student 100 for at least ten answers', () => {
        const { percent, moves } = gradeHomework(mission, role, seed, { paceMs: 60_000 })
        expect([percent, moves.late]).toEqual([100, 0])
        expect(moves.right).toBeGreaterThanOrEqual(ANSWERS_MIN)
      })

      test('gives at least Target for one wasteful answer, if a card offers one', () => {
        const { moves, grade } = gradeHomework(mission, role, seed, { strategy: erringOnce('wasteful') })
        expect(moves.wrong).toBeLessThanOrEqual(1)
        expect(grade).toMatch(/target|excellent/)
      })

      test('gives only Minimum for one unsafe answer, if a card offers one', () => {
        const { moves, grade } = gradeHomework(mission, role, seed, { strategy: erringOnce('unsafe') })
        expect(grade).toBe(moves.wrong === 0 ? 'excellent' : 'minimum')
      })

      test('fails a student who presses keys at random, and counts the answers as the page judged them', () => {
        const verdicts: AnswerVerdict[] = []
        const onVerdict = (verdict: AnswerVerdict) => void verdicts.push(verdict)
        const { moves, grade } = gradeHomework(mission, role, seed, { ...BLIND_STUDENTS['Random'], onVerdict })
        expect(grade).toBe('not-yet')
        expect(moves).toMatchObject({
          right: verdicts.filter(({ isJudged, mistake }) => isJudged && mistake === null).length,
          wrong: verdicts.filter(({ mistake }) => mistake !== null).length,
          unsafe: verdicts.filter(({ mistake }) => mistake?.severity === 'unsafe').length,
        })
      })
    },
  )
}
