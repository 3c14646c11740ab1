// The geometry and the symbols that the space-time diagram and the vector panel share.

import type { BoardSize, Paint, Shape } from '../../../sim/model/view/board.ts'
import { PACKET_OUTLINES } from '../../../sim/model/view/packet-outlines.ts'
import { polygon, scalePoints, strong, text } from '../../../sim/model/view/shapes.ts'

/** `hasNames` reserves room for the players' names to the left of the lanes. */
export function layoutOf(size: BoardSize, laneCount: number, hasNames: boolean) {
  const { isCompact } = size
  const [top, bottom, lanePitchMax] = isCompact ? [42, 210, 60] : [126, 456, 120]
  const lanePitch = Math.min(lanePitchMax, (bottom - top - (laneCount < 6 ? 16 : 0)) / (laneCount - 1))
  const dimensions = isCompact
    ? { nodeX: hasNames ? 65 : 16, firstX: hasNames ? 100 : 52, lastX: 298, columnCount: hasNames ? 6 : 7, heldX: 368 }
    : { nodeX: hasNames ? 156 : 104, firstX: hasNames ? 226 : 180, lastX: 800, columnCount: 8, heldX: 1000 }
  const columnPitch = (dimensions.lastX - dimensions.firstX) / (dimensions.columnCount - 1)
  return {
    ...dimensions,
    size,
    lanePitch,
    axisY: top - (isCompact ? 30 : 52),
    laneEndX: dimensions.lastX + (isCompact ? 18 : 38),
    eventPx: isCompact ? 21 : 37,
    xOf: (column: number): number => dimensions.firstX + column * columnPitch,
    yOf: (lane: number): number => top + lane * lanePitch,
  }
}
export type Layout = ReturnType<typeof layoutOf>

/** `pending` has arrived but is not applied. `gap` has not arrived. `missed` is a gap as the debrief reveals it. */
export type EventStyle = 'own' | 'applied' | 'pending' | 'gap' | 'missed'

const EVENT_PAINT = {
  own: { fill: 'accent', stroke: 'accent-ink', ink: 'on-accent' },
  applied: { fill: 'order', ink: 'on-packet' },
  pending: { fill: 'stage', stroke: 'ink-2', strokeWidth: 2.5, ink: 'ink' },
  gap: { fill: 'stage', stroke: 'ink', strokeWidth: 2.5, dash: 'dotted', ink: 'ink' },
  missed: { fill: 'stage', stroke: 'fault', strokeWidth: 2.5, dash: 'dashed', ink: 'ink' },
} as const

const RING_SCALE = 1.26

const hexagon = (sizePx: number, paint: Paint): Shape => polygon(scalePoints(PACKET_OUTLINES.order, sizePx), paint)

/** Returns the symbol of an operation. A ring marks one that the vector panel shows. */
export function eventShapes({ eventPx, size }: Layout, label: string, style: EventStyle, hasRing = false): Shape[] {
  const { ink, ...paint } = EVENT_PAINT[style]
  const ring = hexagon(eventPx * RING_SCALE, {
    fill: 'stage',
    stroke: 'accent-ink',
    strokeWidth: size.isCompact ? 2 : 3,
  })
  return [...(hasRing ? [ring] : []), hexagon(eventPx, paint), text([0, 0], label, strong(size.fontPxMin, ink))]
}
