// The board of `latency-budget`: the trace of one page. Beside it are the nodes, with a line to each replica that owes
// the student a part, and the student's own queue.

import type { PlayText } from '#text/missions/latency-budget'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext, Situation } from '../../../sim/model/view/play.ts'
import { line, mark, nodeMark, packet, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import { messageOnCard } from '../../kit/play.ts'
import { findRequest, isStalled, needsFanOut, outstandingGets, queueLimit } from '../protocol.ts'
import type { LatencyBudgetTypes, Message, PageRequest, Self } from '../state.ts'
import { drawQueues, knownQueues, QUEUE_SLOTS_MAX } from './queues.ts'
import { drawnAgeMs, drawTrace, traceOf } from './trace.ts'
import type { Trace } from './trace.ts'

type Context = BoardContext<LatencyBudgetTypes>

const WIDE_FAN = { own: [1030, 226] as Point, peerX: 1160, height: 300, spacingMax: 84 }
const COMPACT_ROW = { margin: 28, y: 17 }
const WIDE_QUEUE = { at: [1000, 466] as Point, label: [0, -38] as Point, width: 250, slotMax: 44 }
const COMPACT_QUEUE = { at: [100, 303] as Point, label: [-92, 0] as Point, width: 240, slotMax: 26 }

/** Returns the request on the card, or else the oldest. */
function requestInFocus(self: Self, situation: Situation<LatencyBudgetTypes> | null): PageRequest | undefined {
  const event = situation?.event
  return (event?.on === 'request' ? findRequest(self, event.request.n) : undefined) ?? self.requests[0]
}

/** Returns the GET that the card is about, until it has been queued or rejected. */
function incomingGet({ inbox }: Self, situation: Context['situation']): InboxMessage<Message> | undefined {
  return inbox.find(({ n, body, handled }) => n === messageOnCard(situation)?.n && body.kind === 'get' && !handled)
}

function positionOf(self: Self, id: NodeId, { isCompact, width }: BoardSize): Point {
  const index = self.peers.indexOf(id)
  const count = self.peers.length
  const { margin, y } = COMPACT_ROW
  if (isCompact) return [margin + ((index + 1) * (width - 2 * margin)) / count, y]
  const { own, peerX, height, spacingMax } = WIDE_FAN
  if (id === self.id) return own
  return [peerX, own[1] + (index - (count - 1) / 2) * Math.min(spacingMax, height / (count - 1))]
}

function drawLinks(self: Self, size: BoardSize): BoardMark[] {
  const awaited = outstandingGets(self).map(({ peer }) => peer)
  const [ownX, ownY] = WIDE_FAN.own
  return self.peers.map(peer => {
    const [x, y] = positionOf(self, peer, size)
    const paint: Paint = awaited.includes(peer) ? { stroke: 'ask-line', strokeWidth: 4 } : { stroke: 'line' }
    return mark(`link ${peer}`, WIDE_FAN.own, [line([0, 0], [x - ownX, y - ownY], paint)])
  })
}

function drawNodes(self: Self, context: Context, t: PlayText): BoardMark[] {
  const { size } = context
  const nameSide = size.isCompact ? 'below' : 'right'
  return [
    ...(size.isCompact ? [] : drawLinks(self, size)),
    nodeMark(self.id, positionOf(self, self.id, size), context, { state: 'own', label: t.board.you }),
    ...self.peers.map(id => nodeMark(id, positionOf(self, id, size), context, { state: 'known', nameSide })),
  ]
}

/** Draws the node's own queue, head first, and behind it the GET that the card is about. */
function drawOwnQueue(self: Self, incoming: InboxMessage<Message> | undefined, size: BoardSize, t: PlayText) {
  const { at, label, width, slotMax } = size.isCompact ? COMPACT_QUEUE : WIDE_QUEUE
  const { queue } = self.memory
  const limit = queueLimit(self)
  const count = Math.min(QUEUE_SLOTS_MAX, Math.max(limit, queue.length))
  const pitch = Math.min(slotMax, width / count)
  const slots = Array.from({ length: count }, (_, slot): Shape[] => {
    const from = queue[slot]?.from
    const box = (paint: Paint): Shape => rect([slot * pitch, 2 - slotMax / 2], pitch - 4, slotMax - 4, paint)
    if (from === undefined) return [box({ stroke: 'ink-3', strokeWidth: 1.5 })]
    return [
      box({ fill: 'ask', stroke: 'ask-line', ...(slot >= limit && { dash: 'dashed' }) }),
      text([(slot + 0.5) * pitch - 2, 0], from, strong(size.fontPxMin, 'on-ask')),
    ]
  })
  const title = isStalled(self) ? t.board.queueStalled : t.board.yourQueue
  const font = isStalled(self) ? strong(size.fontPxMin) : { sizePx: size.fontPxMin }
  const marks = [
    mark('queue title', at, [text(label, title, { ...font, anchor: 'start' })]),
    mark('queue', at, slots.flat()),
  ]
  if (incoming === undefined) return marks
  const handle: Handle = {
    kind: 'drag',
    label: t.board.getFrom({ node: incoming.from }),
    size: [slotMax, slotMax],
    targets: [
      { key: 'queue', label: t.cards.enqueue, action: { kind: 'enqueue', message: incoming.n } },
      { key: `node ${incoming.from}`, label: t.cards.shedLoad, action: { kind: 'shed-load', message: incoming.n } },
    ],
  }
  const icon = packet('ask', incoming.from, 0.85 * slotMax, size.fontPxMin)
  return [...marks, mark('incoming', [at[0] + count * pitch + 0.75 * slotMax, at[1]], icon, handle)]
}

/** Draws a trace together with the nodes and the student's queue. */
export function drawTraceBoard(self: Self, trace: Trace, context: Context, t: PlayText): Board {
  const { size, situation } = context
  const { summary, marks } = drawTrace(trace, size, t)
  const incoming = incomingGet(self, situation)
  return {
    summary: `${summary} ${t.board.queueStatus({ node: self.id, count: self.memory.queue.length, isStalled: isStalled(self) })} ${t.board.queueLimit({ limit: queueLimit(self) })}`,
    marks: [...marks, ...drawNodes(self, context, t), ...drawOwnQueue(self, incoming, size, t)],
  }
}

export function drawBoard(self: Self, context: Context, t: PlayText): Board {
  const { situation } = context
  const request = requestInFocus(self, situation)
  // Until its first client arrives, a node is only a replica.
  if (request === undefined && self.memory.lastReply === null && incomingGet(self, situation) === undefined)
    return drawQueues({ ownId: self.id, queues: knownQueues(self, []), limit: queueLimit(self) }, context, t)
  const canHedge = request !== undefined && !needsFanOut(self, request)
  return drawTraceBoard(
    self,
    {
      ...traceOf(self, request, t),
      ...(request && { nowMs: drawnAgeMs(self, request) }),
      ...(canHedge && { hedgeRequest: request.n }),
    },
    context,
    t,
  )
}
