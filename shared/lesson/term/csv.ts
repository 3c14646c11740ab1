import { csvParts } from '../../export/csv-dialect.ts'
import type { Cell, Dialect } from '../../export/csv-dialect.ts'
import { typedText } from '../../export/typed-text.ts'
import { standingOf } from '../../wire/work.ts'
import type { HandedPiece } from '../../wire/work.ts'
import { fullTitle, homeworkResult, itemTitle, latenessOf, missionTitle, occasionTitle } from './items.ts'
import type { Naming } from './items.ts'
import { pointsFor } from './points.ts'
import type { Points } from './points.ts'
import { qualityIn, summaryOf } from './table.ts'
import type { Part, Summary, Term } from './table.ts'

/**
 * Exports the term as CSV, one table per file. A column holds either numbers or text. Missing data is an empty cell, so
 * a column's mean excludes absent students.
 */

/** `students` has a row per student, `rounds` per student and round, and `work` per student and item. */
export const TERM_TABLES = ['students', 'rounds', 'work'] as const
export type TermTable = (typeof TERM_TABLES)[number]

export function termCsv(
  table: TermTable,
  term: Term,
  points: Points,
  naming: Naming,
  dialect: Dialect,
): Iterable<string> {
  return csvParts({ students: studentRows, rounds: roundRows, work: workRows }[table](term, naming, points), dialect)
}

const inPercent = (label: string): string => `${label} [%]`
const SUMMARY = [
  'rounds',
  'quality',
  'handedIn',
  'marked',
  'pointsSum',
  'pointsMean',
] as const satisfies (keyof Summary)[]

function studentRows({ rounds, items, rows }: Term, naming: Naming, points: Points): Cell[][] {
  const { t } = naming
  return [
    [
      t.student,
      ...SUMMARY.map(key => (key === 'quality' ? inPercent(t.summary[key]) : t.summary[key])),
      ...items.map(item => `${fullTitle(item, naming)} [${t.head.points}]`),
      ...rounds.map(({ round }) => inPercent(`${t.round(round)}: ${t.summary.quality}`)),
    ],
    ...rows.map(row => {
      const summary = summaryOf(row, points)
      return [
        typedText(row.name),
        ...SUMMARY.map(key => summary[key]),
        ...row.pieces.map(piece => pointsFor(piece, points)),
        ...row.parts.map(part => (part.is === 'played' ? qualityIn(part.decisions) : null)),
      ]
    }),
  ]
}

/** Column definitions: a heading, and a function that returns the cell for an item. */
type Columns<T> = readonly (readonly [heading: string, cell: (one: T) => Cell | undefined])[]

const headings = <T>(columns: Columns<T>): string[] => columns.map(([heading]) => heading)
const cells = <T>(columns: Columns<T>, one: T | null): Cell[] =>
  columns.map(([, cell]) => (one === null ? null : (cell(one) ?? null)))

function roundRows({ rounds, rows }: Term, naming: Naming): Cell[][] {
  const { t } = naming
  const { head } = t
  const columns: Columns<Extract<Part, { is: 'played' }>> = [
    [head.cluster, ({ cluster }) => cluster],
    [head.node, ({ node }) => node],
    [head.level, ({ level }) => level],
    [inPercent(head.played), ({ played }) => played],
    [head.offered, ({ decisions }) => decisions?.offered],
    [head.agreed, ({ decisions }) => decisions?.agreed],
    [inPercent(t.summary.quality), ({ decisions }) => qualityIn(decisions)],
    [head.clusterEarned, ({ earned }) => earned],
    [head.par, ({ par }) => (par === 'pending' ? null : par?.total)],
    [head.low, ({ par }) => (par === 'pending' ? null : par?.low)],
    [head.high, ({ par }) => (par === 'pending' ? null : par?.high)],
  ]
  return [
    [t.student, head.round, head.mission, head.part, ...headings(columns)],
    ...rows.flatMap(({ name, parts }) =>
      rounds.map(({ round, mission }, at) => {
        const part = parts[at] ?? { is: 'unknown' }
        return [
          typedText(name),
          round,
          missionTitle(mission, naming),
          t.parts[part.is],
          ...cells(columns, part.is === 'played' ? part : null),
        ]
      }),
    ),
  ]
}

function workRows({ items, rows }: Term, naming: Naming, points: Points): Cell[][] {
  const { t } = naming
  const { head } = t
  const lateness = (piece: HandedPiece): Cell => {
    const is = latenessOf(piece, naming)
    return is === null ? null : t.lateness[is]
  }
  const columns: Columns<HandedPiece> = [
    [head.mark, ({ mark }) => mark && t.levels[mark.level]],
    [head.points, piece => pointsFor(piece, points)],
    [head.line, ({ mark }) => mark && typedText(mark.line)],
    [head.lateness, lateness],
    [inPercent(t.summary.quality), piece => qualityIn(homeworkResult(piece, naming))],
    [head.earned, piece => homeworkResult(piece, naming)?.earned],
    [head.par, piece => homeworkResult(piece, naming)?.par?.total],
  ]
  return [
    [t.student, head.occasion, head.item, head.standing, ...headings(columns)],
    ...rows.flatMap(({ name, pieces }) =>
      items.map((item, at) => {
        const piece = pieces[at] ?? null
        return [
          typedText(name),
          occasionTitle(item, naming),
          itemTitle(item, naming),
          t.standings[piece === null ? 'none' : standingOf(piece)],
          ...cells(columns, piece),
        ]
      }),
    ),
  ]
}
