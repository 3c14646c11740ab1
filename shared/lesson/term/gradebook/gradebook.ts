// Learning platforms identify students by id, in columns that Netsplit does not store. The instructor supplies
// the platform's own export, and this module returns its identity columns unchanged, with grade columns added.

import { formatRow } from '../../../export/csv-dialect.ts'
import type { WorkItem } from '../../../wire/work.ts'
import { summarizeStudent } from '../table.ts'
import type { StudentRow, TermTableData } from '../table.ts'
import type { Matching } from './match.ts'
import type { GradeCell, GradeColumn } from './platform.ts'
import { platforms } from './roster.ts'
import type { Roster, RosterPerson } from './roster.ts'

export interface GradebookOptions {
  /**
   * Returns an item's column heading. It must be stable, because platforms match columns by heading on later imports.
   */
  titleOf: (item: WorkItem) => string
  /** The heading of a column that gives one point per round attended. Null omits the column. */
  attendanceTitle: string | null
}

interface Column extends GradeColumn {
  cellOf: (row: StudentRow) => GradeCell
}

/** Removes punctuation: Brightspace rejects most of it in item names, and Canvas reads a trailing `(12)` as an id. */
const sanitizeTitle = (title: string): string =>
  title
    .replace(/[/"*<>+=|,;%()]/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

function columnsOf(term: TermTableData, { titleOf, attendanceTitle }: GradebookOptions): Column[] {
  const columns = term.items.flatMap((item, index): Column[] => {
    const cellOf: Column['cellOf'] = ({ results }) =>
      results[index]?.status === 'excused' ? 'excused' : (results[index]?.points ?? null)
    const hasPoints = term.rows.some(row => typeof cellOf(row) === 'number')
    return hasPoints ? [{ title: titleOf(item), possible: term.itemPointsMax, cellOf }] : []
  })
  if (attendanceTitle !== null)
    columns.push({
      title: attendanceTitle,
      possible: term.rounds.length,
      cellOf: row => summarizeStudent(row, term).attendance,
    })
  // Make headings unique: given two equal ones, Canvas reads the first column twice.
  const titles = columns.map(({ title }) => sanitizeTitle(title))
  return columns.map((column, index) => {
    const title = sanitizeTitle(column.title)
    const duplicates = titles.slice(0, index).filter(other => other === title).length
    return { ...column, title: duplicates === 0 ? title : `${title} #${duplicates + 1}` }
  })
}

/** A person of a roster, and their row of the term table. */
export interface GradebookEntry {
  person: RosterPerson
  row: StudentRow
}

/**
 * Pairs the matched people of a roster with their rows. `withheld` are those whose results may be under a name that is
 * not confirmed yet. They get no row in the file, because any number in it could be false.
 */
export function selectEntries(
  term: TermTableData,
  { people }: Roster,
  { matches, open }: Pick<Matching, 'matches' | 'open'>,
): Record<'included' | 'withheld', GradebookEntry[]> {
  const rows = new Map(term.rows.map(row => [row.id, row]))
  const entries = people.flatMap(person => {
    const row = rows.get(matches.get(person)?.id ?? '')
    return row === undefined ? [] : { person, row }
  })
  const isOpen = ({ person, row }: GradebookEntry): boolean => row.hasOpenMatch || open.has(person)
  return { included: entries.filter(entry => !isOpen(entry)), withheld: entries.filter(isOpen) }
}

/**
 * Returns the import file for a roster's platform, with a row for each entry and a column for each item that has
 * points. The format is independent of the locale: UTF-8 without a byte order mark, with commas and decimal points.
 */
export function gradebookCsv(
  term: TermTableData,
  roster: Roster,
  entries: readonly GradebookEntry[],
  options: GradebookOptions,
): string {
  const columns = columnsOf(term, options)
  const people = entries.map(({ person, row }) => ({
    identity: person.identity,
    cells: columns.map(({ cellOf }) => cellOf(row)),
  }))
  return platforms[roster.platform]
    .rows(roster.headings, columns, people)
    .map(row => `${formatRow(row, { separator: ',', decimalMark: '.' })}\r\n`)
    .join('')
}
