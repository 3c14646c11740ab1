import { useRef, useState } from 'preact/hooks'
import { panned } from '../../../model/diagram/view.ts'
import type { View } from '../../../model/diagram/view.ts'
import type { FactNo, SimMs } from '#shared/sim/model/types.ts'
import type { Geometry } from './geometry.ts'
import { factAt } from './hit.ts'
import type { Picture } from './picture.ts'

/** A press that moves at least this far is a drag. */
const dragPxMin = 4

export interface Over {
  fact: FactNo
  x: number
  y: number
}

interface Hand {
  picture: Picture
  geometry: Geometry
  show(view: View): void
  onSeek(ms: SimMs): void
  onFact(fact: FactNo): void
}

/** Handles pointer input: dragging pans, clicking selects a fact or a time, and hovering previews a fact. */
export function usePointer({ picture, geometry, show, onSeek, onFact }: Hand) {
  const [over, setOver] = useState<Over | null>(null)
  const held = useRef<{ x: number; view: View; dragged: boolean } | null>(null)
  const pointOf = (event: PointerEvent): { x: number; y: number } | null => {
    if (!(event.currentTarget instanceof HTMLElement)) return null
    const box = event.currentTarget.getBoundingClientRect()
    return { x: event.clientX - box.left, y: event.clientY - box.top }
  }
  const { axis } = picture.chart
  return {
    over,
    down(event: PointerEvent): void {
      const point = pointOf(event)
      if (point === null || event.button !== 0 || !(event.currentTarget instanceof HTMLElement)) return
      event.currentTarget.setPointerCapture(event.pointerId)
      held.current = { x: point.x, view: picture.view, dragged: false }
    },
    move(event: PointerEvent): void {
      const point = pointOf(event)
      const hand = held.current
      if (point === null) return
      if (hand === null) {
        const fact = factAt(picture, geometry, point.x, point.y)
        if (fact !== null || over !== null) setOver(fact === null ? null : { fact, ...point })
        return
      }
      if (Math.abs(point.x - hand.x) >= dragPxMin && !hand.dragged) {
        hand.dragged = true
        setOver(null)
      }
      if (hand.dragged) show(panned(axis, hand.view, (hand.x - point.x) / (geometry.right - geometry.left)))
    },
    up(event: PointerEvent): void {
      const point = pointOf(event)
      const hand = held.current
      held.current = null
      if (point === null || hand === null || hand.dragged) return
      const place = Math.max(
        0,
        Math.min(axis.end, geometry.placeAt(Math.max(geometry.left, Math.min(geometry.right, point.x)))),
      )
      // A logical position has no real time, so select the nearest event on that lane.
      const fact =
        factAt(picture, geometry, point.x, point.y) ??
        (axis.kind === 'logical' ? (picture.chart.nearest(geometry.seatAt(point.y), place)?.fact ?? null) : null)
      if (fact !== null) onFact(fact)
      else if (axis.kind === 'true') onSeek(Math.round(place))
    },
    leave(): void {
      held.current = null
      setOver(null)
    },
  }
}
