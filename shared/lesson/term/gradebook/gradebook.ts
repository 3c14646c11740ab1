// Learning platforms identify students by id, whereas Netsplit knows only the names that they typed. The instructor
// therefore supplies the platform's own export, and this module returns its identity columns unchanged, with grade
// columns added.

import { rowText } from '../../../export/csv-dialect.ts'
import type { Item } from '../../../wire/work.ts'
import { pointsFor, pointsPossible } from '../points.ts'
import type { Points } from '../points.ts'
import type { StudentRow, Term } from '../table.ts'
import { personOf } from './match.ts'
import type { Match } from './match.ts'
import type { GradeColumn } from './platform.ts'
import { platforms } from './roster.ts'
import type { Roster } from './roster.ts'

export interface Wanted {
  points: Points
  /**
   * Returns an item's column heading. It must be stable, because platforms match columns by heading on later imports.
   */
  titleOf: (item: Item) => string
  /** The heading of a column that gives one point per round played. Null omits the column. */
  roundsTitle: string | null
}

interface Column extends GradeColumn {
  /** Returns the points of one person, who may have joined the class under several names. */
  pointsOf: (rows: readonly StudentRow[]) => number | null
}

/** Removes punctuation: Brightspace rejects most of it in item names, and Canvas reads a trailing `(12)` as an id. */
const harmless = (title: string): string =>
  title
    .replace(/[/"*<>+=|,;%()]/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

function columnsOf({ items, rounds, rows: all }: Term, { points, titleOf, roundsTitle }: Wanted): Column[] {
  const marked = items.flatMap((item, at): Column[] => {
    const pointsOf: Column['pointsOf'] = rows => {
      const marks = rows.flatMap(({ pieces }) => pointsFor(pieces[at], points) ?? [])
      return marks.length === 0 ? null : Math.max(...marks)
    }
    return pointsOf(all) === null ? [] : [{ title: titleOf(item), possible: pointsPossible(points), pointsOf }]
  })
  // An unreadable recording counts as participation.
  const tookPart: Column['pointsOf'] = rows =>
    rounds.filter((_, at) => rows.some(({ parts }) => parts[at]?.is !== 'absent')).length
  const columns = [
    ...marked,
    ...(roundsTitle === null ? [] : [{ title: roundsTitle, possible: rounds.length, pointsOf: tookPart }]),
  ]
  // Make headings unique: given two equal ones, Canvas reads the first column twice.
  const titles = columns.map(({ title }) => harmless(title))
  return columns.map((column, at) => {
    const title = harmless(column.title)
    const before = titles.slice(0, at).filter(one => one === title).length
    return { ...column, title: before === 0 ? title : `${title} #${before + 1}` }
  })
}

/**
 * Returns the import file for a roster's platform, with a row for each matched person and a column for each graded
 * item. A person who joined twice gets the better grade. The format is independent of the locale: UTF-8 without a byte
 * order mark, with commas and decimal points.
 */
export function gradebookCsv(term: Term, roster: Roster, matches: ReadonlyMap<string, Match>, wanted: Wanted): string {
  const columns = columnsOf(term, wanted)
  const people = roster.people.flatMap(({ key, identity }) => {
    const rows = term.rows.filter(({ id }) => personOf(matches.get(id))?.key === key)
    return rows.length === 0 ? [] : [{ identity, points: columns.map(({ pointsOf }) => pointsOf(rows)) }]
  })
  return platforms[roster.platform]
    .rows(roster.head, columns, people)
    .map(row => `${rowText(row, { separator: ',', point: '.' })}\r\n`)
    .join('')
}
