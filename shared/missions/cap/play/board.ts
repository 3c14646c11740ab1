// Draws the bank and the chat. Each node's share is a stack of coins, under a bracket that stands for the balance.
// Silent peers move into a dotted area at the right. A withdrawal is a line at the height that the student's stack
// must reach. The chat is a column of posts, with a gap for a post that has not arrived.

import type { PlayText } from '#text/missions/cap'
import type {
  Board,
  BoardColor,
  BoardMark,
  BoardSize,
  Handle,
  Paint,
  Point,
  Shape,
} from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  arrow,
  bracket,
  centredRect,
  circle,
  client,
  ellipse,
  line,
  mark,
  nodeMark,
  polygon,
  polyline,
  rect,
  strong,
  text,
  textMark,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import type { PictureContext } from '../../kit/play.ts'
import type { ThreadItem } from '../protocol.ts'
import { COIN_VALUE } from '../state.ts'
import { THREAD_LENGTH } from '../workload.ts'
import { borrowAction } from './picture.ts'
import type { Confirmation, Picture, Share } from './picture.ts'

const WIDE_LAYOUT = {
  left: 140,
  right: 1010,
  clientX: 88,
  clientPx: 44,
  noteY: 44,
  balanceY: 44,
  bracketY: 86,
  zoneY: 116,
  stackTopY: 176,
  stackBaseY: 372,
  amountY: 410,
  nodeY: 456,
  bottomY: 510,
  coin: { radiusX: 46, radiusY: 14, height: 26 },
  largePx: 28,
  signRadius: 17,
  chat: { x: 1044, y: 86, width: 292, rowHeight: 76, rowGap: 28, indent: 10, fontPx: 22 },
}
const COMPACT_LAYOUT: Layout = {
  left: 50,
  right: 386,
  clientX: 24,
  clientPx: 26,
  noteY: 12,
  balanceY: 35,
  bracketY: 61,
  zoneY: 78,
  stackTopY: 114,
  stackBaseY: 228,
  amountY: 250,
  nodeY: 278,
  bottomY: 316,
  coin: { radiusX: 19, radiusY: 6, height: 15 },
  largePx: 17,
  signRadius: 11,
  chat: { x: 62, y: 34, width: 300, rowHeight: 42, rowGap: 15, indent: 16, fontPx: 17 },
}
type Layout = typeof WIDE_LAYOUT

/** A stack shows no more coins than this. Its label is always exact. */
const COINS_MAX = 30

interface Frame extends Layout {
  size: BoardSize
  columnWidth: number
  /** The distance between two coins. It shrinks when a stack would be too high. */
  pitch: number
  t: PlayText['board']
}

const coinCount = (amount: number): number => clamp(Math.ceil(amount / COIN_VALUE), 0, COINS_MAX)
const columnX = ({ left, columnWidth }: Frame, column: number): number => left + (column + 0.5) * columnWidth
const heightY = ({ stackBaseY, pitch }: Frame, coins: number): number => stackBaseY - coins * pitch

// The bank

const COIN_PAINT: { readonly [State in Share['state'] | 'missing' | 'debt']: Paint } = {
  own: { fill: 'accent', stroke: 'on-accent' },
  known: { fill: 'ink-2', stroke: 'stage' },
  down: { fill: 'ink-3', stroke: 'stage' },
  silent: { fill: 'stage', stroke: 'ink-3', dash: 'dotted' },
  debt: { fill: 'stage', stroke: 'fault', dash: 'dashed' },
  missing: { fill: 'stage', stroke: 'accent-ink', dash: 'dashed' },
}

/** Returns a coin whose base is centred on the origin. */
function coinShapes({ coin: { radiusX, radiusY, height }, size }: Frame, colors: Paint): Shape[] {
  const paint = { ...colors, strokeWidth: size.isCompact ? 1.5 : 2.5 }
  return [
    polygon([[radiusX, -height], ...arcPoints([0, 0], 0.25, 0.75, radiusX, radiusY), [-radiusX, -height]], paint),
    ellipse([0, -height], radiusX, radiusY, paint),
  ]
}

