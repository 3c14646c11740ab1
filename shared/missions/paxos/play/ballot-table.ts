// Draws one instance of Paxos as a table, with a column for each acceptor and a row for each ballot, highest on top.
// An acceptor's column is filled up to its promise, so a lower ballot runs into it and a higher one passes over it. An
// accepted proposal is a gate's sign in the row of its ballot. Outlines enclose sets of acceptors, such as majorities.

import type { PlayText } from '#text/missions/paxos'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardColor, BoardMark, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arrow,
  centredRect,
  cross,
  line,
  mark,
  nodeMark,
  outlineOfSpans,
  packet,
  polygon,
  rect,
  strong,
  tag,
  text,
  textMark,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import type { PictureContext } from '../../kit/play.ts'
import { proposerOf } from '../protocol.ts'
import type { Gate, Proposal, ProposerRequest } from '../state.ts'

/** What is known about one acceptor. */
export interface Column {
  id: NodeId
  /** Null if unknown, and 0 if the acceptor has promised nothing. */
  promisedBallot: number | null
  accepted: readonly Proposal[]
  rejectedBallot?: number
  fault?: 'crashed' | 'paused'
}

interface AcceptorSet {
  members: readonly NodeId[]
  label: string
}

export interface BallotTable {
  flight: number
  ownId: NodeId
  columns: readonly Column[]
  /** The set that the student has gathered. Its label is above the table. */
  ownSet?: AcceptorSet
  /** A majority to compare it with, whose label is below the table. It covers only the ballots below `belowBallot`. */
  otherSet?: AcceptorSet & { color: BoardColor; belowBallot?: number }
  /** Draws a line after this number of columns. */
  majority?: number
  /** A Prepare or Accept on its way to the student's column. */
  request?: { body: ProposerRequest; isRejected: boolean; handle?: Handle }
  /** The ballots of earlier Prepares, which are drawn small in their proposers' columns. */
  earlierBallots?: readonly number[]
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
  /** Returns the handle of an accepted proposal. */
  handleFor?(value: Gate): Handle
}

/** Positions in px. The rows lie between `top` and `bottom`, and the columns extend further down, to `base`. */
const WIDE = { left: 150, right: 1070, top: 66, bottom: 346, base: 378, nodeY: 410, setBottom: 466, gap: 22 }
const COMPACT = { left: 34, right: 386, top: 56, bottom: 198, base: 210, nodeY: 229, setBottom: 266, gap: 4 }
/** Rows are never higher than with this many ballots. */
const ROW_COUNT_MIN = 3

function ballotsOf({ columns, request, earlierBallots = [] }: BallotTable): number[] {
  const ballots = columns.flatMap(({ promisedBallot, accepted, rejectedBallot = 0 }) => [
    promisedBallot ?? 0,
    rejectedBallot,
    ...accepted.map(({ ballot }) => ballot),
  ])
  const distinct = new Set([...ballots, ...earlierBallots, request?.body.ballot ?? 0])
  return [...distinct].filter(ballot => ballot > 0).toSorted((a, b) => a - b)
}

function layoutOf(table: BallotTable, { size }: PictureContext) {
  const frame = size.isCompact ? COMPACT : WIDE
  const ballots = ballotsOf(table)
  const pitch = (frame.right - frame.left) / table.columns.length
  const rowHeight = (frame.bottom - frame.top) / Math.max(ROW_COUNT_MIN, ballots.length)
  // A spare row goes below the others, where it makes a promise look high.
  const firstRow = ballots.length < ROW_COUNT_MIN ? 1 : 0
  const floorY = (ballot: number): number => frame.bottom - rowHeight * (firstRow + ballots.indexOf(ballot))
  const columnX = (id: NodeId): number =>
    frame.left + pitch * (table.columns.findIndex(column => column.id === id) + 0.5)
  const rowY = (ballot: number): number => floorY(ballot) - rowHeight / 2
  const columnWidth = Math.min(pitch - 2 * frame.gap + (size.isCompact ? 2 : 0), size.isCompact ? 72 : 150)
  return {
    ...frame,
    ...size,
    ballots,
    pitch,
    columnWidth,
    signWidth: columnWidth - (size.isCompact ? 2 : 20),
    signHeight: 0.84 * rowHeight,
    labelPx: size.isCompact ? 14 : 24,
    floorY,
    rowY,
    columnX,
    cell: (id: NodeId, ballot: number): Point => [columnX(id), rowY(ballot)],
  }
}

type Layout = ReturnType<typeof layoutOf>

const rejectionSign = (radius: number): Shape[] => cross([0, 0], radius, { stroke: 'ink', strokeWidth: radius / 2.5 })

