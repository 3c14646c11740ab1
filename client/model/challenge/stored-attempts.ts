// The attempts of a student alone, in this browser's progress.

import { parseSetting, versionOf } from '#shared/challenges/challenge.ts'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { isSameSetting } from '#shared/sim/model/challenge.ts'
import type { ChallengeAttempt } from '#shared/sim/model/challenge.ts'
import { addProgress, loadProgress, roundId } from '../../storage/progress.ts'

/** Returns the id of a challenge's item in the course. */
export const itemIdOf = ({ mission }: Challenge): string => roundId(mission.id, 'challenge')

const parseValue = (value: unknown): number | null => (typeof value === 'number' ? value : null)

function parseAttempt(challenge: Challenge, stored: unknown): ChallengeAttempt | null {
  const { setting: given, values, violations, isWon }: Record<string, unknown> = Object(stored)
  const setting = parseSetting(challenge, given)
  if (setting === null || !Array.isArray(values) || typeof violations !== 'number') return null
  return { setting, values: [parseValue(values[0]), parseValue(values[1])], violations, isWon: isWon === true }
}

/** Returns the stored attempts in order, without damaged ones and those of another version of the challenge. */
export function loadAttempts(challenge: Challenge): ChallengeAttempt[] {
  const stored = loadProgress().challenges[challenge.mission.id]
  if (stored?.version !== versionOf(challenge)) return []
  return stored.attempts.flatMap(attempt => parseAttempt(challenge, attempt) ?? [])
}

/** Stores an attempt unless its setting has one, and three stars for a win. Returns the attempts of all tabs. */
export function storeAttempt(challenge: Challenge, attempt: ChallengeAttempt): ChallengeAttempt[] {
  const earlier = loadAttempts(challenge)
  const isRepeat = earlier.some(({ setting }) => isSameSetting(setting, attempt.setting))
  const attempts = isRepeat ? earlier : [...earlier, attempt]
  addProgress({
    challenges: { [challenge.mission.id]: { version: versionOf(challenge), attempts } },
    lastPlayed: itemIdOf(challenge),
    ...(attempt.isWon && { rounds: { [itemIdOf(challenge)]: 3 } }),
  })
  return attempts
}
