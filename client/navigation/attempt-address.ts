// The URL at which an instructor opens the replay of a homework round that a student has handed in.

import { parseClassCode } from '#shared/classroom/class-code.ts'
import { itemKey, parseItemKey } from '#shared/wire/work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { findSavedClass } from '../storage/saved-classes.ts'
import { pathTo } from './paths.ts'

/** A submitted round. `ordinal` selects an earlier version, as in `EarlierVersion`, in place of the latest. */
export interface Attempt extends Pick<SubmittedPiece, 'student' | 'item'> {
  ordinal?: number | undefined
}

/** `code` is the class's. */
export type AttemptAddress = Attempt & { code: string }

/** Returns the URL of an attempt's replay. It has the instructor's key only if this browser has not saved it. */
export function attemptPath({ code, key }: { code: string; key: string }, { student, item, ordinal }: Attempt): string {
  const query = new URLSearchParams({ class: code, student, item: itemKey(item) })
  if (ordinal !== undefined) query.set('version', String(ordinal))
  return pathTo(`/replay?${query.toString()}${findSavedClass(code)?.secret === key ? '' : `#${code}.${key}`}`)
}

/** Parses the query of an `attemptPath`. Returns null for any other query. */
export function parseAttemptQuery(search: string): AttemptAddress | null {
  const query = new URLSearchParams(search)
  const code = parseClassCode(query.get('class') ?? '')
  const item = parseItemKey(query.get('item') ?? '')
  const student = query.get('student')
  const version = query.get('version')
  if (code === null || student === null || item?.kind !== 'round' || !/^\d{1,9}$/.test(version ?? '0')) return null
  return { code, student, item, ordinal: version === null ? undefined : Number(version) }
}
