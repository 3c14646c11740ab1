import type { Cell } from '../../../export/csv-dialect.ts'

/** Where a platform's list says who a row is, as numbers of columns. */
interface Layout {
  /** What goes back into the file for the platform, in this order, heading included. */
  identity: readonly number[]
  /** What the platform knows a person by. A row in which all of these are empty is nobody's. */
  keys: readonly number[]
  /** The parts of the name, as they are shown. */
  name: readonly number[]
}

/** One person's row of a gradebook. `points`: for each column; null where there is no grade. */
interface Graded {
  identity: readonly string[]
  points: readonly (number | null)[]
}

export interface GradeColumn {
  title: string
  possible: number
}

/** A learning platform: one file, and one line in `roster.ts`. */
export interface Platform {
  /** Null for a list that is not this platform's. */
  layoutOf(head: readonly string[], rows: readonly (readonly string[])[]): Layout | null
  /** The file that its gradebook imports. `head`: the headings of the identity. */
  rows(head: readonly string[], columns: readonly GradeColumn[], people: readonly Graded[]): Cell[][]
}

/** The first column that has such a heading, for each pattern that finds one. */
export const columnsLike = (head: readonly string[], ...patterns: RegExp[]): number[] =>
  patterns.map(pattern => head.findIndex(heading => pattern.test(heading))).filter(at => at >= 0)

/** The columns of first and last name, or of a whole name, by their headings in English, Spanish and German. */
export const nameColumns = (head: readonly string[]): number[] =>
  columnsLike(
    head,
    /^(first ?name|given name|full name|name|student|nombre|nombre completo|vorname|vollständiger name)$/i,
    /^(last ?name|surname|family name|apellidos?|apellido\(s\)|nachname)$/i,
  )
