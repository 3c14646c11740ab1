// Checks for the routes that belong to no class: opening a class, the metrics, and listing the server's addresses.

import type { IncomingHttpHeaders } from 'node:http'
import { ADDRESS_KEYS_MAX } from '#shared/wire/headers.ts'
import { recordOf } from '../class/record-store.ts'
import { logger } from '../infra/logger.ts'
import { hashSecret, matchesHash } from '../infra/secrets.ts'
import type { Store } from '../store/types.ts'
import { readBearerKeys } from './bearer-keys.ts'
import { GuessLimit } from './guess-limit.ts'
import type { GuessRequest } from './guess-limit.ts'
import type { BearerKey } from './bearer-keys.ts'
import { isProjectorKey } from './projector.ts'

/**
 * Returns a check for a key that the operator has set in the environment variable `variable`. It resolves to whether
 * the given key is right. After too many wrong guesses from a network it resolves to 'throttled', and does so even for
 * the right key unless that was generated. Each key has a limit of its own, which wrong class codes do not affect.
 */
export function createKeyCheck(variable: string, key: string) {
  const guesses = new GuessLimit()
  const hash = hashSecret(key)
  const isGenerated = isGeneratedKey(key)
  if (!isGenerated)
    logger.info({}, `Wrong guesses can lock ${variable} out. To prevent that, generate it with: openssl rand -hex 24`)
  return async (request: GuessRequest, given: string): Promise<'right' | 'wrong' | 'throttled'> => {
    const isRight = matchesHash(given.trim(), hash)
    const verdict = { wrongGuesses: isRight ? 0 : 1, isExempt: isRight && isGenerated }
    if (!(await guesses.admits(request, verdict))) return 'throttled'
    return isRight ? 'right' : 'wrong'
  }
}

/**
 * Returns whether a key is the instructor's, the co-instructor's or the projector's key of the class that it names.
 *
 * Wrong keys do not count towards the limit on guesses, because pages poll with keys that may have been replaced. The
 * result does not reveal whether a code exists, and a key is too long to guess.
 */
export async function hasClassKey(store: Store, { code, key }: BearerKey): Promise<boolean> {
  const row = code === null ? null : await store.readClass(code)
  return row !== null && isProjectorKey(recordOf(row), row.instructorSecretHash, key)
}

/** Returns whether a request has such a key of any class, written `CODE.KEY`. */
export async function hasInstructorKey(store: Store, headers: IncomingHttpHeaders): Promise<boolean> {
  for (const key of (readBearerKeys(headers) ?? []).slice(0, ADDRESS_KEYS_MAX))
    if (await hasClassKey(store, key)) return true
  return false
}

// Tells a key from a random generator from one that a person chose. A chosen key may be guessable, so after too many
// wrong guesses even the right one has to be refused. A generated key needs no such lockout, which a stranger at the
// same address could provoke.
//
// A key counts as generated if it has the exact form of a generator's output, and none of the patterns that people
// produce. About 1 in 50,000 of the shortest random keys shows such a pattern by chance, and about 1 in a million
// of the longer ones. The server logs that as it starts. No test can tell the hash of a password from a random key.

/** At least 96 bits, as from `openssl rand -hex 12`. */
const HEX = /^(?:[\da-f]{24,}|[\dA-F]{24,})$/
/** Exactly 256 bits, as from `openssl rand -base64 32` and Render. Without a fixed length, phrases would match. */
const BASE64 = /^[\dA-Za-z+/]{42}[AEIMQUYcgkosw048]=$/

const countMatches = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** Returns whether a part of the key recurs, or it has a sequence such as `12345678`, or is mostly like `aabc321`. */
function isRepetitive(key: string): boolean {
  const steps = Array.from(key.slice(1), (_, index) => key.charCodeAt(index + 1) - key.charCodeAt(index))
  const hasSequence = steps.slice(6).some((last, index) => steps.slice(index, index + 6).every(step => step === last))
  return /(.{8}).*\1/.test(key) || hasSequence || steps.filter(step => Math.abs(step) <= 1).length > 0.7 * steps.length
}

/** Returns whether the key is the encoding of a text. */
const encodesText = (key: string, encoding: 'hex' | 'base64'): boolean =>
  /^[ -~\n]+$/.test(Buffer.from(key, encoding).toString('latin1'))

/** Returns whether a key comes from a random generator, so that it cannot be guessed. */
export function isGeneratedKey(key: string): boolean {
  // Dates and telephone numbers have no letters, and words such as `decaf` have no digits.
  if (HEX.test(key)) return /\d/.test(key) && /\D/.test(key) && !isRepetitive(key) && !encodesText(key, 'hex')
  // In a phrase, most letters have the same case.
  const isPhrase = Math.max(countMatches(key, /[a-z]/g), countMatches(key, /[A-Z]/g)) > 0.77 * key.length
  return BASE64.test(key) && !isPhrase && !isRepetitive(key) && !encodesText(key, 'base64')
}
