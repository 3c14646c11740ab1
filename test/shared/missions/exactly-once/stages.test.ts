import { expect, test } from 'vitest'
import { exactlyOnce } from '#shared/missions/exactly-once/index.ts'
import { tierOf } from '../../../missions.ts'
import { BEGINNER_PACE_MS, runDecisionCards, scoreDecisionCards } from '../card-students.ts'
import { measurePace } from '../pace.ts'

const tier = tierOf('exactly-once')

test('a slow bank leaves no till without a card for 45 s', tier, () => {
  const gapsMs = measurePace(exactlyOnce, 2, 'unguided', BEGINNER_PACE_MS).map(({ longestGapMs }) => longestGapMs)
  expect(Math.max(...gapsMs)).toBeLessThan(45_000)
})

test('retries do not keep a slow bank from serving two clients in three', tier, () => {
  const { availability } = scoreDecisionCards(exactlyOnce, {
    seed: 2,
    stage: 'unguided',
    paceMs: BEGINNER_PACE_MS,
  }).result()
  expect(availability.served / availability.ended).toBeGreaterThan(2 / 3)
})

test('the adversary drops nothing from a burst', tier, () => {
  const kinds = new Set<string>()
  runDecisionCards(exactlyOnce, {
    seed: 1,
    stage: 'guided',
    untilMs: 86_000,
    onFact: fact => void (fact.atMs >= 85_000 && kinds.add(fact.kind)),
  })
  expect(['delivered', 'dropped'].filter(kind => kinds.has(kind))).toEqual(['delivered'])
})
