import { normalizeKey } from '#shared/lesson/term/gradebook/roster.ts'
import type { RosterPerson } from '#shared/lesson/term/gradebook/roster.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { RosterEntry } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import type { ApiResult } from '../../../link/api/http.ts'
import { addToClassList, fetchClassWork, mergeStudents } from '../../../link/api/work.ts'
import type { Pairing } from '../../../components/roster/suggestion-table.tsx'

/** Returns a function that finds the student who has a person's key on the class list, if any. */
export function createKeyLookup(students: readonly RosterEntry[]): (person: RosterPerson) => RosterEntry | undefined {
  const byKey = groupBy(students, ({ listKey }) => listKey && normalizeKey(listKey))
  return ({ key }) => byKey.get(normalizeKey(key))?.[0]
}

/**
 * Stores on the server that students are these people of a gradebook: it adds each person to the class list, unless
 * `matches` has a record for them, and merges the student into that record. Safe to repeat after a failure.
 */
export async function confirmPeople(
  access: ClassAccess,
  pairings: readonly Pairing<RosterPerson>[],
  matches: ReadonlyMap<RosterPerson, RosterEntry>,
): Promise<ApiResult<unknown>> {
  const unlisted = pairings.flatMap(({ person }) =>
    matches.has(person) ? [] : [{ key: person.key, name: person.name }],
  )
  if (unlisted.length > 0) {
    const added = await addToClassList(access, unlisted)
    if (!added.ok) return added
  }
  const work = await fetchClassWork(access)
  if (!work.ok) return work
  const { students } = work.value
  const findKeyHolder = createKeyLookup(students)
  const ids = new Set(students.map(({ id }) => id))
  const merges = pairings.flatMap(({ student, person }) => {
    const into = matches.get(person) ?? findKeyHolder(person)
    const isDone = into?.id === student.id || !ids.has(student.id)
    return into === undefined || isDone ? [] : [{ from: student.id, into: into.id }]
  })
  return merges.length === 0 ? work : mergeStudents(access, merges)
}
