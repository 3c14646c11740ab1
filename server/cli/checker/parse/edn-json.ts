import type { Json } from '#shared/util/json.ts'
import { EDN_KEY, isObject, ednLiteral } from '#shared/consistency/json.ts'
import { sameJson } from '#shared/util/json.ts'
import { quoteInput } from './scanner.ts'

/**
 * A value in EDN, Clojure's data notation (github.com/edn-format/edn). Strings and safe integers are JavaScript
 * primitives. The kind `number` holds all other numbers: floats, ratios, decimals with `M`, and integers beyond 2^53.
 * `at` is the character offset at which the value begins.
 */
export type Edn =
  | null
  | boolean
  | string
  | number
  | { readonly kind: 'keyword' | 'symbol' | 'char' | 'number'; readonly text: string }
  | { readonly kind: 'list' | 'vector' | 'set'; readonly items: readonly Edn[]; readonly at: number }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [key: Edn, value: Edn])[]; readonly at: number }
  | { readonly kind: 'tagged'; readonly tag: string; readonly value: Edn; readonly at: number }

/** Formats a value as EDN. */
export function formatEdn(value: Edn): string {
  if (value === null) return 'nil'
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object') return String(value)
  switch (value.kind) {
    case 'keyword':
      return `:${value.text}`
    case 'char':
      return `\\${value.text}`
    case 'symbol':
    case 'number':
      return value.text
    case 'list':
      return `(${value.items.map(formatEdn).join(' ')})`
    case 'vector':
      return `[${value.items.map(formatEdn).join(' ')}]`
    case 'set':
      return `#{${value.items.map(formatEdn).join(' ')}}`
    case 'map':
      return `{${value.entries.map(([key, item]) => `${formatEdn(key)} ${formatEdn(item)}`).join(', ')}}`
    case 'tagged':
      return `#${value.tag} ${formatEdn(value.value)}`
  }
}

/** Formats a value for an error message. */
export const quoteEdn = (value: Edn | undefined): string =>
  value === undefined ? 'nothing' : quoteInput(formatEdn(value))

/** Strips a value's outer tags. Jepsen prints its records as tagged values. */
export const stripTags = (value: Edn): Edn =>
  typeof value === 'object' && value !== null && value.kind === 'tagged' ? stripTags(value.value) : value

/** Formats a value canonically: lists as vectors, sets and maps sorted, and floats normalised. */
function canonicalText(value: Edn): string {
  if (typeof value !== 'object' || value === null) return formatEdn(value)
  switch (value.kind) {
    case 'keyword':
    case 'symbol':
    case 'char':
      return formatEdn(value)
    case 'number': {
      const double = parseDouble(value.text)
      return double === null ? value.text.replace(/^\+/, '') : String(double).replace(/^-?\d+$/, '$&.0')
    }
    case 'list':
    case 'vector':
      return `[${value.items.map(canonicalText).join(' ')}]`
    case 'set':
      return `#{${value.items.map(canonicalText).sort().join(' ')}}`
    case 'map': {
      const entries = value.entries.map(entry => entry.map(canonicalText).join(' '))
      return `{${entries.sort().join(', ')}}`
    }
    case 'tagged':
      return `#${value.tag} ${canonicalText(value.value)}`
  }
}

/** Parses a float. Returns null for anything that is not a finite double: a ratio, a decimal or a big integer. */
const parseDouble = (text: string): number | null =>
  /[.eE]/.test(text) && Number.isFinite(Number(text)) ? Number(text) : null

/**
 * Converts EDN to JSON, preserving equality. Two results are equal only if the values are equal under Clojure's `=`.
 * The converse also holds, except for unreduced ratios and decimals with trailing zeros.
 *
 * Nil, booleans, strings, safe integers, non-integral floats and maps with string keys convert directly. Lists and
 * vectors become arrays. Everything else becomes an `ednLiteral`, such as `:a`, `#{1 2}` or `1.0` (which differs from
 * 1).
 */
export function ednToJson(value: Edn): Json {
  if (typeof value !== 'object' || value === null) return value
  if (value.kind === 'list' || value.kind === 'vector') return value.items.map(ednToJson)
  if (value.kind === 'map' && value.entries.every(([key]) => typeof key === 'string' && key !== EDN_KEY))
    return Object.fromEntries(
      value.entries
        .map(([key, item]) => [key as string, ednToJson(item)] as const)
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    )
  const double = value.kind === 'number' ? parseDouble(value.text) : null
  return double === null || Number.isInteger(double) ? ednLiteral(canonicalText(value)) : double
}

/** Like `ednToJson`, but also converts a top-level set to an array. For models whose state is a collection. */
export const ednToCollection = (value: Edn): Json =>
  typeof value === 'object' && value?.kind === 'set' ? value.items.map(ednToJson) : ednToJson(value)

/** Returns whether two values are equal after conversion by `ednToJson`. */
export const sameEdn = (a: Edn, b: Edn): boolean => sameJson(ednToJson(a), ednToJson(b))

/** Returns the name of a keyword, or null for any other value. */
export const keywordOf = (value: Edn | undefined): string | null =>
  typeof value === 'object' && value?.kind === 'keyword' ? value.text : null

/** Converts JSON to EDN. Every collection in the result gets the character offset `offset`. */
export function jsonToEdn(value: Json | undefined, offset: number): Edn {
  if (typeof value !== 'object' || value === null) return value ?? null
  if (!isObject(value)) return { kind: 'vector', items: value.map(item => jsonToEdn(item, offset)), at: offset }
  return {
    kind: 'map',
    entries: Object.entries(value).map(([name, item]) => [name, jsonToEdn(item, offset)]),
    at: offset,
  }
}
