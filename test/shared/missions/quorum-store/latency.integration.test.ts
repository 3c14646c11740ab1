import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { measureLatency, MINIMAL_QUORUM_SIZES } from './latencies.ts'

test('the latency table in the runbook matches the simulation for each R and W', () => {
  const measured = MINIMAL_QUORUM_SIZES.map(([readQuorum, writeQuorum]) => {
    const { readS, writeS } = measureLatency(readQuorum, writeQuorum)
    return [`${readQuorum}, ${writeQuorum}`, ...readS.map(String), ...writeS.map(String)]
  })
  for (const mission of [missions['quorum-store'], spanishMissions['quorum-store']])
    expect(Object.values(mission!.lesson.cues).find(({ table }) => table !== undefined)?.table?.rows).toEqual(measured)
}, 120_000)
