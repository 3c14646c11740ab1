// Ensures that no two names in a class look alike. Only the server should import this module, because Unicode's table
// of confusables is 100 KB.

import unhomoglyph from 'unhomoglyph'
import { splitCharacters } from './sanitize-text.ts'
import { NAME_LENGTH_MAX } from './names.ts'

/** Returns the skeleton of a text (UTS #39, section 4), without repeated or hidden combining marks (section 5.4). */
const skeletonOf = (text: string): string =>
  unhomoglyph(text.replace(/\p{Default_Ignorable_Code_Point}/gu, ''))
    .normalize('NFKD')
    .replace(/(\p{M})\1+/gu, '$1')
    .replace(/([ijl])\u0307/gu, '$1')

/**
 * A long skeleton is cut to this many UTF-16 code units from its start and its end. One character can expand to 18, and
 * the end holds the number that makes a name distinct.
 */
const SKELETON_START_UNITS = 96
const SKELETON_END_UNITS = 32
/** Maximum number of names with cached skeletons. Beyond it, the least recently used is dropped. */
const CACHED_NAMES_MAX = 10_000

const shorten = (skeleton: string): string =>
  skeleton.length <= SKELETON_START_UNITS + SKELETON_END_UNITS
    ? skeleton
    : skeleton.slice(0, SKELETON_START_UNITS) + skeleton.slice(-SKELETON_END_UNITS)

/** Each new name is compared with the whole roster, and computing a skeleton is slow. */
const cachedSkeletons = new Map<string, readonly string[]>()

/** Returns two skeletons, because confusables depend on case: "Ian" resembles both "lan" and "ian". */
function skeletonsOf(name: string): readonly string[] {
  const skeletons = cachedSkeletons.get(name) ?? [
    shorten(skeletonOf(skeletonOf(name.normalize('NFD')).toLowerCase())),
    shorten(skeletonOf(name.normalize('NFKD').toLowerCase())),
  ]
  cachedSkeletons.delete(name)
  cachedSkeletons.set(name, skeletons)
  const [oldest] = cachedSkeletons.size > CACHED_NAMES_MAX ? cachedSkeletons.keys() : []
  if (oldest !== undefined) cachedSkeletons.delete(oldest)
  return skeletons
}

/** Returns the skeletons of `head + tail` from those of its parts. `tail` must begin with a space. */
function joinedSkeletonsOf(head: string, tail: string): readonly string[] {
  const tails = skeletonsOf(tail)
  return skeletonsOf(head).map((skeleton, index) => shorten(skeleton + (tails[index] ?? '')))
}

/**
 * Returns the sanitised `name`, or `name 2`, `name 3` and so on if it resembles a name in `taken`. The name is
 * truncated so that the suffix fits. The comparison ignores case but not accents.
 */
export function distinctName(name: string, taken: readonly string[]): string {
  const known = new Set(taken.flatMap(skeletonsOf))
  const isFree = (skeletons: readonly string[]): boolean => !skeletons.some(skeleton => known.has(skeleton))
  if (isFree(skeletonsOf(name))) return name
  const characters = splitCharacters(name)
  for (let n = 2; ; n++) {
    const tail = ` ${n}`
    const head = characters
      .slice(0, NAME_LENGTH_MAX - tail.length)
      .join('')
      .trimEnd()
    if (isFree(joinedSkeletonsOf(head, tail))) return head + tail
  }
}

/** Returns the people whose names equal or resemble the sanitised `name`, by the rules of `distinctName`. */
export function findLookAlikes<T extends { name: string }>(name: string, people: readonly T[]): T[] {
  const skeletons = skeletonsOf(name)
  return people.filter(person => skeletonsOf(person.name).some(skeleton => skeletons.includes(skeleton)))
}
