import type { IncomingHttpHeaders } from 'node:http'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { KEYS_SHOWN_MAX } from '#shared/wire/share.ts'
import { rankOf, studentOf } from '../class/attendance/admission.ts'
import { recordOf } from '../class/record-store.ts'
import type { ClassRow } from '../store/types.ts'
import { readCode } from '#shared/classroom/class-code.ts'

/**
 * Who asks about a recording, by the keys that they show. `rank`: whether the key is the host's own, or the
 * co-instructor's.
 */
export type Asker = { role: 'instructor'; rank: 'host' | 'co' } | { role: 'student'; id: string } | { role: 'anyone' }

/** `code`: the class that the key is said to be of; null when nothing was said. */
export interface ShownKey {
  code: string | null
  key: string
}

const KEY_LENGTH_MAX = 200

/** What follows `Bearer` in our pages' own header, or else in `Authorization`; undefined for none or another scheme. */
const bearerOf = (headers: IncomingHttpHeaders): string | undefined =>
  /^Bearer (.*)$/.exec(String(headers[KEYS_HEADER] ?? headers.authorization ?? ''))?.[1]

/** The key of a request that shows one, as `Bearer KEY`; '' for anything else. */
export function onlyKeyShown(headers: IncomingHttpHeaders): string {
  const key = bearerOf(headers) ?? ''
  return key.length > KEY_LENGTH_MAX || /\s/.test(key) ? '' : key
}

/** The keys of a request, `Bearer KEY,KEY`; none for no header or another scheme, null for what is no such list. */
export function keysShown(headers: IncomingHttpHeaders): readonly ShownKey[] | null {
  const list = bearerOf(headers)
  if (list === undefined) return []
  const keys = list.split(',').map(key => key.trim())
  if (keys.length > KEYS_SHOWN_MAX || keys.some(key => key === '' || key.length > KEY_LENGTH_MAX)) return null
  // A seat's token has a point as well, behind an id that is longer than a code.
  return keys.map(key => {
    const point = key.indexOf('.')
    const code = point < 0 ? null : readCode(key.slice(0, point))
    return code === null ? { code, key } : { code, key: key.slice(point + 1) }
  })
}

/**
 * Who shows these keys at a class, open or closed: the most that any of them proves. `wrong`: how many of them are said
 * to be of this class, or of none, and fit nobody. A key of another class is not looked at: whoever has several classes
 * does not guess.
 */
export function whoShows(row: ClassRow, keys: readonly ShownKey[]): { asker: Asker; wrong: number } {
  const record = recordOf(row)
  let asker: Asker = { role: 'anyone' }
  let wrong = 0
  for (const { code, key } of keys) {
    if (code !== null && code !== row.classId) continue
    const student = record === null ? null : studentOf(record, key)
    const rank = rankOf(record, row.hostSecretHash, key)
    if (rank !== null)
      asker = { role: 'instructor', rank: asker.role === 'instructor' && asker.rank === 'host' ? 'host' : rank }
    else if (student === null) wrong++
    else if (asker.role === 'anyone') asker = { role: 'student', id: student.id }
  }
  return { asker, wrong }
}

/** Whether a request shows the key of an instructor or a student of this class; null is no class. */
export const isOfClass = (row: ClassRow | null, headers: IncomingHttpHeaders): boolean =>
  row !== null && whoShows(row, keysShown(headers) ?? []).asker.role !== 'anyone'
