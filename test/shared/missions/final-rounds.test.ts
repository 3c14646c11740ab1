import { describe, expect, test } from 'vitest'
import { scoreOfAnswers, STAR_SCORES } from '#shared/analysis/student-score.ts'
import { topics } from '#shared/lesson/topics.ts'
import { missionOf } from '#shared/missions/index.ts'
import { isAdversary } from '#shared/sim/model/secret-roles.ts'
import { clientsOfStage } from '#shared/sim/model/stages.ts'
import { tierOf } from '../../helpers/missions.ts'
import { answerCorrectly, answersOf, scoreDecisionCards } from './card-students.ts'
import type { DecisionCardRoundOptions, Strategy } from './card-students.ts'

const SLOW_PACE_MS = 15_000
const ALONE = { isSolo: true, isSelfPaced: true }

/** Always presses one key, or the last if a card has fewer. A traitor is not scored, and plays as a bot would. */
const pressKey =
  (key: number): Strategy =>
  turn => {
    const { mission, self, situation } = turn
    const numbered = situation.options.filter(({ choice }) => choice !== 'wait')
    const option = numbered[key - 1] ?? numbered.at(-1)
    return option === undefined || isAdversary(mission, self)
      ? answerCorrectly(turn)
      : (answersOf(situation, option)[0] ?? null)
  }

const finalRounds = topics.flatMap(({ id, finalPosition: position }) => (position ? { id, position } : []))

describe.each(finalRounds)('the final round of $id', ({ id, position }) => {
  const mission = missionOf({ missionId: id })
  const round = { seed: 1, stage: 'unguided', position, paceMs: SLOW_PACE_MS } as const
  function starsWith(options: Partial<DecisionCardRoundOptions>): number[] {
    const watcher = scoreDecisionCards(mission, { ...round, ...options })
    const scores = watcher.quality.result().flatMap(({ seat }) => watcher.studentScore(seat) ?? [])
    // A traitor's answers are not scored.
    return scores.filter(({ percent }) => percent !== null).map(({ stars }) => stars)
  }

  test('has clients of its own', () => expect(clientsOfStage(mission, round)).not.toBe(mission.workload))

  describe.each([
    { who: 'a student alone', players: ALONE },
    { who: 'a class', players: {} },
  ])('played by $who', ({ players }) => {
    test('gives three stars for slow, faultless play', tierOf(mission), () =>
      expect(new Set(starsWith(players))).toEqual(new Set([3])),
    )

    // A single seat may have only one or two answers.
    test.each([1, 2])('scores too little for two stars if everybody always presses key %i', tierOf(mission), key => {
      const { moves } = scoreDecisionCards(mission, { ...round, ...players, strategy: pressKey(key) }).result()
      expect(scoreOfAnswers(moves)).toBeLessThan(STAR_SCORES.second)
    })
  })
})

test('a student alone in `signed` meets a lying commander and a lying lieutenant', () => {
  const { secretRoles } = missionOf({ missionId: 'byzantine' }).setup
  const draw = {
    nodes: ['A', 'B', 'C'],
    students: ['A'],
    stage: 'unguided',
    position: 'signed',
    isSelfPaced: true,
  } as const
  const traitorsIn = (period: number) => secretRoles?.assign({ ...draw, period, pick: nodes => nodes.at(-1) ?? '' })
  // B commands the first battle, and C the third.
  expect([1, 3].map(period => Object.keys(traitorsIn(period) ?? {}))).toEqual([['B'], ['B']])
})
