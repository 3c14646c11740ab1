import { useRef, useState } from 'preact/hooks'
import { panRange } from '../../../model/diagram/axis-range.ts'
import type { AxisRange } from '../../../model/diagram/axis-range.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import type { DiagramGeometry } from './geometry.ts'
import { lineSegment } from './paint/paint-messages.ts'
import type { DiagramScene } from './diagram-scene.ts'

/** Hit radius for events and for message lines. */
const EVENT_HIT_PX = 10
const LINE_HIT_PX = 6

/** Returns the fact at a point: an event, or else the nearer end of a message line. Returns null if there is none. */
function hitTest(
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

/** A press that moves at least this far is a drag. */
const DRAG_PX_MIN = 4

export interface HoverTarget {
  fact: FactNo
  x: number
  y: number
}

interface PointerOptions {
  scene: DiagramScene
  geometry: DiagramGeometry
  setView(view: AxisRange): void
  onSeek(ms: SimMs): void
  onFact(fact: FactNo): void
}

/** Handles pointer input: dragging pans, clicking selects a fact or a time, and hovering previews a fact. */
export function useDiagramPointer({ scene, geometry, setView, onSeek, onFact }: PointerOptions) {
  const [hover, setHover] = useState<HoverTarget | null>(null)
  const dragRef = useRef<{ x: number; view: AxisRange; dragged: boolean } | null>(null)
  const pointOf = (event: PointerEvent): { x: number; y: number } | null => {
    if (!(event.currentTarget instanceof HTMLElement)) return null
    const box = event.currentTarget.getBoundingClientRect()
    return { x: event.clientX - box.left, y: event.clientY - box.top }
  }
  const { axis } = scene.chart
  return {
    hover,
    down(event: PointerEvent): void {
      const point = pointOf(event)
      if (point === null || event.button !== 0 || !(event.currentTarget instanceof HTMLElement)) return
      event.currentTarget.setPointerCapture(event.pointerId)
      dragRef.current = { x: point.x, view: scene.view, dragged: false }
    },
    move(event: PointerEvent): void {
      const point = pointOf(event)
      const drag = dragRef.current
      if (point === null) return
      if (drag === null) {
        const fact = hitTest(scene, geometry, point.x, point.y)
        if (fact !== null || hover !== null) setHover(fact === null ? null : { fact, ...point })
        return
      }
      if (Math.abs(point.x - drag.x) >= DRAG_PX_MIN && !drag.dragged) {
        drag.dragged = true
        setHover(null)
      }
      if (drag.dragged) setView(panRange(axis, drag.view, (drag.x - point.x) / (geometry.right - geometry.left)))
    },
    up(event: PointerEvent): void {
      const point = pointOf(event)
      const drag = dragRef.current
      dragRef.current = null
      if (point === null || drag === null || drag.dragged) return
      const position = Math.max(
        0,
        Math.min(axis.end, geometry.positionAt(Math.max(geometry.left, Math.min(geometry.right, point.x)))),
      )
      // A logical position has no real time, so select the nearest event on that lane.
      const fact =
        hitTest(scene, geometry, point.x, point.y) ??
        (axis.kind === 'logical' ? (scene.chart.nearest(geometry.seatAt(point.y), position)?.fact ?? null) : null)
      if (fact !== null) onFact(fact)
      else if (axis.kind === 'true') onSeek(Math.round(position))
    },
    leave(): void {
      dragRef.current = null
      setHover(null)
    },
  }
}