function axisMarks({ ballots, left, right, rowY, isCompact, signHeight, fontPxMin }: Layout, t: PlayText): BoardMark[] {
  const font = strong(Math.max(fontPxMin, Math.min(isCompact ? 16 : 34, 0.6 * signHeight)))
  const x = isCompact ? 16 : 98
  const rule = line([left - x, 0], [right - x, 0], { stroke: 'line', strokeWidth: 1.5 })
  return [
    textMark('axis', isCompact ? [26, 14] : [x, 44], t.board.ballot, { sizePx: isCompact ? 13 : 20 }),
    ...ballots.map(ballot => mark(`ballot ${ballot}`, [x, rowY(ballot)], [rule, text([0, 0], String(ballot), font)])),
  ]
}

/** Returns a column's background, and its filling up to the promise. */
function columnMarks({ id, promisedBallot }: Column, isOwn: boolean, layout: Layout): BoardMark[] {
  const { columnX, columnWidth: width, top, base, floorY } = layout
  const at: Point = [columnX(id), base]
  const box = (height: number, paint: Paint): Shape => rect([-width / 2, -height], width, height, paint, 6)
  if (promisedBallot === null)
    return [mark(`column ${id}`, at, [box(base - top, { fill: 'dots', stroke: 'ink-3', dash: 'dotted' })])]
  const background = mark(`column ${id}`, at, [box(base - top, { fill: 'ground', stroke: 'line', opacity: 0.7 })])
  if (promisedBallot === 0) return [background]
  const height = base - floorY(promisedBallot)
  const edge = line([-width / 2, 0], [width / 2, 0], {
    stroke: isOwn ? 'accent-ink' : 'ink',
    strokeWidth: layout.isCompact ? 3 : 6,
  })
  return [
    background,
    mark(`filling ${id}`, at, [box(height, { fill: 'edge', opacity: 0.55 })]),
    mark(`promise ${id}`, [columnX(id), floorY(promisedBallot)], [edge]),
  ]
}

function namedSign(value: Gate, { signWidth, signHeight, isCompact, fontPxMin }: Layout, t: PlayText): Shape[] {
  const sizePx = isCompact || signHeight < 60 ? fontPxMin : 24
  return gateSign(value, signWidth, signHeight, { text: t.gates[value], sizePx })
}

/** Returns what stands in a column's rows: its accepted proposals, its promised ballot and its rejection. */
function cellMarks(column: Column, table: BallotTable, layout: Layout, t: PlayText): BoardMark[] {
  const { id, promisedBallot, accepted, rejectedBallot } = column
  const { cell, signHeight, fontPxMin } = layout
  const marks = accepted.map(({ ballot, value }, index) =>
    mark(`accepted ${id} ${index}`, cell(id, ballot), namedSign(value, layout, t), table.handleFor?.(value)),
  )
  const isRowTaken = rejectedBallot === promisedBallot || accepted.some(({ ballot }) => ballot === promisedBallot)
  if (promisedBallot !== null && promisedBallot > 0 && !isRowTaken) {
    const font = strong(Math.max(fontPxMin, 0.4 * signHeight), id === table.ownId ? 'accent-ink' : 'ink-2')
    marks.push(textMark(`promised ${id}`, cell(id, promisedBallot), String(promisedBallot), font))
  }
  if (rejectedBallot !== undefined)
    marks.push(mark(`rejection ${id}`, cell(id, rejectedBallot), rejectionSign(signHeight / 5)))
  return marks
}

function requestMarks({ request, ownId, earlierBallots = [] }: BallotTable, layout: Layout, t: PlayText): BoardMark[] {
  const { cell, columnX, columnWidth, signWidth, signHeight, fontPxMin, isCompact } = layout
  const packetPx = Math.max(1.6 * fontPxMin, Math.min(signWidth, signHeight) / 1.3)
  const earlier = earlierBallots
    .filter(ballot => ballot !== request?.body.ballot && proposerOf(ballot) !== ownId)
    .map(ballot =>
      mark(
        `earlier ${ballot}`,
        cell(proposerOf(ballot), ballot),
        packet('ask', '', packetPx / 3, fontPxMin).slice(0, 1),
      ),
    )
  if (request === undefined) return earlier
  const { body, isRejected, handle } = request
  const [x, y] = cell(proposerOf(body.ballot), body.ballot)
  const tipX = columnX(ownId) + columnWidth / 2
  const paint = { stroke: 'ink', strokeWidth: isCompact ? 3 : 5 } as const
  const shapes =
    body.kind === 'prepare'
      ? packet('ask', String(body.ballot), packetPx, Math.max(fontPxMin, 0.45 * packetPx))
      : namedSign(body.value, layout, t)
  const ending = isRejected
    ? [line([x - tipX, 0], [0, 0], { ...paint, dash: 'dashed' }), ...rejectionSign(isCompact ? 8 : 18)]
    : arrow([x - tipX, 0], [0, 0], paint, isCompact ? 11 : 24)
  return [...earlier, mark('request path', [tipX, y], ending), mark('request', [x, y], shapes, handle)]
}

