// The tables of a class's export. A column holds either numbers or text. Missing data is an empty cell, so a column's
// mean excludes absent students and unscored rounds.

import { texts as t } from '#text/lesson/term'
import { texts as resultText } from '#text/results'
import { texts as stageText } from '#text/stages'
import type { Exercise } from '../../classroom/exercises.ts'
import { formatVerdict } from '../../describe/results.ts'
import { requestCountOf } from '../../sim/model/availability.ts'
import type { StoredResult } from '../../sim/model/results.ts'
import type { GradedMoves } from '../homework/result.ts'
import type { Cell, Table } from '../../export/workbook.ts'
import { gradingStatusOf } from '../../wire/work.ts'
import type { SubmittedPiece } from '../../wire/work.ts'
import { topicHeading } from '../topic-heading.ts'
import { fullTitle, homeworkResult, itemTitle, latenessOf, occasionTitle } from './items.ts'
import { pointsFor } from './points.ts'
import type { PointScale } from './points.ts'
import { summarizeStudent } from './table.ts'
import type { PlayedParticipation, StudentRow, StudentSummary, TermTableData } from './table.ts'

/** Returns three tables: with a row per student, per student and round, and per student and item of work. */
export function termTables(
  term: TermTableData,
  points: PointScale,
  exercises: readonly Exercise[],
): Record<'students' | 'rounds' | 'work', Table> {
  return {
    students: { name: t.tables.students, rows: studentRows(term, exercises, points) },
    rounds: { name: t.tables.rounds, rows: roundRows(term) },
    work: { name: t.tables.work, rows: workRows(term, exercises, points) },
  }
}

/** The last columns of every table: whether the student is verified, and their key on the class list. */
const IDENTITY_HEADINGS = [t.identity.heading, t.identity.key]
const identityCells = ({ listKey }: StudentRow): Cell[] =>
  listKey === undefined ? [t.identity.unverified, null] : [t.identity.verified, listKey]

const inPercent = (label: string): string => `${label} [%]`
const SUMMARY = [
  'rounds',
  'quality',
  'handedIn',
  'marked',
  'pointsSum',
  'pointsMean',
] as const satisfies (keyof StudentSummary)[]

function studentRows(
  { rounds, items, rows }: TermTableData,
  exercises: readonly Exercise[],
  points: PointScale,
): Cell[][] {
  return [
    [
      t.student,
      ...SUMMARY.map(key => (key === 'quality' ? inPercent(t.summary[key]) : t.summary[key])),
      ...items.map(item => `${fullTitle(item, exercises)} [${t.head.points}]`),
      ...rounds.map(({ round }) => inPercent(`${t.round({ round })}: ${t.summary.quality}`)),
      ...IDENTITY_HEADINGS,
    ],
    ...rows.map(row => {
      const summary = summarizeStudent(row, points)
      return [
        row.name,
        ...SUMMARY.map(key => summary[key]),
        ...row.pieces.map(piece => pointsFor(piece, points)),
        ...row.participations.map(part => (part.status === 'played' ? part.quality : null)),
        ...identityCells(row),
      ]
    }),
  ]
}

/** Column definitions: a heading, and a function that returns the cell for an item. */
type Columns<T> = readonly (readonly [heading: string, cell: (item: T) => Cell | undefined])[]

const headings = <T>(columns: Columns<T>): string[] => columns.map(([heading]) => heading)
const cells = <T>(columns: Columns<T>, item: T | null): Cell[] =>
  columns.map(([, cell]) => (item === null ? null : (cell(item) ?? null)))

const moveColumns = <T>(movesOf: (item: T) => GradedMoves | null | undefined): Columns<T> =>
  (['right', 'wrong', 'late', 'missed'] as const).map(kind => [t.head.moves[kind], item => movesOf(item)?.[kind]])

function resultColumns<T>(resultOf: (item: T) => Omit<StoredResult, 'moves'> | null | undefined): Columns<T> {
  const columns: Columns<Omit<StoredResult, 'moves'>> = [
    [resultText.safetyLabel, formatVerdict],
    [t.head.served, ({ availability }) => availability.served],
    [t.head.ended, ({ availability }) => requestCountOf(availability)],
    [t.head.causes, ({ safety }) => safety.causes],
    [t.head.violations, ({ safety }) => safety.violations],
  ]
  return columns.map(([heading, cell]) => [
    heading,
    item => {
      const result = resultOf(item)
      return result && cell(result)
    },
  ])
}

function roundRows({ rounds, rows }: TermTableData): Cell[][] {
  const columns: Columns<PlayedParticipation> = [
    [t.head.cluster, ({ cluster }) => cluster],
    [t.head.node, ({ node }) => node],
    [stageText.label, ({ stage }) => stageText.names[stage]],
    ...moveColumns<PlayedParticipation>(({ moves }) => moves),
    [inPercent(t.summary.quality), ({ quality }) => quality],
    [t.head.stars, ({ stars }) => stars],
    ...resultColumns<PlayedParticipation>(({ result }) => result),
  ]
  return [
    [t.student, t.head.round, t.head.mission, t.head.part, ...headings(columns), ...IDENTITY_HEADINGS],
    ...rows.flatMap(row =>
      rounds.map(({ round, mission }, index) => {
        const part = row.participations[index] ?? { status: 'unknown' }
        return [
          row.name,
          round,
          topicHeading(mission).name,
          part.status === 'played' && part.result === null ? t.playedUnscored : t.parts[part.status],
          ...cells(columns, part.status === 'played' ? part : null),
          ...identityCells(row),
        ]
      }),
    ),
  ]
}

function workRows({ items, rows }: TermTableData, exercises: readonly Exercise[], points: PointScale): Cell[][] {
  const lateness = (piece: SubmittedPiece): Cell => {
    const status = latenessOf(piece, exercises)
    return status === null ? null : t.lateness[status]
  }
  const columns: Columns<SubmittedPiece> = [
    [t.head.grade, ({ grade }) => grade && t.levels[grade.level]],
    [t.head.points, piece => pointsFor(piece, points)],
    [t.head.feedback, ({ grade }) => grade?.line],
    [t.head.lateness, lateness],
    ...moveColumns<SubmittedPiece>(piece => homeworkResult(piece, exercises)?.result?.moves),
    [inPercent(t.summary.quality), piece => homeworkResult(piece, exercises)?.quality],
    [t.head.stars, piece => homeworkResult(piece, exercises)?.result?.stars],
    ...resultColumns<SubmittedPiece>(piece => homeworkResult(piece, exercises)?.result),
  ]
  return [
    [t.student, t.head.occasion, t.head.item, t.head.status, ...headings(columns), ...IDENTITY_HEADINGS],
    ...rows.flatMap(row =>
      items.map((item, index) => {
        const piece = row.pieces[index] ?? null
        return [
          row.name,
          occasionTitle(item, exercises),
          itemTitle(item),
          t.statuses[piece === null ? 'none' : gradingStatusOf(piece)],
          ...cells(columns, piece),
          ...identityCells(row),
        ]
      }),
    ),
  ]
}
