import type { Json } from '../../sim/model/json.ts'
import { EDN_MARK, isObject, literal, sameJson } from '../json.ts'

/**
 * A value in EDN, Clojure's data notation (github.com/edn-format/edn). Strings and safe integers are JavaScript
 * primitives. The kind `number` holds all other numbers: floats, ratios, decimals with `M`, and integers beyond 2^53.
 * `offset` is the character offset at which the value begins.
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
export function ednText(value: Edn): string {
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
      return `(${value.items.map(ednText).join(' ')})`
    case 'vector':
      return `[${value.items.map(ednText).join(' ')}]`
    case 'set':
      return `#{${value.items.map(ednText).join(' ')}}`
    case 'map':
      return `{${value.entries.map(([key, one]) => `${ednText(key)} ${ednText(one)}`).join(', ')}}`
    case 'tagged':
      return `#${value.tag} ${ednText(value.value)}`
  }
}

/** Strips a value's outer tags. Jepsen prints its records as tagged values. */
export const untagged = (value: Edn): Edn =>
  typeof value === 'object' && value !== null && value.kind === 'tagged' ? untagged(value.value) : value

/** Formats a value canonically: lists as vectors, sets and maps sorted, and floats normalised. */
function canonicalText(value: Edn): string {
  if (typeof value !== 'object' || value === null) return ednText(value)
  switch (value.kind) {
    case 'keyword':
    case 'symbol':
    case 'char':
      return ednText(value)
    case 'number': {
      const double = doubleOf(value.text)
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
const doubleOf = (text: string): number | null =>
  /[.eE]/.test(text) && Number.isFinite(Number(text)) ? Number(text) : null

/**
 * Converts EDN to JSON, preserving equality. Two results are equal only if the values are equal under Clojure's `=`.
 * The converse also holds, except for unreduced ratios and decimals with trailing zeros.
 *
 * Nil, booleans, strings, safe integers, non-integral floats and maps with string keys convert directly. Lists and
 * vectors become arrays. Everything else becomes a `literal`, such as `:a`, `#{1 2}` or `1.0` (which differs from 1).
 */
export function ednJson(value: Edn): Json {
  if (typeof value !== 'object' || value === null) return value
  if (value.kind === 'list' || value.kind === 'vector') return value.items.map(ednJson)
  if (value.kind === 'map' && value.entries.every(([key]) => typeof key === 'string' && key !== EDN_MARK))
    return Object.fromEntries(
      value.entries.map(([key, one]) => [key as string, ednJson(one)] as const).sort(([a], [b]) => (a < b ? -1 : 1)),
    )
  const double = value.kind === 'number' ? doubleOf(value.text) : null
  return double === null || Number.isInteger(double) ? literal(canonicalText(value)) : double
}

/** Like `ednToJson`, but also converts a top-level set to an array. For models whose state is a collection. */
export const ednElements = (value: Edn): Json =>
  typeof value === 'object' && value?.kind === 'set' ? value.items.map(ednJson) : ednJson(value)

/** Returns whether two values are equal after conversion by `ednToJson`. */
export const sameEdn = (a: Edn, b: Edn): boolean => sameJson(ednJson(a), ednJson(b))

/** Returns the name of a keyword, or null for any other value. */
export const keywordOf = (value: Edn | undefined): string | null =>
  typeof value === 'object' && value?.kind === 'keyword' ? value.text : null

/** Converts JSON to EDN. Every collection in the result gets the character offset `offset`. */
export function jsonEdn(value: Json | undefined, at: number): Edn {
  if (typeof value !== 'object' || value === null) return value ?? null
  if (!isObject(value)) return { kind: 'vector', items: value.map(one => jsonEdn(one, at)), at }
  return { kind: 'map', entries: Object.entries(value).map(([name, one]) => [name, jsonEdn(one, at)]), at }
}
