import type { IdleSeat } from '#shared/wire/messages.ts'
import { texts } from '#text/instructor-view'
import type { LobbySeat } from '../../../room/lobby-view.ts'

/** Maximum number of names in one list of students. The rest are counted. */
const NAMES_MAX = 4

/** Lists students by name, as in "Ana, Ben, Chen, Dara and 12 more". */
export function formatNames(students: readonly { name: string }[]): string {
  const names = students.slice(0, NAMES_MAX).map(({ name }) => name)
  return texts.attention.names({ names, more: students.length - names.length })
}

/** Says where the students of these seats sit, as in "Tables 3 and 9". Empty if none has entered a table number. */
export function formatTables(seats: readonly LobbySeat[]): string {
  const tables = [...new Set(seats.flatMap(({ table }) => table?.number ?? []))].toSorted((a, b) => a - b)
  return tables.length === 0 ? '' : texts.clusters.tables({ count: tables.length, tables: tables.map(String) })
}

/** Describes what is waiting at an idle student's node, and for how long. */
export const describeIdleSeat = ({ idleMs, messages, requests }: IdleSeat): string =>
  texts.attention.idleFor({ idleMs, messages, requests })
