/**
 * A version of an object: a number, or parts of which the first that differ decide. What was there before any write is
 * the least, e.g. 0 or the empty list.
 */
export type Version = number | readonly (number | string)[]

/**
 * A session was answered: it read a version of an object, or its write made one. `session` is named as in a sentence,
 * e.g. `customer 3`. A session waits for one answer at a time, so its order is that of its answers; what was not
 * answered, or failed, shows nothing: a write that may have happened may be read or missed later. Where the store
 * begins anew with empty objects, such as after a change of its settings, `key` has to tell the old from the new, e.g.
 * `x of epoch 2`; else the first read of the new one would seem to go back.
 */
export interface SessionStep {
  session: string
  key: string
  kind: 'read' | 'wrote'
  version: Version
}

/**
 * Less than 0 if `a` is older than `b`, 0 if they are the same. Numbers are older than texts, texts are compared by
 * their code units, and a list is newer than its beginning.
 */
export function compareVersions(a: Version, b: Version): number {
  const left = typeof a === 'number' ? [a] : a
  const right = typeof b === 'number' ? [b] : b
  for (let at = 0; at < left.length && at < right.length; at++) {
    const one = left[at]!
    const other = right[at]!
    if (one === other) continue
    if (typeof one !== typeof other) return typeof one === 'number' ? -1 : 1
    return one < other ? -1 : 1
  }
  return left.length - right.length
}
