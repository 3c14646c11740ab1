/** Plain JSON, the format of world state, facts and recordings. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined }

/** Returns a deep copy of plain JSON. Equivalent to a round trip through JSON text, but several times faster. */
export function cloneJson<T>(value: T): T {
  return cloneValue(value as Json | undefined) as T
}

function cloneValue(value: Json | undefined): Json | undefined {
  if (typeof value === 'number') return value === 0 ? 0 : value
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return (value as readonly Json[]).map(item => cloneValue(item) ?? null)
  const copy: { [key: string]: Json } = {}
  const source = value as { readonly [key: string]: Json | undefined }
  for (const key of Object.keys(source)) {
    const child = cloneValue(source[key])
    if (child === undefined) continue
    // Assigning to this key would change the copy's prototype.
    if (key === '__proto__')
      Object.defineProperty(copy, key, { value: child, writable: true, enumerable: true, configurable: true })
    else copy[key] = child
  }
  return copy
}

/** Returns whether two JSON values are deeply equal, ignoring the order of object keys. */
export function sameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item: Json, index) => sameJson(item, b[index] as Json))
  if (Array.isArray(b)) return false
  const left = a as { readonly [key: string]: Json | undefined }
  const right = b as { readonly [key: string]: Json | undefined }
  const keys = Object.keys(left)
  return (
    keys.length === Object.keys(right).length &&
    keys.every(key => Object.hasOwn(right, key) && sameJson(left[key], right[key]))
  )
}
