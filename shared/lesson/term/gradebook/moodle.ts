import type { LearningPlatform } from './platform.ts'

/** Moodle's marker for "no grade". In a new grade item, an empty cell would be read as a value. */
const NO_GRADE = { verbatim: '-' }

/**
 * Moodle's CSV grade import (docs.moodle.org/311/en/Grade_import, `grade/import/csv/classes/load_data.php`): one row of
 * headings, which the instructor maps by hand, and users identified by e-mail address, ID number or username. Any
 * other list of people is exported the same way.
 */
export const moodle: LearningPlatform = {
  identityColumns: (_, chosen) => chosen,
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => title)],
    ...people.map(({ identity, points }) => [...identity, ...points.map(value => value ?? NO_GRADE)]),
  ],
}
