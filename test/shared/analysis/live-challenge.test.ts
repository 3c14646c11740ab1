import { describe, expect, test } from 'vitest'
import { hasLiveMetrics, watchMetrics } from '#shared/analysis/recent-metrics.ts'
import { missions } from '#shared/missions/index.ts'

const quorumStore = missions['quorum-store']!
const settings = { nodes: 5, level: 'L2', stage: 'challenge' } as const

describe('the metrics during a round of cards', () => {
  test('are live only in a challenge', () => {
    expect(hasLiveMetrics(quorumStore, settings)).toBe(true)
    expect(hasLiveMetrics(quorumStore, { ...settings, stage: 'unguided' })).toBe(false)
  })

  test('are never live if roles are secret', () => expect(hasLiveMetrics(missions['byzantine']!, settings)).toBe(false))

  test("hold only the challenge's goal and the violations", () => {
    const { challenge, ...rest } = watchMetrics(quorumStore, { seed: 1, settings }).valuesAt(0)
    expect(challenge?.objectives.map(({ metric }) => metric)).toEqual(Object.keys(quorumStore.stages.challenge.goal))
    expect(rest).toEqual({ recent: {}, violations: 0 })
  })
})
