import type { ComponentChildren } from 'preact'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { formatMoves, formatSafety, shortfallKeyOf } from '#shared/describe/results.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { homeworkResult, itemTitle, latenessOf, occasionTitle } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import { summarizeStudent } from '#shared/lesson/term/table.ts'
import type { PlayedParticipation, StudentRow, TermTableData } from '#shared/lesson/term/table.ts'
import { itemKey, GRADE_LEVELS, gradingStatusOf } from '#shared/wire/work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { texts as t } from '#text/lesson/term'
import { texts as resultText } from '#text/results'
import { texts as stageText } from '#text/stages'
import { pathTo } from '../../../link/page/paths.ts'
import { language } from '#language'
import { texts } from '#text/term'
import { pieceUrl } from '../piece-url.ts'
import { NewTabLink } from '../../../components/index.ts'

/**
 * A column of the term table, which lists each student's results over the whole school term. `value` returns a row's
 * sort key, or null if it has none.
 */
export interface TermColumn {
  key: string
  kind: 'summary' | 'work' | 'round'
  title: string
  subtitle?: string
  value: (row: StudentRow) => number | null
  cell: (row: StudentRow) => ComponentChildren
}

/** What a round's cell can show: the student's decision quality, or the cluster's stars. */
export const ROUND_MEASURES = ['quality', 'stars'] as const
export type RoundMeasure = (typeof ROUND_MEASURES)[number]

const quiet = (text: string) => <span class="term-none">{text}</span>
/** Renders a symbol with an accessible label. */
const symbolWithLabel = (symbol: string, label: string) => (
  <span class="term-none" role="img" aria-label={label} title={label}>
    {symbol}
  </span>
)
const pending = () => symbolWithLabel('…', t.parts.pending)

export function summaryColumns({ rounds, items }: TermTableData, points: PointScale): TermColumn[] {
  const column = (
    key: keyof typeof t.summary,
    text: (value: number, row: StudentRow) => string,
    roundSummaries: boolean,
  ): TermColumn => {
    const value: TermColumn['value'] = row => summarizeStudent(row, points)[key]
    return {
      key,
      kind: 'summary',
      title: t.summary[key],
      value,
      cell: row => {
        const cellValue = value(row)
        if (cellValue !== null) return text(cellValue, row)
        if (!roundSummaries) return symbolWithLabel('–', texts.gradebook.nothingGraded)
        if (row.participations.some(({ status }) => status === 'pending')) return pending()
        const hasUnscored = row.participations.some(part =>
          part.status === 'played' ? part.result === null : part.status === 'unscored',
        )
        return symbolWithLabel('–', hasUnscored ? t.parts.unscored : texts.noDecisions)
      },
    }
  }
  const roundSummaries = [
    column(
      'rounds',
      (count, { participations }) =>
        texts.of({
          count,
          all: participations.filter(({ status }) => status === 'played' || status === 'absent').length,
        }),
      true,
    ),
    column('quality', share => `${share}%`, true),
  ]
  const workSummaries = [
    column('handedIn', count => texts.of({ count, all: items.length }), false),
    column('pointsMean', mean => mean.toLocaleString(language), false),
  ]
  return [...(rounds.length > 0 ? roundSummaries : []), ...(items.length > 0 ? workSummaries : [])]
}

function pieceCell(piece: SubmittedPiece, exercises: readonly Exercise[]) {
  const { grade } = piece
  const homework = homeworkResult(piece, exercises)
  const { quality = null, result = null } = homework ?? {}
  const notes = [
    ...(quality === null ? [] : [`${quality}%`]),
    ...(gradingStatusOf(piece) === 'changed' ? [texts.changed] : []),
    ...(['late', 'changed-late'] as const).filter(is => is === latenessOf(piece, exercises)).map(is => t.lateness[is]),
  ]
  return (
    <a
      href={pieceUrl(piece)}
      tabIndex={-1}
      title={result === null ? grade?.line : `${resultText.stars(result)}\n${formatMoves(result.moves)}`}
    >
      {grade !== null ? t.levels[grade.level] : result !== null ? resultText.stars(result) : <i>{texts.toGrade}</i>}
      {notes.length > 0 && <small> {notes.join(', ')}</small>}
    </a>
  )
}

export const workColumns = ({ items, rows }: TermTableData, exercises: readonly Exercise[]): TermColumn[] =>
  items.map((item, index) => {
    const isGraded = rows.some(({ pieces }) => pieces[index]?.grade)
    return {
      key: itemKey(item),
      kind: 'work',
      title: occasionTitle(item, exercises),
      subtitle: itemTitle(item),
      value({ pieces }) {
        const piece = pieces[index] ?? null
        if (piece === null) return null
        if (!isGraded) return homeworkResult(piece, exercises)?.quality ?? 0
        return piece.grade === null ? -1 : GRADE_LEVELS.indexOf(piece.grade.level)
      },
      cell({ pieces }) {
        const piece = pieces[index] ?? null
        return piece === null ? symbolWithLabel('–', t.statuses.none) : pieceCell(piece, exercises)
      },
    }
  })

function renderMeasure(part: PlayedParticipation, measure: RoundMeasure): ComponentChildren {
  const value = part[measure]
  if (value === null) return quiet(part.moves === null ? t.parts.unscored : texts.noDecisions)
  if (measure === 'stars') return texts.of({ count: value, all: 3 })
  const { right = 0, wrong = 0, late = 0 } = part.moves ?? {}
  // The reason for a zero is not stored, but only absence gives one that the answers do not explain.
  const wasAway = part.percent === 0 && (right > 0 || wrong === 0)
  const note = wasAway ? texts.away : late > 0 && texts.lateCount({ count: late })
  return (
    <>
      {value}%{note && <small> {note}</small>}
    </>
  )
}

/** Returns the tooltip with all details of a student's participation in a round. */
const formatTooltip = ({ cluster, node, stage, moves, ownStars, result }: PlayedParticipation): string =>
  [
    `${texts.seat({ cluster, node })}, ${stageText.names[stage]}`,
    ...(moves === null ? [] : [formatMoves(moves)]),
    ...(ownStars === null ? [] : [`${t.student}: ${resultText.stars({ stars: ownStars })}`]),
    ...(result === null
      ? []
      : [
          `${t.head.cluster}: ${resultText.stars(result)}. ${resultText.shortfall[shortfallKeyOf(result)]}`,
          `${resultText.availabilityLabel}: ${resultText.availability(result.availability)}`,
          `${resultText.safetyLabel}: ${formatSafety(result.safety)}`,
        ]),
    texts.openReport,
  ].join('\n')

export const roundColumns = ({ rounds }: TermTableData, measure: RoundMeasure): TermColumn[] =>
  rounds.map(({ round, mission }, index) => ({
    key: `round ${round}`,
    kind: 'round',
    title: t.round({ round }),
    subtitle: topicHeading(mission).name,
    value({ participations }) {
      const part = participations[index]
      return part?.status === 'played' ? part[measure] : null
    },
    cell({ participations }) {
      const part = participations[index] ?? { status: 'unknown' }
      if (part.status !== 'played') return part.status === 'pending' ? pending() : quiet(t.parts[part.status])
      return (
        <NewTabLink
          href={pathTo(`/report/${part.recording}#node=${part.node}`)}
          tabIndex={-1}
          title={formatTooltip(part)}
        >
          {renderMeasure(part, measure)}
        </NewTabLink>
      )
    },
  }))
