// Leases as bars on a common time axis, with one lane for each node. No node can see this picture, so it appears only
// in the coach and the debrief.

import type { PlayText } from '#text/missions/lease'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardColor, BoardMark, Shape } from '../../../sim/model/view/board.ts'
import {
  arrow,
  line,
  mark,
  nodeMark,
  packet,
  partitionLine,
  rect,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import type { PictureContext } from '../../kit/play.ts'

type BoardText = PlayText['board']

/** An interval in ms, relative to now. */
export interface Bar {
  fromMs: number
  toMs: number
  /** Null for a drift margin. */
  token: number | null
  isFaulty?: boolean
}

export interface Lane {
  id: NodeId
  bars?: readonly Bar[]
  /** Text in place of bars, for a server. */
  content?: string
  /** A few words above the lane. */
  note?: string
  fault?: 'paused' | 'crashed' | 'partitioned' | undefined
}

export interface Timeline {
  ownId: NodeId
  lanes: readonly Lane[]
  /** A write to the last lane. */
  write?: { from: NodeId; count: number; atMs: number; isFaulty: boolean }
}

const PAST_MS = 55_000
const FUTURE_MS = 42_000

/** In px. */
const LAYOUTS = {
  wide: { nodeX: 230, left: 280, right: 1240, top: 60, pitchMax: 130, barPx: 52, fontPx: 24 },
  compact: { nodeX: 66, left: 96, right: 386, top: 24, pitchMax: 84, barPx: 22, fontPx: 13 },
} as const

export function drawTimeline({ ownId, lanes, write }: Timeline, context: PictureContext, t: BoardText): Board {
  const { size } = context
  const { nodeX, left, right, top, pitchMax, barPx, fontPx } = LAYOUTS[size.isCompact ? 'compact' : 'wide']
  const pitch = Math.min(pitchMax, (size.height - top) / lanes.length)
  const yOf = (row: number): number => (top + size.height) / 2 + (row - (lanes.length - 1) / 2) * pitch
  const xOf = (atMs: number): number =>
    left + ((clamp(atMs, -PAST_MS, FUTURE_MS) + PAST_MS) / (PAST_MS + FUTURE_MS)) * (right - left)

  function drawBar({ fromMs, toMs, token, isFaulty = false }: Bar, id: NodeId): Shape[] {
    const x = xOf(fromMs)
    const width = Math.max(3, xOf(toMs) - x)
    const corner = [Math.min(x, right - width), -barPx / 2] as const
    if (token === null) return [rect(corner, width, barPx, { stroke: 'ink' })]
    const [fill, ink]: [BoardColor, BoardColor] = id === ownId ? ['accent', 'on-accent'] : ['ink', 'stage']
    const label = [t.token({ token }), String(token)].find(content => estimateTextWidth(content, fontPx) < width)
    return [
      rect(corner, width, barPx, { fill, ...(isFaulty && { stroke: 'fault', strokeWidth: 4 }) }, barPx / 5),
      ...(label === undefined ? [] : [text([x + width / 2, 0], label, strong(fontPx, ink))]),
    ]
  }

  function drawLane({ id, bars = [], content, note, fault }: Lane, row: number): BoardMark[] {
    const y = yOf(row)
    const heading = fault === undefined ? note : t.faults[fault]
    const headingFont = { ...strong(fontPx, fault === undefined ? 'ink-2' : 'fault'), anchor: 'start' } as const
    const isDown = fault === 'paused' || fault === 'crashed'
    const ownState = id === ownId ? 'own' : 'known'
    return [
      mark(
        `lane ${id}`,
        [0, y],
        [
          content === undefined
            ? line([left, 0], [right, 0], { stroke: 'line' })
            : text([left, 0], content, { ...strong(fontPx), anchor: 'start' }),
          ...bars.flatMap(bar => drawBar(bar, id)),
          ...(heading === undefined ? [] : [text([left, -barPx / 2 - 0.6 * fontPx], heading, headingFont)]),
        ],
      ),
      ...(fault === 'partitioned' ? [mark(`partition-line ${id}`, [left - 8, y], partitionLine(24))] : []),
      nodeMark(id, [nodeX, y], context, {
        state: isDown ? 'faulty' : ownState,
        nameSide: 'left',
        label: id === ownId ? t.you : undefined,
      }),
    ]
  }

  function drawWrite({ from, count, atMs, isFaulty }: NonNullable<Timeline['write']>): BoardMark {
    const fromY = yOf(lanes.findIndex(({ id }) => id === from)) - yOf(lanes.length - 1)
    const packetPx = 1.5 * barPx
    const paint = { stroke: isFaulty ? 'fault' : 'ink', strokeWidth: fontPx / 5 } as const
    return mark(
      'write',
      [xOf(atMs), yOf(lanes.length - 1)],
      [
        ...arrow([0, fromY + barPx / 2], [0, -packetPx / 2], paint, 0.8 * fontPx),
        ...packet('order', String(count), packetPx, fontPx),
      ],
    )
  }

  const nowY = Math.max(fontPx, yOf(0) - 2.2 * barPx)
  const now = mark(
    'now',
    [xOf(0), nowY],
    [
      text([0, 0], t.now, { sizePx: fontPx }),
      line([0, fontPx], [0, yOf(lanes.length - 1) - nowY], { stroke: 'ink-3', dash: 'dashed' }),
    ],
  )
  const sentences = lanes.flatMap(({ id, bars = [], content, note, fault }) => {
    const leases = bars.flatMap(({ token, fromMs, toMs }) =>
      token === null ? [] : t.barSummary({ token, fromMs, toMs }),
    )
    const parts = [note, content, ...leases, fault && t.faults[fault]].filter(part => part !== undefined)
    return parts.length === 0 ? [] : `${id}: ${parts.join(', ')}`
  })
  return {
    summary: `${sentences.join('. ')}.`,
    marks: [now, ...lanes.flatMap(drawLane), ...(write === undefined ? [] : [drawWrite(write)])],
  }
}
