import type { CsvCell } from '../../../export/csv-dialect.ts'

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
