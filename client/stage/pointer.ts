import { flightAt } from './flight.ts'
import { nodeAt, sidesOfLine } from './layout.ts'
import type { Spot, StageOptions, StagePacket, StageScene } from './scene.ts'

/** A shorter drag is treated as accidental. */
const DRAG_PX_MIN = 30

export interface Point {
  x: number
  y: number
}

/** Generous, because packets are moving targets. */
const packetReachPx = 26

/** Returns the in-flight packet nearest to a point, or null if none is within the hit radius. */
function packetAt({ packets, nowMs }: StageScene, spots: Record<string, Spot>, { x, y }: Point): StagePacket | null {
  let best: StagePacket | null = null
  let bestPx = packetReachPx
  const flight = { x: 0, y: 0, alpha: 0, angle: 0 }
  for (const packet of packets) {
    const from = spots[packet.from]
    const to = spots[packet.to]
    if (!from || !to || packet.fate === 'lost' || packet.waits !== undefined) continue
    if (!flightAt(packet, nowMs, from, to, false, flight)) continue
    const awayPx = Math.hypot(flight.x - x, flight.y - y)
    if (awayPx >= bestPx) continue
    best = packet
    bestPx = awayPx
  }
  return best
}

/** Pointer input on the stage: picking a node or packet, or dragging a line to draw a partition. */
export interface Pointer {
  isCutDrawing(): boolean
  /** Turning it off during a drag cancels the partition. */
  setCutDrawing(on: boolean): void
  stop(): void
}

/** Tracks the pointer on `container` until stopped. Calls `showLine` during a drag, and with null when it ends. */
export function followPointer(
  container: HTMLElement,
  options: StageOptions,
  spots: () => Record<string, Spot>,
  showLine: (line: readonly [Point, Point] | null) => void,
): Pointer {
  let cutDrawing = false
  let from: Point | null = null
  let aimed = 'null'
  const pointOf = (event: PointerEvent): Point => {
    const box = container.getBoundingClientRect()
    // The screen of a paused node is scaled down with CSS.
    const scale = box.width / container.offsetWidth
    return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale }
  }
  /** Returns the two sides of the dragged line, or null if it is too short or separates nothing. */
  const partedBy = (to: Point): [string[], string[]] | null =>
    from && Math.hypot(to.x - from.x, to.y - from.y) > DRAG_PX_MIN ? sidesOfLine(spots(), from, to) : null
  const aimAt = (sides: [string[], string[]] | null): void => {
    const key = JSON.stringify(sides)
    if (key !== aimed) options.onAimCut?.(sides)
    aimed = key
  }
  const letGo = (): void => {
    from = null
    showLine(null)
    aimAt(null)
  }
  const listening = new AbortController()
  const on = (
    type: 'pointerdown' | 'pointermove' | 'pointerup' | 'pointercancel',
    act: (event: PointerEvent) => void,
  ) => container.addEventListener(type, act, listening)
  on('pointerdown', event => {
    const at = pointOf(event)
    if (cutDrawing) {
      from = at
      container.setPointerCapture(event.pointerId)
      return
    }
    const id = nodeAt(spots(), at.x, at.y)
    if (id !== null) return options.onPick?.(id)
    const packet = options.onCatch && packetAt(options.scene(), spots(), at)
    if (packet) options.onCatch?.(packet.key)
  })
  on('pointermove', event => {
    if (!from) return
    const to = pointOf(event)
    showLine([from, to])
    aimAt(partedBy(to))
  })
  on('pointerup', event => {
    const sides = partedBy(pointOf(event))
    letGo()
    if (sides) options.onDrawCut?.(sides)
  })
  on('pointercancel', letGo)
  return {
    isCutDrawing: () => cutDrawing,
    setCutDrawing: isOn => {
      cutDrawing = isOn
      if (!isOn) letGo()
    },
    stop: () => listening.abort(),
  }
}
