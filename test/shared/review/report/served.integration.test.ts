import { describe, expect, test } from 'vitest'
import { missionOf } from '#shared/missions/index.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { replay } from '../../../helpers/recordings.ts'
import { answerCarelessly, playDecisionCards } from '../../missions/card-students.ts'

/** Returns the percentage that a careless class served, by its result and by one of the mission's metrics. */
function servedPercents(missionId: string, metric: string) {
  const mission = missionOf({ missionId })
  const strategy = answerCarelessly(70)
  const round = replay(playDecisionCards(mission, { seed: 1, stage: 'unguided', durationMs: 120_000, strategy }))
  expect(round.facts.some(fact => fact.kind === 'complained' && fact.wasServed)).toBe(true)
  const { result, missionMetrics } = buildReport(round, mission)
  const { served, ended } = result!.availability
  return { headline: (100 * served) / ended, own: missionMetrics.find(({ id }) => id === metric)?.value }
}

describe('in a round with complaints', () => {
  test.each([
    ['quorum-store', 'served'],
    ['paxos', 'in-time'],
  ])("%s's metric %s is the share served", (missionId, metric) => {
    const { headline, own } = servedPercents(missionId, metric)
    expect(own).toBe(Math.floor(headline))
  })

  test('no more pages are within the latency budget than were served', () => {
    const { headline, own } = servedPercents('latency-budget', 'in-budget')
    expect(own).toBeLessThanOrEqual(Math.ceil(headline))
  })
})
