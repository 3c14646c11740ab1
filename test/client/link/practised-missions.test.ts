import { expect, onTestFinished, test, vi } from 'vitest'
import { addPractisedMission, loadPractisedMissions } from '#client/link/storage/course.ts'

test('keeps the most stars of each practised mission, and missions without stars', () => {
  let stored = 'heartbeat'
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: (_key: string, value: string) => (stored = value) })
  onTestFinished(() => void vi.unstubAllGlobals())
  for (const stars of [0, 2, 1, null] as const) addPractisedMission('election', stars)
  addPractisedMission('lease', null)
  expect(Object.fromEntries(loadPractisedMissions())).toEqual({ heartbeat: null, election: 2, lease: null })
})
