// Draws what may have happened to a charge. Each story is a row from the till to the bank, which ends in the ledger's
// entries for the purchase and the total that the client pays. A till's board shows every story that fits what the
// till has received. The coach and the debrief show single ones.

import type { PlayText } from '#text/missions/exactly-once'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardColor, BoardMark, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arrow,
  cross,
  line,
  mark,
  nodeMark,
  packet,
  partitionLine,
  polygon,
  polyline,
  rect,
  strong,
  text,
  textMark,
  translate,
} from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'

type StoryKind = keyof PlayText['board']['stories']

/** A ledger entry. `pending` will be booked, `imagined` would be after a retry, and `faulty` is one too many. */
export interface Entry {
  key: string
  state: 'booked' | 'pending' | 'imagined' | 'faulty'
}

export interface Story {
  kind: StoryKind
  /** Null if the ledger is unknown. */
  entries: readonly Entry[] | null
  /** Marks the total as wrong, in the coach and the debrief. */
  isHarmful?: boolean
}

export interface StoryPicture {
  headline: string
  ownId: NodeId
  till: NodeId
  bank: NodeId
  otherTills: readonly NodeId[]
  /** The price of the purchase. */
  amount: number
  /** One to three. */
  stories: readonly Story[]
  /** For the debrief: the nodes that are crashed or paused, and whether a partition separates the till and the bank. */
  faults?: { nodes: readonly NodeId[]; isPartitioned: boolean }
}

const WIDE = {
  headline: { y: 38, px: 30 },
  rows: { left: 330, width: 830, top: 72, height: 336, gap: 9, rowHeightMax: 220, padding: 22, titlePx: 22 },
  link: { width: 400, packetPx: 32 },
  ledger: { left: 456, width: 220, entryHeight: 36, keyPx: 22, totalPx: 38 },
  tillX: 256,
  bankX: 1262,
  otherTills: { y: 498, step: 176 },
}
const COMPACT: typeof WIDE = {
  headline: { y: 13, px: 16 },
  rows: { left: 48, width: 292, top: 26, height: 210, gap: 3, rowHeightMax: 170, padding: 8, titlePx: 13 },
  link: { width: 146, packetPx: 16 },
  ledger: { left: 172, width: 68, entryHeight: 21, keyPx: 13, totalPx: 16 },
  tillX: 22,
  bankX: 366,
  otherTills: { y: 287, step: 60 },
}
type Layout = typeof WIDE

export const storyLayout = ({ size }: PictureContext): Layout => (size.isCompact ? COMPACT : WIDE)

/** How far a message gets, as a fraction of the link, and what is drawn there. */
interface Trip {
  reach: number
  end: 'arrow' | 'cross' | 'queue'
}

const ARRIVES: Trip = { reach: 1, end: 'arrow' }
const UNDER_WAY: Trip = { reach: 0.6, end: 'arrow' }
const LOST: Trip = { reach: 0.6, end: 'cross' }

const TRIPS: { readonly [Kind in StoryKind]: { charge?: Trip; response?: Trip } } = {
  idle: {},
  sent: { charge: UNDER_WAY },
  chargeLost: { charge: LOST },
  responseLost: { charge: ARRIVES, response: LOST },
  slow: { charge: { reach: 0.6, end: 'queue' } },
  busy: { charge: ARRIVES, response: ARRIVES },
  booked: { charge: ARRIVES, response: ARRIVES },
  otherKeyLost: { charge: LOST },
  otherKeyBooked: { charge: ARRIVES },
  twoKeys: { charge: ARRIVES, response: ARRIVES },
  absent: { charge: UNDER_WAY },
  queued: { charge: { reach: 0.6, end: 'queue' } },
  unconfirmed: { charge: ARRIVES, response: UNDER_WAY },
  repeated: { charge: ARRIVES },
  firstCharge: { charge: ARRIVES },
}

/** Draws one message on its way from `fromX` to `toX`. */
function tripShapes({ reach, end }: Trip, [fromX, toX]: Point, y: number, icon: Shape[], sizePx: number): Shape[] {
  const at = (fraction: number): Point => [fromX + (toX - fromX) * fraction, y]
  const iconAt = (fraction: number, opacity = 1): Shape[] =>
    translate(icon, at(fraction)).flatMap(shape => (shape.kind === 'path' ? { ...shape, opacity } : []))
  const paint = { stroke: 'ink-2', strokeWidth: sizePx / 10 } as const
  const crossPaint = { stroke: 'ink', strokeWidth: sizePx * 0.16 } as const
  switch (end) {
    case 'arrow':
      return [...arrow(at(0), at(reach), paint, sizePx / 2), ...iconAt(reach / 2)]
    case 'cross':
      return [line(at(0), at(reach - 0.07), paint), ...iconAt(reach / 2), ...cross(at(reach), sizePx * 0.4, crossPaint)]
    case 'queue':
      return [line(at(0), at(reach), paint), ...iconAt(reach), ...iconAt(0.77, 0.4), ...iconAt(0.94, 0.4)]
  }
}

