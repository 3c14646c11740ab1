// If the mode did not reach the tests, the slower tiers would run only the fast tier's samples, and still pass.
import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampledMissions } from '../missions.ts'
import { fastSample } from '../sample-sizes.ts'

describe('the integration tier', () => {
  test('plays every mission', () => expect(Object.keys(sampledMissions)).toEqual(Object.keys(missions)))

  test('runs every case of a sample', () => expect(fastSample([1, 2, 3], 1)).toEqual([1, 2, 3]))
})
