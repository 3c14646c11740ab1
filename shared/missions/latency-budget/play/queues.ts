// The queues of all nodes side by side, for when no page is the subject. Each stands on its node, with its head lowest.

import type { PlayText } from '#text/missions/latency-budget'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Paint, Shape } from '../../../sim/model/view/board.ts'
import { arrow, line, mark, nodeMark, rect, strong, text, partitionMarks } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import type { Self } from '../state.ts'
import { labelWithin } from './axis.ts'

/** The highest queue limit. Further GETs are not drawn. */
export const QUEUE_SLOTS_MAX = 12

/** A queued GET. `own` is the student's or the one that they decide on, and `excess` should not be there. */
export type QueuedGet = 'other' | 'own' | 'excess'

export interface NodeQueue {
  id: NodeId
  /** Null if the student's node cannot know them. */
  gets: readonly QueuedGet[] | null
  trouble?: 'stalled' | 'crashed' | 'paused' | undefined
}

export interface QueuesPicture {
  ownId: NodeId
  queues: readonly NodeQueue[]
  limit: number
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
  /** The node to which the student replies BUSY. */
  rejected?: NodeId | undefined
}

const WIDE = { margin: 220, top: 130, bottom: 410, slotWidth: 110, slotHeightMax: 70, nodeGap: 36 }
const COMPACT = { margin: 6, top: 76, bottom: 232, slotWidth: 40, slotHeightMax: 40, nodeGap: 22 }

const GET_PAINT: { readonly [Kind in QueuedGet]: Paint } = {
  other: { fill: 'ask', stroke: 'ask-line' },
  own: { fill: 'accent', stroke: 'accent-ink' },
  excess: { fill: 'hatch', stroke: 'fault' },
}

const GET_INK = { other: 'on-ask', own: 'on-accent', excess: 'ink' } as const

function drawSlots({ gets }: NodeQueue, limit: number, height: number, size: BoardSize, t: PlayText): Shape[] {
  const { slotWidth } = size.isCompact ? COMPACT : WIDE
  if (gets === null)
    return [
      rect([-slotWidth / 2, -limit * height], slotWidth, limit * height, {
        fill: 'dots',
        stroke: 'ink-3',
        dash: 'dotted',
      }),
    ]
  return Array.from({ length: Math.min(QUEUE_SLOTS_MAX, Math.max(limit, gets.length)) }, (_, slot) => {
    const get = gets[slot]
    const top = -(slot + 1) * height
    const box = rect(
      [-slotWidth / 2, top + 2],
      slotWidth,
      height - 4,
      get === undefined ? { stroke: 'line' } : GET_PAINT[get],
    )
    if (get === undefined || height < size.fontPxMin + 6) return [box]
    return [box, text([0, top + height / 2], t.board.get, strong(size.fontPxMin, GET_INK[get]))]
  }).flat()
}

/** Returns the only queue that a node knows, with `added` at its end, and the unknown ones of its peers. */
export const knownQueues = ({ id, peers, memory }: Self, added: readonly QueuedGet[]): NodeQueue[] => [
  { id, gets: [...memory.queue.map((): QueuedGet => 'other'), ...added] },
  ...peers.map(peer => ({ id: peer, gets: null })),
]

export function drawQueues(picture: QueuesPicture, context: PictureContext, t: PlayText): Board {
  const { ownId, queues, limit, cutOff, rejected } = picture
  const { size } = context
  const { margin, top, bottom, slotHeightMax, nodeGap } = size.isCompact ? COMPACT : WIDE
  const plot = { left: margin, right: size.width - margin, top, bottom }
  const xOf = (column: number): number => margin + ((column + 0.5) * (plot.right - margin)) / queues.length
  const xOfNode = (id: NodeId): number => xOf(queues.findIndex(queue => queue.id === id))
  const tallest = Math.min(QUEUE_SLOTS_MAX, Math.max(limit, ...queues.map(({ gets }) => gets?.length ?? 0)))
  const slotHeight = Math.min(slotHeightMax, (bottom - top) / tallest)
  const rowPx = size.fontPxMin + 3
  const troubled = queues.filter(({ trouble }) => trouble !== undefined)

  const columns = queues.flatMap((queue, column): BoardMark[] => {
    const { id, trouble } = queue
    const x = xOf(column)
    const peerState = trouble === undefined ? 'known' : 'faulty'
    const style = id === ownId ? ({ state: 'own', label: t.board.you } as const) : ({ state: peerState } as const)
    // Neighbouring labels take turns in three rows, because a label can be wider than its column.
    const labelY = top - rowPx * (0.7 + (troubled.indexOf(queue) % 3))
    const font = strong(size.fontPxMin, 'fault')
    return [
      mark(`queue ${id}`, [x, bottom], drawSlots(queue, limit, slotHeight, size, t)),
      nodeMark(id, [x, bottom + nodeGap], context, style),
      ...(trouble === undefined
        ? []
        : [
            mark(
              `trouble ${id}`,
              [x, labelY + bottom - top - tallest * slotHeight],
              [labelWithin(plot, x, 0, t.board[trouble], font)],
            ),
          ]),
    ]
  })
  const limitLine = line([plot.left, 0], [plot.right, 0], { stroke: 'ink-2', dash: 'dashed', strokeWidth: 1.5 })
  const title = text([0, 0], t.board.queues({ limit }), strong(size.isCompact ? 15 : 26))
  const marks = [
    mark('queues title', [size.width / 2, size.isCompact ? 16 : 52], [title]),
    mark('limit', [0, bottom - limit * slotHeight], [limitLine]),
    ...columns,
    ...partitionMarks(cutOff, {
      kind: 'columns',
      nodes: queues,
      edgeOf: column => xOf(column - 0.5),
      // A legend fits between the title and the lanes.
      extent: [3.75 * size.fontPxMin, size.height - 4],
    }),
  ]
  if (rejected !== undefined) {
    const [fromX, toX] = [xOfNode(ownId), xOfNode(rejected)]
    const label = text([(fromX + toX) / 2, size.fontPxMin], t.board.busy, strong(size.fontPxMin, 'accent-ink'))
    const shapes = [...arrow([fromX, 0], [toX, 0], { stroke: 'accent-ink', strokeWidth: 3 }), label]
    marks.push(mark('rejection', [0, size.height - 2 * size.fontPxMin], shapes))
  }
  const known = queues.flatMap(({ id, gets, trouble }) =>
    gets === null ? [] : [t.board.queueStatus({ node: id, count: gets.length, isStalled: trouble === 'stalled' })],
  )
  return { summary: [...known, t.board.queueLimit({ limit })].join(' '), marks }
}
