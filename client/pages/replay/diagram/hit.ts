import type { FactNo } from '#shared/sim/model/types.ts'
import type { DiagramGeometry } from './geometry.ts'
import { lineSegment } from './paint/paint-messages.ts'
import type { DiagramScene } from './picture.ts'

/** Hit radius for events and for message lines. */
const EVENT_HIT_PX = 10
const LINE_HIT_PX = 6

/** Returns the fact at a point: an event, or else the nearer end of a message line. Returns null if there is none. */
export function hitTest(
  { events, lines, chart }: DiagramScene,
  geometry: DiagramGeometry,
  px: number,
  py: number,
): FactNo | null {
  let best: { fact: FactNo; distance: number } | null = null
  for (const { fact, at, seat } of events ?? []) {
    const distance = Math.hypot(geometry.x(at) - px, geometry.y(seat) - py)
    if (distance <= EVENT_HIT_PX && distance < (best?.distance ?? Infinity)) best = { fact, distance }
  }
  if (best !== null) return best.fact
  for (const placedLine of lines ?? []) {
    const { x1, y1, x2, y2 } = lineSegment(placedLine, geometry, chart.axis.kind === 'logical')
    const lengthSquared = (x2 - x1) ** 2 + (y2 - y1) ** 2
    const share =
      lengthSquared === 0
        ? 0
        : Math.max(0, Math.min(1, ((px - x1) * (x2 - x1) + (py - y1) * (y2 - y1)) / lengthSquared))
    const distance = Math.hypot(x1 + (x2 - x1) * share - px, y1 + (y2 - y1) * share - py)
    if (distance <= LINE_HIT_PX && distance < (best?.distance ?? Infinity))
      best = {
        fact: share > 0.5 && placedLine.line.ended !== null ? placedLine.line.ended : placedLine.line.sent,
        distance,
      }
  }
  return best?.fact ?? null
}
