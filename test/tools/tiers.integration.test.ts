// If the mode did not reach the tests, the slower tiers would run only the fast tier's samples, and still pass.
import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampledMissions } from '../missions.ts'

describe('the integration tier', () => {
  test('plays every mission', () => expect(Object.keys(sampledMissions)).toEqual(Object.keys(missions)))
})
