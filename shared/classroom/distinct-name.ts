import unhomoglyph from 'unhomoglyph'
import { charactersOf } from './legible.ts'
import { NAME_LENGTH_MAX } from './names.ts'

/** No two names of a class look alike. For the server alone: Unicode's table of confusables has 100 KB. */

/** What a text looks like: the skeleton of UTS #39, section 4, without the marks that hide in others (section 5.4). */
const skeletonOf = (text: string): string =>
  unhomoglyph(text.replace(/\p{Default_Ignorable_Code_Point}/gu, ''))
    .normalize('NFKD')
    .replace(/(\p{M})\1+/gu, '$1')
    .replace(/([ijl])\u0307/gu, '$1')

/** Two skeletons, since a capital has other doubles than its small letter: "Ian" is like "lan", and like "ian". */
const looksOf = (name: string): string[] => [
  skeletonOf(skeletonOf(name.normalize('NFD')).toLowerCase()),
  skeletonOf(name.normalize('NFKD').toLowerCase()),
]

/**
 * A clean `name`, or `name 2`, `name 3`, ... if it looks like one that is taken; shortened so that it still fits.
 * Capitals make no difference, accents do.
 */
export function distinctName(name: string, taken: readonly string[]): string {
  const known = new Set(taken.flatMap(looksOf))
  const characters = charactersOf(name)
  let distinct = name
  for (let n = 2; looksOf(distinct).some(look => known.has(look)); n++) {
    const tail = ` ${n}`
    const head = characters.slice(0, NAME_LENGTH_MAX - tail.length)
    distinct = head.join('').trimEnd() + tail
  }
  return distinct
}
