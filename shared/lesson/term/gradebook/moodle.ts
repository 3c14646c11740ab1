import { columnsLike, nameColumns } from './platform.ts'
import type { Platform } from './platform.ts'

/** Moodle's own sign. In a new grade item nothing else means "no grade": an empty cell is taken as a value. */
const NO_GRADE = { verbatim: '-' }

/**
 * Moodle's CSV grade import (docs.moodle.org/311/en/Grade_import, `grade/import/csv/classes/load_data.php`): one row of
 * headings, which the lecturer maps by hand, and a user by e-mail address, ID number or username. Its exports are in
 * the lecturer's language and begin with the name, so addresses are found by what they look like. Any other list of
 * names and addresses is read so too.
 */
export const moodle: Platform = {
  layoutOf(head, rows) {
    const isMail = (at: number): boolean =>
      2 * rows.filter(row => /^[^\s@]+@[^\s@]+$/.test(row[at] ?? '')).length > rows.length
    const columns = head.map((_, at) => at)
    const ids = columnsLike(
      head,
      /^(ID number|Número de ID|ID-Nummer)$/i,
      /^(Username|Nombre de usuario|Anmeldename)$/i,
    )
    const keys = [...new Set([...columns.filter(isMail), ...ids])]
    const named = nameColumns(head)
    const name = named.length > 0 ? named : columns.filter(at => !keys.includes(at)).slice(0, 2)
    return keys.length === 0 || name.length === 0 ? null : { identity: [...name, ...keys], keys, name }
  },
  rows: (head, columns, people) => [
    [...head, ...columns.map(({ title }) => title)],
    ...people.map(({ identity, points }) => [...identity, ...points.map(one => one ?? NO_GRADE)]),
  ],
}
