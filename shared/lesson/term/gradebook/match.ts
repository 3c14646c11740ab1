// Matches the students of a class to the people of a list, for the class list and for the gradebook. Only an id makes a
// match. Anybody can type any name, and two people can have one, so a name gives at most a suggestion, which takes
// effect when the instructor confirms it.

import { hasRecordIn, toPeople } from '../../../classroom/confirmed-names.ts'
import { limitListIds, listIdsOf, normalizeKey } from '../../../classroom/list-ids.ts'
import type { ListId } from '../../../classroom/list-ids.ts'
import { isListed } from '../../../classroom/seats.ts'
import { hasPersonalLink } from '../../../classroom/tokens.ts'
import { groupBy, groupByEach } from '../../../util/group-by.ts'
import type { ListedPerson, RosterEntry } from '../../../wire/work.ts'
import { compareNames, NAME_FITS, searchTermsOf, toComparable } from './name-fit.ts'
import type { NameFit } from './name-fit.ts'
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
  /** `claim`: the student said that they are this person. `id`: they share an id. Null if there are no candidates. */
  fit: NameFit | 'claim' | 'id' | null
  /**
   * The first few other students who are a candidate and have work or use their link, who are confirmed as a candidate,
   * or who fit a candidate too.
   */
  competitors: readonly RosterEntry[]
  /** Present if confirming signs the student's browser in as the candidate, who has no personal link. */
  signsIn?: true
  /** Present if the student and a candidate have different ids of one kind, as two namesakes would. */
  hasOtherId?: true
}

/** Returns the person to preselect: the only candidate, if no other student fits them. */
export const preselectedOf = <Person>({ candidates, competitors }: Suggestion<Person>): Person | undefined =>
  candidates.length === 1 && competitors.length === 0 ? candidates[0] : undefined

const isExact = (fit: Suggestion<unknown>['fit']): boolean => fit === 'written' || fit === 'rearranged'

