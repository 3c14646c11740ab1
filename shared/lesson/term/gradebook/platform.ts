import type { CsvCell } from '../../../export/csv-dialect.ts'

/** Indices of the columns that identify a person in a platform's export. */
interface Layout {
  /** The columns that are copied into the import file, in order and with their headings. */
  identity: readonly number[]
  /** The platform's identifiers. A row in which all are empty is skipped. */
  keys: readonly number[]
  /** The parts of the name, in display order. */
  name: readonly number[]
}

/** One person's row in a gradebook. `points` has an entry for each column, null if there is no grade. */
interface GradedPerson {
  identity: readonly string[]
  points: readonly (number | null)[]
}

export interface GradeColumn {
  title: string
  possible: number
}

/** A learning platform. Each has its own file and is registered in `roster.ts`. */
export interface LearningPlatform {
  /** Returns null if the table is not this platform's export. */
  detectLayout(headings: readonly string[], rows: readonly (readonly string[])[]): Layout | null
  /** Returns the rows of the import file. `headings` belongs to the identity columns. */
  rows(headings: readonly string[], columns: readonly GradeColumn[], people: readonly GradedPerson[]): CsvCell[][]
}

/** Returns the index of the first matching heading for each pattern that has one. */
export const findColumns = (headings: readonly string[], ...patterns: RegExp[]): number[] =>
  patterns.map(pattern => headings.findIndex(heading => pattern.test(heading))).filter(index => index >= 0)

/** Finds the columns for first and last name, or full name, by their English, Spanish or German headings. */
export const nameColumns = (headings: readonly string[]): number[] =>
  findColumns(
    headings,
    /^(first ?name|given name|full name|name|student|nombre|nombre completo|vorname|vollständiger name)$/i,
    /^(last ?name|surname|family name|apellidos?|apellido\(s\)|nachname)$/i,
  )
