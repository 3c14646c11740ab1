import { KEYS_SHOWN_MAX } from '../../shared/wire/share.ts'
import { rankOf, studentOf } from '../class/attendance/admission.ts'
import { recordOf } from '../class/record-store.ts'
import type { ClassRow } from '../store/types.ts'
import { readCode } from '../../shared/classroom/class-code.ts'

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

/**
 * The keys in an Authorization header, `Bearer KEY,KEY`; none for no header or another scheme, null for what is no such
 * list.
 */
export function keysShown(authorization: string | undefined): readonly ShownKey[] | null {
  const list = /^Bearer (.*)$/.exec(authorization ?? '')?.[1]
  if (list === undefined) return []
  const keys = list.split(',').map(key => key.trim())
  if (keys.length > KEYS_SHOWN_MAX || keys.some(key => key === '' || key.length > KEY_LENGTH_MAX)) return null
  // A seat's token has a point as well, behind an id that is longer than a code.
  return keys.map(key => {
    const point = key.indexOf('.'),
      code = point < 0 ? null : readCode(key.slice(0, point))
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
  let asker: Asker = { role: 'anyone' },
    wrong = 0
  for (const { code, key } of keys) {
    if (code !== null && code !== row.classId) continue
    const student = record === null ? null : studentOf(record, key),
      rank = rankOf(record, row.hostSecretHash, key)
    if (rank !== null)
      asker = { role: 'instructor', rank: asker.role === 'instructor' && asker.rank === 'host' ? 'host' : rank }
    else if (student === null) wrong++
    else if (asker.role === 'anyone') asker = { role: 'student', id: student.id }
  }
  return { asker, wrong }
}

/** Whether an Authorization header has the key of an instructor or a student of this class; null is no class. */
export const isOfClass = (row: ClassRow | null, authorization: string | undefined): boolean =>
  row !== null && whoShows(row, keysShown(authorization) ?? []).asker.role !== 'anyone'
