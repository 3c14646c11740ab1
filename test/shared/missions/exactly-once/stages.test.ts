import { expect, test } from 'vitest'
import { exactlyOnce } from '#shared/missions/exactly-once/index.ts'
import { tierOf } from '../../../helpers/missions.ts'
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
    paceMs: 10_000,
  }).result()
  expect(availability.served / availability.ended).toBeGreaterThan(2 / 3)
})

test('a burst makes the bank of a slow class shed load', tier, () => {
  const kinds = new Set<string>()
  runDecisionCards(exactlyOnce, {
    seed: 3,
    stage: 'guided',
    paceMs: BEGINNER_PACE_MS,
    untilMs: 120_000,
    onFact: fact => void (fact.kind === 'sent' && kinds.add(fact.body.kind)),
  })
  expect(kinds).toContain('busy')
})