/** Returns a node's coins and their value. The student's stack continues with the coins that a withdrawal lacks. */
function stackMarks(frame: Frame, picture: Picture, { id, amount, state }: Share, column: number): BoardMark[] {
  const { coin, stackBaseY, stackTopY, t } = frame
  const x = columnX(frame, column)
  const count = coinCount(amount)
  const debt = picture.isFault === true ? coinCount(-amount) : 0
  const wanted = state === 'own' && picture.isUnguided !== true ? coinCount(picture.withdrawal ?? 0) : 0
  const lacking = debt > 0 ? 'debt' : 'missing'
  const coins = Array.from({ length: Math.max(count, wanted, debt) }, (_, n) =>
    mark(`coin ${id} ${n}`, [x, heightY(frame, n)], coinShapes(frame, COIN_PAINT[n < count ? state : lacking])),
  )
  const color: BoardColor = state === 'own' ? 'accent-ink' : 'ink'
  const label = text([0, 0], state === 'silent' ? `${amount}?` : String(amount), strong(frame.largePx, color))
  const base = ellipse([0, 0], coin.radiusX * 1.15, coin.radiusY * 1.3, { fill: 'line' })
  const marks = [
    mark(`base ${id}`, [x, stackBaseY], [base]),
    ...coins,
    mark(`amount ${id}`, [x, frame.amountY], [label]),
  ]
  if (state === 'own' || picture.borrowsFor === undefined) return marks
  const handle: Handle = {
    kind: 'act',
    label: t.borrowFrom({ peer: id }),
    size: [2 * coin.radiusX, stackBaseY - stackTopY],
    action: borrowAction(picture.borrowsFor, id),
  }
  return [...marks, mark(`lender ${id}`, [x, (stackTopY + stackBaseY) / 2], [], handle)]
}

/** Returns the area behind the silent peers. Its label lets the student see them with their shares spent. */
function silentZoneMarks(frame: Frame, { shares, assumesSpent }: Picture): BoardMark[] {
  const first = shares.findIndex(({ state }) => state === 'silent')
  if (first === -1) return []
  const { zoneY, size, t } = frame
  const left = frame.left + first * frame.columnWidth
  const width = frame.right - left
  const [labelWidth, labelHeight] = size.isCompact ? [46, 22] : [108, 34]
  const isTouchable = assumesSpent !== undefined
  const label = [
    centredRect(labelWidth, labelHeight, { fill: 'ground', stroke: isTouchable ? 'accent' : 'ink-3' }, labelHeight / 2),
    text([0, 0], assumesSpent === true ? t.spent : t.silent, strong(size.fontPxMin)),
  ]
  const handle: Handle = {
    kind: 'explore',
    label: t.exploreSpent,
    size: [labelWidth, labelHeight],
    values: { spent: assumesSpent === true ? 0 : 1 },
    isPressed: assumesSpent === true,
  }
  const area = rect([0, 0], width, frame.bottomY - zoneY, { fill: 'dots', stroke: 'ink-3', dash: 'dotted' }, 14)
  return [
    mark('silent zone', [left, zoneY], [area]),
    mark('silent label', [left + width / 2, zoneY + labelHeight / 2 + 4], label, isTouchable ? handle : undefined),
  ]
}

const tickShape = ([x, y]: Point, r: number, stroke: BoardColor): Shape =>
  polyline(
    [
      [x - 0.5 * r, y],
      [x - 0.15 * r, y + 0.4 * r],
      [x + 0.5 * r, y - 0.4 * r],
    ],
    { stroke, strokeWidth: r / 5 },
  )

function confirmationShapes({ signRadius: r, size }: Frame, confirmation: Confirmation): Shape[] {
  if (confirmation !== 'confirmed')
    return [
      circle([0, 0], r, { fill: 'stage', stroke: 'ink-2', ...(confirmation === 'pending' && { dash: 'dotted' }) }),
      text([0, 0], confirmation === 'pending' ? '?' : '≠', strong(size.fontPxMin + 2)),
    ]
  return [circle([0, 0], r, { fill: 'ink' }), tickShape([0, 0], r, 'stage')]
}

