// Draws one moment of a cause as a board: a row of cells for each node, the partition between them, and what a client
// received. Lengths are in px.

import { texts as t } from '#text/cause-slide'
import { arrow, centredRect, circle, line, mark, polygon, polyline } from '../../../sim/model/view/shapes.ts'
import { rect, strong, text } from '../../../sim/model/view/shapes.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardColor, BoardMark, BoardSize, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import type { CauseCell, CauseRow, CauseScene } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'

export const CAUSE_BOARD: BoardSize = { width: 480, height: 400, isCompact: true, fontPxMin: 15 }

const NODE_X = 28
const CELLS = { left: 56, width: 276, gap: 4 }
/** The area to the right of the cells, for an outcome or a note. */
const MARGIN = { left: 362, width: 114 }
const HEADER_HEIGHT = 26
const FOOTER_HEIGHT = 36
const PARTITION_LINE_HEIGHT = 34
const PARTITION_LINE = { corners: 24, amplitude: 5, thickness: 13 }
const ROW_HEIGHT_MAX = 64
const NOTE_LINE_HEIGHT = 16
const SMALL_PX = CAUSE_BOARD.fontPxMin

/** The nodes above and below the place of the partition. `lower` is empty if there is none. */
export interface RowOrder {
  upper: readonly NodeId[]
  lower: readonly NodeId[]
}

export interface ScenePicture extends Pick<CauseScene, 'title' | 'outcome' | 'notes' | 'evidence'> {
  rows: readonly CauseRow[]
  columns: readonly string[]
  state: GlobalState
  order: RowOrder
  /** The node whose message does not get through the partition. */
  blocked?: NodeId
}

interface Layout {
  cellHeight: number
  partitionY: number
  yOf(this: void, node: NodeId): number
}

function layoutOf({ upper, lower }: RowOrder): Layout {
  const nodes = [...upper, ...lower]
  const gap = lower.length > 0 ? PARTITION_LINE_HEIGHT : 0
  const space = CAUSE_BOARD.height - HEADER_HEIGHT - FOOTER_HEIGHT - gap
  const rowHeight = Math.min(ROW_HEIGHT_MAX, space / nodes.length)
  return {
    cellHeight: rowHeight - 6,
    partitionY: HEADER_HEIGHT + upper.length * rowHeight + gap / 2,
    yOf: node => HEADER_HEIGHT + (nodes.indexOf(node) + 0.5) * rowHeight + (lower.includes(node) ? gap : 0),
  }
}

const CELL_STYLES: { readonly [F in NonNullable<CauseCell['fill']>]: Paint & { ink: BoardColor } } = {
  solid: { fill: 'ink', ink: 'stage' },
  muted: { fill: 'line', ink: 'ink' },
  outlined: { fill: 'stage', stroke: 'edge', ink: 'ink' },
}

const cellWidthOf = (count: number): number => (CELLS.width - CELLS.gap * (count - 1)) / count
const cellLeftOf = (index: number, count: number): number => CELLS.left + index * (cellWidthOf(count) + CELLS.gap)

/** A single cell has its note beside its label. Narrower cells have it below. */
function drawCell(
  { label, note, fill = 'outlined' }: CauseCell,
  index: number,
  count: number,
  height: number,
): Shape[] {
  const [left, width] = [cellLeftOf(index, count), cellWidthOf(count)]
  if (label === '') return [rect([left, -height / 2], width, height, { stroke: 'line' })]
  const { ink, ...paint } = CELL_STYLES[fill]
  const box = rect([left, -height / 2], width, height, paint)
  const noteFont = { sizePx: SMALL_PX, color: ink }
  if (count === 1) {
    const value = text([left + 10, 0], label, { ...strong(22, ink), anchor: 'start' })
    return [box, value, text([left + width - 10, 0], note ?? '', { ...noteFont, sizePx: 17, anchor: 'end' })]
  }
  const x = left + width / 2
  if (note === undefined) return [box, text([x, 0], label, strong(18, ink))]
  return [box, text([x, -8], label, strong(18, ink)), text([x, 10], note, noteFont)]
}

function drawNode({ node, isLeader = false }: CauseRow, isRunning: boolean, height: number): Shape[] {
  const radius = Math.min(20, height / 2)
  const paint: Paint = isRunning ? { fill: 'stage', stroke: 'ink' } : { fill: 'hatch', stroke: 'fault' }
  if (!isLeader || !isRunning) return [circle([NODE_X, 0], radius, paint), text([NODE_X, 0], node, strong(20))]
  const flag: Point[] = [
    [4, -radius],
    [16, 4 - radius],
    [4, 9 - radius],
  ]
  return [
    line([4, -radius], [4, 6], { stroke: 'ink' }),
    polygon(flag, { fill: 'ink' }),
    circle([NODE_X, 0], radius, { fill: 'ink' }),
    text([NODE_X, 0], node, strong(20, 'stage')),
  ]
}

const drawNote = (lines: readonly string[], color: BoardColor): Shape[] =>
  lines.map((content, index) =>
    text([CELLS.left + CELLS.width + 18, (index - (lines.length - 1) / 2) * NOTE_LINE_HEIGHT], content, {
      sizePx: SMALL_PX,
      color,
      anchor: 'start',
    }),
  )