/** Returns the runs of adjacent columns that belong to `members`. Columns never change places. */
function runsOf({ columns }: BallotTable, members: readonly NodeId[]): { first: number; count: number }[] {
  const positions = columns.flatMap(({ id }, position) => (members.includes(id) ? [position] : []))
  const firsts = positions.filter(position => !positions.includes(position - 1))
  const lasts = positions.filter(position => !positions.includes(position + 1))
  return firsts.map((first, run) => ({ first, count: (lasts[run] ?? first) - first + 1 }))
}

interface SetStyle {
  name: string
  top: number
  bottom: number
  /** The edge that has the label. */
  side: 'top' | 'bottom'
  paint: Paint & { stroke: BoardColor }
}

/** Outlines a set's members. The label stays within the table. */
function setMarks(table: BallotTable, { members, label }: AcceptorSet, style: SetStyle, layout: Layout): BoardMark[] {
  const { name, top, bottom, side, paint } = style
  const { left, right, pitch, isCompact, labelPx } = layout
  const spans = runsOf(table, members).map(({ first, count }) => ({ x: pitch * first, width: pitch * count }))
  const form = { height: bottom - top, radius: isCompact ? 10 : 26, side }
  const outline = outlineOfSpans(spans, form, { strokeWidth: isCompact ? 2.5 : 4, ...paint })
  const [first = { x: 0, width: 0 }] = spans
  const last = spans.at(-1) ?? first
  const halfLabel = estimateTextWidth(label, labelPx) / 2 + 6
  const labelX = clamp(left + (first.x + last.x + last.width) / 2, left + halfLabel, right - halfLabel)
  return [
    ...(outline.length === 0 ? [] : [mark(`${name} set`, [left, top], outline)]),
    mark(`${name} label`, [labelX, side === 'top' ? top : bottom], tag(label, strong(labelPx, paint.stroke))),
  ]
}

function ownSetMarks(table: BallotTable, layout: Layout): BoardMark[] {
  if (table.ownSet === undefined) return []
  const top = layout.top - (layout.isCompact ? 13 : 22)
  const paint = { stroke: 'accent-ink' } as const
  return setMarks(table, table.ownSet, { name: 'own', top, bottom: layout.setBottom, side: 'top', paint }, layout)
}

function otherSetMarks(table: BallotTable, layout: Layout): BoardMark[] {
  if (table.otherSet === undefined) return []
  const { color, belowBallot } = table.otherSet
  const top = belowBallot === undefined ? layout.top - 3 : layout.floorY(belowBallot) + 6
  const bottom = layout.setBottom + (layout.isCompact ? 26 : 28)
  const paint = { stroke: color, dash: 'dotted' } as const
  return setMarks(table, table.otherSet, { name: 'other', top, bottom, side: 'bottom', paint }, layout)
}

function dividerMarks({ majority, columns, cutOff }: BallotTable, layout: Layout, t: PlayText): BoardMark[] {
  const { left, pitch, top, setBottom, labelPx } = layout
  const marks: BoardMark[] = []
  if (majority !== undefined) {
    const labelY = setBottom + 26
    const divider = line([0, top - labelY], [0, -labelPx], { stroke: 'ink', strokeWidth: 3, dash: 'dashed' })
    const label = text([0, 0], t.board.majority, strong(labelPx))
    marks.push(mark('majority', [left + pitch * majority, labelY], [divider, label]))
  }
  const edgeOf = (column: number): number => left + pitch * column
  return [...marks, ...partitionMarks(cutOff, { kind: 'columns', nodes: columns, edgeOf, extent: [top, setBottom] })]
}

/** Returns a highlight behind the acceptors that are in both sets. */
function overlapMarks(table: BallotTable, { left, pitch, base, setBottom, isCompact }: Layout): BoardMark[] {
  const { ownSet, otherSet } = table
  if (ownSet === undefined || otherSet === undefined) return []
  const shared = ownSet.members.filter(id => otherSet.members.includes(id))
  const paint = { fill: 'accent', opacity: 0.22 } as const
  const shapes = runsOf(table, shared).map(({ first, count }) =>
    rect([pitch * first, 0], pitch * count, setBottom - base, paint, isCompact ? 10 : 26),
  )
  return shapes.length === 0 ? [] : [mark('overlap', [left, base], shapes)]
}

