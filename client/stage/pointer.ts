import { packetPoseAt } from './packet-motion.ts'
import { nodeAt, sidesOfLine } from './layout.ts'
import type { NodePosition, StageOptions, StagePacket, StageScene } from './scene.ts'

/** A shorter drag is treated as accidental. */
const DRAG_PX_MIN = 30

export interface Point {
  x: number
  y: number
}

/** Generous, because packets are moving targets. */
const PACKET_HIT_RADIUS_PX = 26

/** Returns the in-flight packet nearest to a point, or null if none is within the hit radius. */
function packetAt(
  { packets, nowMs }: StageScene,
  positions: Record<string, NodePosition>,
  { x, y }: Point,
): StagePacket | null {
  let best: StagePacket | null = null
  let bestPx = PACKET_HIT_RADIUS_PX
  const pose = { x: 0, y: 0, alpha: 0, angle: 0 }
  for (const packet of packets) {
    const from = positions[packet.from]
    const to = positions[packet.to]
    if (!from || !to || packet.fate === 'lost' || packet.heldAt !== undefined) continue
    if (!packetPoseAt(packet, nowMs, from, to, false, pose)) continue
    const distancePx = Math.hypot(pose.x - x, pose.y - y)
    if (distancePx >= bestPx) continue
    best = packet
    bestPx = distancePx
  }
  return best
}

/** Pointer input on the stage: picking a node or packet, or dragging a line to draw a partition. */
export interface PointerTracker {
  isDrawingPartition(): boolean
  /** Turning it off during a drag cancels the partition. */
  setDrawingPartition(on: boolean): void
  stop(): void
}

/** Tracks the pointer on `container` until stopped. Calls `showLine` during a drag, and with null when it ends. */
export function trackPointer(
  container: HTMLElement,
  options: StageOptions,
  positions: () => Record<string, NodePosition>,
  showLine: (line: readonly [Point, Point] | null) => void,
): PointerTracker {
  let isDrawing = false
  let from: Point | null = null
  let previewKey = 'null'
  const pointOf = (event: PointerEvent): Point => {
    const box = container.getBoundingClientRect()
    // The screen of a paused node is scaled down with CSS.
    const scale = box.width / container.offsetWidth
    return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale }
  }
  /** Returns the two sides of the dragged line, or null if it is too short or separates nothing. */
  const sidesAt = (to: Point): [string[], string[]] | null =>
    from && Math.hypot(to.x - from.x, to.y - from.y) > DRAG_PX_MIN ? sidesOfLine(positions(), from, to) : null
  const preview = (sides: [string[], string[]] | null): void => {
    const key = JSON.stringify(sides)
    if (key !== previewKey) options.onPreviewPartition?.(sides)
    previewKey = key
  }
  const endDrag = (): void => {
    from = null
    showLine(null)
    preview(null)
  }
  const controller = new AbortController()
  const on = (
    type: 'pointerdown' | 'pointermove' | 'pointerup' | 'pointercancel',
    listener: (event: PointerEvent) => void,
  ) => container.addEventListener(type, listener, controller)
  on('pointerdown', event => {
    const point = pointOf(event)
    if (isDrawing) {
      from = point
      container.setPointerCapture(event.pointerId)
      return
    }
    const id = nodeAt(positions(), point.x, point.y)
    if (id !== null) return options.onPick?.(id)
    const packet = options.onPickPacket && packetAt(options.scene(), positions(), point)
    if (packet) options.onPickPacket?.(packet.key)
  })
  on('pointermove', event => {
    if (!from) return
    const to = pointOf(event)
    showLine([from, to])
    preview(sidesAt(to))
  })
  on('pointerup', event => {
    const sides = sidesAt(pointOf(event))
    endDrag()
    if (sides) options.onDrawPartition?.(sides)
  })
  on('pointercancel', endDrag)
  return {
    isDrawingPartition: () => isDrawing,
    setDrawingPartition: isOn => {
      isDrawing = isOn
      if (!isOn) endDrag()
    },
    stop: () => controller.abort(),
  }
}
