// Matches the students of a class to the people on a learning platform's roster. A wrong match would give someone
// another student's grades, so guesses need confirmation.

import type { RosterPerson } from './roster.ts'

/**
 * `same`: the only person with this full name. `chosen`: picked by the instructor, where a null `person` deliberately
 * means nobody. `guess`: the only plausible person, not exported until confirmed. `open`: there are no `candidates`, or
 * several.
 */
export type RosterMatch =
  | { is: 'same' | 'guess'; person: RosterPerson }
  | { is: 'chosen'; person: RosterPerson | null }
  | { is: 'open'; candidates: readonly RosterPerson[] }

/** The instructor's choices: a person's key by student id, or '' for nobody. */
export type ManualMatches = { readonly [student: string]: string }

/** ASCII spellings of letters that Unicode does not decompose. */
const TRANSLITERATIONS: { readonly [char: string]: string } = { ß: 'ss', ø: 'o', æ: 'a', ł: 'l', đ: 'd', ı: 'i' }

/**
 * Splits a name into lower-case tokens without accents or punctuation. `Müller`, `Mueller` and `muller` give the same
 * token.
 */
function tokenizeName(name: string): string[] {
  const plain = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, '')
    .replace(/[ßøæłđı]/g, char => TRANSLITERATIONS[char] ?? char)
    .replace(/([aou])e/g, '$1')
  return plain.match(/[\p{L}\p{N}]+/gu) ?? []
}

/**
 * Returns true if each typed token is a prefix of a different token of the name, and at least one is complete, as in
 * `Ana G` for Ana García.
 */
function isAbbreviationOf(typed: readonly string[], name: readonly string[]): boolean {
  const remaining = [...name]
  for (const token of typed.toSorted((a, b) => b.length - a.length)) {
    const index = remaining.includes(token)
      ? remaining.indexOf(token)
      : remaining.findIndex(item => item.startsWith(token))
    if (index < 0) return false
    remaining.splice(index, 1)
  }
  return typed.some(token => name.includes(token))
}

/** Returns a match for each student id. Two students may match one person who joined twice. */
export function matchStudents(
  students: readonly { id: string; name: string }[],
  people: readonly RosterPerson[],
  choices: ManualMatches,
): Map<string, RosterMatch> {
  const tokenized = people.map(person => ({ person, tokens: tokenizeName(person.name) }))
  const matchOf = (id: string, name: string): RosterMatch => {
    const chosen = choices[id] === '' ? null : people.find(({ key }) => key === choices[id])
    if (chosen !== undefined) return { is: 'chosen', person: chosen }
    const tokens = tokenizeName(name)
    // Ignore the suffix that distinguishes duplicate names, as in `Ana 2`.
    const typed = tokens.filter(token => !/^\d+$/.test(token))
    const candidates = tokenized.filter(
      item => isAbbreviationOf(typed, item.tokens) || (item.tokens.length > 1 && isAbbreviationOf(item.tokens, typed)),
    )
    const [only] = candidates
    if (only === undefined || candidates.length > 1)
      return { is: 'open', candidates: candidates.map(({ person }) => person) }
    const isSame = tokens.toSorted().join(' ') === only.tokens.toSorted().join(' ')
    return { is: isSame ? 'same' : 'guess', person: only.person }
  }
  return new Map(students.map(({ id, name }) => [id, matchOf(id, name)]))
}

/** Returns the person who receives a student's grades, or null if there is no confirmed match. */
export const personOf = (match: RosterMatch | undefined): RosterPerson | null =>
  match?.is === 'same' || match?.is === 'chosen' ? match.person : null
