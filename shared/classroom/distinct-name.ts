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

/** Returns two skeletons, because confusables depend on case: "Ian" resembles both "lan" and "ian". */
const skeletonsOf = (name: string): string[] => [
  skeletonOf(skeletonOf(name.normalize('NFD')).toLowerCase()),
  skeletonOf(name.normalize('NFKD').toLowerCase()),
]

/**
 * Returns the sanitised `name`, or `name 2`, `name 3` and so on if it resembles a name in `taken`. The name is
 * truncated so that the suffix fits. The comparison ignores case but not accents.
 */
export function distinctName(name: string, taken: readonly string[]): string {
  const known = new Set(taken.flatMap(skeletonsOf))
  const characters = splitCharacters(name)
  let distinct = name
  for (let n = 2; skeletonsOf(distinct).some(skeleton => known.has(skeleton)); n++) {
    const tail = ` ${n}`
    const head = characters.slice(0, NAME_LENGTH_MAX - tail.length)
    distinct = head.join('').trimEnd() + tail
  }
  return distinct
}

/** Returns the people whose names equal or resemble the sanitised `name`, by the rules of `distinctName`. */
export function findLookAlikes<T extends { name: string }>(name: string, people: readonly T[]): T[] {
  const skeletons = skeletonsOf(name)
  return people.filter(person => skeletonsOf(person.name).some(skeleton => skeletons.includes(skeleton)))
}
