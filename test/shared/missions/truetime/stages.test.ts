import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { answerCorrectly, BEGINNER_PACE_MS, judgeOption, runDecisionCards } from '../card-students.ts'
import type { Strategy } from '../card-students.ts'
import { measureConsequences } from '../consequences.ts'

const mission = missions['truetime']!

test('an early commit usually harms a client, even at a beginner’s pace', tierOf(mission), () => {
  const round = { stage: 'unguided', isSolo: true, paceMs: BEGINNER_PACE_MS } as const
  const trials = [1, 2, 3].flatMap(seed => measureConsequences(mission, { ...round, seed }, 4).trials)
  expect(trials.filter(({ isHarmful }) => isHarmful).length).toBeGreaterThan(trials.length / 2)
})

test('a student who always returns the wrong version gets each read at most twice', tierOf(mission), () => {
  const counts = new Map<string, number>()
  const strategy: Strategy = turn => {
    const { options, facts } = turn.situation
    const wrong = options
      .flatMap(option => judgeOption(turn, option))
      .find(({ mistake }) => mistake?.code === 'wrongVersion')
    if (wrong !== undefined) counts.set(facts, (counts.get(facts) ?? 0) + 1)
    return wrong?.answer ?? answerCorrectly(turn)
  }
  runDecisionCards(mission, { seed: 1, stage: 'guided', isSolo: true, isSelfPaced: true, strategy })
  expect(Math.max(...counts.values())).toBe(2)
})