/** Returns the bracket over all stacks, with the balance and each peer's answer to the balance query. */
function balanceMarks(frame: Frame, { shares, balance, subject, isFault }: Picture): BoardMark[] {
  const { left, right, bracketY, signRadius } = frame
  const isInFocus = subject === 'balance'
  const color: BoardColor = isInFocus ? 'ink' : 'ink-3'
  const span = bracket(left + 4, right - 4, signRadius, { stroke: color, strokeWidth: isInFocus ? 3 : 2 })
  const labelColor: BoardColor = isInFocus ? 'ink' : 'ink-2'
  const font = strong(frame.largePx, isFault === true && subject !== 'read' ? 'fault' : labelColor)
  return [
    mark('bracket', [0, bracketY], [span]),
    textMark('balance', [(left + right) / 2, frame.balanceY], balance, font),
    ...shares.flatMap(({ id, confirmation }, column) =>
      confirmation === undefined
        ? []
        : mark(`answer ${id}`, [columnX(frame, column), bracketY], confirmationShapes(frame, confirmation)),
    ),
    ...(isInFocus ? [mark('client', [frame.clientX, bracketY], client(frame.clientPx))] : []),
  ]
}

/** Returns the client of a withdrawal, at the height of its amount, and an arrow from the peer that is to lend. */
function withdrawalMarks(frame: Frame, { withdrawal, lender, shares }: Picture): BoardMark[] {
  if (withdrawal === undefined) return []
  const { coin, clientX, clientPx, largePx } = frame
  const y = heightY(frame, coinCount(withdrawal) - 1) - coin.height
  const ownX = columnX(frame, 0)
  const level = line([0.8 * clientPx, 0], [ownX - coin.radiusX - clientX, 0], { stroke: 'ink', dash: 'dashed' })
  const amount = text([0, -clientPx], String(withdrawal), strong(largePx))
  const clientMark = mark('client', [clientX, y], [level, ...client(clientPx), amount])
  const column = shares.findIndex(({ id }) => id === lender)
  if (column === -1) return [clientMark]
  const x = columnX(frame, column)
  const paint = { stroke: 'accent-ink', strokeWidth: 3, dash: 'dashed' } as const
  const overY = frame.stackTopY - coin.radiusY - coin.height / 2
  const fromY = heightY(frame, coinCount(shares[column]?.amount ?? 0)) - coin.radiusY
  const route = polyline(
    [
      [x, fromY],
      [x, overY],
      [ownX, overY],
    ],
    paint,
  )
  const head = arrow([ownX, overY], [ownX, Math.max(overY + 14, y - coin.radiusY)], paint, 14)
  return [clientMark, mark('loan', [0, 0], [route, ...head])]
}

const bankMarks = (frame: Frame, picture: Picture): BoardMark[] => [
  ...silentZoneMarks(frame, picture),
  ...balanceMarks(frame, picture),
  ...picture.shares.flatMap((share, column) => stackMarks(frame, picture, share, column)),
  ...withdrawalMarks(frame, picture),
]

// The chat

/** Returns a post's bubble. While the card is about something else, a bar stands in for the text. */
function postShapes(frame: Frame, picture: Picture, { id, post }: ThreadItem): Shape[] {
  const { subject, heldIds, isFault, isIdle, ticksShownPosts } = picture
  const { chat, t } = frame
  const { rowHeight, fontPx } = chat
  const width = chat.width - (THREAD_LENGTH - 1) * chat.indent
  const bubble = (paint: Paint): Shape => rect([0, 0], width, rowHeight, paint, 16)
  const centred = (content: string, color: BoardColor): Shape =>
    text([width / 2, rowHeight / 2], content, strong(fontPx, color))
  if (post === null) {
    const color = isFault === true && subject === 'read' ? 'fault' : 'ink-2'
    return [
      bubble({ fill: 'dots', stroke: color, dash: 'dotted' }),
      centred(subject === 'read' ? t.missing : '?', color),
    ]
  }
  const content = t.topics[post.topic]?.[post.depth] ?? ''
  if (isIdle === true && subject !== 'read') return [bubble({ fill: 'line' }), centred(content, 'ink')]
  if (subject !== 'read')
    return [bubble({ fill: 'line' }), rect([width / 4, rowHeight / 2 - 5], width / 2, 10, { fill: 'ink-3' }, 5)]
  if (heldIds?.includes(id) === true) return [bubble({ stroke: 'ink-2', dash: 'dashed' }), centred(content, 'ink-3')]
  if (ticksShownPosts !== true) return [bubble({ fill: 'ink' }), centred(content, 'stage')]
  const tick = tickShape([width - 18, rowHeight / 2], frame.signRadius, 'on-accent')
  return [bubble({ fill: 'accent' }), centred(content, 'on-accent'), tick]
}

