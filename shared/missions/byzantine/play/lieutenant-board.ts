// The board of a loyal lieutenant: what each general has said, the votes, and their count. The lieutenant knows only
// its own order, so the others are drawn as they would have to be if the suspected general were the traitor.

import type { PlayText } from '#text/missions/byzantine'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Point } from '../../../sim/model/view/board.ts'
import { arrow, line, mark, nodeRadius, rect, strong, tag, text, textMark } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { clockAtStep, commanderOf, movesOf, ORDERS, recipientsOf, usesSignatures } from '../state.ts'
import type { Order, Self } from '../state.ts'
import { attackThresholdOf, couldBeTraitor, voteFrom, votesOf } from '../votes.ts'
import type { Vote } from '../votes.ts'
import { drawIcon, messageIcon, ORDER_COLORS, voteIcon } from './icons.ts'
import type { Icon } from './icons.ts'
import { drawLane, drawPhases, drawSender, laneNode, lanePaint, layoutOf, maskMark, suspectGrip } from './layout.ts'
import type { Layout } from './layout.ts'

type Text = PlayText['board']

const columnsOf = ({ isCompact }: BoardSize) =>
  isCompact
    ? { votes: 243, attack: 305, retreat: 357, width: 46 }
    : { votes: 796, attack: 1010, retreat: 1154, width: 104 }

/** Returns the generals that a lieutenant can suspect, the commander first. */
export const suspectsOf = (self: Self): NodeId[] => [commanderOf(self), ...recipientsOf(self)]

/** Returns the order that a lieutenant received or, for another lieutenant, would have had to receive. */
function orderIcon(self: Self, vote: Vote, suspect: NodeId | null): Icon {
  const own = voteFrom(self, commanderOf(self))
  if (vote.from === self.id) return messageIcon(own, usesSignatures(self))
  const source = suspect === commanderOf(self) ? vote : own
  return suspect !== null && source.status === 'counted'
    ? { content: source.order, isOutline: true }
    : { content: 'unknown' }
}

function drawLanes(self: Self, suspect: NodeId | null, layout: Layout, context: PictureContext, t: Text): BoardMark[] {
  const { size } = context
  const { messageX, nodeX, iconPx, laneY } = layout
  const columns = columnsOf(size)
  const [fromX, toX] = [nodeX + nodeRadius(size) + 3, columns.votes - columns.width / 2 - 4]
  const secondsLeft = Math.ceil((clockAtStep(self, 'relayDeadlineMs') - self.clockMs) / 1_000)
  return votesOf(self).flatMap((vote, index) => {
    const { from, status } = vote
    const y = laneY(index)
    const order = orderIcon(self, vote, suspect)
    const relay = arrow([fromX, y], [toX, y], lanePaint(messageIcon(vote, false), size), size.isCompact ? 8 : 14)
    const timing = status === 'due' ? t.secondsLeft({ seconds: secondsLeft }) : status === 'missing' ? t.late : ''
    // The own vote is the commander's order, so its lateness says nothing about the own relay.
    const note = from === self.id ? '' : timing
    const notes = note === '' ? [] : [text([0, 0], note, { sizePx: size.fontPxMin, anchor: 'end' })]
    return [
      mark(`lane ${from}`, [0, 0], [drawLane(y, order, size), ...relay]),
      mark(`note ${from}`, [toX - 10, y + 0.75 * size.fontPxMin], notes),
      mark(`order ${from}`, [messageX, y], drawIcon(order, 0.78 * iconPx, size)),
      laneNode(from, [nodeX, y], self, context, t),
      mark(`vote ${from}`, [columns.votes, y], drawIcon(voteIcon(vote, usesSignatures(self)), iconPx, size)),
    ]
  })
}

/** Draws the votes for one order as a stack, topped by those that are due. A frame shows the army's decision. */
function drawStack(self: Self, order: Order, { top, bottom, pitch, iconPx }: Layout, size: BoardSize, t: Text) {
  const { [order]: x, width } = columnsOf(size)
  const icons = votesOf(self).map(vote => voteIcon(vote, usesSignatures(self)))
  const counted = icons.filter(icon => icon.content === order && icon.isOutline !== true)
  const stack = [...counted, ...icons.filter(({ content }) => content === 'unknown')]
  const frame = movesOf(self).decision === order ? ({ stroke: 'accent', strokeWidth: 4 } as const) : {}
  const label = size.isCompact ? String(counted.length) : `${t.orders[order]} ${counted.length}`
  const labelY = size.isCompact ? bottom + 9 : bottom + 20
  return [
    mark(
      `stack ${order}`,
      [x, 0],
      [
        rect([-width / 2, top], width, bottom - top, { fill: 'ground', ...frame }, 6),
        text([0, labelY], label, strong(size.isCompact ? 15 : 22, ORDER_COLORS[order].line)),
      ],
    ),
    ...stack.map((icon, index) =>
      mark(`${order} ${index}`, [x, bottom - (index + 0.5) * pitch], drawIcon(icon, iconPx, size)),
    ),
  ]
}