function linkShapes(kind: StoryKind, rowHeight: number, { rows, link }: Layout, { board: t }: PlayText): Shape[] {
  const { charge, response } = TRIPS[kind]
  const [left, right] = [rows.padding, rows.padding + link.width]
  const y = rows.titlePx * 0.7
  const isOnlyStory = rowHeight === rows.rowHeightMax
  const sizePx = link.packetPx * (isOnlyStory ? 1.25 : 1)
  const offset = response === undefined ? 0 : Math.max(sizePx * 0.52, rowHeight * 0.14)
  if (charge === undefined) return [line([left, y], [right, y], { stroke: 'ink-3', dash: 'dotted', strokeWidth: 3 })]
  // A response points to the left, and a rejection is hollow, as they are in flight.
  const responseIcon = packet('answer', '', -sizePx, 0).map(shape =>
    kind === 'busy' ? { ...shape, fill: 'stage' as const, stroke: 'answer' as const } : shape,
  )
  const label = (content: string, fraction: number, side: -1 | 1): Shape[] => {
    const at: Point = [left + link.width * fraction, y + side * (offset + sizePx * 0.6 + rows.titlePx * 0.6)]
    return isOnlyStory ? [text(at, content, { sizePx: rows.titlePx })] : []
  }
  return [
    ...label(t.messages.charge, charge.end === 'queue' ? charge.reach : charge.reach / 2, -1),
    ...(response === undefined
      ? []
      : label(t.messages[kind === 'busy' ? 'busy' : 'booked'], 1 - response.reach / 2, 1)),
    ...tripShapes(charge, [left, right], y - offset, packet('order', '', sizePx, 0), sizePx),
    ...(response === undefined ? [] : tripShapes(response, [right, left], y + offset, responseIcon, sizePx)),
  ]
}

/** The look of a ledger entry, on the boards of both roles. */
export const ENTRY_PAINT: { readonly [State in Entry['state']]: Paint & { ink: BoardColor } } = {
  booked: { fill: 'ink', ink: 'stage' },
  pending: { stroke: 'ink-2', dash: 'dashed', ink: 'ink' },
  imagined: { stroke: 'accent-ink', dash: 'dashed', strokeWidth: 3, ink: 'accent-ink' },
  faulty: { fill: 'stage', stroke: 'fault', strokeWidth: 3, ink: 'fault' },
}

/** The number of entries that a story has room for. Its total counts all of them. */
const ENTRY_COUNT_MAX = 2

function ledgerShapes({ entries, isHarmful }: Story, amount: number, { rows, ledger }: Layout, t: PlayText): Shape[] {
  const { left, width, entryHeight, keyPx, totalPx } = ledger
  const gap = entryHeight / 7
  const height = ENTRY_COUNT_MAX * (entryHeight + gap) + gap
  const x = left + width / 2
  const page = (paint: Paint): Shape => rect([left, -height / 2], width, height, paint, 6)
  if (entries === null)
    return [page({ fill: 'dots', stroke: 'ink-3', dash: 'dotted' }), text([x, 0], '?', strong(totalPx, 'ink-2'))]
  const totalX = (left + width + rows.width) / 2
  const totalWidth = rows.width - left - width - 2 * gap
  const alert = rect(
    [totalX - totalWidth / 2, -totalPx],
    totalWidth,
    2 * totalPx,
    { stroke: 'fault', strokeWidth: 3 },
    8,
  )
  return [
    page({ fill: 'ground', stroke: 'edge' }),
    ...(isHarmful === true ? [alert] : []),
    ...entries.slice(-ENTRY_COUNT_MAX).flatMap(({ key, state }, row) => {
      const { ink, ...paint } = ENTRY_PAINT[state]
      const top = -height / 2 + gap + row * (entryHeight + gap)
      return [
        rect([left + gap, top], width - 2 * gap, entryHeight, paint),
        text([x, top + entryHeight / 2], key, strong(keyPx, ink)),
      ]
    }),
    text(
      [totalX, 0],
      t.money({ amount: amount * entries.length }),
      strong(totalPx, isHarmful === true ? 'fault' : 'ink'),
    ),
  ]
}

/** Returns the sign for the bank: a building with its name above it. It stands on the origin. */
export function bankBuilding(width: number, name: string, fontPx: number, color: BoardColor): Shape[] {
  const unit = width / 12
  const roof: Point[] = [
    [-6 * unit, -7 * unit],
    [0, -10 * unit],
    [6 * unit, -7 * unit],
  ]
  return [
    polygon(roof, { fill: color }),
    ...[-4.8, -2.1, 0.7, 3.4].map(x => rect([x * unit, -6.4 * unit], 1.4 * unit, 4.8 * unit, { fill: color }, 1)),
    rect([-6 * unit, -unit], width, unit, { fill: color }, 1),
    text([0, -10 * unit - fontPx * 0.8], name, strong(fontPx)),
  ]
}

