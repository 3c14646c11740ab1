// Draws logs as a grid, with one row per node and one column per index. Each term has a colour, and committed entries
// are solid. The board, the coach and the debrief all describe their pictures as a `LogGrid`.

import type { PlayText } from '#text/missions/replicated-log'
import { formatByKind } from '../../../i18n/message.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize, Handle, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arrow,
  centredRect,
  circle,
  line,
  mark,
  nodeMark,
  nodeRadius,
  polygon,
  polyline,
  rect,
  scalePoints,
  strong,
  tag,
  text,
  textMark,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import type { Command, Log } from '../state.ts'

/** An entry, as far as it is known. An incoming one is in the AppendEntries on the card. */
export interface Cell {
  term: number
  command?: Command | undefined
  isCommitted?: boolean
  isIncoming?: boolean
  handle?: Handle | undefined
}

export interface Row {
  id: NodeId
  style: NodeStyle
  isLeader: boolean
  /** Set for the candidate that has the student's vote. */
  hasOwnVote?: boolean
  /** Returns null if the log has no entry at this index. */
  cellAt(index: number): Cell | 'unknown' | null
  /** Written across a row of which no entry is known. */
  note?: string | undefined
}

/** Outlines the cells of one index, in the rows `from` to `to`. */
interface Frame {
  index: number
  from: number
  to: number
}

export interface LogGrid {
  title: string
  /** The first is the student's. */
  rows: readonly Row[]
  lastIndex: number
  /** The indexes that need a column, the most important first. The other columns show the end of the logs. */
  pinned: readonly number[]
  commitIndex: number
  /** The label goes below the student's row, at `index`. */
  highlight?: { index: number; label: string; frames: readonly Frame[]; color: 'ink' | 'fault' } | undefined
  /** Returns the text below a column. */
  footerAt?: ((index: number) => string | null) | undefined
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
}

const TERM_COLORS = [
  { fill: 'ask', line: 'ask-line', ink: 'on-ask' },
  { fill: 'beat', line: 'beat', ink: 'on-packet' },
  { fill: 'answer', line: 'answer', ink: 'on-packet' },
  { fill: 'order', line: 'order', ink: 'on-packet' },
] as const

const WIDE = { columns: 9, nodeX: 190, left: 236, right: 1266, top: 92, ownHeight: 78, gap: 44, pitchMax: 84, pad: 10 }
const COMPACT = { columns: 6, nodeX: 66, left: 86, right: 386, top: 52, ownHeight: 40, gap: 24, pitchMax: 46, pad: 6 }

/** The key of the mark behind the student's log, onto which entries can be dragged. */
export const OWN_LOG_KEY = 'own log'

/** Returns the cells of a log that is fully known. */
export const cellsOf =
  (log: Log, commitIndex: number) =>
  (index: number): Cell | null => {
    const entry = log[index - 1]
    return entry === undefined ? null : { term: entry.term, command: entry.command, isCommitted: index <= commitIndex }
  }

/** Returns the indexes that get a column, in ascending order. */
export function columnsOf({ pinned, lastIndex }: LogGrid, size: BoardSize): number[] {
  const { columns } = size.isCompact ? COMPACT : WIDE
  const chosen = new Set([...new Set(pinned)].filter(index => index > 0).slice(0, columns))
  for (let index = Math.max(columns, lastIndex); chosen.size < columns; index--) chosen.add(index)
  return [...chosen].toSorted((a, b) => a - b)
}

