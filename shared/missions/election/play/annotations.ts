// What the debrief of `election` draws on top of a compact board: a move, and the facts that made it wrong or right.

import type { NodeId } from '../../../sim/model/types.ts'
import { boundsOf, COMPACT_BOARD } from '../../../sim/model/view/board.ts'
import type { Board, BoardColor, BoardMark, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import { arrow, line, mark, nodeRadius, rect, strong, text } from '../../../sim/model/view/shapes.ts'

export interface Annotation {
  isMistake: boolean
  /** The move, in at most 30 characters. */
  label: string
  /** The node's term, as text. The label takes the place of the row of terms. */
  term: string
  /** The keys of the marks to outline. Those that the board lacks are skipped. */
  evidence: readonly string[]
  /** The node to which the move gives the client. */
  clientTo: NodeId | null
}

const ORIGIN: Point = [0, 0]
const BANNER = { left: 104, top: 3, width: 282, height: 26, fontPx: 14 }
const OUTLINE_MARGIN = 3
const CLIENT_RADIUS = 20

const SIGN_PAINT: Paint = { stroke: 'ground', strokeWidth: 3 }
const CROSS = [line([-6, -6], [6, 6], SIGN_PAINT), line([-6, 6], [6, -6], SIGN_PAINT)]
const TICK = [line([-7, 0], [-1, 6], SIGN_PAINT), line([-3, 6], [7, -6], SIGN_PAINT)]

function bannerMarks({ isMistake, label, term }: Annotation, color: BoardColor): BoardMark[] {
  const { left, top, width, height, fontPx } = BANNER
  const y = top + height / 2
  return [
    mark('term', [6, y], [text(ORIGIN, term, { ...strong(fontPx, 'accent-ink'), anchor: 'start' })]),
    mark(
      'move',
      [left + 16, y],
      [
        rect([-16, -height / 2], width, height, { fill: color }, 5),
        ...(isMistake ? CROSS : TICK),
        text([16, 0], label, { ...strong(fontPx, 'ground'), anchor: 'start' }),
      ],
    ),
  ]
}

function outlineOf({ at: [x, y], shapes }: BoardMark, color: BoardColor): Shape {
  const bounds = shapes.map(boundsOf)
  const left = Math.max(1, x + Math.min(...bounds.map(one => one.left)) - OUTLINE_MARGIN)
  const right = Math.min(COMPACT_BOARD.width - 1, x + Math.max(...bounds.map(one => one.right)) + OUTLINE_MARGIN)
  const top = y + Math.min(...bounds.map(one => one.top)) - OUTLINE_MARGIN
  const bottom = y + Math.max(...bounds.map(one => one.bottom)) + OUTLINE_MARGIN
  return rect([left, top], right - left, bottom - top, { stroke: color, strokeWidth: 2.5 }, 5)
}

/** Returns an arrow from the client's icon to the edge of a node, with a border that sets it off from the seats. */
function clientArrow([x0, y0]: Point, [x1, y1]: Point, isMistake: boolean): Shape[] {
  const from: Point = [x0 + CLIENT_RADIUS, y0]
  const [dx, dy] = [x1 - from[0], y1 - from[1]]
  // oxlint-disable-next-line no-restricted-properties -- No fact depends on a board, so the last bit may differ.
  const share = 1 - nodeRadius(COMPACT_BOARD) / Math.hypot(dx, dy)
  const to: Point = [from[0] + share * dx, from[1] + share * dy]
  return [
    ...arrow(from, to, { stroke: 'ground', strokeWidth: 8 }, 16),
    ...arrow(from, to, { stroke: isMistake ? 'fault' : 'answer', strokeWidth: 4 }, 13),
  ]
}

export function annotate(board: Board, annotation: Annotation): Board {
  const { isMistake, label, evidence, clientTo } = annotation
  const color = isMistake ? 'fault' : 'ink'
  const marks = [...board.marks.filter(({ key }) => !key.startsWith('term ')), ...bannerMarks(annotation, color)]
  const outlines = marks.filter(({ key }) => evidence.includes(key)).map(one => outlineOf(one, color))
  const from = marks.find(({ key }) => key === 'client')?.at
  const to = marks.find(({ node }) => node === clientTo)?.at
  return {
    summary: `${board.summary} ${label}.`,
    marks: [
      ...marks,
      mark('evidence', ORIGIN, outlines),
      ...(from === undefined || to === undefined
        ? []
        : [mark('client arrow', ORIGIN, clientArrow(from, to, isMistake))]),
    ],
  }
}