function nodeMarks(
  { ownId, till, bank, otherTills, faults }: StoryPicture,
  frame: PictureContext,
  t: PlayText,
): BoardMark[] {
  const { rows, tillX, bankX, otherTills: others } = storyLayout(frame)
  const { isCompact, fontPxMin } = frame.size
  const y = rows.top + rows.height / 2
  const firstOtherX = rows.left + (rows.width - (otherTills.length - 1) * others.step) / 2
  const styleOf = (id: NodeId, state: NodeStyle['state']): NodeStyle => {
    if (id === ownId) return { state: 'own', label: t.board.you }
    return { state: faults?.nodes.includes(id) === true ? 'faulty' : state }
  }
  return [
    mark(
      'bank',
      [bankX, y - (isCompact ? 20 : 34)],
      bankBuilding(isCompact ? 34 : 104, t.board.bank, fontPxMin, 'ink-2'),
    ),
    nodeMark(till, [tillX, y], frame, styleOf(till, 'known')),
    nodeMark(bank, [bankX, y], frame, styleOf(bank, 'known')),
    ...otherTills.map((id, index) =>
      nodeMark(id, [firstOtherX + index * others.step, others.y], frame, {
        ...styleOf(id, faults === undefined ? 'unknown' : 'known'),
        nameSide: isCompact ? 'below' : 'right',
      }),
    ),
  ]
}

export function drawStories(picture: StoryPicture, frame: PictureContext, t: PlayText): Board {
  const layout = storyLayout(frame)
  const { headline, rows, link, ledger, tillX, bankX } = layout
  const { stories, amount } = picture
  const step = (rows.height + rows.gap) / stories.length
  const height = Math.min(rows.rowHeightMax, step - rows.gap)
  const middle = rows.top + rows.height / 2
  const rowMarks = stories.flatMap((story, index): BoardMark[] => {
    const y = middle + (index - (stories.length - 1) / 2) * step
    const branch = (nodeX: number, rowX: number): Shape => {
      const forkX = rowX + Math.sign(nodeX - rowX) * (frame.size.isCompact ? 4 : 24)
      const points: Point[] = [
        [nodeX, middle],
        [forkX, middle],
        [forkX, y],
        [rowX, y],
      ]
      return polyline(points, { stroke: 'edge' })
    }
    const title = t.board.stories[story.kind]
    const titleFont = { ...strong(rows.titlePx), anchor: 'start' } as const
    return [
      mark(`branches ${index}`, [0, 0], [branch(tillX, rows.left), branch(bankX, rows.left + rows.width)]),
      mark(
        `story ${story.kind}`,
        [rows.left, y],
        [
          rect([0, -height / 2], rows.width, height, { fill: 'raised', stroke: 'line' }, rows.padding * 0.7),
          ...(title === '' ? [] : [text([rows.padding, -height / 2 + rows.titlePx * 0.95], title, titleFont)]),
          ...linkShapes(story.kind, height, layout, t),
        ],
      ),
      mark(`ledger ${story.kind}`, [rows.left, y], ledgerShapes(story, amount, layout, t)),
    ]
  })
  // The first story names the ledger, if it has room.
  const isLedgerNamed = (stories[0]?.entries?.length ?? ENTRY_COUNT_MAX) < ENTRY_COUNT_MAX
  const nameY = middle - ((stories.length - 1) / 2) * step + ledger.entryHeight * 0.6
  const ledgerName = text([0, 0], t.board.ledgerName, { sizePx: frame.size.fontPxMin })
  const partitionAt: Point = [rows.left + rows.padding + link.width * 0.88, middle + rows.titlePx * 0.7]
  const headlineX = frame.size.isCompact ? frame.size.width / 2 : rows.left
  const headlineFont = { ...strong(headline.px), ...(!frame.size.isCompact && { anchor: 'start' as const }) }
  const describe = ({ kind, entries }: Story): string =>
    entries === null
      ? t.board.unknownLedger
      : t.board.storySummary({ story: t.board.stories[kind], total: t.money({ amount: amount * entries.length }) })
  return {
    summary: [picture.headline, ...stories.map(describe)].join(' '),
    marks: [
      textMark('headline', [headlineX, headline.y], picture.headline, headlineFont),
      ...rowMarks,
      ...(isLedgerNamed
        ? [mark('ledger name', [rows.left + ledger.left + ledger.width / 2, nameY], [ledgerName])]
        : []),
      ...(picture.faults?.isPartitioned === true ? [mark('partition', partitionAt, partitionLine(height * 0.38))] : []),
      ...nodeMarks(picture, frame, t),
    ],
  }
}
