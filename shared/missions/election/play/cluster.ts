// The global view of an `election` cluster, for the coach and the debrief. Each node stands on a column whose height
// shows its term, and every node that believes that it leads has a pennant.

import type { PlayText } from '#text/missions/election'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardColor, BoardMark, BoardSize, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  bracket,
  line,
  mark,
  nodeMark,
  nodeRadius,
  polygon,
  rect,
  strong,
  text,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import type { PictureContext } from '../../kit/play.ts'

export interface Member {
  id: NodeId
  term: number
  /** The candidates that got its vote in that term. */
  votedFor: readonly NodeId[]
  isLeader?: boolean
  fault?: 'crashed' | 'paused'
  /** Whether the node made the mistake that the picture is about. Its column is then outlined. */
  isMistaken?: boolean
}

/** A labelled bracket below `count` neighbouring nodes. */
export interface Group {
  first: number
  count: number
  label: string
  color: BoardColor
}

export interface ClusterPicture {
  ownId: NodeId
  members: readonly Member[]
  /** At most two. */
  groups: readonly Group[]
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
}

/** How many different column heights there are. */
const STEPS = 3

function layoutOf({ width, isCompact }: BoardSize, count: number) {
  const pitch = Math.min(isCompact ? 76 : 200, (width - 8) / count)
  const xOf = (column: number): number => width / 2 + (column - (count - 1) / 2) * pitch
  return isCompact
    ? { pitch, xOf, baseY: 216, step: 44, columnWidth: pitch - 18, fontPx: 15, pennantPx: 24, groupPitch: 36 }
    : { pitch, xOf, baseY: 350, step: 70, columnWidth: pitch - 60, fontPx: 24, pennantPx: 48, groupPitch: 58 }
}

export function drawCluster(
  { ownId, members, groups, cutOff }: ClusterPicture,
  context: PictureContext,
  { pictures: t, board }: PlayText,
): Board {
  const { size } = context
  const { pitch, xOf, baseY, step, columnWidth, fontPx, pennantPx, groupPitch } = layoutOf(size, members.length)
  const highestTerm = Math.max(...members.map(({ term }) => term))
  const radius = nodeRadius(size)
  const columns = members.flatMap(
    ({ id, term, votedFor, isLeader = false, fault, isMistaken = false }, column): BoardMark[] => {
      const x = xOf(column)
      const height = step * Math.max(1, STEPS - (highestTerm - term))
      const isOwn = id === ownId
      const leaderFill = isOwn ? 'accent' : 'ink'
      const leaderInk = isOwn ? 'on-accent' : 'ground'
      const ink = isLeader ? leaderInk : 'ink'
      const healthyState = isOwn ? 'own' : 'known'
      const vote = votedFor.length === 0 ? '' : t.vote({ candidates: votedFor.join('+') })
      const note = fault === undefined ? vote : t.fault[fault]
      const outline: Paint = isMistaken ? { stroke: 'fault', strokeWidth: 4 } : {}
      return [
        mark(
          `column ${id}`,
          [x, baseY],
          [
            rect(
              [-columnWidth / 2, -height],
              columnWidth,
              height,
              { fill: isLeader ? leaderFill : 'line', ...outline },
              5,
            ),
            text(
              [0, step / 2 - height],
              size.isCompact ? t.shortTerm({ term }) : board.term({ term }),
              strong(fontPx, ink),
            ),
            text([0, fontPx], note, { sizePx: size.fontPxMin, color: fault === undefined ? 'ink-2' : 'fault' }),
            ...(isLeader ? pennant([0, -height - 2 * radius - 4], pennantPx, isOwn ? 'accent-ink' : 'ink') : []),
          ],
        ),
        nodeMark(
          id,
          [x, baseY - height - radius - 4],
          { size, names: {} },
          { state: fault === undefined ? healthyState : 'faulty' },
        ),
      ]
    },
  )
  const brackets = groups.map(({ first, count, label, color }, index) => {
    const [left, right] = [xOf(first) - pitch / 2 + 6, xOf(first + count - 1) + pitch / 2 - 6]
    const halfWidth = estimateTextWidth(label, fontPx) / 2
    const x = clamp((left + right) / 2, halfWidth, size.width - halfWidth)
    return mark(
      `group ${index}`,
      [0, baseY + 2.3 * fontPx + index * groupPitch],
      [
        bracket(left, right, -8, { stroke: color, strokeWidth: 3 }),
        text([x, 0.9 * fontPx], label, strong(fontPx, color)),
      ],
    )
  })
  const partition = partitionMarks(cutOff, {
    kind: 'columns',
    nodes: members,
    edgeOf: column => xOf(column - 0.5),
    extent: [20, baseY],
  })
  return {
    summary: [
      ...members.map(({ id, term, isLeader = false, fault }) =>
        fault === undefined ? t.member({ node: id, isLeader, term }) : `${id}: ${t.fault[fault]}.`,
      ),
      ...groups.map(({ label }) => `${label}.`),
    ].join(' '),
    marks: [...columns, ...brackets, ...partition],
  }
}

/** Returns the sign for a leader, given the foot of its pole. It is as wide as it is high. */
export const pennant = ([x, y]: Point, heightPx: number, color: BoardColor): Shape[] => [
  line([x, y], [x, y - heightPx], { stroke: color }),
  polygon(
    [
      [x, y - heightPx],
      [x + heightPx, y - 0.68 * heightPx],
      [x, y - 0.36 * heightPx],
    ],
    { fill: color },
  ),
]
