// Matches the students of a class to the people of a list. Only a list key makes a match. Anybody can type any name, so
// a name gives at most a suggestion, which takes effect when the instructor confirms it.

import { isListed } from '../../../classroom/seats.ts'
import { hasPersonalLink } from '../../../classroom/tokens.ts'
import { groupBy, groupByEach } from '../../../util/group-by.ts'
import type { RosterEntry } from '../../../wire/work.ts'
import { compareNames, NAME_FITS, searchTermsOf, toComparable } from './name-fit.ts'
import type { NameFit } from './name-fit.ts'
import { normalizeKey } from './roster.ts'
import type { RosterPerson } from './roster.ts'

interface Named {
  name: string
  reversedName?: string
}

/** One competitor is enough to warn, and anybody can add hundreds. */
export const COMPETITORS_MAX = 4

/** The people who a student may be. */
export interface Suggestion<Person> {
  student: RosterEntry
  /** The people who fit best. Those who fit less well are left out. */
  candidates: readonly Person[]
  /** `claim`: the student said that they are this person. Null if there are no candidates. */
  fit: NameFit | 'claim' | null
  /** The first few other students who are a candidate and have work or use their link, or who fit a candidate too. */
  competitors: readonly RosterEntry[]
  /** Present if confirming signs the student's browser in as the candidate, who has no personal link. */
  signsIn?: true
}

/** Returns the person to preselect: the only candidate, if no other student fits them. */
export const preselectedOf = <Person>({ candidates, competitors }: Suggestion<Person>): Person | undefined =>
  candidates.length === 1 && competitors.length === 0 ? candidates[0] : undefined

const isExact = (fit: Suggestion<unknown>['fit']): boolean => fit === 'written' || fit === 'rearranged'

/** Tests whether a suggestion may be confirmed together with others, without a look at it alone. */
export const isClear = (suggestion: Suggestion<unknown>): boolean =>
  preselectedOf(suggestion) !== undefined &&
  suggestion.signsIn !== true &&
  (suggestion.fit === 'claim' || isExact(suggestion.fit))

/** Returns a function that finds the people whose names fit a name best. */
function createNameSearch<Person extends Named>(
  people: readonly Person[],
): (name: string) => { candidates: Person[]; fit: NameFit | null } {
  const listed = people.map((person, index) => ({ person, index, comparable: toComparable(person) }))
  const byTerm = groupByEach(listed, ({ comparable }) => searchTermsOf(comparable))
  return name => {
    const typed = toComparable({ name })
    const related = new Set([...searchTermsOf(typed)].flatMap(term => byTerm.get(term) ?? []))
    const byFit = groupBy(related, ({ comparable }) => compareNames(typed, comparable))
    const fit = NAME_FITS.find(candidate => byFit.has(candidate)) ?? null
    const best = fit === null ? [] : (byFit.get(fit) ?? [])
    return { fit, candidates: best.toSorted((a, b) => a.index - b.index).map(({ person }) => person) }
  }
}

function withCompetitors<Person>(
  suggestions: readonly Omit<Suggestion<Person>, 'competitors'>[],
  holderOf: (person: Person) => RosterEntry | undefined,
  activeIds: ReadonlySet<string>,
): Suggestion<Person>[] {
  const isActive = ({ id, isLinkUsed }: RosterEntry): boolean => isLinkUsed === true || activeIds.has(id)
  const byCandidate = groupByEach(suggestions, ({ candidates }) => candidates)
  function* competitorsOf({ student, candidates }: Pick<Suggestion<Person>, 'student' | 'candidates'>) {
    for (const person of candidates) {
      const holder = holderOf(person)
      if (holder !== undefined && isActive(holder)) yield holder
    }
    for (const person of candidates)
      for (const other of byCandidate.get(person) ?? []) if (other.student !== student) yield other.student
  }
  return suggestions.map(own => {
    const competitors = new Set<RosterEntry>()
    for (const competitor of competitorsOf(own)) if (competitors.add(competitor).size === COMPETITORS_MAX) break
    return { ...own, competitors: [...competitors] }
  })
}

/** A number this short may be a row number, or an id of another system, and so belong to somebody else. */
const WEAK_KEY = /^[1-9]\d{0,3}$/

/**
 * Returns the student of each person whose row holds that student's list key, in any identifying column. If two records
 * have keys of one person, the first with work gets the match. `activeIds` are the students who have work.
 */
export function matchByKey(
  students: readonly RosterEntry[],
  people: readonly RosterPerson[],
  activeIds: ReadonlySet<string> = new Set(),
): Map<RosterPerson, RosterEntry> {
  const verified = students.filter(isListed)
  const searchPeople = createNameSearch(people)
  const searchVerified = createNameSearch(verified)
  const byKey = groupByEach(people, person => new Set([...person.identifiers, normalizeKey(person.key)]))
  const findPeople = ({ name, listKey = '' }: RosterEntry): RosterPerson[] => {
    const key = normalizeKey(listKey)
    const holders = byKey.get(key) ?? []
    if (holders.length === 1 && !WEAK_KEY.test(key)) return holders
    const { candidates, fit } = searchPeople(name)
    if (holders.length > 0) return holders.filter(person => fit !== 'partial' && candidates.includes(person))
    // The class list had only names. The instructor wrote this one, so it is a key if it is unique on both sides.
    const isNameKey = key === normalizeKey(name) && isExact(fit) && searchVerified(name).candidates.length === 1
    return isNameKey ? candidates : []
  }
  const matches = new Map<RosterPerson, RosterEntry>()
  for (const student of verified.toSorted((a, b) => Number(activeIds.has(b.id)) - Number(activeIds.has(a.id)))) {
    const [person, ...others] = findPeople(student)
    if (person !== undefined && others.length === 0 && !matches.has(person)) matches.set(person, student)
  }
  return matches
}

/**
 * Matches a class to a gradebook. `suggestions` has an entry for each student without a match, except verified students
 * who have no work and so nothing to export.
 */
export function matchStudents(
  students: readonly RosterEntry[],
  people: readonly RosterPerson[],
  activeIds: ReadonlySet<string>,
): { matches: Map<RosterPerson, RosterEntry>; suggestions: Suggestion<RosterPerson>[] } {
  const matches = matchByKey(students, people, activeIds)
  const matched = new Set(matches.values())
  const search = createNameSearch(people)
  const suggestions = withCompetitors(
    students
      .filter(student => !matched.has(student) && (!isListed(student) || activeIds.has(student.id)))
      .map(student => ({ student, ...search(student.name) })),
    person => matches.get(person),
    activeIds,
  )
  return { matches, suggestions }
}

/** Suggests, for unverified students, the record that they claim or else the verified students whose names fit. */
export function suggestMerges(
  students: readonly RosterEntry[],
  activeIds: ReadonlySet<string>,
): Suggestion<RosterEntry>[] {
  const search = createNameSearch(students.filter(isListed))
  const byId = new Map(students.map(student => [student.id, student]))
  const suggestions = students
    .filter(student => !isListed(student))
    .map((student): Omit<Suggestion<RosterEntry>, 'competitors'> => {
      const claimed = byId.get(student.claims ?? '')
      if (claimed === undefined) return { student, ...search(student.name) }
      return { student, candidates: [claimed], fit: 'claim', ...(!hasPersonalLink(claimed) && { signsIn: true }) }
    })
    .filter(({ fit }) => fit !== null)
  return withCompetitors(suggestions, person => person, activeIds)
}