function layoutOf(grid: LogGrid, size: BoardSize) {
  const { rows } = grid
  const metrics = size.isCompact ? COMPACT : WIDE
  const { columns, left, right, top, ownHeight, gap, pitchMax, pad } = metrics
  const indexes = columnsOf(grid, size)
  const columnPitch = (right - left) / columns
  const peersTop = top + ownHeight + gap
  const footerHeight = size.fontPxMin * (size.isCompact ? 1.6 : 2.2)
  const rowPitch = Math.min(pitchMax, (size.height - footerHeight - peersTop) / (rows.length - 1))
  return {
    ...metrics,
    size,
    indexes,
    columnPitch,
    cellWidth: columnPitch - pad,
    gapY: peersTop - gap / 2,
    bottom: peersTop + rowPitch * (rows.length - 1),
    footerHeight,
    xOf: (index: number): number => left + (indexes.filter(other => other < index).length + 0.5) * columnPitch,
    yOf: (row: number): number => (row === 0 ? top + ownHeight / 2 : peersTop + (row - 0.5) * rowPitch),
    heightOf: (row: number): number => (row === 0 ? ownHeight : rowPitch) - pad,
  }
}
type Layout = ReturnType<typeof layoutOf>

function cellShapes(cell: Cell, row: number, { size, cellWidth, heightOf, pad }: Layout, t: PlayText): Shape[] {
  const { fill, line, ink } = TERM_COLORS[cell.term % TERM_COLORS.length] ?? TERM_COLORS[0]
  const height = heightOf(row)
  const color = cell.isCommitted === true ? ink : 'ink'
  const outline = { stroke: line, strokeWidth: size.isCompact ? 2 : 3 }
  const body =
    cell.isCommitted === true
      ? [centredRect(cellWidth, height, { fill, ...outline }, pad)]
      : [
          centredRect(cellWidth, height, { fill, opacity: 0.2 }, pad),
          centredRect(cellWidth, height, { ...outline, ...(cell.isIncoming === true && { dash: 'dashed' }) }, pad),
        ]
  const termFont = strong(size.isCompact ? 15 : 26, color)
  if (size.isCompact || row > 0 || cell.command === undefined)
    return [...body, text([0, 0], t.board.term({ term: cell.term }), termFont)]
  return [
    ...body,
    text([0, -12], t.board.term({ term: cell.term }), termFont),
    text([0, 16], cell.command === null ? t.board.noOp : formatByKind(t.board.command, cell.command), {
      sizePx: size.fontPxMin,
      color,
    }),
  ]
}

const CROWN: readonly Point[] = [
  [-0.4, 0],
  [-0.55, -0.65],
  [-0.2, -0.35],
  [0, -0.8],
  [0.2, -0.35],
  [0.55, -0.65],
  [0.4, 0],
]

/** Returns the sign of a leader, for a node of this radius. */
const crown = (radius: number): Shape =>
  polygon(scalePoints(CROWN, radius), { fill: 'ink', stroke: 'stage', strokeWidth: 1 })

/** Returns the sign of a vote: a tick in a circle. */
const ballot = (radius: number): Shape[] => [
  circle([0, 0], radius, { fill: 'accent' }),
  polyline(
    [
      [-radius / 2, 0],
      [-radius / 8, radius / 2.5],
      [radius / 2, -radius / 2.5],
    ],
    { stroke: 'on-accent' },
  ),
]

