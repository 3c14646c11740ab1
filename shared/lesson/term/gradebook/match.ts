import type { Person } from './roster.ts'

/** Who of a platform's list is who in the class. A wrong match gives somebody another's grades, so a guess waits. */

/**
 * `same`: the only person of this whole name. `chosen`: by the lecturer; `person` null: nobody, on purpose. `guess`:
 * the only one whom the name fits, and in no file until it is chosen. `open`: it fits nobody, or several (`fitting`).
 */
export type Match =
  | { is: 'same' | 'guess'; person: Person }
  | { is: 'chosen'; person: Person | null }
  | { is: 'open'; fitting: readonly Person[] }

/** The lecturer's choices: a person's key by a student's id; '' for nobody. */
export type Choices = { readonly [student: string]: string }

/** Letters that no accent makes, as a keyboard without them writes them. */
const SPELLED: { readonly [letter: string]: string } = { ß: 'ss', ø: 'o', æ: 'a', ł: 'l', đ: 'd', ı: 'i' }

/** The words of a name without capitals, accents and signs. `Müller`, `Mueller` and `muller` are one word. */
function wordsOf(name: string): string[] {
  const plain = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replace(/[ßøæłđı]/g, letter => SPELLED[letter] ?? letter)
    .replace(/([aou])e/g, '$1')
  return plain.match(/[\p{L}\p{N}]+/gu) ?? []
}

/** Whether each typed word begins another word of the name, and one of them is a whole word: `Ana G` for Ana García. */
function fits(typed: readonly string[], name: readonly string[]): boolean {
  const left = [...name]
  for (const word of typed.toSorted((a, b) => b.length - a.length)) {
    const at = left.includes(word) ? left.indexOf(word) : left.findIndex(one => one.startsWith(word))
    if (at < 0) return false
    left.splice(at, 1)
  }
  return typed.some(word => name.includes(word))
}

/** A match for each student, by id. Two students may be one person, who joined twice. */
export function matchAll(
  students: readonly { id: string; name: string }[],
  people: readonly Person[],
  choices: Choices,
): Map<string, Match> {
  const listed = people.map(person => ({ person, words: wordsOf(person.name) }))
  const matchOf = (id: string, name: string): Match => {
    const chosen = choices[id] === '' ? null : people.find(({ key }) => key === choices[id])
    if (chosen !== undefined) return { is: 'chosen', person: chosen }
    const words = wordsOf(name)
    // The class numbers a name that it has already: `Ana 2`.
    const typed = words.filter(word => !/^\d+$/.test(word))
    const fitting = listed.filter(one => fits(typed, one.words) || (one.words.length > 1 && fits(one.words, typed)))
    const [only] = fitting
    if (only === undefined || fitting.length > 1) return { is: 'open', fitting: fitting.map(({ person }) => person) }
    const isSame = words.toSorted().join(' ') === only.words.toSorted().join(' ')
    return { is: isSame ? 'same' : 'guess', person: only.person }
  }
  return new Map(students.map(({ id, name }) => [id, matchOf(id, name)]))
}

/** Who gets a student's grades; null while nobody does. */
export const personOf = (match: Match | undefined): Person | null =>
  match?.is === 'same' || match?.is === 'chosen' ? match.person : null
