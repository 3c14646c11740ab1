// Checks for the routes that belong to no class: opening a class, the metrics, and listing the server's addresses.

import type { IncomingHttpHeaders } from 'node:http'
import { ADDRESS_KEYS_MAX } from '#shared/wire/headers.ts'
import { recordOf } from '../class/record-store.ts'
import { isGeneratedKey } from '../infra/generated-key.ts'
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