function rowMarks(
  { id, style, isLeader, hasOwnVote, cellAt, note }: Row,
  row: number,
  layout: Layout,
  context: PictureContext,
  t: PlayText,
): BoardMark[] {
  const { size, indexes, xOf, cellWidth, pad, left, right, nodeX, gapY, gap } = layout
  const y = layout.yOf(row)
  const height = layout.heightOf(row)
  const cells = indexes.flatMap(index => {
    const cell = cellAt(index)
    const key = `entry ${id} ${index}`
    const x = xOf(index)
    if (cell === null)
      return mark(key, [x, y], [centredRect(cellWidth, height, { stroke: 'edge', strokeWidth: 1, opacity: 0.5 }, pad)])
    if (cell === 'unknown')
      return mark(
        key,
        [x, y],
        [centredRect(cellWidth, height, { fill: 'dots', stroke: 'ink-3', dash: 'dotted', opacity: 0.6 }, pad)],
      )
    const handle = cell.handle && { ...cell.handle, size: [cellWidth, height] as const }
    const entry = mark(key, [x, y], cellShapes(cell, row, layout, t), handle)
    if (cell.isIncoming !== true) return entry
    const shapes = arrow([0, gap / 2], [0, -gap / 2 + 2], { stroke: 'ink', strokeWidth: 3 }, pad + 3)
    return [entry, mark(`incoming ${index}`, [x, gapY], shapes)]
  })
  const radius = nodeRadius(size)
  return [
    ...cells,
    ...(note === undefined ? [] : [mark(`note ${id}`, [(left + right) / 2, y], tag(note, strong(size.fontPxMin)))]),
    nodeMark(id, [nodeX, y], context, { ...style, nameSide: 'left' }),
    ...(isLeader ? [mark(`crown ${id}`, [nodeX, y - radius + 2], [crown(radius)])] : []),
    ...(hasOwnVote === true ? [mark('own vote', [nodeX + 0.8 * radius, y - 0.7 * radius], ballot(0.55 * radius))] : []),
  ]
}

/** Returns the indexes above the columns, and a dotted line wherever some are left out. */
function columnMarks({ footerAt }: LogGrid, layout: Layout, t: PlayText): BoardMark[] {
  const { size, indexes, xOf, top, bottom, columnPitch, footerHeight, nodeX } = layout
  const font = { sizePx: size.fontPxMin }
  const y = top - size.fontPxMin * 0.8
  const columns = indexes.map((index, column) => {
    const shapes = [text([0, 0], String(index), font)]
    const footer = footerAt?.(index) ?? null
    if (footer !== null) shapes.push(text([0, bottom + footerHeight / 2 - y], footer, strong(size.isCompact ? 14 : 24)))
    if (column > 0 && indexes[column - 1] !== index - 1) {
      const x = -columnPitch / 2
      shapes.push(text([x, 0], '…', font), line([x, top - y], [x, bottom - y], { stroke: 'ink-2', dash: 'dotted' }))
    }
    return mark(`index ${index}`, [xOf(index), y], shapes)
  })
  return [textMark('index label', [nodeX - (size.isCompact ? 8 : 0), y], t.board.index, font), ...columns]
}

/** Returns the line after the commit index, and its label below the committed columns. */
function commitMarks({ commitIndex }: LogGrid, layout: Layout, t: PlayText): BoardMark[] {
  if (commitIndex === 0) return []
  const { size, top, bottom, footerHeight } = layout
  const x = layout.xOf(commitIndex + 1) - layout.columnPitch / 2
  const y = bottom + footerHeight / 2
  return [
    mark(
      'commit index',
      [x, 0],
      [
        line([0, top - 4], [0, y + size.fontPxMin / 2], { stroke: 'accent-ink', strokeWidth: size.isCompact ? 2 : 4 }),
        text([-layout.pad, y], t.board.committed, { ...strong(size.isCompact ? 13 : 22, 'accent-ink'), anchor: 'end' }),
      ],
    ),
  ]
}

function highlightMarks({ highlight }: LogGrid, layout: Layout): BoardMark[] {
  if (highlight === undefined) return []
  const { size, xOf, yOf, heightOf, columnPitch, pad } = layout
  const { label, color } = highlight
  const frames = highlight.frames
    .filter(({ index }) => index > 0)
    .map(({ index, from, to }, n) => {
      const top = yOf(from) - (heightOf(from) + pad) / 2
      const height = yOf(to) + (heightOf(to) + pad) / 2 - top
      const paint = { stroke: color, strokeWidth: size.isCompact ? 2.5 : 4 }
      return mark(`frame ${n}`, [xOf(index), top], [rect([-columnPitch / 2, 0], columnPitch, height, paint, pad + 3)])
    })
  const font = strong(size.isCompact ? 13 : 20, color)
  const margin = estimateTextWidth(label, font.sizePx) / 2 + 6
  const x = Math.max(margin, Math.min(xOf(highlight.index), size.width - margin))
  return [...frames, mark('highlight', [x, layout.gapY], tag(label, font))]
}

