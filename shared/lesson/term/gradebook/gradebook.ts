// Learning platforms identify students by id, in columns that Netsplit does not store. The instructor supplies
// the platform's own export, and this module returns its identity columns unchanged, with grade columns added.

import { formatRow } from '../../../export/csv-dialect.ts'
import type { RosterEntry, WorkItem } from '../../../wire/work.ts'
import { pointsFor, pointsPossible } from '../points.ts'
import type { PointScale } from '../points.ts'
import type { StudentRow, TermTableData } from '../table.ts'
import type { GradeColumn } from './platform.ts'
import { platforms } from './roster.ts'
import type { Roster, RosterPerson } from './roster.ts'

export interface GradebookOptions {
  points: PointScale
  /**
   * Returns an item's column heading. It must be stable, because platforms match columns by heading on later imports.
   */
  titleOf: (item: WorkItem) => string
  /** The heading of a column that gives one point per round played. Null omits the column. */
  roundsTitle: string | null
}

interface Column extends GradeColumn {
  pointsOf: (row: StudentRow) => number | null
}

/** Removes punctuation: Brightspace rejects most of it in item names, and Canvas reads a trailing `(12)` as an id. */
const sanitizeTitle = (title: string): string =>
  title
    .replace(/[/"*<>+=|,;%()]/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

function columnsOf(
  { items, rounds, rows }: TermTableData,
  { points, titleOf, roundsTitle }: GradebookOptions,
): Column[] {
  const gradedColumns = items.flatMap((item, index): Column[] => {
    const pointsOf: Column['pointsOf'] = ({ pieces }) => pointsFor(pieces[index], points)
    const isGraded = rows.some(row => pointsOf(row) !== null)
    return isGraded ? [{ title: titleOf(item), possible: pointsPossible(points), pointsOf }] : []
  })
  // An unreadable recording counts as participation.
  const countRoundsPlayed: Column['pointsOf'] = ({ participations }) =>
    participations.filter(({ status }) => status !== 'absent').length
  const columns = [
    ...gradedColumns,
    ...(roundsTitle === null ? [] : [{ title: roundsTitle, possible: rounds.length, pointsOf: countRoundsPlayed }]),
  ]
  // Make headings unique: given two equal ones, Canvas reads the first column twice.
  const titles = columns.map(({ title }) => sanitizeTitle(title))
  return columns.map((column, index) => {
    const title = sanitizeTitle(column.title)
    const duplicates = titles.slice(0, index).filter(other => other === title).length
    return { ...column, title: duplicates === 0 ? title : `${title} #${duplicates + 1}` }
  })
}

/**
 * Returns the import file for a roster's platform, with a row for each matched person and a column for each graded
 * item. The format is independent of the locale: UTF-8 without a byte order mark, with commas and decimal points.
 */
export function gradebookCsv(
  term: TermTableData,
  roster: Roster,
  matches: ReadonlyMap<RosterPerson, RosterEntry>,
  options: GradebookOptions,
): string {
  const columns = columnsOf(term, options)
  const rows = new Map(term.rows.map(row => [row.id, row]))
  const people = roster.people.flatMap(person => {
    const row = rows.get(matches.get(person)?.id ?? '')
    return row === undefined
      ? []
      : [{ identity: person.identity, points: columns.map(({ pointsOf }) => pointsOf(row)) }]
  })
  return platforms[roster.platform]
    .rows(roster.headings, columns, people)
    .map(row => `${formatRow(row, { separator: ',', decimalMark: '.' })}\r\n`)
    .join('')
}
