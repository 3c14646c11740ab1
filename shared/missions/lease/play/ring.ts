// The lease as a ring of segments that run out clockwise, with its holder in the centre.

import type { PlayText } from '#text/missions/lease'
import type { BoardMark, BoardSize, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  line,
  mark,
  pointAt,
  polyline,
  strong,
  text,
  textMark,
  wedge,
} from '../../../sim/model/view/shapes.ts'
import { pill } from './icons.ts'

type BoardText = PlayText['board']

/** A lease on one node's clock. Times are in ms since its start. */
export interface Ring {
  token: number
  durationMs: number
  elapsedMs: number
  /** How long the lock stays blocked after the lease. Only the lock service waits for this. */
  driftMarginMs: number
  /** A worker begins no batch with less than this left. */
  marginMs?: number
  /** When the holder must have been paused. */
  pause?: readonly [fromMs: number, toMs: number]
}

/** In px. The rows are relative to the centre. */
const LAYOUTS = {
  wide: { centre: [683, 236], inner: 156, outer: 198, holder: -104, number: -4, numberPx: 72, caption: 50, token: 102 },
  compact: { centre: [195, 114], inner: 76, outer: 94, holder: -50, number: 0, numberPx: 28, caption: 24, token: 50 },
} as const

const SEGMENTS_PER_LEASE = 36
/** Half the gap between two segments, in turns. */
const SEGMENT_GAP = 0.002
const ELAPSED: Paint = { fill: 'line' }
const EMPTY: Paint = { ...ELAPSED, opacity: 0.5 }

const layoutOf = ({ isCompact }: BoardSize) => LAYOUTS[isCompact ? 'compact' : 'wide']

/** Returns the place of the holder's node. */
export function holderPoint(size: BoardSize): Point {
  const { centre, holder } = layoutOf(size)
  return [centre[0], centre[1] + holder]
}

function segmentPaint({ durationMs, elapsedMs, pause }: Ring, atMs: number): Paint {
  if (pause !== undefined && atMs > pause[0] && atMs < pause[1])
    return { fill: 'dots', stroke: 'ink-3', strokeWidth: 1 }
  if (atMs <= elapsedMs) return ELAPSED
  return atMs > durationMs ? { stroke: 'ink', strokeWidth: 2 } : { fill: 'accent' }
}

function drawSegments(count: number, paintOf: (segment: number) => Paint, size: BoardSize): BoardMark {
  const { centre, inner, outer } = layoutOf(size)
  const shapes = Array.from({ length: count }, (_, n) =>
    wedge(n / count + SEGMENT_GAP, (n + 1) / count - SEGMENT_GAP, inner, outer, paintOf(n)),
  )
  return mark('ring', centre, shapes)
}

/** Draws the worker's margin and the time since expiry outside the ring. */
function drawOuterTrack({ durationMs, elapsedMs, driftMarginMs, marginMs }: Ring, size: BoardSize): Shape[] {
  const { inner, outer } = layoutOf(size)
  const gap = size.isCompact ? 7 : 14
  const totalMs = durationMs + driftMarginMs
  const arc = (from: number, to: number, paint: Paint) => polyline(arcPoints([0, 0], from, to, outer + gap), paint)
  const overdueSeconds = Math.floor((elapsedMs - totalMs) / 1_000)
  if (overdueSeconds > 0)
    return [arc(0, Math.min(1, (1_000 * overdueSeconds) / totalMs), { stroke: 'ink', strokeWidth: gap / 2 })]
  const turn = Math.max(0, durationMs - (marginMs ?? 0)) / totalMs
  const paint: Paint = { stroke: 'ink', strokeWidth: 3 }
  return [line(pointAt(turn, inner - gap / 2), pointAt(turn, outer + gap), paint), arc(turn, 1, paint)]
}

/** Returns the time left on the lease, which is negative after its expiry, and its caption. */
export function countdownOf({ durationMs, elapsedMs, driftMarginMs }: Ring, t: BoardText): [string, string] {
  const remainingS = (durationMs - elapsedMs) / 1_000
  // A worker's number is negative from the expiry on. The lock service's must not reach the margin before its end.
  const seconds = remainingS < 0 && driftMarginMs === 0 ? Math.floor(remainingS) : Math.ceil(remainingS)
  const time = t.countdown({ isNegative: seconds < 0, seconds: Math.abs(seconds) })
  return [time, driftMarginMs > 0 ? t.leftWithMargin({ driftMarginMs }) : t.leaseLeft]
}

/** Draws how long a worker has waited for the lock. The ring gains one outlined segment a second. */
export function drawWait(waitedMs: number, label: string, size: BoardSize, t: BoardText): BoardMark[] {
  const { centre, number, numberPx, caption } = layoutOf(size)
  const filled = Math.floor(waitedMs / 1_000) % SEGMENTS_PER_LEASE
  return [
    drawSegments(SEGMENTS_PER_LEASE, n => (n < filled ? { stroke: 'ink-2', strokeWidth: 2 } : EMPTY), size),
    mark('countdown', centre, [
      text([0, number], t.duration({ ms: waitedMs }), strong(numberPx, 'ink-2')),
      text([0, caption], label, { sizePx: size.isCompact ? 13 : 24 }),
    ]),
  ]
}

/** Draws a lease, or an empty ring with `emptyLabel` in it. */
export function drawRing(ring: Ring | null, emptyLabel: string, size: BoardSize, t: BoardText): BoardMark[] {
  const { centre, number, numberPx, caption, token } = layoutOf(size)
  const fontPx = size.isCompact ? 13 : 24
  if (ring === null)
    return [
      drawSegments(SEGMENTS_PER_LEASE, () => EMPTY, size),
      textMark('countdown', centre, emptyLabel, strong(1.25 * fontPx, 'ink-2')),
    ]
  const segmentMs = ring.durationMs / SEGMENTS_PER_LEASE
  const count = SEGMENTS_PER_LEASE + Math.round(ring.driftMarginMs / segmentMs)
  const [time, label] = countdownOf(ring, t)
  return [
    drawSegments(count, n => segmentPaint(ring, (n + 1) * segmentMs), size),
    mark('outer track', centre, drawOuterTrack(ring, size)),
    mark('countdown', centre, [
      text([0, number], time, strong(numberPx)),
      text([0, caption], label, { sizePx: fontPx }),
    ]),
    mark('token', [centre[0], centre[1] + token], pill(t.token({ token: ring.token }), fontPx, 'ink')),
  ]
}
