import { beforeEach, describe, expect, test, vi } from 'vitest'
import { loadAttempts, storeAttempt } from '#client/model/challenge/stored-attempts.ts'
import { addProgress, loadProgress } from '#client/storage/progress.ts'
import { versionOf } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import type { ChallengeAttempt } from '#shared/sim/model/challenge.ts'

const challenge = (await loadChallenge('quorum-store'))!
const LOST: ChallengeAttempt = {
  setting: { readQuorum: 5, writeQuorum: 5 },
  values: [null, 20],
  violations: 0,
  isWon: false,
}
const WON: ChallengeAttempt = { setting: challenge.solution, values: [15_000, 95], violations: 0, isWon: true }

beforeEach(() => {
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  })
  return () => void vi.unstubAllGlobals()
})

describe('the stored attempts', () => {
  test('hold each setting once, in the order of its first run', () => {
    for (const attempt of [LOST, WON, LOST]) storeAttempt(challenge, attempt)
    expect(loadAttempts(challenge)).toEqual([LOST, WON])
  })

  test.each([
    ['no stars for a loss', LOST, {}],
    ['three stars for a win', WON, { 'quorum-store:challenge': 3 }],
  ])('earn %s', (_name, attempt, rounds) => {
    storeAttempt(challenge, attempt)
    expect(loadProgress().rounds).toEqual(rounds)
  })

  test('are ignored once the mission has a new version', () => {
    storeAttempt(challenge, WON)
    expect(loadAttempts({ ...challenge, mission: { ...challenge.mission, version: 99 } })).toEqual([])
  })

  test('leave out a damaged one', () => {
    const attempts = [null, { ...LOST, setting: { readQuorum: 9, writeQuorum: 1 } }, WON]
    addProgress({ challenges: { 'quorum-store': { version: versionOf(challenge), attempts } } })
    expect(loadAttempts(challenge)).toEqual([WON])
  })
})
