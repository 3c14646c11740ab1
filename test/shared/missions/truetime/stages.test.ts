import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { BEGINNER_PACE_MS } from '../card-students.ts'
import { measureConsequences } from '../consequences.ts'

const mission = missions['truetime']!

test('an early commit usually harms a client, even at a beginner’s pace', tierOf(mission), () => {
  const round = { stage: 'unguided', isSolo: true, paceMs: BEGINNER_PACE_MS } as const
  const trials = [1, 2, 3].flatMap(seed => measureConsequences(mission, { ...round, seed }, 4).trials)
  expect(trials.filter(({ isHarmful }) => isHarmful).length).toBeGreaterThan(trials.length / 2)
})
