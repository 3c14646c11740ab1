// The board of the bank. Charges come from the tills and move right through the queue. The one at its head either goes
// into the ledger, which has a column for each client, or is confirmed as a duplicate.

import type { PlayText } from '#text/missions/exactly-once'
import { cloneJson } from '../../../util/json.ts'
import type { Board, BoardMark, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import {
  arrow,
  centredRect,
  client,
  mark,
  nodeMark,
  polyline,
  rect,
  strong,
  tag,
  text,
  textMark,
} from '../../../sim/model/view/shapes.ts'
import { messageOfAction, messageOnCard } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { awaitsAdmission, readyCharge, similarEntry, waitingCount } from '../protocol.ts'
import { CLIENT_COUNT_MAX, QUEUE_CAPACITY } from '../state.ts'
import type { Action, Charge, ExactlyOnceTypes, Self } from '../state.ts'
import { bankBuilding, ENTRY_PAINT } from './stories.ts'

const WIDE = {
  queue: { y: 118, titleY: 48, arrivalX: 236, firstX: 360, step: 112, width: 102, height: 84, keyPx: 22 },
  head: { x: 1090, width: 140, height: 104, keyPx: 30 },
  ledger: { left: 304, top: 252, width: 856, height: 250, titleY: 232, iconPx: 30, rowStep: 60, entryHeight: 52 },
  titlePx: 22,
  linkY: 200,
}
const COMPACT: typeof WIDE = {
  queue: { y: 94, titleY: 62, arrivalX: 23, firstX: 73, step: 45, width: 42, height: 40, keyPx: 13 },
  head: { x: 357, width: 60, height: 46, keyPx: 15 },
  ledger: { left: 2, top: 166, width: 386, height: 152, titleY: 155, iconPx: 16, rowStep: 39, entryHeight: 35 },
  titlePx: 13,
  linkY: 135,
}
const layoutOf = ({ size }: PictureContext): typeof WIDE => (size.isCompact ? COMPACT : WIDE)

/** The number of entries that a client's column shows. */
const ROW_COUNT = 3
const CHARGE_PAINT = { fill: 'order', ink: 'on-packet' } as const

interface BankOptions {
  /** The charge at the entrance of the queue, by message number. Default: the earliest that awaits a decision. */
  arrival?: number | undefined
  /** For the coach and the debrief: a sentence that replaces the latest response, and a fault to mark. */
  note?: string
  fault?: 'latest-entry' | 'queue' | 'note'
}

function chargeShapes(
  { key, amount }: Charge,
  { width, height, keyPx }: { width: number; height: number; keyPx: number },
  { ink, ...paint }: (typeof ENTRY_PAINT)['booked'],
  { size }: PictureContext,
  t: PlayText,
): Shape[] {
  const gap = size.isCompact ? 1 : height / 16
  return [
    centredRect(width, height, paint, size.isCompact ? 4 : 8),
    text([0, -(size.fontPxMin + gap) / 2], key, strong(keyPx, ink)),
    text([0, (keyPx + gap) / 2], t.money({ amount }), { sizePx: size.fontPxMin, color: ink }),
  ]
}

/**
 * Returns the keys of the marks for the ledger's entries, followed by those for the queue. A charge keeps its key when
 * it is booked, so its mark moves into the ledger.
 */
function markKeysOf({ disk, memory }: Self): string[] {
  const counts = new Map<string, number>()
  return [...disk.ledger, ...memory.queue].map(({ key }) => {
    counts.set(key, (counts.get(key) ?? 0) + 1)
    return `charge ${key} ${counts.get(key)}`
  })
}

function columnX(clientNumber: number, frame: PictureContext): number {
  const { left, width } = layoutOf(frame).ledger
  return left + ((clientNumber - 0.5) * width) / CLIENT_COUNT_MAX
}

function queueMarks(
  self: Self,
  keys: readonly string[],
  frame: PictureContext,
  options: BankOptions,
  t: PlayText,
): BoardMark[] {
  const { queue, titlePx } = layoutOf(frame)
  const slotAt = (position: number): Point => [queue.firstX + (QUEUE_CAPACITY - position) * queue.step, queue.y]
  const slot = centredRect(queue.width, queue.height, { stroke: 'ink-3', dash: 'dashed' }, 8)
  const title = t.board.queue({ waiting: waitingCount(self), capacity: self.disk.queueCapacity })
  const titleFont = { ...strong(titlePx, options.fault === 'queue' ? 'fault' : 'ink'), anchor: 'start' } as const
  const [, ...charges] = self.memory.queue
  const queued = (index: number, at: Point, paint: typeof ENTRY_PAINT.booked): BoardMark[] =>
    charges
      .slice(index, index + 1)
      .map(charge => mark(keys[index + 1] ?? '', at, chargeShapes(charge, queue, paint, frame, t)))
  const waiting = charges.slice(0, QUEUE_CAPACITY).flatMap((_, index) => queued(index, slotAt(index + 1), CHARGE_PAINT))
  const arrivals = self.inbox.filter(message => awaitsAdmission(self, message))
  const isOverfull = charges.length > QUEUE_CAPACITY
  const arrival = arrivals.find(({ n }) => n === options.arrival) ?? (isOverfull ? undefined : arrivals[0])
  const entranceAt: Point = [queue.arrivalX, queue.y]
  // Unless the picture is about an arrival, the latest charge beyond the capacity stands at the entrance.
  const excess = isOverfull
    ? queued(charges.length - 1, entranceAt, options.fault === 'queue' ? ENTRY_PAINT.faulty : CHARGE_PAINT)
    : []
  const entrance =
    arrival?.body.kind === 'charge'
      ? [
          mark(
            `arrival ${arrival.n}`,
            entranceAt,
            chargeShapes(arrival.body, queue, { ...ENTRY_PAINT.imagined, fill: 'stage' }, frame, t),
          ),
        ]
      : excess
  return [
    textMark('queue', [queue.firstX - queue.width / 2, queue.titleY], title, titleFont),
    ...Array.from({ length: QUEUE_CAPACITY }, (_, index) => mark(`slot ${index}`, slotAt(index + 1), [slot])).slice(
      waiting.length,
    ),
    ...waiting,
    ...entrance,
  ]
}

/** Draws the head of the queue, with the progress of its processing. Once it is ready, it can be dragged. */
function headMarks(self: Self, key: string, frame: PictureContext, t: PlayText): BoardMark[] {
  const { queue, head } = layoutOf(frame)
  const { isCompact } = frame.size
  const { memory, clockMs, timings } = self
  const [charge] = memory.queue
  const at: Point = [head.x, queue.y]
  const margin = isCompact ? 4 : 12
  const outline = centredRect(
    head.width + margin,
    head.height + margin,
    { stroke: 'accent-ink', strokeWidth: 3 },
    margin,
  )
  const pointer = isCompact ? [] : arrow([-head.width / 2 - 42, 0], [-head.width / 2 - 14, 0], { stroke: 'ink-2' }, 12)
  const place = mark('head', at, [outline, ...pointer])
  if (charge === undefined) return [place]
  const handle: Handle = {
    kind: 'drag',
    label: t.board.headCharge({ key: charge.key }),
    size: [head.width, head.height],
    targets: [
      { key: 'ledger', label: t.cards.book, action: { kind: 'book' } },
      { key: `node ${charge.till}`, label: t.cards.ackDuplicate, action: { kind: 'ack-duplicate' } },
    ],
  }
  const progress = 1 - Math.min(1, Math.max(0, memory.headReadyAtMs - clockMs) / timings.serviceTimeMs)
  const bar = rect([-head.width / 2, 0], head.width * progress, margin / 2 + 1, { fill: 'accent' })
  return [
    place,
    mark('progress', [head.x, queue.y - head.height / 2 - 2 * margin], [bar]),
    mark(key, at, chargeShapes(charge, head, CHARGE_PAINT, frame, t), readyCharge(self) && handle),
  ]
}

/** Draws each client's latest entries, newest first. An entry that resembles the head is always among them. */
function ledgerMarks(
  self: Self,
  keys: readonly string[],
  frame: PictureContext,
  options: BankOptions,
  t: PlayText,
): BoardMark[] {
  const { ledger, queue, titlePx } = layoutOf(frame)
  const [head] = self.memory.queue
  const similar = head === undefined ? undefined : similarEntry(self, head)
  const columnWidth = ledger.width / CLIENT_COUNT_MAX
  const box = { width: columnWidth * 0.84, height: ledger.entryHeight, keyPx: queue.keyPx }
  const entries = self.disk.ledger.map((charge, index) => ({ charge, index }))
  const columns = Array.from({ length: CLIENT_COUNT_MAX }, (_, column): BoardMark[] => {
    const clientNumber = column + 1
    const x = columnX(clientNumber, frame)
    const own = entries.filter(({ charge }) => charge.client === clientNumber).toReversed()
    const olderMatch = own.slice(ROW_COUNT).filter(({ charge }) => charge === similar)
    const visible = [...own.slice(0, ROW_COUNT - olderMatch.length), ...olderMatch]
    const outline: Paint = { stroke: 'accent-ink', strokeWidth: 3 }
    return [
      mark(
        `client ${clientNumber}`,
        [x - ledger.iconPx / 2, ledger.top + ledger.iconPx],
        [...client(ledger.iconPx, 'ink-2'), text([ledger.iconPx * 1.3, 0], String(clientNumber), strong(titlePx))],
      ),
      ...(head?.client === clientNumber && options.note === undefined
        ? [
            mark(
              'column',
              [x, ledger.top + ledger.height / 2],
              [centredRect(columnWidth - 4, ledger.height - 6, outline, 8)],
            ),
          ]
        : []),
      ...visible.map(({ charge, index }, row) => {
        const isFaulty = options.fault === 'latest-entry' && index === entries.length - 1
        const y = ledger.top + 2 * ledger.iconPx + row * ledger.rowStep + ledger.entryHeight / 2
        return mark(
          keys[index] ?? '',
          [x, y],
          chargeShapes(charge, box, ENTRY_PAINT[isFaulty ? 'faulty' : 'booked'], frame, t),
        )
      }),
    ]
  })
  const page = centredRect(ledger.width, ledger.height, { fill: 'raised', stroke: 'line' }, 12)
  return [mark('ledger', [ledger.left + ledger.width / 2, ledger.top + ledger.height / 2], [page]), ...columns.flat()]
}

/**
 * Draws the line from the head of the queue to its client's column, and the texts between the queue and the ledger.
 */
function captionMarks(self: Self, frame: PictureContext, options: BankOptions, t: PlayText): BoardMark[] {
  const { queue, head, ledger, titlePx, linkY } = layoutOf(frame)
  const { isCompact, fontPxMin } = frame.size
  const [charge] = self.memory.queue
  // While a charge awaits a decision, the response to an earlier one would seem to be about it.
  const response = readyCharge(self) === undefined ? self.memory.lastResponse : null
  const note = options.note ?? (response && t.board.responses[response.outcome](response))
  const title = tag(t.board.ledger, strong(titlePx))
  const marks = [mark('ledger title', [ledger.left + (isCompact ? 62 : 100), ledger.titleY], title)]
  if (note !== null) {
    const font = options.fault === undefined ? { sizePx: fontPxMin } : strong(fontPxMin, 'fault')
    const at: Point = isCompact ? [256, ledger.titleY] : [ledger.left + ledger.width - 220, ledger.titleY]
    marks.push(mark('note', at, tag(note, font)))
  }
  // A picture with a note of its own is about the charge in that note, and not about the next one.
  if (charge === undefined || options.note !== undefined) return marks
  const x = columnX(charge.client, frame)
  const link: Point[] = [
    [head.x, queue.y + head.height / 2 + (isCompact ? 2 : 6)],
    [head.x, linkY],
    [x, linkY],
    [x, ledger.top + 3],
  ]
  return [mark('link', [0, 0], [polyline(link, { stroke: 'accent-ink', strokeWidth: 3 })]), ...marks]
}

function nodeMarks({ id, peers, memory }: Self, frame: PictureContext, t: PlayText): BoardMark[] {
  const { isCompact, height, fontPxMin } = frame.size
  const tills = peers.map((peer, index) => {
    const at: Point = isCompact ? [26 + index * 55, 17] : [92, height / 2 - 10 + (index - (peers.length - 1) / 2) * 80]
    return nodeMark(peer, at, frame, { state: memory.lastHeard[peer] === undefined ? 'unknown' : 'known' })
  })
  const building = mark('bank', [1262, 206], bankBuilding(104, t.board.bank, fontPxMin, 'accent-ink'))
  const own = nodeMark(id, isCompact ? [357, 17] : [1262, 240], frame, { state: 'own', label: t.board.you })
  if (isCompact) return [...tills, own]
  const { firstX, width, y: queueY } = WIDE.queue
  const forkX = 168
  const links = tills.map(({ at: [x, y] }) => {
    const points: Point[] = [
      [x, y],
      [forkX, y],
      [forkX, queueY],
    ]
    return polyline(points, { stroke: 'edge' })
  })
  const entrance = arrow([forkX, queueY], [firstX - width / 2 - 6, queueY], { stroke: 'edge' }, 12)
  return [mark('links', [0, 0], [...links, ...entrance]), ...tills, own, building]
}

/** Draws the queue and the ledger of `self`. */
export function drawQueueAndLedger(self: Self, frame: PictureContext, options: BankOptions, t: PlayText): Board {
  const keys = markKeysOf(self)
  const queueKeys = keys.slice(self.disk.ledger.length)
  const [head] = self.memory.queue
  const similar = head === undefined ? undefined : similarEntry(self, head)
  return {
    summary: t.board.bankSummary({
      waiting: waitingCount(self),
      capacity: self.disk.queueCapacity,
      key: head?.key ?? null,
      similarKey: similar?.key ?? null,
    }),
    marks: [
      ...nodeMarks(self, frame, t),
      ...ledgerMarks(self, keys, frame, options, t),
      ...captionMarks(self, frame, options, t),
      ...queueMarks(self, queueKeys, frame, options, t),
      ...headMarks(self, queueKeys[0] ?? '', frame, t),
    ],
  }
}

export function drawBank(self: Self, context: BoardContext<ExactlyOnceTypes>, t: PlayText): Board {
  return drawQueueAndLedger(self, context, { arrival: messageOnCard(context.situation)?.n }, t)
}

/** Draws the bank as it would be after an action. A rejected charge stays at the entrance, and no other arrives. */
export function drawOutcome(
  self: Self,
  action: Action,
  frame: PictureContext,
  options: BankOptions,
  t: PlayText,
): Board {
  const after = cloneJson(self)
  const { disk, memory } = after
  const message = messageOfAction(after, action)
  after.inbox = action.kind === 'reject' && message !== undefined ? [message] : []
  if (action.kind === 'enqueue' && message?.body.kind === 'charge') memory.queue.push(message.body)
  if (action.kind === 'book') disk.ledger.push(...memory.queue.slice(0, 1))
  if (action.kind === 'book' || action.kind === 'ack-duplicate') memory.queue.shift()
  if (action.kind === 'set-queue-capacity') disk.queueCapacity = action.queueCapacity
  memory.lastResponse = null
  return drawQueueAndLedger(after, frame, { ...options, arrival: message?.n }, t)
}