/** Returns the upper edge of a row, or the lower edge of the last. */
function rowEdge(row: number, { yOf, heightOf, gapY, pad }: Layout): number {
  return row === 1 ? gapY : yOf(row) - (heightOf(row) + pad) / 2
}

function describeRow({ id, cellAt, note }: Row, indexes: readonly number[], t: PlayText): string {
  const entries = indexes.flatMap(index => {
    const cell = cellAt(index)
    return cell === null || cell === 'unknown' ? [] : [t.summary.entry({ index, term: cell.term })]
  })
  if (entries.length > 0) return `${id}: ${entries.join(', ')}.`
  return `${id}: ${note ?? (indexes.some(index => cellAt(index) === 'unknown') ? t.summary.unknown : t.summary.empty)}.`
}

/** Describes a row by its runs of entries with the same term. Returns nothing if it has neither entries nor a note. */
function describeRuns({ id, cellAt, note }: Row, indexes: readonly number[], t: PlayText): string[] {
  const runs: { from: number; to: number; term: number }[] = []
  for (const index of indexes) {
    const cell = cellAt(index)
    if (cell === null || cell === 'unknown') continue
    const run = runs.at(-1)
    if (run?.term === cell.term) run.to = index
    else runs.push({ from: index, to: index, term: cell.term })
  }
  const parts = runs.map(run =>
    run.from === run.to ? t.summary.entry({ ...run, index: run.to }) : t.summary.entries(run),
  )
  return parts.length > 0 || note !== undefined ? [`${id}: ${parts.join(', ') || note}.`] : []
}

/** Draws a grid. The top right corner stays free. */
export function drawGrid(grid: LogGrid, context: PictureContext, t: PlayText): Board {
  const { size } = context
  const layout = layoutOf(grid, size)
  const { left, right, ownHeight, pad } = layout
  const ownLeft = size.isCompact ? 2 : 96
  const ownRight = Math.min(size.width, right + pad)
  const middle = (left + right) / 2
  const background = rect(
    [ownLeft - middle, -ownHeight / 2 - 2],
    ownRight - ownLeft,
    ownHeight + 4,
    { fill: 'accent', opacity: 0.12 },
    2 * pad,
  )
  return {
    summary: [
      `${grid.title}.`,
      ...grid.rows.map(row => describeRow(row, layout.indexes, t)),
      ...grid.rows.filter(row => row.hasOwnVote).map(({ id }) => t.summary.votedFor({ node: id })),
      t.summary.commitIndex({ index: grid.commitIndex }),
    ].join(' '),
    decidingFacts: [
      `${grid.title}.`,
      ...grid.rows.flatMap((row, position) =>
        describeRuns(position === 0 ? { ...row, note: t.summary.empty } : row, layout.indexes, t),
      ),
      ...grid.rows.filter(row => row.hasOwnVote).map(({ id }) => t.summary.votedFor({ node: id })),
      t.summary.commitIndex({ index: grid.commitIndex }),
    ].join(' '),
    marks: [
      textMark('title', [ownLeft + pad, size.isCompact ? 16 : 34], grid.title, {
        ...strong(size.isCompact ? 15 : 26),
        anchor: 'start',
      }),
      mark(OWN_LOG_KEY, [middle, layout.yOf(0)], [background]),
      ...columnMarks(grid, layout, t),
      ...commitMarks(grid, layout, t),
      ...grid.rows.flatMap((row, position) => rowMarks(row, position, layout, context, t)),
      ...partitionMarks(grid.cutOff, {
        kind: 'rows',
        nodes: grid.rows,
        edgeOf: row => rowEdge(row, layout),
        extent: [4, layout.size.width - 4],
      }),
      ...highlightMarks(grid, layout),
    ],
  }
}
