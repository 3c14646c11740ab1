import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { Json, SimMs } from '../../sim/model/types.ts'

/** Maximum length of a value quoted in a sentence, in characters. */
const TEXT_CHARS_MAX = 60
/** Maximum number of names listed in a sentence. */
const NAMES_MAX = 3

/** Formats a time with millisecond precision: `12.345 s`. */
export const formatSeconds = (ms: Json | SimMs | undefined): string => formatSecondsWithUnit(Number(ms), 'exact')

/** Returns a value as JSON, or null if that is too long for a sentence. */
export function shortJson(value: Json): string | null {
  const text = JSON.stringify(value)
  return text.length <= TEXT_CHARS_MAX ? text : null
}

/** Formats a value with a noun for its type: `command 4`, or `a long command`. */
export function formatWithNoun(noun: string, value: Json | undefined): string {
  const text = shortJson(value ?? null)
  return text === null ? `a long ${noun}` : `${noun} ${text}`
}

/** Returns the names in a violation's value, which the invariant stored as an array. */
export const parseNames = (value: Json | undefined): string[] => (Array.isArray(value) ? value.map(String) : [])

/** Formats a list of names, abbreviating a long one: `A, B, C and 2 more`. */
export const formatNames = (names: readonly string[]): string =>
  names.length <= NAMES_MAX
    ? formatList(names, 'and')
    : formatList([...names.slice(0, NAMES_MAX), `${names.length - NAMES_MAX} more`], 'and')

/**
 * Returns a client's display name. Clients are numbered from 0 in facts and from 1 in text. The name must match the
 * descriptions of facts, which appear next to the description of a violation.
 */
export const clientName = (client: number): string => `client ${client + 1}`
