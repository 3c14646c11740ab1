/** Plain JSON, the format of world state, facts and recordings. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined }
type JsonObject = { readonly [key: string]: Json | undefined }

/** Returns a deep copy of plain JSON. Equivalent to a round trip through JSON text, but several times faster. */
export function cloneJson<T>(value: T): T {
  return cloneValue(value as Json | undefined) as T
}

function cloneValue(value: Json | undefined): Json | undefined {
  if (typeof value === 'number') return value === 0 ? 0 : value
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return (value as readonly Json[]).map(item => cloneValue(item) ?? null)
  const copy: { [key: string]: Json } = {}
  const source = value as JsonObject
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

/**
 * Like `cloneJson`, but reuses every unchanged part of the copy `earlier`, or `earlier` itself if nothing has changed.
 * A diff of the two copies can then skip those parts by identity. Neither copy may be mutated afterwards.
 */
export function cloneChanges<T>(value: T, earlier: T | undefined): T {
  if (typeof value !== 'object' || value === null || typeof earlier !== 'object' || earlier === null)
    return cloneJson(value)
  if (Array.isArray(value) !== Array.isArray(earlier)) return cloneJson(value)
  return (
    Array.isArray(value)
      ? cloneChangedItems(value as Json[], earlier as Json[])
      : cloneChangedFields(value as JsonObject, earlier as JsonObject)
  ) as T
}

function cloneChangedItems(list: readonly Json[], earlier: readonly Json[]): readonly Json[] {
  let copy = list.length === earlier.length ? null : list.slice()
  for (let index = 0; index < list.length; index++) {
    const item = cloneChanges(list[index], earlier[index]) ?? null
    if (item !== earlier[index]) copy ??= earlier.slice()
    if (copy !== null) copy[index] = item
  }
  return copy ?? earlier
}

function cloneChangedFields(object: JsonObject, earlier: JsonObject): JsonObject {
  const keys = Object.keys(object)
  const earlierKeys = Object.keys(earlier)
  // The order counts, because code that iterates over the copy must see what it would see in the original.
  const hasSameKeys = keys.length === earlierKeys.length && keys.every((key, index) => key === earlierKeys[index])
  let copy = hasSameKeys ? null : { ...object }
  for (const key of keys) {
    const before = hasSameKeys || Object.hasOwn(earlier, key) ? earlier[key] : undefined
    const field = cloneChanges(object[key], before)
    if (field !== before) copy ??= { ...earlier }
    if (copy === null) continue
    if (field === undefined) delete copy[key]
    else copy[key] = field
  }
  return copy ?? earlier
}

/** Returns whether two values are deeply equal as JSON, ignoring the order of object keys and undefined fields. */
export function sameJson(left: unknown, right: unknown): boolean {
  if (left === right) return true
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false
  if (Array.isArray(left) || Array.isArray(right)) {
    if (!Array.isArray(left) || !Array.isArray(right) || left.length !== right.length) return false
    for (let index = 0; index < left.length; index++) if (!sameJson(left[index], right[index])) return false
    return true
  }
  // Counting the keys of `right` is faster than looking each one up in `left`.
  let surplus = 0
  for (const key in left) {
    const value = (left as JsonObject)[key]
    if (value === undefined) continue
    if (!Object.hasOwn(right, key) || !sameJson(value, (right as JsonObject)[key])) return false
    surplus++
  }
  for (const key in right) if ((right as JsonObject)[key] !== undefined) surplus--
  return surplus === 0
}
