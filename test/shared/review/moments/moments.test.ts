import { describe, expect, test } from 'vitest'
import { missionOf } from '#shared/missions/index.ts'
import { checkMoments } from './checks.ts'
import type { MomentCounts } from './checks.ts'
import { playWitnessedRound } from './witnessed-round.ts'
import type { Setting } from './witnessed-round.ts'

/** One round in each setting, with the cases that it must contain. `npm run bench -- answers` plays every mission. */
const ROUNDS: [setting: Setting, mission: string, seed: number, cases: (keyof MomentCounts)[]][] = [
  ['class', 'exactly-once', 1, ['wrong', 'withdrawn', 'earlier', 'delayed', 'otherMoments', 'incidents']],
  ['distant', 'election', 2, ['onArrival', 'earlier']],
  ['solo', 'election', 1, ['wrong']],
  ['homework', 'election', 4, ['wrong']],
]

describe('the moments of a messy round', () => {
  test.each(ROUNDS)('are what the pages showed, and add up to the stored scores: %s', (setting, id, seed, cases) => {
    const mission = missionOf({ missionId: id })
    const { errors, counts } = checkMoments(mission, playWitnessedRound(mission, setting, seed))
    expect(errors).toEqual([])
    expect([...cases, 'exact' as const].filter(name => counts[name] === 0)).toEqual([])
    expect(counts.looksWithSameCard / counts.looks).toBeGreaterThan(0.9)
  })
})
