/**
 * An object's version: a number, or a list that is compared lexicographically. The initial version must be the lowest,
 * such as 0 or the empty list.
 */
export type ObjectVersion = number | readonly (number | string)[]

/**
 * A completed operation of a session: a read of a version, or a write that created one. `session` is the client's
 * number, from 0.
 *
 * A session has one pending operation at a time, so its order is the order of its replies. Failed and unanswered
 * operations produce no step: a write with an unknown outcome may or may not be visible later. If the store is reset,
 * for example after a change of settings, `key` must distinguish the old object from the new one (`x of epoch 2`).
 * Otherwise the first read of the new object would appear stale.
 */
export interface SessionStep {
  session: number
  key: string
  kind: 'read' | 'wrote'
  version: ObjectVersion
}

/**
 * Returns a negative number if `a` is older than `b`, 0 if they are equal, and otherwise a positive number. Numbers
 * sort before strings, strings are compared by code unit, and a list is newer than its prefixes.
 */
export function compareVersions(a: ObjectVersion, b: ObjectVersion): number {
  const left = typeof a === 'number' ? [a] : a
  const right = typeof b === 'number' ? [b] : b
  for (let index = 0; index < left.length && index < right.length; index++) {
    const leftPart = left[index]!
    const rightPart = right[index]!
    if (leftPart === rightPart) continue
    if (typeof leftPart !== typeof rightPart) return typeof leftPart === 'number' ? -1 : 1
    return leftPart < rightPart ? -1 : 1
  }
  return left.length - right.length
}

type CounterAndId = readonly [counter: number, id: string]

/** Returns the letter that orders a version among those with the same counter, or nothing if there is no other. */
export function tieLetter([counter, id]: CounterAndId, versions: readonly CounterAndId[]): string {
  const tied = new Set([id, ...versions.filter(other => other[0] === counter).map(other => other[1])])
  const position = [...tied].filter(other => compareVersions([counter, id], [counter, other]) > 0).length
  return tied.size > 1 ? 'abcdefghijklmnopqrstuvwxyz'.charAt(position) : ''
}
