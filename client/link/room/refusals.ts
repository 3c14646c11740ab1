import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { texts } from '../../texts/common.ts'
import { translateServerText } from '../../texts/said.ts'

/** The reasons why a page cannot reconnect automatically. */
export type RefusalCause =
  | 'noClass'
  | 'replaced'
  | 'removed'
  | 'flood'
  | 'ended'
  | 'full'
  | 'seated'
  | 'badToken'
  | 'badSecret'
  | 'malformed'
export interface Refusal {
  by: RefusalCause
  text: string
}

/** The codes with which Colyseus and the server report a missing room. */
const NO_CLASS_CODES: readonly number[] = [404, 520, 521, 522, JOIN_ERROR_CODES.noClass]

const CAUSE_BY_CODE: { readonly [code: number]: RefusalCause } = {
  [CLOSE_CODES.replaced]: 'replaced',
  [CLOSE_CODES.removed]: 'removed',
  [CLOSE_CODES.flood]: 'flood',
  [CLOSE_CODES.ended]: 'ended',
  [JOIN_ERROR_CODES.replaced]: 'replaced',
  // An evicted student's token is no longer known, but the student may join again.
  [CLOSE_CODES.gaveWay]: 'badToken',
  [JOIN_ERROR_CODES.ended]: 'ended',
  [JOIN_ERROR_CODES.alreadySeated]: 'seated',
  [JOIN_ERROR_CODES.full]: 'full',
  [JOIN_ERROR_CODES.badToken]: 'badToken',
  [JOIN_ERROR_CODES.badSecret]: 'badSecret',
  [JOIN_ERROR_CODES.malformed]: 'malformed',
}

/** The page's own texts, so that a refusal reads the same whether it came from a join or a closed socket. */
const { noClass, replaced, removed, ended, badToken } = texts.link
const REFUSAL_TEXTS: { readonly [By in RefusalCause]?: string } = { noClass, replaced, removed, ended, badToken }

/**
 * Classifies a failed join or a closed connection. Returns a refusal, or null if a retry may help (no response, a
 * restart, rate limiting). `reason` is the server's text.
 */
export function classifyFailure(code: number | null, reason: string): Refusal | null {
  if (code === null) return null
  const by = NO_CLASS_CODES.includes(code) ? 'noClass' : CAUSE_BY_CODE[code]
  if (by === undefined) return null
  return { by, text: REFUSAL_TEXTS[by] ?? (reason === '' ? texts.link.refused : translateServerText(reason)) }
}
