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

/** What goes into a gradebook. */
export interface Wanted {
  points: Points
  /** The heading of an item. A platform finds its column by it the next time, so it should not change. */
  titleOf: (item: Item) => string
  /** The heading of a column with a point for each round taken part in; null for none. */
  roundsTitle: string | null
}

interface Column extends GradeColumn {
  /** Of one person, who may be several students of the class. */
  pointsOf: (rows: readonly StudentRow[]) => number | null
}

/** Brightspace refuses most of these signs in an item's name, and Canvas reads `(12)` at the end as an id. */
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
  // A recording that cannot be read costs nobody a point.
  const tookPart: Column['pointsOf'] = rows =>
    rounds.filter((_, at) => rows.some(({ parts }) => parts[at]?.is !== 'absent')).length
  const columns = [
    ...marked,
    ...(roundsTitle === null ? [] : [{ title: roundsTitle, possible: rounds.length, pointsOf: tookPart }]),
  ]
  // Of two columns with one heading Canvas reads the first twice.
  const titles = columns.map(({ title }) => harmless(title))
  return columns.map((column, at) => {
    const title = harmless(column.title)
    const before = titles.slice(0, at).filter(one => one === title).length
    return { ...column, title: before === 0 ? title : `${title} #${before + 1}` }
  })
}

/**
 * The file for the platform of a roster: a row for each person who is matched, a column for each item that has a mark.
 * Who joined twice gets the better mark. It is for a program, so it is the same in every language: UTF-8 without a byte
 * order mark, commas and decimal points.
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
