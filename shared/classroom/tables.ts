// Table numbers, which neighbours enter in order to play in one cluster. `formClusters` does the seating.

import type { ClassRecord, Student } from './class-record.ts'

/** How long a table number is valid: longer than a lesson, but not until the next day, when people sit elsewhere. */
export const TABLE_LIFETIME_MS = 8 * 3_600_000

/** Returns the table numbers by student id. */
export const tablesOf = ({ students }: ClassRecord): Map<string, number> =>
  new Map(students.flatMap(({ id, table }) => (table === undefined ? [] : [[id, table.number]])))

/** Removes the table numbers of the students who match. Returns the same record if none of them has one. */
export function clearTables(record: ClassRecord, matches: (student: Student) => boolean): ClassRecord {
  if (!record.students.some(student => student.table !== undefined && matches(student))) return record
  const withoutTable = ({ table: _table, ...student }: Student): Student => student
  return { ...record, students: record.students.map(student => (matches(student) ? withoutTable(student) : student)) }
}

/** Removes the table numbers of earlier lessons. Returns the same record if there are none. `nowMs` is Unix ms. */
export const clearExpiredTables = (record: ClassRecord, nowMs: number): ClassRecord =>
  clearTables(record, ({ table }) => table !== undefined && nowMs - table.enteredAtMs >= TABLE_LIFETIME_MS)
