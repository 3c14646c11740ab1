import type { Json } from '../../sim/model/json.ts'
import { EDN_MARK, isObject, literal, sameJson } from '../json.ts'

/**
 * A value of EDN, the notation of Clojure's data (github.com/edn-format/edn). Texts are strings and whole numbers that
 * a double holds exactly are numbers; `number` is any other: a fraction, a ratio, a decimal with `M`, a whole number
 * beyond 2^53. `at`: at which character it begins.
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

/** A value as EDN writes it, for sentences. */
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

/** A value without its tags: Jepsen prints its records with theirs. */
export const untagged = (value: Edn): Edn =>
  typeof value === 'object' && value !== null && value.kind === 'tagged' ? untagged(value.value) : value

/** One way to write each value: lists as vectors, sets and maps sorted, doubles by their values. */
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

/** Null for a number that is no finite double: a ratio, a decimal, a long whole number. */
const doubleOf = (text: string): number | null =>
  /[.eE]/.test(text) && Number.isFinite(Number(text)) ? Number(text) : null

/**
 * A value of EDN as JSON. Two become the same only when Clojure's `=` calls them equal, and the other way round but for
 * ratios that are not reduced and decimals with more zeros. Nil, booleans, texts, whole numbers up to 2^53, fractions
 * and maps of texts are themselves; lists and vectors are arrays. All others are a `literal`, e.g. `:a`, `#{1 2}` and
 * `1.0`, which is not 1.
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

/** The same, but a set is an array too: for models whose states are collections. */
export const ednElements = (value: Edn): Json =>
  typeof value === 'object' && value?.kind === 'set' ? value.items.map(ednJson) : ednJson(value)

/** Whether two values are equal, as `ednJson` tells. */
export const sameEdn = (a: Edn, b: Edn): boolean => sameJson(ednJson(a), ednJson(b))

/** The name of a keyword; null for any other value. */
export const keywordOf = (value: Edn | undefined): string | null =>
  typeof value === 'object' && value?.kind === 'keyword' ? value.text : null

/** A value of JSON as EDN. `at`: the character at which it is said to begin. */
export function jsonEdn(value: Json | undefined, at: number): Edn {
  if (typeof value !== 'object' || value === null) return value ?? null
  if (!isObject(value)) return { kind: 'vector', items: value.map(one => jsonEdn(one, at)), at }
  return { kind: 'map', entries: Object.entries(value).map(([name, one]) => [name, jsonEdn(one, at)]), at }
}
