import type { IncomingHttpHeaders } from 'node:http'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { KEYS_PER_REQUEST_MAX } from '#shared/wire/share.ts'
import { findInstructorRank, findStudentByToken } from '../class/attendance/admission.ts'
import { recordOf } from '../class/record-store.ts'
import { deriveKeys } from '../infra/secrets.ts'
import type { ClassRow } from '../store/types.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'

/**
 * The identity that a request's keys prove. `rank` distinguishes the primary instructor's key from the co-instructor's.
 * Personal links are derived from `coInstructorKey`.
 */
export type Requester =
  | { role: 'instructor'; rank: 'primary' | 'co'; coInstructorKey: string }
  | { role: 'student'; id: string }
  | { role: 'anyone' }

/** A key from a request. `code` is the class code that prefixed it, or null if it had no prefix. */
export interface BearerKey {
  code: string | null
  key: string
}

const KEY_LENGTH_MAX = 200

/**
 * Returns the bearer credentials from `KEYS_HEADER` or, if that is absent, from `Authorization`. Returns undefined if
 * there is no header or it has another scheme.
 */
const bearerOf = (headers: IncomingHttpHeaders): string | undefined =>
  /^Bearer (.*)$/.exec(String(headers[KEYS_HEADER] ?? headers.authorization ?? ''))?.[1]

/** Returns the key of a request with a single `Bearer KEY`, or '' if it is missing or malformed. */
export function readSingleKey(headers: IncomingHttpHeaders): string {
  const key = bearerOf(headers) ?? ''
  return key.length > KEY_LENGTH_MAX || /\s/.test(key) ? '' : key
}

/**
 * Parses `Bearer KEY,KEY`, where each key may have the prefix `CODE.`. Returns an empty list if there is no bearer
 * header, and null if the list is malformed or too long.
 */
export function readBearerKeys(headers: IncomingHttpHeaders): readonly BearerKey[] | null {
  const list = bearerOf(headers)
  if (list === undefined) return []
  const keys = list.split(',').map(key => key.trim())
  if (keys.length > KEYS_PER_REQUEST_MAX || keys.some(key => key === '' || key.length > KEY_LENGTH_MAX)) return null
  // A seat token also contains a dot, but the id before it is longer than a class code.
  return keys.map(key => {
    const dotIndex = key.indexOf('.')
    const code = dotIndex < 0 ? null : parseClassCode(key.slice(0, dotIndex))
    return code === null ? { code, key } : { code, key: key.slice(dotIndex + 1) }
  })
}

/**
 * Returns the most privileged identity that any of the keys proves in an open or closed class. `wrongKeys` counts the
 * keys that match no user. Keys prefixed with another class's code are skipped, so that a user with several classes
 * does not appear to be guessing.
 */
export function identifyRequester(
  row: ClassRow,
  keys: readonly BearerKey[],
): { requester: Requester; wrongKeys: number } {
  const record = recordOf(row)
  let requester: Requester = { role: 'anyone' }
  let wrongKeys = 0
  for (const { code, key } of keys) {
    if (code !== null && code !== row.classId) continue
    const student = record === null ? null : findStudentByToken(record, key)
    const rank = findInstructorRank(record, row.instructorSecretHash, key)
    if (rank !== null)
      requester = {
        role: 'instructor',
        rank: requester.role === 'instructor' && requester.rank === 'primary' ? 'primary' : rank,
        coInstructorKey: rank === 'primary' ? deriveKeys(key).coInstructor : key,
      }
    else if (student === null) wrongKeys++
    else if (requester.role === 'anyone') requester = { role: 'student', id: student.id }
  }
  return { requester, wrongKeys }
}

/** Returns whether a request has the key of an instructor or student of this class. False if `row` is null. */
export const isClassMember = (row: ClassRow | null, headers: IncomingHttpHeaders): boolean =>
  row !== null && identifyRequester(row, readBearerKeys(headers) ?? []).requester.role !== 'anyone'
