import { findColumns, nameColumns } from './platform.ts'
import type { LearningPlatform } from './platform.ts'

/** Moodle's marker for "no grade". In a new grade item, an empty cell would be read as a value. */
const NO_GRADE = { verbatim: '-' }

/**
 * Moodle's CSV grade import (docs.moodle.org/311/en/Grade_import, `grade/import/csv/classes/load_data.php`): one row of
 * headings, which the instructor maps by hand, and users identified by e-mail address, ID number or username. Exports
 * are localised and begin with the name, so address columns are detected by their content. Any other list of names and
 * addresses is parsed the same way.
 */
export const moodle: LearningPlatform = {
  detectLayout(headings, rows) {
    const isEmailColumn = (index: number): boolean =>
      2 * rows.filter(row => /^[^\s@]+@[^\s@]+$/.test(row[index] ?? '')).length > rows.length
    const columns = headings.map((_, index) => index)
    const ids = findColumns(
      headings,
      /^(ID number|Número de ID|ID-Nummer)$/i,
      /^(Username|Nombre de usuario|Anmeldename)$/i,
    )
    const keys = [...new Set([...columns.filter(isEmailColumn), ...ids])]
    const named = nameColumns(headings)
    const name = named.length > 0 ? named : columns.filter(index => !keys.includes(index)).slice(0, 2)
    return keys.length === 0 || name.length === 0 ? null : { identity: [...name, ...keys], keys, name }
  },
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => title)],
    ...people.map(({ identity, points }) => [...identity, ...points.map(value => value ?? NO_GRADE)]),
  ],
}
