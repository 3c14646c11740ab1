// Checks for the two routes that belong to no class: opening a class, and listing the server's addresses.

import type { IncomingHttpHeaders } from 'node:http'
import { ADDRESS_KEYS_MAX } from '#shared/wire/headers.ts'
import { recordOf } from '../class/record-store.ts'
import { hashSecret, matchesHash } from '../infra/secrets.ts'
import type { Store } from '../store/types.ts'
import { readBearerKeys } from './bearer-keys.ts'
import { isProjectorKey } from './projector.ts'

/** Returns whether `given` is the key for opening classes, comparing in constant time. */
export const isOpenClassKey = (given: string, expected: string): boolean =>
  matchesHash(given.trim(), hashSecret(expected))

/**
 * Returns whether a request has an instructor, co-instructor or projector key of any class, written `CODE.KEY`.
 *
 * Wrong keys do not count towards the limit on guesses, because pages poll with keys that may have been replaced. The
 * result does not reveal whether a code exists, and a key is too long to guess.
 */
export async function hasInstructorKey(store: Store, headers: IncomingHttpHeaders): Promise<boolean> {
  for (const { code, key } of (readBearerKeys(headers) ?? []).slice(0, ADDRESS_KEYS_MAX)) {
    const row = code === null ? null : await store.readClass(code)
    if (row !== null && isProjectorKey(recordOf(row), row.instructorSecretHash, key)) return true
  }
  return false
}
