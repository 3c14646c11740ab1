import type { Person } from './roster.ts'

/**
 * Matches the students of a class to the people on a platform's roster. A wrong match would give someone another
 * student's grades, so guesses need confirmation.
 */

/**
 * `same`: the only person with this full name. `chosen`: picked by the instructor, where a null `person` deliberately
 * means nobody. `guess`: the only plausible person, not exported until confirmed. `open`: there are no `candidates`, or
 * several.
 */
export type Match =
  | { is: 'same' | 'guess'; person: Person }
  | { is: 'chosen'; person: Person | null }
  | { is: 'open'; fitting: readonly Person[] }

/** The instructor's choices: a person's key by student id, or '' for nobody. */
export type Choices = { readonly [student: string]: string }

/** ASCII spellings of letters that Unicode does not decompose. */
const SPELLED: { readonly [char: string]: string } = { ß: 'ss', ø: 'o', æ: 'a', ł: 'l', đ: 'd', ı: 'i' }

/**
 * Splits a name into lower-case tokens without accents or punctuation. `Müller`, `Mueller` and `muller` give the same
 * token.
 */
function tokenizeName(name: string): string[] {
  const plain = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replace(/[ßøæłđı]/g, char => SPELLED[char] ?? char)
    .replace(/([aou])e/g, '$1')
  return plain.match(/[\p{L}\p{N}]+/gu) ?? []
}

/**
 * Returns true if each typed token is a prefix of a different token of the name, and at least one is complete, as in
 * `Ana G` for Ana García.
 */
function fits(typed: readonly string[], name: readonly string[]): boolean {
  const left = [...name]
  for (const word of typed.toSorted((a, b) => b.length - a.length)) {
    const at = left.includes(word) ? left.indexOf(word) : left.findIndex(one => one.startsWith(word))
    if (at < 0) return false
    left.splice(at, 1)
  }
  return typed.some(word => name.includes(word))
}

/** Returns a match for each student id. Two students may match one person who joined twice. */
export function matchAll(
  students: readonly { id: string; name: string }[],
  people: readonly Person[],
  choices: Choices,
): Map<string, Match> {
  const listed = people.map(person => ({ person, tokens: tokenizeName(person.name) }))
  const matchOf = (id: string, name: string): Match => {
    const chosen = choices[id] === '' ? null : people.find(({ key }) => key === choices[id])
    if (chosen !== undefined) return { is: 'chosen', person: chosen }
    const tokens = tokenizeName(name)
    // Ignore the suffix that distinguishes duplicate names, as in `Ana 2`.
    const typed = tokens.filter(word => !/^\d+$/.test(word))
    const fitting = listed.filter(one => fits(typed, one.tokens) || (one.tokens.length > 1 && fits(one.tokens, typed)))
    const [only] = fitting
    if (only === undefined || fitting.length > 1) return { is: 'open', fitting: fitting.map(({ person }) => person) }
    const isSame = tokens.toSorted().join(' ') === only.tokens.toSorted().join(' ')
    return { is: isSame ? 'same' : 'guess', person: only.person }
  }
  return new Map(students.map(({ id, name }) => [id, matchOf(id, name)]))
}

/** Returns the person who receives a student's grades, or null if there is no confirmed match. */
export const personOf = (match: Match | undefined): Person | null =>
  match?.is === 'same' || match?.is === 'chosen' ? match.person : null