/** Draws the height that the stack of attacks must reach. */
function drawThreshold(self: Self, { top, bottom, pitch }: Layout, size: BoardSize, t: Text): BoardMark {
  const { attack: x, width } = columnsOf(size)
  const needed = attackThresholdOf(self)
  const y = bottom - needed * pitch
  return mark(
    'threshold',
    [x, 0],
    [
      line([-0.62 * width, y], [0.62 * width, y], { stroke: 'ink', strokeWidth: size.isCompact ? 3 : 4 }),
      text([size.isCompact ? 12 : 0, top - size.fontPxMin], t.needed({ votes: needed }), strong(size.fontPxMin)),
    ],
  )
}

function drawSuspect(self: Self, suspect: NodeId, layout: Layout, size: BoardSize, t: Text): BoardMark[] {
  const lane = votesOf(self).findIndex(({ from }) => from === suspect)
  const at: Point = lane < 0 ? [layout.senderX, layout.centreY] : [layout.nodeX, layout.laneY(lane)]
  const control = suspectGrip(self, suspectsOf(self), suspect, size, t)
  const verdict = couldBeTraitor(self, suspect) ? t.possible : t.impossible
  return [
    maskMark('suspect', at, size, true),
    control.mark,
    textMark('verdict', [control.right + 10, layout.footerY], verdict, { sizePx: size.fontPxMin, anchor: 'start' }),
  ]
}

/** Says what the army does. A compact board has no room for it, and only frames the stack. */
function drawEnding(self: Self, { footerY }: Layout, size: BoardSize, t: Text): BoardMark[] {
  const { decision } = movesOf(self)
  if (decision === null || size.isCompact) return []
  const { attack, retreat } = columnsOf(size)
  const label = text([0, 0], t.decided[decision], strong(22, ORDER_COLORS[decision].line))
  return [mark('ending', [(attack + retreat) / 2 + 10, footerY + 20], [label])]
}

function summaryOf(self: Self, t: Text): string {
  const messages = suspectsOf(self).map(id => {
    const { status, order } = voteFrom(self, id)
    return t.said[status]({ node: id, order: order === null ? '' : t.orders[order] })
  })
  const { decision, sent } = movesOf(self)
  return [
    t.commands({ node: commanderOf(self) }),
    ...messages,
    ...(sent === null || usesSignatures(self) ? [] : [t.said.own({ order: t.orders[sent] })]),
    ...(decision === null ? [] : [t.decided[decision]]),
  ].join(' ')
}

/** `suspect` is the general that the student supposes to be the traitor. Null leaves out that part of the board. */
export function drawLieutenantBoard(
  self: Self,
  suspect: NodeId | null,
  context: PictureContext & { isUnguided?: boolean },
  t: Text,
): Board {
  const { size } = context
  // Without guidance, the student counts the votes, and sees the count only after deciding.
  const isCounted = context.isUnguided !== true || movesOf(self).decision !== null
  const layout = layoutOf(size, self.peers.length)
  const { top, bottom } = layout
  const { votes: x, width } = columnsOf(size)
  const margin = size.isCompact ? 8 : 14
  const frame = rect(
    [-width / 2, top - margin],
    width,
    bottom - top + 1.4 * margin,
    { stroke: 'accent', strokeWidth: 3 },
    width / 4,
  )
  return {
    summary: summaryOf(self, t),
    marks: [
      ...drawPhases(self, size, t),
      ...drawLanes(self, suspect, layout, context, t),
      ...drawSender({ id: commanderOf(self), title: t.commander, hasFlag: true }, self, context, t),
      mark('votes', [x, 0], [frame]),
      mark('votes label', [x, top - margin - 2], tag(t.votes, strong(size.fontPxMin, 'accent-ink'))),
      ...(isCounted ? ORDERS.flatMap(order => drawStack(self, order, layout, size, t)) : []),
      ...(!isCounted || usesSignatures(self) ? [] : [drawThreshold(self, layout, size, t)]),
      ...drawEnding(self, layout, size, t),
      ...(suspect === null ? [] : drawSuspect(self, suspect, layout, size, t)),
    ],
  }
}
