import type { Json } from '../sim/model/json.ts'

/** Whether two values are the same JSON, whatever the order of an object's keys. */
export function sameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((one: Json, at) => sameJson(one, b[at] as Json))
  if (Array.isArray(b)) return false
  const left = a as { readonly [key: string]: Json | undefined }
  const right = b as { readonly [key: string]: Json | undefined }
  const keys = Object.keys(left)
  return (
    keys.length === Object.keys(right).length &&
    keys.every(key => Object.hasOwn(right, key) && sameJson(left[key], right[key]))
  )
}

const mix = (hash: number, word: number): number => {
  const once = Math.imul(hash ^ word, 0x9e3779b1)
  return once ^ (once >>> 15)
}

function hashText(hash: number, text: string): number {
  let now = mix(hash, text.length)
  for (let at = 0; at < text.length; at++) now = Math.imul(now ^ text.charCodeAt(at), 0x01000193)
  return mix(now, 0x5bd1e995)
}

/** A 32-bit integer, the same for values that `sameJson` calls the same. */
export function hashOf(value: Json | undefined): number {
  if (typeof value === 'number')
    return Number.isInteger(value) && Math.abs(value) < 0x7fffffff
      ? mix(0x2545f491, value)
      : hashText(0x2545f492, String(value))
  if (typeof value === 'string') return hashText(0x1b873593, value)
  if (value === null || value === undefined) return 0x3c6ef372
  if (typeof value === 'boolean') return value ? 0x6a09e667 : 0x510e527f
  if (Array.isArray(value)) return value.reduce((hash: number, one: Json) => mix(hash, hashOf(one)), 0x1f83d9ab)
  // Keys may come in any order.
  let sum = 0x7ed55d16
  for (const [key, one] of Object.entries(value as { readonly [key: string]: Json | undefined }))
    sum = (sum + mix(hashText(0x165667b1, key), hashOf(one))) | 0
  return sum
}

/** The only member of a value that JSON has no word for. */
export const EDN_MARK = '#edn'

/** A value that JSON has no word for, by its text in EDN, e.g. `:a`, `42.0` or `#{1 2}`. */
export const literal = (text: string): Json => ({ [EDN_MARK]: text })

export type Members = { readonly [name: string]: Json | undefined }

export const isObject = (value: Json | undefined): value is Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The text that `literal` was given; null for any other value. */
export function literalText(value: Json | undefined): string | null {
  if (!isObject(value)) return null
  const text = value[EDN_MARK]
  return typeof text === 'string' && Object.keys(value).length === 1 ? text : null
}

/** A value for a reader: as JSON, and a literal as its file wrote it, but for characters that move a cursor. */
export function valueText(value: Json | undefined): string {
  if (Array.isArray(value)) return `[${value.map(valueText).join(',')}]`
  if (!isObject(value)) return JSON.stringify(value ?? null)
  const members = Object.entries(value).map(([name, one]) => `${JSON.stringify(name)}:${valueText(one)}`)
  return literalText(value)?.replace(/\p{Cc}/gu, '?') ?? `{${members.join(',')}}`
}

/** A key for a `Map`: two values have the same one exactly when `sameJson` calls them the same. */
export function identityOf(value: Json | undefined): string | number {
  if (typeof value === 'number') return value
  if (Array.isArray(value)) return `[${value.map(identityOf).join(',')}]`
  if (!isObject(value)) return JSON.stringify(value ?? null)
  const members = Object.entries(value).map(([name, one]) => `${JSON.stringify(name)}:${identityOf(one)}`)
  return `{${members.sort().join(',')}}`
}

/** A total order of values, for sorting: numbers by size, and all others after them. */
export function compareJson(a: Json, b: Json): number {
  const left = identityOf(a)
  const right = identityOf(b)
  if (typeof left !== typeof right) return typeof left === 'number' ? -1 : 1
  return left < right ? -1 : left > right ? 1 : 0
}
