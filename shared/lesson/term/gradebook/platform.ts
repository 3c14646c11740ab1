import type { CsvCell } from '../../../export/csv-dialect.ts'

/** Points, or null if there is no grade. */
export type GradeCell = number | 'excused' | null

/** One person's row in a gradebook. `cells` has an entry for each column. */
interface GradedPerson {
  identity: readonly string[]
  cells: readonly GradeCell[]
}

/** Only Canvas can import an excuse. Elsewhere excused work has no grade. */
const pointsOf = (cell: GradeCell): number | null => (cell === 'excused' ? null : cell)

export interface GradeColumn {
  title: string
  possible: number
}

/** A learning platform. Each is registered in `roster.ts`. */
export interface LearningPlatform {
  /**
   * Returns the columns that are copied into the import file, in order, or null if the headings are not from this
   * platform's export. `chosen` are the columns with names and identifiers.
   */
  identityColumns(headings: readonly string[], chosen: readonly number[]): readonly number[] | null
  /** Returns false for a row that the export has below its headings and that is not a person. */
  isPerson?(headings: readonly string[], row: readonly string[]): boolean
  /** Returns the rows of the import file. `headings` belongs to the identity columns. */
  rows(headings: readonly string[], columns: readonly GradeColumn[], people: readonly GradedPerson[]): CsvCell[][]
}

/**
 * Canvas's gradebook CSV, as its importer reads it (`lib/gradebook_importer.rb` of instructure/canvas-lms): the
 * export's columns from `Student` to `Section` in their order, a row `Points Possible`, an empty cell for no grade, and
 * `EX` for excused work. A heading that no assignment has becomes a new one.
 */
export const canvas: LearningPlatform = {
  identityColumns(headings) {
    const hasSplitName = headings[0] === 'LastName' && headings[1] === 'FirstName'
    const hasName = hasSplitName || headings[0]?.includes('Student') === true
    const section = headings.indexOf('Section')
    if (!hasName || section < 0 || headings[hasSplitName ? 2 : 1] !== 'ID') return null
    return Array.from({ length: section + 1 }, (_, index) => index)
  },
  isPerson(headings, row) {
    const cellOf = (heading: string): string => row[headings.indexOf(heading)] ?? ''
    // The test student's name depends on the language, but its login is always a SHA-1 hash.
    const isTestStudent = cellOf('SIS User ID') === '' && /^[\da-f]{40}$/.test(cellOf('SIS Login ID'))
    // The rows with points possible and the posting policy have no id.
    return cellOf('ID') !== '' && !isTestStudent
  },
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => title)],
    [
      ...headings.map((_, index) => (index === 0 ? 'Points Possible' : null)),
      ...columns.map(({ possible }) => possible),
    ],
    ...people.map(({ identity, cells }) => [...identity, ...cells.map(cell => (cell === 'excused' ? 'EX' : cell))]),
  ],
}

/** Moodle's marker for "no grade". In a new grade item, an empty cell would be read as a value. */
const NO_GRADE = { verbatim: '-' }

/** Moodle's own spellings of its identity columns, and the end of a heading in its grade export. */
const MOODLE_HEADING =
  /^(?:ID number|Email address|Número de ID|Dirección de correo|ID-Nummer|Adresse de courriel)$|\(Real\)$/

/**
 * Moodle's CSV grade import (docs.moodle.org/311/en/Grade_import, `grade/import/csv/classes/load_data.php`): one row of
 * headings, which the instructor maps by hand, and users identified by e-mail address, ID number or username.
 */
export const moodle: LearningPlatform = {
  identityColumns: (headings, chosen) => (headings.some(heading => MOODLE_HEADING.test(heading)) ? chosen : null),
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => title)],
    ...people.map(({ identity, cells }) => [...identity, ...cells.map(cell => pointsOf(cell) ?? NO_GRADE)]),
  ],
}

/** Any other list. Its file has Moodle's plain layout, because it may be from Moodle in another language. */
export const other: LearningPlatform = { ...moodle, identityColumns: (_, chosen) => chosen }

const END_OF_LINE_HEADING = 'End-of-Line Indicator'

/**
 * D2L Brightspace's grade import (community.d2l.com/brightspace/kb/articles/3538-importing-grades): `OrgDefinedId` or
 * `Username` and no name, a column `ITEM Points Grade` for each item, and `#` at the end of each row. The `#` before
 * an exported id goes back with it.
 */
export const brightspace: LearningPlatform = {
  identityColumns(headings) {
    const id = headings.findIndex(heading => /^Org ?Defined ?Id$/i.test(heading))
    const username = headings.findIndex(heading => /^Username$/i.test(heading))
    const isExport = id >= 0 || (username >= 0 && headings.includes(END_OF_LINE_HEADING))
    return isExport ? [id, username].filter(index => index >= 0) : null
  },
  rows: (headings, columns, people) => [
    [...headings, ...columns.map(({ title }) => `${title} Points Grade`), END_OF_LINE_HEADING],
    ...people.map(({ identity, cells }) => [...identity, ...cells.map(pointsOf), '#']),
  ],
}
