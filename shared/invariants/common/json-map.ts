/** A string-keyed map that is plain JSON. */
export type JsonMap<V> = { [name: string]: V }

/**
 * Returns the value for `name`, or undefined. Ignores inherited properties, because keys come from facts and an
 * operation may be named `constructor`.
 */
export const getEntry = <V>(table: JsonMap<V>, name: string): V | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined

/**
 * Sets the value for `name` and returns it. Safe for the key `__proto__`, where an assignment would change the
 * prototype.
 */
export function setEntry<V>(table: JsonMap<V>, name: string, value: V): V {
  if (name === '__proto__')
    Object.defineProperty(table, name, { value, writable: true, enumerable: true, configurable: true })
  else table[name] = value
  return value
}

/** Returns the value for `name`, creating it with `create` if it is missing. */
export function getOrCreate<V>(table: JsonMap<V>, name: string, create: () => NoInfer<V>): V {
  const existing = getEntry(table, name)
  return existing ?? setEntry(table, name, create())
}
