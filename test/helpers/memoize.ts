// Lets the tests of one file share an expensive value, without computing it while Vitest collects them.
import { closeLater } from './cleanup.ts'

/** Bounds the memory of the soak, whose searches pass thousands of seeds. */
const ENTRIES_MAX = 64

/**
 * Returns a function that calls `compute` once for each list of arguments, which must be JSON. The values are released
 * after the test file, because its worker goes on to other files.
 */
export function memoize<Args extends unknown[], Value>(compute: (...args: Args) => Value): (...args: Args) => Value {
  const entries = new Map<string, { value: Value }>()
  closeLater(() => entries.clear())
  return (...args) => {
    const key = JSON.stringify(args)
    const entry = entries.get(key) ?? { value: compute(...args) }
    if (entries.size < ENTRIES_MAX) entries.set(key, entry)
    return entry.value
  }
}

/** Freezes a value and everything in it, so that a test or the code under test throws if it changes a shared value. */
export function deepFreeze<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  Object.freeze(value)
  for (const part of Object.values(value)) deepFreeze(part)
  return value
}
