// HTTP requests of the pages that have not joined a room yet. Do not import the Colyseus SDK here: the join page must
// stay small.

import type { ClassSummary, CreatedClass } from '#shared/wire/messages.ts'
import { fetchClassJson, fetchJson } from './http.ts'
import { loadItem, storeItem } from '../storage/safe-storage.ts'
import { loadSeat } from '../storage/seats.ts'
import { texts } from '#text/common'
import { PHASES } from '#shared/classroom/phase.ts'

const timeoutMs = 10_000
const KEY_STORAGE_NAME = 'netsplit-open-class-key'

/** The server opens classes only with a key, and the key was missing or wrong. */
export class OpenClassKeyError extends Error {}

/** The server was reached, but has had too many requests. */
export class RateLimitError extends Error {}

/**
 * Creates a class, whose join page asks for real names if `realNames` is set. `typedKey` is the server's key for
 * opening classes, which is remembered once it has worked. Throws an error whose message can be shown to the user.
 */
export async function createClass(title: string, realNames: boolean, typedKey?: string): Promise<CreatedClass> {
  const key = typedKey ?? loadItem(KEY_STORAGE_NAME) ?? ''
  const result = await fetchJson<CreatedClass>('/api/classes', {
    method: 'POST',
    body: { title, realNames, key },
    timeoutMs,
  })
  if (!result.ok) throw new (result.needsKey === true ? OpenClassKeyError : Error)(result.reason)
  if (typeof result.value.secret !== 'string') throw new Error(texts.link.noAnswerTry)
  if (key !== '') storeItem(KEY_STORAGE_NAME, key)
  return result.value
}

/**
 * Returns a class's summary, or null if it does not exist. Other failures throw an error that can be shown to the user.
 */
export async function fetchClassSummary(code: string): Promise<ClassSummary | null> {
  const result = await fetchClassJson<ClassSummary>({ code, key: loadSeat(code)?.token ?? '' }, '')
  if (!result.ok && result.isRateLimited) throw new RateLimitError(result.reason)
  if (!result.ok && !result.isNotFound) throw new Error(result.reason)
  if (result.ok && !PHASES.includes(result.value.phase)) throw new Error(texts.link.noAnswerTry)
  return result.ok ? result.value : null
}
