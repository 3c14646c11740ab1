// The board of the file server: one row for each fencing token, and one column for each read or write. The highest
// token so far is a line that only ever steps up, and whatever arrives below it is stale. After the guided stage it is
// a plain log, in which the student has to find the highest token.

import type { PlayText } from '#text/missions/lease'
import type { NodeId, Roles } from '../../../sim/model/types.ts'
import type { Board, BoardMark, Handle, Point } from '../../../sim/model/view/board.ts'
import type { Situation } from '../../../sim/model/view/play.ts'
import {
  circle,
  cross,
  line,
  mark,
  nodeMark,
  packet,
  polygon,
  polyline,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'
import { messageOnCard } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { countToWrite, undecidedAccesses } from '../queries.ts'
import type { AccessRecord, FileAccess, LeaseTypes, Self } from '../state.ts'
import { acceptActionOf } from './cards.ts'
import { file, pill } from './icons.ts'

type BoardText = PlayText['board']

/** `isAccepted` is null while the access awaits a decision. */
type Column = Omit<AccessRecord, 'isAccepted'> & { isAccepted: boolean | null; access?: FileAccess }

export interface FencePicture {
  ownId: NodeId
  roles: Roles
  heardFrom: readonly NodeId[]
  count: number
  fence: number
  /** Set if the accesses stand in one row, each with its token, and nothing marks the stale ones. */
  isLog?: boolean
  /** Oldest first. */
  columns: readonly Column[]
}

/** In px. */
const LAYOUTS = {
  wide: {
    chart: { left: 290, right: 1120, top: 140, pitch: 96, rows: 4, columns: 6 },
    packetPx: 52,
    fontPx: 22,
    title: [705, 40],
    file: { at: [1236, 189], widthPx: 112, nodeY: 310 },
  },
  compact: {
    chart: { left: 30, right: 316, top: 140, pitch: 66, rows: 3, columns: 4 },
    packetPx: 30,
    fontPx: 13,
    title: [173, 80],
    file: { at: [355, 170], widthPx: 48, nodeY: 226 },
  },
} as const

const layoutOf = ({ size }: PictureContext) => LAYOUTS[size.isCompact ? 'compact' : 'wide']

/** Returns the decided accesses, followed by the one on the card if there is one. */
export function fencePictureOf(self: Self, situation: Pick<Situation<LeaseTypes>, 'event'> | null): FencePicture {
  const { disk, memory } = self
  const shown = messageOnCard(situation)?.n
  const pending = undecidedAccesses(self)
    .filter(({ n }) => n === shown)
    .map(access => ({
      seq: (memory.recentAccesses.at(-1)?.seq ?? 0) + 1,
      from: access.from,
      token: access.body.token,
      count: countToWrite(access),
      fenceBefore: disk.fence,
      isAccepted: null,
      access,
    }))
  return {
    ownId: self.id,
    roles: self.roles ?? {},
    heardFrom: Object.keys(memory.lastHeard),
    count: disk.count,
    fence: disk.fence,
    columns: [...memory.recentAccesses, ...pending],
  }
}

/** Returns the picture as it would be after a decision on the pending access. */
export function withDecision(picture: FencePicture, isAccepted: boolean): FencePicture {
  const last = picture.columns.at(-1)
  if (last?.isAccepted !== null) return picture
  return {
    ...picture,
    count: isAccepted ? (last.count ?? picture.count) : picture.count,
    fence: Math.max(picture.fence, last.token),
    columns: [...picture.columns.slice(0, -1), { ...last, isAccepted }],
  }
}

const fenceAfter = ({ token, fenceBefore, isAccepted }: Column): number =>
  isAccepted === null ? fenceBefore : Math.max(token, fenceBefore)

/** Returns the tokens that need a row, lowest first. */
const rowTokens = (columns: readonly Column[], fence: number): number[] =>
  [...new Set([fence, ...columns.flatMap(column => [column.token, fenceAfter(column)])])].toSorted((a, b) => a - b)

function drawColumn(column: Column, at: Point, context: PictureContext, t: BoardText): BoardMark {
  const { seq, from, count, isAccepted, access } = column
  const { packetPx, fontPx } = layoutOf(context)
  const crossPx = 0.62 * packetPx
  const isPending = isAccepted === null
  const label = count === null ? t.read : String(count)
  const shapes = [
    ...(isPending ? [circle([0, 0], 0.78 * packetPx, { fill: 'ground', stroke: 'accent-ink', strokeWidth: 4 })] : []),
    ...(isAccepted === false ? cross([0, 0], crossPx, { stroke: 'ink', strokeWidth: crossPx / 6 }) : []),
    ...packet(count === null ? 'ask' : 'order', from, packetPx, fontPx),
    text([0, -0.8 * packetPx - 0.7 * fontPx], label, isPending ? strong(fontPx) : { sizePx: fontPx }),
  ]
  const handle: Handle | undefined =
    isPending && access !== undefined
      ? {
          kind: 'drag',
          label: t.pendingAccess,
          size: [packetPx, packetPx],
          targets: [
            { key: 'file', label: t.accept, action: acceptActionOf(access) },
            { key: `node ${from}`, label: t.reject, action: { kind: 'reject', message: access.n } },
          ],
        }
      : undefined
  return mark(`access ${seq}`, at, shapes, handle)
}

function drawChart({ columns: all, fence }: FencePicture, context: PictureContext, t: BoardText): BoardMark[] {
  const { chart, fontPx } = layoutOf(context)
  const columns = all.slice(-chart.columns)
  while (rowTokens(columns, fence).length > chart.rows) columns.shift()
  const tokens = rowTokens(columns, fence)
  // With rows to spare, the lowest stays empty, so that the stale area is visible.
  const lowestRow = tokens.length < chart.rows ? chart.rows - 2 : chart.rows - 1
  const yOf = (token: number): number => chart.top + (lowestRow - tokens.indexOf(token)) * chart.pitch
  const columnWidth = (chart.right - chart.left) / chart.columns
  const edgeOf = (index: number): number => chart.right - (columns.length - index) * columnWidth
  const steps = columns.flatMap((column, index): Point[] => [
    [index === 0 ? chart.left : edgeOf(index), yOf(fenceAfter(column))],
    [edgeOf(index + 1), yOf(fenceAfter(column))],
  ])
  const flat: Point[] = [
    [chart.left, yOf(fence)],
    [chart.right, yOf(fence)],
  ]
  const staircase = steps.length === 0 ? flat : steps
  const bottom = chart.top + (chart.rows - 0.32) * chart.pitch
  const area = polygon([...staircase, [chart.right, bottom], [chart.left, bottom]], { fill: 'line', opacity: 0.6 })
  const rows = tokens.map(token =>
    mark(
      `row ${token}`,
      [chart.left, yOf(token)],
      [
        line([0, 0], [chart.right - chart.left, 0], { stroke: 'edge', dash: 'dotted' }),
        text([-0.4 * fontPx, 0], String(token), {
          ...strong(1.3 * fontPx, token === fence ? 'accent-ink' : 'ink-2'),
          anchor: 'end',
        }),
      ],
    ),
  )
  return [
    mark(
      'stale area',
      [0, 0],
      [area, text([(chart.left + chart.right) / 2, bottom - 0.8 * fontPx], t.stale, { sizePx: fontPx })],
    ),
    ...rows,
    mark('fence', [0, 0], [polyline(staircase, { stroke: 'accent-ink', strokeWidth: fontPx / 3.5 })]),
    ...columns.map((column, index) => drawColumn(column, [edgeOf(index + 0.5), yOf(column.token)], context, t)),
  ]
}

function drawLog(columns: readonly Column[], context: PictureContext, t: BoardText): BoardMark[] {
  const { chart, fontPx, packetPx } = layoutOf(context)
  const columnWidth = (chart.right - chart.left) / chart.columns
  const y = chart.top + chart.pitch
  return columns.flatMap((column, index) => {
    const x = chart.right - (columns.length - index - 0.5) * columnWidth
    const label = text([0, 0], t.token({ token: column.token }), strong(fontPx))
    return [drawColumn(column, [x, y], context, t), mark(`token ${column.seq}`, [x, y + 1.3 * packetPx], [label])]
  })
}

function drawPeers({ ownId, roles, heardFrom }: FencePicture, context: PictureContext): BoardMark[] {
  const { width, height, isCompact } = context.size
  const peers = Object.keys(roles).filter(id => id !== ownId)
  return peers.map((id, index) => {
    const offset = index - (peers.length - 1) / 2
    const at: Point = isCompact ? [width / 2 + 60 * offset, 20] : [180, height / 2 + 72 * offset]
    const state = heardFrom.includes(id) ? 'known' : 'unknown'
    return nodeMark(id, at, context, { state, nameSide: isCompact ? 'below' : 'left' })
  })
}

export function drawFence(picture: FencePicture, context: PictureContext, t: BoardText): Board {
  const { ownId, fence, count, isLog = false } = picture
  const { chart, fontPx, title, file: sheet } = layoutOf(context)
  const recent = picture.columns.slice(-chart.columns)
  // The highest token is missing from the log after a crash, or after several stale accesses.
  const isFenceInLog = isLog && recent.some(({ token, isAccepted }) => isAccepted !== null && token === fence)
  const heading = isFenceInLog ? t.log : t.highestToken({ token: fence })
  const accesses = isLog ? recent.map(column => t.accessSummary(column)) : []
  const setTolerance: Handle = {
    kind: 'act',
    label: t.setTolerance,
    size: [10 * fontPx, 44],
    action: { kind: 'set-fence-tolerance' },
  }
  return {
    summary: `${[heading, ...accesses, t.fileSummary({ count })].join('. ')}.`,
    decidingFacts: `${[heading, ...accesses].join('. ')}.`,
    marks: [
      mark('title', title, pill(heading, fontPx, 'accent'), setTolerance),
      mark('file', sheet.at, file(sheet.widthPx, String(count), true)),
      nodeMark(ownId, [sheet.at[0], sheet.nodeY], context, { state: 'own', label: t.you }),
      ...drawPeers(picture, context),
      ...(isLog ? drawLog(recent, context, t) : drawChart(picture, context, t)),
    ],
  }
}
