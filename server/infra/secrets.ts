// Generates class codes, secrets and tokens with the operating system's secure random generator. The exceptions are the
// co-instructor and projector keys and the tokens of personal links, which are derived from the instructor's secret.

import { createHash, createHmac, randomBytes, randomInt, timingSafeEqual } from 'node:crypto'
import { CODE_ALPHABET, CODE_LENGTH } from '#shared/classroom/limits.ts'

/** 144 bits. */
const SECRET_BYTES = 18
/** In base64url characters, so also 144 bits. */
const KEY_LENGTH = 24
const STUDENT_ID_BYTES = 6
const SEED_MAX = 2 ** 47

/** Returns a random class code. There are 31^6 codes, about 890 million. */
export function newCode(): string {
  return Array.from({ length: CODE_LENGTH }, () => CODE_ALPHABET[randomInt(CODE_ALPHABET.length)]).join('')
}

/** Returns a random bearer secret, such as an instructor's secret or a recording id. */
export function newSecret(): string {
  return randomBytes(SECRET_BYTES).toString('base64url')
}

/**
 * Derives the keys for the co-instructor and the projector view from the instructor's secret. Neither key reveals the
 * secret or the other key.
 */
export function deriveKeys(secret: string): { coInstructor: string; projector: string } {
  const derived = (use: string): string =>
    createHmac('sha256', secret).update(use).digest('base64url').slice(0, KEY_LENGTH)
  // Changing 'netsplit wall' would invalidate existing projector keys.
  return { coInstructor: derived('netsplit co-instructor'), projector: derived('netsplit wall') }
}

/** Returns the hashes of the keys that `deriveKeys` derives, as a class record stores them. */
export function hashDerivedKeys(secret: string): { coInstructorHash: string; projectorHash: string } {
  const { coInstructor, projector } = deriveKeys(secret)
  return { coInstructorHash: hashSecret(coInstructor), projectorHash: hashSecret(projector) }
}

/**
 * Returns a student's public id and the secret token for their browser. The token begins with the id, so that
 * authentication needs to compare only one hash.
 */
export function newSeatToken(): { id: string; token: string } {
  const id = newStudentId()
  return { id, token: `${id}.${newSecret()}` }
}

export const newStudentId = (): string => randomBytes(STUDENT_ID_BYTES).toString('hex')

/**
 * Derives the token of a student's personal link from the co-instructor's key, which every instructor has or can
 * derive. Instructors can therefore get the links again at any time, although the database holds only their hashes.
 */
export function derivePersonalToken(
  coInstructorKey: string,
  { id, renewals = 0 }: { id: string; renewals?: number },
): string {
  const secret = createHmac('sha256', coInstructorKey).update(`netsplit student ${id} ${renewals}`).digest('base64url')
  return `${id}.${secret.slice(0, KEY_LENGTH)}`
}

/** Returns whether a text has the form of a student's token. No key of an instructor or a projector has it. */
export const isSeatToken = (text: string): boolean => /^[\da-f]{12}\.[\w-]+$/.test(text)

/** Returns the student id in a token, without verifying the token. */
export function studentIdOf(token: string): string {
  return token.slice(0, STUDENT_ID_BYTES * 2)
}

export function newSeed(): number {
  return randomInt(SEED_MAX)
}

/** Hashes a secret for storage. A fast hash is enough, because the secret has 144 random bits. */
export function hashSecret(secret: string): string {
  return createHash('sha256').update(secret).digest('base64url')
}

/** Returns whether `secret` matches the stored `hash`, comparing in constant time. */
export function matchesHash(secret: string, hash: string): boolean {
  return timingSafeEqual(
    createHash('sha256').update(hashSecret(secret)).digest(),
    createHash('sha256').update(hash).digest(),
  )
}