function chatMarks(frame: Frame, picture: Picture): BoardMark[] {
  const { chat, size, t } = frame
  const rows = picture.thread.flatMap((item, row) => {
    const at = [chat.x + row * chat.indent, chat.y + row * (chat.rowHeight + chat.rowGap)] as const
    const toParent = row === 0 ? [] : arrow([28, 0], [28, -chat.rowGap], { stroke: 'ink-2', strokeWidth: 3 })
    return mark(`post ${item.id}`, at, [...toParent, ...postShapes(frame, picture, item)])
  })
  const readerAt = size.isCompact
    ? ([frame.clientX, chat.y + chat.rowHeight / 2] as const)
    : ([chat.x + 32, frame.balanceY] as const)
  const title = textMark('chat', [chat.x + chat.width / 2, frame.balanceY], t.chat, strong(frame.largePx, 'ink-2'))
  const reader = picture.subject === 'read' ? [mark('client', readerAt, client(frame.clientPx))] : []
  return [...(size.isCompact || rows.length === 0 ? [] : [title]), ...rows, ...reader]
}

// The whole board

const NODE_STATE: { readonly [State in Share['state']]: NodeStyle['state'] } = {
  own: 'own',
  known: 'known',
  silent: 'unknown',
  down: 'faulty',
}

const describePosts = ({ thread }: Picture, t: PlayText['board']): string[] =>
  thread.map(({ post }) =>
    post === null ? t.missingSummary : t.postSummary({ post: t.topics[post.topic]?.[post.depth] ?? '' }),
  )

/** A read depends only on the chat, and the other cards only on the account. */
const decidingFactsOf = (picture: Picture, t: PlayText['board']): string =>
  picture.subject === 'read' ? describePosts(picture, t).join(' ') : summaryOf({ ...picture, thread: [] }, t)

function summaryOf(picture: Picture, t: PlayText['board']): string {
  const { shares, balance, note } = picture
  const posts = describePosts(picture, t)
  const stacks = shares.map(({ id, amount, state }) =>
    (state === 'silent' ? t.silentSummary : t.shareSummary)({ node: id, amount }),
  )
  const answers = shares.flatMap(({ id, confirmation }) =>
    confirmation ? t.answerSummary[confirmation]({ node: id }) : [],
  )
  return [...posts, t.balanceSummary({ label: balance }), ...stacks, ...answers, ...(note ? [`${note}.`] : [])].join(
    ' ',
  )
}

export function drawPicture(picture: Picture, context: PictureContext, { board: t }: PlayText): Board {
  const { size } = context
  const { shares, note, subject } = picture
  const layout = size.isCompact ? COMPACT_LAYOUT : WIDE_LAYOUT
  const { coin, stackBaseY, stackTopY, left, right } = layout
  const highest = Math.max(
    2,
    coinCount(picture.withdrawal ?? 0),
    ...shares.map(({ amount }) => coinCount(Math.abs(amount))),
  )
  const pitch = Math.min(coin.height, (stackBaseY - stackTopY - coin.height) / (highest - 1))
  const frame: Frame = { ...layout, size, t, pitch, columnWidth: (right - left) / shares.length }
  const nodes = shares.map(({ id, state }, column) =>
    nodeMark(id, [columnX(frame, column), layout.nodeY], context, {
      state: NODE_STATE[state],
      label: state === 'own' ? t.you : undefined,
    }),
  )
  const showsBank = !size.isCompact || subject !== 'read'
  const showsChat = !size.isCompact || subject === 'read'
  const noteFont = { ...strong(size.fontPxMin + 2, 'accent-ink'), anchor: 'start' } as const
  return {
    summary: summaryOf(picture, t),
    decidingFacts: decidingFactsOf(picture, t),
    marks: [
      ...partitionMarks(picture.cutOff, {
        kind: 'columns',
        nodes: picture.shares,
        edgeOf: column => frame.left + column * frame.columnWidth,
        extent: [showsBank ? layout.zoneY : layout.amountY, frame.bottomY],
      }),
      ...(showsBank ? bankMarks(frame, picture) : []),
      ...(showsChat ? chatMarks(frame, picture) : []),
      ...nodes,
      ...(note === undefined ? [] : [textMark('note', [size.isCompact ? 8 : 56, layout.noteY], note, noteFont)]),
    ],
  }
}