/** Tests whether a suggestion may be confirmed together with others, without a look at it alone. */
export const isClear = (suggestion: Suggestion<unknown>): boolean =>
  preselectedOf(suggestion) !== undefined &&
  suggestion.signsIn !== true &&
  suggestion.hasOtherId !== true &&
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
  students: readonly RosterEntry[],
  holderOf: (person: Person) => RosterEntry | undefined,
  activeIds: ReadonlySet<string>,
): Suggestion<Person>[] {
  const isActive = ({ id, isLinkUsed }: RosterEntry): boolean => isLinkUsed === true || activeIds.has(id)
  const byCandidate = groupByEach(suggestions, ({ candidates }) => candidates)
  const confirmedNames = groupBy(students, ({ confirmedAs }) => confirmedAs)
  function* competitorsOf({ student, candidates }: Pick<Suggestion<Person>, 'student' | 'candidates'>) {
    for (const person of candidates) {
      const holder = holderOf(person)
      if (holder !== undefined) yield* isActive(holder) ? [holder] : (confirmedNames.get(holder.id) ?? [])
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

const NUMBER = /^\d+$/
/** A number this short may be a row number, and so belong to somebody else in the next list. */
const SHORT_NUMBER = /^[1-9]\d{0,3}$/

/** Returns an id without the leading zeros that a spreadsheet may have removed. */
const unpadded = ({ value }: ListId): string => (NUMBER.test(value) ? value.replace(/^0+/, '') : value)

/** Tests whether the two have ids of one kind, and none of them in common. */
const haveOtherIds = (student: RosterEntry, { ids }: RosterPerson): boolean =>
  [...groupBy(listIdsOf(student), ({ kind }) => kind)].some(([kind, own]) => {
    const theirs = ids.filter(id => id.kind === kind).map(unpadded)
    return kind !== 'name' && kind !== 'unknown' && theirs.length > 0 && !own.some(id => theirs.includes(unpadded(id)))
  })

/** Tests whether a row has only an address or a username in place of a name. */
const isNameless = ({ name, ids }: RosterPerson): boolean =>
  ids.some(({ kind, value }) => kind !== 'name' && value === normalizeKey(name))

const fitOf = ({ name }: RosterEntry, person: RosterPerson): NameFit | null =>
  compareNames(toComparable({ name }), toComparable(person))

/** An id that a student and a person both have: `own` is the student's, and `theirs` the person's. */
interface SharedId {
  person: RosterPerson
  own: ListId
  theirs: ListId
}

const mayBeSameKind = ({ own, theirs }: SharedId): boolean =>
  own.kind === theirs.kind || own.kind === 'unknown' || theirs.kind === 'unknown'

/**
 * Tests whether a shared id proves that the student is the person. Different systems give the same number to different
 * people, so the name must agree unless the id is known to come from the same system.
 */
function isProof(student: RosterEntry, shared: SharedId): boolean {
  const { person, own, theirs } = shared
  if (own.value.includes('@')) return true
  const fit = fitOf(student, person)
  if ([own, theirs].some(({ value }) => SHORT_NUMBER.test(value))) return fit !== null && fit !== 'partial'
  if (fit !== null) return true
  if (!mayBeSameKind(shared) || haveOtherIds(student, person)) return false
  return (own.kind === theirs.kind && own.kind !== 'unknown') || !NUMBER.test(own.value) || isNameless(person)
}

/** Returns a function that finds the ids that a student shares with any of the people. */
function createIdSearch(people: readonly RosterPerson[]): (student: RosterEntry) => SharedId[] {
  const rows = people.flatMap(person => person.ids.map(theirs => ({ person, theirs })))
  const byValue = groupBy(rows, ({ theirs }) => unpadded(theirs))
  return student => listIdsOf(student).flatMap(own => (byValue.get(unpadded(own)) ?? []).map(row => ({ ...row, own })))
}

const peopleOf = (shared: readonly SharedId[]): RosterPerson[] => [...new Set(shared.map(({ person }) => person))]

/** Returns a function that finds the people who a student of `listed` is proved to be. Several are a conflict. */
function createProofSearch(
  listed: readonly RosterEntry[],
  people: readonly RosterPerson[],
): (student: RosterEntry) => RosterPerson[] {
  const searchIds = createIdSearch(people)
  const searchPeople = createNameSearch(people)
  const searchListed = createNameSearch(listed)
  return student => {
    const proved = peopleOf(searchIds(student).filter(shared => isProof(student, shared)))
    const fitting = proved.filter(person => isExact(fitOf(student, person)))
    if (proved.length > 0) return fitting.length > 0 ? fitting : proved
    // The class list had only names. The instructor wrote this one, so it is an id if it is unique on both sides.
    if (listIdsOf(student).some(({ value }) => value !== normalizeKey(student.name))) return []
    const { candidates, fit } = searchPeople(student.name)
    return isExact(fit) && searchListed(student.name).candidates.length === 1 ? candidates : []
  }
}

/** How a class relates to a list. A person in neither `matches` nor `open` has no student. */
export interface Matching {
  /** The student on the class list who each person is. */
  matches: Map<RosterPerson, RosterEntry>
  /** The students who the instructor must confirm. */
  suggestions: Suggestion<RosterPerson>[]
  /** The people whose results are unknown, even if they have a match: an unconfirmed student with work may be them. */
  open: Set<RosterPerson>
}

/**
 * Matches a class to a list. `activeIds` are the students who have played or handed in work, under any of their names.
 * If two students are the same person, the first active one gets the match. Each student without a match gets a
 * suggestion, except one on the class list who fits nobody and has nothing to export.
 */
export function matchStudents(
  students: readonly RosterEntry[],
  people: readonly RosterPerson[],
  activeIds: ReadonlySet<string> = new Set(),
): Matching {
  const isActive = ({ id }: RosterEntry): boolean => activeIds.has(id)
  const listed = students.filter(isListed)
  const searchProofs = createProofSearch(listed, people)
  const matches = new Map<RosterPerson, RosterEntry>()
  for (const student of listed.toSorted((a, b) => Number(isActive(b)) - Number(isActive(a)))) {
    const [person, ...others] = searchProofs(student)
    if (person !== undefined && others.length === 0 && !matches.has(person)) matches.set(person, student)
  }
  const personById = new Map([...matches].map(([person, { id }]) => [id, person]))
  const unmatched = people.filter(person => !matches.has(person))
  const searchAll = createNameSearch(people)
  const searchUnmatched = createNameSearch(unmatched)
  const searchUnmatchedIds = createIdSearch(unmatched)

  function suggestForListed(student: RosterEntry): Pick<Suggestion<RosterPerson>, 'candidates' | 'fit'> {
    const proved = searchProofs(student).filter(person => isActive(student) || !matches.has(person))
    if (proved.length > 0) return { candidates: proved, fit: 'id' }
    const byName = searchUnmatched(student.name)
    if (byName.fit !== null) return byName
    const byId = peopleOf(searchUnmatchedIds(student).filter(mayBeSameKind))
    if (byId.length > 0) return { candidates: byId, fit: 'id' }
    // The person may be on the class list twice, with the work under the record that has no match.
    const { candidates, fit } = searchAll(student.name)
    const doubles = candidates.filter(person => isActive(student) && !haveOtherIds(student, person))
    return { candidates: doubles, fit: doubles.length === 0 ? null : fit }
  }

  const ofListed = listed
    .filter(({ id }) => !personById.has(id))
    .map(student => ({ student, ...suggestForListed(student) }))
    .filter(({ student, fit }) => fit !== null || isActive(student))
    .map(own =>
      own.candidates.some(person => haveOtherIds(own.student, person)) ? { ...own, hasOtherId: true as const } : own,
    )
  const claimedIdOf = createClaimLookup(students)
  const ofTyped = students.filter(isUnconfirmed).map((student): Omit<Suggestion<RosterPerson>, 'competitors'> => {
    const claimed = personById.get(claimedIdOf(student))
    return claimed === undefined
      ? { student, ...searchAll(student.name) }
      : { student, candidates: [claimed], fit: 'claim' }
  })
  const holderOf = (person: RosterPerson) => matches.get(person)
  // The class list is settled first, so a typed name does not compete with it, but has to wait for it.
  const suggestions = [
    ...withCompetitors(ofListed, students, holderOf, activeIds),
    ...withCompetitors([...ofListed, ...ofTyped], students, holderOf, activeIds).slice(ofListed.length),
  ]
  const open = new Set(suggestions.flatMap(({ student, candidates }) => (isActive(student) ? candidates : [])))
  return { matches, suggestions, open }
}

/**
 * Returns the rows that put people on the class list. `studentOf` gives the student who a person is, if any. That
 * student keeps their key, and so their link. A new person whose key is taken by somebody else gets a numbered one.
 */
export function toListedPeople(
  students: readonly RosterEntry[],
  people: readonly RosterPerson[],
  studentOf: (person: RosterPerson) => RosterEntry | undefined,
): ListedPerson[] {
  const takenKeys = new Set(students.map(({ listKey = '' }) => normalizeKey(listKey)))
  return people.map(person => {
    const ids = limitListIds(person.ids)
    const student = studentOf(person)
    if (student?.listKey !== undefined) {
      const keepsName = isNameless(person) || fitOf(student, person) === 'written'
      return { key: student.listKey, name: keepsName ? student.name : person.name, ids }
    }
    let { key } = person
    for (let n = 2; takenKeys.has(normalizeKey(key)); n++) key = `${person.key} #${n}`
    takenKeys.add(normalizeKey(key))
    return { key, name: person.name, ids }
  })
}

const isUnconfirmed = (student: RosterEntry): boolean => !isListed(student) && student.confirmedAs === undefined

/** Returns a function that gives the id of the student who another one says they are, or '' if there is none. */
function createClaimLookup(students: readonly RosterEntry[]): (student: RosterEntry) => string {
  const personIds = new Map(students.map(({ id, confirmedAs }) => [id, confirmedAs ?? id]))
  return ({ claims = '' }) => personIds.get(claims) ?? ''
}

/**
 * Suggests, for unconfirmed typed names, the student who they claim to be, or else those on the class list whose names
 * fit. `authorIds` are the records that have handed in work.
 */
export function suggestMerges(
  students: readonly RosterEntry[],
  authorIds: ReadonlySet<string>,
): Suggestion<RosterEntry>[] {
  const search = createNameSearch(students.filter(isListed))
  const byId = new Map(students.map(student => [student.id, student]))
  const claimedIdOf = createClaimLookup(students)
  const suggestions = students
    .filter(isUnconfirmed)
    .map((student): Omit<Suggestion<RosterEntry>, 'competitors'> => {
      const claimed = byId.get(claimedIdOf(student))
      if (claimed === undefined) return { student, ...search(student.name) }
      return { student, candidates: [claimed], fit: 'claim', ...(!hasPersonalLink(claimed) && { signsIn: true }) }
    })
    .filter(({ fit }) => fit !== null)
  const active = toPeople(students).filter(person => hasRecordIn(person, authorIds))
  return withCompetitors(suggestions, students, person => person, new Set(active.map(({ id }) => id)))
}
