// Writes Extensible Data Notation that Clojure's `clojure.edn/read-string` can read.

import type { Json } from '../util/json.ts'
import { terminalSafeJson } from './format.ts'

/** Names that every EDN reader accepts as keywords. */
const KEYWORD = /^[a-z][a-z0-9_-]*$/i

/** Formats a name as `:name`, or as a string if it is not a safe keyword. */
export const ednKeyword = (name: string): string => (KEYWORD.test(name) ? `:${name}` : terminalSafeJson(name))

/** Formats a map with keyword keys, omitting undefined values. The values must already be EDN text. */
export function ednMap(fields: { readonly [name: string]: string | undefined }): string {
  const pairs = Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : [`${ednKeyword(name)} ${value}`],
  )
  return `{${pairs.join(', ')}}`
}

/**
 * Formats JSON as EDN. Null becomes `nil` and arrays become vectors. Object keys remain strings, because they are data.
 * A JSON string is already a valid EDN string.
 */
export function toEdn(value: Json | undefined): string {
  if (value === null || value === undefined) return 'nil'
  if (typeof value === 'string') return terminalSafeJson(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map((item: Json) => toEdn(item)).join(' ')}]`
  return `{${Object.entries(value as { readonly [key: string]: Json | undefined })
    .map(([key, item]) => `${terminalSafeJson(key)} ${toEdn(item)}`)
    .join(', ')}}`
}

/** Formats an object whose top-level field names become keywords. Nested values are formatted by `toEdn`. */
export function ednFields(fields: object): string {
  return ednMap(Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, toEdn(value as Json)])))
}