function nodeStyleOf({ id, promisedBallot, fault }: Column, table: BallotTable, t: PlayText): NodeStyle {
  if (fault !== undefined) return { state: 'faulty', label: t.board.faults[fault] }
  if (id === table.ownId) return { state: 'own', label: t.board.you }
  const isSender = table.request !== undefined && proposerOf(table.request.body.ballot) === id
  return { state: promisedBallot === null && !isSender ? 'unknown' : 'known' }
}

function summarize(
  { flight, columns, ownSet, otherSet, request }: BallotTable,
  { board, cards, gates }: PlayText,
): string {
  const sentences = [
    `${board.flight({ flight })}.`,
    ...(ownSet ? [`${ownSet.label}.`] : []),
    ...(otherSet ? [`${otherSet.label} (${otherSet.members.join(', ')}).`] : []),
    ...columns.flatMap(({ id, promisedBallot, accepted }) =>
      promisedBallot === null
        ? []
        : [
            board.promised({ ballot: promisedBallot, node: id }),
            ...accepted.map(proposal =>
              board.accepted({ node: id, value: gates[proposal.value], ballot: proposal.ballot }),
            ),
          ],
    ),
  ]
  if (request === undefined) return sentences.join(' ')
  const { body } = request
  const from = proposerOf(body.ballot)
  const arrival =
    body.kind === 'prepare'
      ? cards.prepareArrived({ from, ballot: body.ballot })
      : cards.acceptArrived({ from, value: gates[body.value], ballot: body.ballot })
  return [...sentences, arrival].join(' ')
}

/** Draws the table. It leaves room for other marks: on the right of a wide board, and top right on a compact one. */
export function drawBallotTable(table: BallotTable, context: PictureContext, t: PlayText): Board {
  const layout = layoutOf(table, context)
  const { columns, ownId, flight } = table
  const [width, height, sizePx] = layout.isCompact ? [110, 24, 17] : [190, 56, 34]
  const title = [
    centredRect(width, height, { fill: 'ink' }, 8),
    text([0, 0], t.board.flight({ flight }), strong(sizePx, 'ground')),
  ]
  return {
    summary: summarize(table, t),
    marks: [
      mark('flight', layout.isCompact ? [170, 14] : [1210, 62], title),
      ...axisMarks(layout, t),
      ...overlapMarks(table, layout),
      ...columns.flatMap(column => columnMarks(column, column.id === ownId, layout)),
      ...dividerMarks(table, layout, t),
      ...otherSetMarks(table, layout),
      ...ownSetMarks(table, layout),
      ...columns.flatMap(column => cellMarks(column, table, layout, t)),
      ...requestMarks(table, layout, t),
      ...columns.map(column =>
        nodeMark(column.id, [layout.columnX(column.id), layout.nodeY], context, nodeStyleOf(column, table, t)),
      ),
    ],
  }
}

// The sign of a gate, which stands for a value on the board. Its arrow and its colour both tell the gates apart.

const COLORS: { readonly [Value in Gate]: BoardColor } = { north: 'beat', south: 'order', west: 'answer' }

/** An arrow that points north, with a size of 1. */
const ARROW: readonly Point[] = [
  [0, -0.5],
  [0.48, 0.02],
  [0.17, 0.02],
  [0.17, 0.5],
  [-0.17, 0.5],
  [-0.17, 0.02],
  [-0.48, 0.02],
]

const ROTATIONS: { readonly [Value in Gate]: (point: Point) => Point } = {
  north: point => point,
  south: ([x, y]) => [x, -y],
  west: ([x, y]) => [y, x],
}

const arrowOf = (value: Gate, centreY: number, sizePx: number): Shape =>
  polygon(
    ARROW.map(ROTATIONS[value]).map(([x, y]) => [x * sizePx, centreY + y * sizePx]),
    { fill: 'on-packet' },
  )

/** Returns a sign centred on the origin. It shows the gate's name, if one is given, and the arrow, if there is room. */
export function gateSign(value: Gate, width: number, height: number, name?: { text: string; sizePx: number }): Shape[] {
  const background = centredRect(width, height, { fill: COLORS[value] }, 6)
  if (name === undefined) return [background, arrowOf(value, 0, 0.62 * Math.min(width, height))]
  const font = strong(name.sizePx, 'on-packet')
  const arrowPx = 0.8 * height - name.sizePx - 2
  if (arrowPx < 0.7 * name.sizePx) return [background, text([0, 0], name.text, font)]
  return [background, arrowOf(value, -name.sizePx / 2 - 1, arrowPx), text([0, arrowPx / 2 + 1], name.text, font)]
}
