import type { FactNo } from '#shared/sim/model/types.ts'
import type { Geometry } from './geometry.ts'
import { endsOf } from './paint/paint-messages.ts'
import type { Picture } from './picture.ts'

/** Hit radius for events and for message lines. */
const dotPxMax = 10
const linePxMax = 6

/** Returns the fact at a point: an event, or else the nearer end of a message line. Returns null if there is none. */
export function factAt({ events, lines, chart }: Picture, geometry: Geometry, px: number, py: number): FactNo | null {
  let best: { fact: FactNo; away: number } | null = null
  for (const { fact, at, seat } of events ?? []) {
    const away = Math.hypot(geometry.x(at) - px, geometry.y(seat) - py)
    if (away <= dotPxMax && away < (best?.away ?? Infinity)) best = { fact, away }
  }
  if (best !== null) return best.fact
  for (const one of lines ?? []) {
    const { x1, y1, x2, y2 } = endsOf(one, geometry, chart.axis.kind === 'logical')
    const squared = (x2 - x1) ** 2 + (y2 - y1) ** 2
    const share =
      squared === 0 ? 0 : Math.max(0, Math.min(1, ((px - x1) * (x2 - x1) + (py - y1) * (y2 - y1)) / squared))
    const away = Math.hypot(x1 + (x2 - x1) * share - px, y1 + (y2 - y1) * share - py)
    if (away <= linePxMax && away < (best?.away ?? Infinity))
      best = { fact: share > 0.5 && one.line.ended !== null ? one.line.ended : one.line.sent, away }
  }
  return best?.fact ?? null
}