/** Draws what a node produced, joined to the rows whose responses it used. */
function drawOutcome(outcome: NonNullable<CauseScene['outcome']>, { yOf, cellHeight }: Layout): BoardMark[] {
  const { node, sources, heading, value, isWrong = false } = outcome
  const y = yOf(node)
  const right = CELLS.left + CELLS.width + 2
  const junctionX = right + 9
  const joins = sources.map(source =>
    polyline(
      [
        [right, yOf(source)],
        [junctionX, yOf(source)],
        [junctionX, y],
      ],
      { stroke: 'ink', strokeWidth: 3 },
    ),
  )
  const color = isWrong ? 'fault' : 'ink'
  return [
    mark('sources', [0, 0], [...joins, ...arrow([junctionX, y], [MARGIN.left, y], { stroke: 'ink', strokeWidth: 3 })]),
    mark(
      'outcome',
      [MARGIN.left + MARGIN.width / 2, y],
      [
        centredRect(MARGIN.width, Math.max(44, cellHeight), { fill: 'stage', stroke: color, strokeWidth: 2.5 }),
        text([0, -11], heading, { sizePx: SMALL_PX }),
        text([0, 9], value, strong(20, color)),
      ],
    ),
  ]
}

/** Draws a message's path from a node to the partition, where a cross ends it. */
function drawBlocked(node: NodeId, { yOf, partitionY }: Layout): BoardMark {
  const left = CELLS.left + CELLS.width + 2
  const [x, y] = [left + 8, yOf(node)]
  const endY = partitionY + (y < partitionY ? -18 : 18)
  const path: Point[] = [
    [left, y],
    [x, y],
    [x, endY],
  ]
  const cross = [-6, 6].map(dx => line([x - dx, endY - 6], [x + dx, endY + 6], { stroke: 'fault', strokeWidth: 3 }))
  return mark('blocked', [0, 0], [polyline(path, { stroke: 'ink', dash: 'dashed' }), ...cross])
}

function drawEvidence(evidence: NonNullable<CauseScene['evidence']>, columnCount: number, layout: Layout) {
  const { nodes, text: caption, isCorrect, column } = evidence
  const width = column === undefined ? CELLS.width : cellWidthOf(columnCount)
  const x = cellLeftOf(column ?? 0, columnCount) + width / 2
  const color = isCorrect ? 'answer' : 'fault'
  const frame = centredRect(width + 4, layout.cellHeight + 4, { stroke: color, strokeWidth: 4 }, 5)
  const label = text([0, 0], `${isCorrect ? '✓' : '✗'} ${caption}`, strong(20, color))
  return [
    ...nodes.map(node => mark(`evidence ${node}`, [x, layout.yOf(node)], [frame])),
    mark('evidence', [CAUSE_BOARD.width / 2, CAUSE_BOARD.height - FOOTER_HEIGHT / 2], [label]),
  ]
}

/** Returns whether some node is cut off, in at least one direction, from every node on the other side. */
const isSplit = ({ link }: GlobalState, { upper, lower }: RowOrder): boolean =>
  lower.length > 0 &&
  [upper, lower].some(side =>
    side.some(a => (side === upper ? lower : upper).every(b => link(a, b) === 'cut' || link(b, a) === 'cut')),
  )

/** Draws the partition as a solid zigzag band, which is visible from the back of a room. */
function horizontalPartitionLine(): Shape[] {
  const edge = (y: number): Point[] =>
    Array.from({ length: PARTITION_LINE.corners + 1 }, (_, n) => [
      (n / PARTITION_LINE.corners - 0.5) * CAUSE_BOARD.width,
      y + (n % 2 === 0 ? -PARTITION_LINE.amplitude : PARTITION_LINE.amplitude),
    ])
  const outline = [...edge(-PARTITION_LINE.thickness / 2), ...edge(PARTITION_LINE.thickness / 2).toReversed()]
  return [polygon(outline, { fill: 'ink', stroke: 'fault', strokeWidth: 2.5 })]
}

function summaryOf({ title, rows, outcome, notes = {}, evidence }: ScenePicture): string {
  const states = rows.map(({ node, cells }) => {
    const parts = [...cells.flatMap(({ label, note = '' }) => [label, note]), notes[node]?.join(' ') ?? '']
    return `${t.node({ node })}: ${parts.filter(part => part !== '').join(', ')}`
  })
  const result =
    outcome === undefined ? [] : [`${outcome.heading}: ${outcome.value}`, t.used({ nodes: outcome.sources })]
  return `${[title, ...states, ...result, ...(evidence === undefined ? [] : [evidence.text])].join('. ')}.`
}

export function drawScene(picture: ScenePicture): Board {
  const { rows, columns, state, order, outcome, notes = {}, evidence, blocked } = picture
  const layout = layoutOf(order)
  const rowMarks = rows.map(row => {
    const status = state.nodes.find(({ self }) => self.id === row.node)?.state ?? 'ok'
    const note = status === 'ok' ? drawNote(notes[row.node] ?? [], 'ink') : drawNote([t.status[status]], 'fault')
    return mark(
      `row ${row.node}`,
      [0, layout.yOf(row.node)],
      [
        ...drawNode(row, status === 'ok', layout.cellHeight),
        ...row.cells.flatMap((cell, index) => drawCell(cell, index, row.cells.length, layout.cellHeight)),
        ...(outcome?.node === row.node ? [] : note),
      ],
    )
  })
  const headings = columns.map((heading, index) =>
    text([cellLeftOf(index, columns.length) + cellWidthOf(columns.length) / 2, 0], heading, { sizePx: 16 }),
  )
  return {
    summary: summaryOf(picture),
    marks: [
      mark('columns', [0, HEADER_HEIGHT / 2], headings),
      ...(isSplit(state, order)
        ? [mark('partition-line', [CAUSE_BOARD.width / 2, layout.partitionY], horizontalPartitionLine())]
        : []),
      ...rowMarks,
      ...(outcome === undefined ? [] : drawOutcome(outcome, layout)),
      ...(blocked === undefined ? [] : [drawBlocked(blocked, layout)]),
      ...(evidence === undefined ? [] : drawEvidence(evidence, rows[0]?.cells.length ?? 1, layout)),
    ],
  }
}
