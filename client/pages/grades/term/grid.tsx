import type { ComponentChildren } from 'preact'
import type { StudentRow, PlayedParticipation, TermTableData } from '#shared/lesson/term/table.ts'
import { texts as termText } from '#text/lesson/term'
import { texts } from '#text/term'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { formatClusterResult, formatMoves } from '#shared/describe/results.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { homeworkResult, itemTitle, latenessOf, occasionTitle } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import { summarizeStudent } from '#shared/lesson/term/table.ts'
import { itemKey, GRADE_LEVELS, gradingStatusOf } from '#shared/wire/work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { texts as resultText } from '#text/results'
import { texts as stageText } from '#text/stages'
import { language } from '#language'
import { StudentName } from '../../../components/roster/student-name.tsx'
import { pathTo } from '../../../navigation/paths.ts'
import { pieceUrl } from '../addresses.ts'
import { NewTabLink } from '../../../components/index.ts'
import { readKey } from '../../../model/read-key.ts'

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
const pending = () => symbolWithLabel('…', termText.parts.pending)

export function summaryColumns({ rounds, items }: TermTableData, points: PointScale): TermColumn[] {
  const column = (
    key: keyof typeof termText.summary,
    text: (value: number, row: StudentRow) => string,
    roundSummaries: boolean,
  ): TermColumn => {
    const value: TermColumn['value'] = row => summarizeStudent(row, points)[key]
    return {
      key,
      kind: 'summary',
      title: termText.summary[key],
      value,
      cell: row => {
        const cellValue = value(row)
        if (cellValue !== null) return text(cellValue, row)
        if (!roundSummaries) return symbolWithLabel('–', texts.gradebook.nothingGraded)
        if (row.participations.some(({ status }) => status === 'pending')) return pending()
        const hasUnscored = row.participations.some(part =>
          part.status === 'played' ? part.result === null : part.status === 'unscored',
        )
        return symbolWithLabel('–', hasUnscored ? termText.parts.unscored : texts.noDecisions)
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
    ...(['late', 'changed-late'] as const)
      .filter(is => is === latenessOf(piece, exercises))
      .map(is => termText.lateness[is]),
  ]
  return (
    <a
      href={pieceUrl(piece)}
      tabIndex={-1}
      title={result === null ? grade?.line : `${resultText.stars(result)}\n${formatMoves(result.moves)}`}
    >
      {grade !== null ? (
        termText.levels[grade.level]
      ) : result !== null ? (
        resultText.stars(result)
      ) : (
        <i>{texts.toGrade}</i>
      )}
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
        return piece === null ? symbolWithLabel('–', termText.statuses.none) : pieceCell(piece, exercises)
      },
    }
  })

function renderMeasure(part: PlayedParticipation, measure: RoundMeasure): ComponentChildren {
  const value = part[measure]
  if (value === null) return quiet(part.moves === null ? termText.parts.unscored : texts.noDecisions)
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
    ...(ownStars === null ? [] : [`${termText.student}: ${resultText.stars({ stars: ownStars })}`]),
    ...(result === null ? [] : [`${termText.head.cluster}: ${formatClusterResult(result)}`]),
    texts.openReport,
  ].join('\n')

export const roundColumns = ({ rounds }: TermTableData, measure: RoundMeasure): TermColumn[] =>
  rounds.map(({ round, mission }, index) => ({
    key: `round ${round}`,
    kind: 'round',
    title: termText.round({ round }),
    subtitle: topicHeading(mission).name,
    value({ participations }) {
      const part = participations[index]
      return part?.status === 'played' ? part[measure] : null
    },
    cell({ participations }) {
      const part = participations[index] ?? { status: 'unknown' }
      if (part.status !== 'played') return part.status === 'pending' ? pending() : quiet(termText.parts[part.status])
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

/** `key` is the key of the column to sort by, or `NAME_COLUMN_KEY` to sort by student name. */
export interface SortOrder {
  key: string
  descending: boolean
}
export const NAME_COLUMN_KEY = 'name'

const ARROW_DELTAS: { readonly [key: string]: readonly [rows: number, columns: number] } = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}

/**
 * Moves the focus with the arrow keys to the next cell that has a link or button. The whole table is a single tab stop.
 */
function moveFocus(event: KeyboardEvent): void {
  const step = event.altKey || event.metaKey ? undefined : ARROW_DELTAS[readKey(event)]
  const currentCell = event.target instanceof Element ? event.target.closest<HTMLTableCellElement>('th, td') : null
  const rows = currentCell?.closest('table')?.rows
  if (step === undefined || !currentCell || rows === undefined) return
  event.preventDefault()
  const [down, right] = step
  const row = currentCell.closest('tr')?.rowIndex ?? 0
  for (let n = 1; ; n++) {
    const cell = rows[row + n * down]?.cells[currentCell.cellIndex + n * right]
    const next = cell?.querySelector<HTMLElement>('a, button')
    if (cell === undefined) return
    if (!next) continue
    next.focus({ preventScroll: true })
    return cell.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }
}

interface GridProps {
  columns: readonly TermColumn[]
  rows: readonly StudentRow[]
  /** Omitted when printing. */
  sorting?: { order: SortOrder; onOrder: (order: SortOrder) => void }
}

/** Table with one row per student. Clicking a heading sorts by its column, and clicking again reverses the order. */
export function TermGrid({ columns, rows, sorting }: GridProps) {
  const heading = ({ key, title, subtitle }: Pick<TermColumn, 'key' | 'title' | 'subtitle'>, classes?: string) => {
    const order = sorting?.order.key === key ? sorting.order : null
    const content = (
      <>
        <b>
          {title}
          {order !== null && <span aria-hidden="true">{order.descending ? '\u00a0↓' : '\u00a0↑'}</span>}
        </b>{' '}
        <small>{subtitle}</small>
      </>
    )
    return (
      <th
        key={key}
        scope="col"
        class={classes}
        aria-sort={order === null ? undefined : order.descending ? 'descending' : 'ascending'}
      >
        {sorting === undefined ? (
          content
        ) : (
          <button
            type="button"
            tabIndex={key === NAME_COLUMN_KEY ? 0 : -1}
            onClick={() =>
              sorting.onOrder({ key, descending: order === null ? key !== NAME_COLUMN_KEY : !order.descending })
            }
          >
            {content}
          </button>
        )}
      </th>
    )
  }
  const classes = columns.map(
    ({ kind }, index) => `term-${kind}${columns[index - 1]?.kind === kind ? '' : ' term-first'}`,
  )
  return (
    <table class="term-grid" aria-label={texts.title} onKeyDown={moveFocus}>
      <thead>
        <tr>
          {heading({ key: NAME_COLUMN_KEY, title: termText.student })}
          {columns.map((column, index) => heading(column, classes[index]))}
        </tr>
      </thead>
      <tbody>
        {rows.map(row => (
          <tr key={row.id}>
            <th scope="row">
              <StudentName student={row} among={rows} />
            </th>
            {columns.map(({ key, cell }, index) => (
              <td key={key} class={classes[index]}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
