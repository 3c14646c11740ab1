import { expect, onTestFinished, test, vi } from 'vitest'
import { addPractisedMission, loadPractisedMissions } from '#client/link/storage/course.ts'

test('keeps the most stars of each stage, missions without stars, and stars from before there were stages', () => {
  let stored = 'heartbeat cap:3'
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: (_key: string, value: string) => (stored = value) })
  onTestFinished(() => void vi.unstubAllGlobals())
  for (const stars of [0, 2, 1, null] as const) addPractisedMission('election', 'unguided', stars)
  addPractisedMission('lease', 'guided', null)
  addPractisedMission('cap', 'challenge', 0)
  expect(Object.fromEntries(loadPractisedMissions())).toEqual({
    heartbeat: {},
    cap: { guided: 3, challenge: 0 },
    election: { unguided: 2 },
    lease: {},
  })
})
