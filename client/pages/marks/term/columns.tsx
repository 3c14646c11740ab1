import type { ComponentChildren } from 'preact'
import { homeworkResult, itemTitle, latenessOf, missionTitle, occasionTitle } from '#shared/lesson/term/items.ts'
import type { LabelContext } from '#shared/lesson/term/items.ts'
import type { PointScale } from '#shared/lesson/term/points.ts'
import { overPar, qualityPercentOf, summaryOf } from '#shared/lesson/term/table.ts'
import type { PlayedParticipation, StudentRow, TermTableData } from '#shared/lesson/term/table.ts'
import { itemKey, GRADE_LEVELS, gradingStatusOf } from '#shared/wire/work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/term.ts'
import { addressOf } from '../piece-address.ts'

const { text: t } = texts

/** A column of the term table. `value` returns a row's sort key, or null if it has none. */
export interface Column {
  key: string
  kind: 'summary' | 'work' | 'round'
  title: string
  about?: string
  value: (row: StudentRow) => number | null
  cell: (row: StudentRow) => ComponentChildren
}

/** The measures that a round's cell can show. */
export const MEASURES = ['quality', 'par', 'played'] as const
export type Measure = (typeof MEASURES)[number]

const quiet = (text: string) => <span class="term-none">{text}</span>
/** Renders a symbol with an accessible label. */
const sign = (shown: string, label: string) => (
  <span class="term-none" role="img" aria-label={label} title={label}>
    {shown}
  </span>
)
const pending = () => sign('…', t.parts.pending)

export function summaryColumns({ rounds, items }: TermTableData, points: PointScale): Column[] {
  const column = (
    key: keyof typeof t.summary,
    text: (value: number, row: StudentRow) => string,
    ofRounds: boolean,
  ): Column => {
    const value: Column['value'] = row => summaryOf(row, points)[key]
    return {
      key,
      kind: 'summary',
      title: t.summary[key],
      value,
      cell: row => {
        const one = value(row)
        if (one !== null) return text(one, row)
        if (!ofRounds) return sign('–', texts.gradebook.nothingMarked)
        return row.participations.some(({ status: is }) => is === 'pending') ? pending() : sign('–', texts.noDecisions)
      },
    }
  }
  const ofRounds = [
    column(
      'rounds',
      (count, { participations: parts }) => texts.of(count, parts.filter(({ status: is }) => is !== 'unknown').length),
      true,
    ),
    column('quality', share => `${share}%`, true),
  ]
  const ofWork = [
    column('handedIn', count => texts.of(count, items.length), false),
    column('pointsMean', mean => mean.toLocaleString(language), false),
  ]
  return [...(rounds.length > 0 ? ofRounds : []), ...(items.length > 0 ? ofWork : [])]
}

const earnedText = (earned: number, par: PlayedParticipation['par']): string =>
  par === null || par === 'pending' ? String(earned) : texts.againstPar(earned, par.total)

function pieceCell(piece: SubmittedPiece, naming: LabelContext) {
  const { grade: mark } = piece
  const result = homeworkResult(piece, naming)
  const quality = qualityPercentOf(result)
  const notes = [
    ...(quality === null ? [] : [`${quality}%`]),
    ...(gradingStatusOf(piece) === 'changed' ? [texts.changed] : []),
    ...(latenessOf(piece, naming) === 'late' ? [t.lateness.late] : []),
  ]
  return (
    <a
      href={addressOf(piece)}
      tabIndex={-1}
      title={result === null ? mark?.line : `${t.head.earned}: ${earnedText(result.earned, result.par)}`}
    >
      {mark !== null ? (
        t.levels[mark.level]
      ) : result !== null ? (
        earnedText(result.earned, result.par)
      ) : (
        <i>{texts.toMark}</i>
      )}
      {notes.length > 0 && <small> {notes.join(', ')}</small>}
    </a>
  )
}

export const workColumns = ({ items, rows }: TermTableData, naming: LabelContext): Column[] =>
  items.map((item, at) => {
    const isMarked = rows.some(({ pieces }) => pieces[at]?.grade)
    return {
      key: itemKey(item),
      kind: 'work',
      title: occasionTitle(item, naming),
      about: itemTitle(item, naming),
      value({ pieces }) {
        const piece = pieces[at] ?? null
        if (piece === null) return null
        if (!isMarked) return homeworkResult(piece, naming)?.earned ?? 0
        return piece.grade === null ? -1 : GRADE_LEVELS.indexOf(piece.grade.level)
      },
      cell({ pieces }) {
        const piece = pieces[at] ?? null
        return piece === null ? sign('–', t.statuses.none) : pieceCell(piece, naming)
      },
    }
  })

const measured: { readonly [M in Measure]: (part: PlayedParticipation) => number | null } = {
  quality: ({ decisions }) => qualityPercentOf(decisions),
  par: overPar,
  played: ({ played }) => played,
}

function measureShown(part: PlayedParticipation, measure: Measure): ComponentChildren {
  const value = measured[measure](part)
  const { par, earned, decisions } = part
  if (measure !== 'par') return value === null ? quiet(decisions ? texts.noDecisions : texts.notJudged) : `${value}%`
  if (par === 'pending') return pending()
  if (par === null || value === null) return quiet(texts.noPar)
  const mayBeLuck = earned >= par.low && earned <= par.high
  return `${mayBeLuck ? '≈ ' : ''}${value > 0 ? '+' : value < 0 ? '−' : ''}${Math.abs(value)}`
}

/** Returns the tooltip with all details of a student's participation in a round. */
const partTitle = ({ cluster, node, level, played, decisions, earned, par }: PlayedParticipation): string =>
  [
    `${texts.seat(cluster, node)}, ${level}`,
    `${t.head.played}: ${played}%`,
    ...(decisions === null ? [] : [texts.decisions(decisions.agreed, decisions.offered)]),
    `${t.head.clusterEarned}: ${earnedText(earned, par)}`,
    texts.watch,
  ].join('\n')

export const roundColumns = ({ rounds }: TermTableData, measure: Measure, naming: LabelContext): Column[] =>
  rounds.map(({ round, mission }, at) => ({
    key: `round ${round}`,
    kind: 'round',
    title: t.round(round),
    about: missionTitle(mission, naming),
    value({ participations: parts }) {
      const part = parts[at]
      return part?.status === 'played' ? measured[measure](part) : null
    },
    cell({ participations: parts }) {
      const part = parts[at] ?? { status: 'unknown' }
      if (part.status !== 'played') return part.status === 'pending' ? pending() : quiet(t.parts[part.status])
      return (
        <a
          href={pathTo(`/replay/${part.recording}`)}
          target="_blank"
          rel="noreferrer"
          tabIndex={-1}
          title={partTitle(part)}
        >
          {measureShown(part, measure)}
        </a>
      )
    },
  }))
