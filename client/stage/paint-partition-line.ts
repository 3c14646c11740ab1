import type { Palette } from './palette.ts'
import { tracePolyline } from './stroke.ts'
import type { Point } from './scene.ts'

/** Paints a partition as two matching torn edges with a hatched gap, which widens with `progress`. */
export function paintPartitionLine(
  context: CanvasRenderingContext2D,
  from: Point,
  to: Point,
  progress: number,
  oneWay: boolean,
  palette: Palette,
): void {
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const ux = (to.x - from.x) / length
  const uy = (to.y - from.y) / length
  const gap = 18 * Math.max(0.08, Math.min(1, progress))
  const count = Math.round(length / 17)
  const edge = (offset: number) =>
    Array.from({ length: count + 1 }, (_, index) => {
      // A deterministic irregular zigzag, so that the partition line looks the same each time.
      const swing = (index % 2 === 0 ? 1 : -1) * (3 + ((index * 7919) % 7)) + offset
      const offsetPx = (index / count) * length
      return { x: from.x + ux * offsetPx - uy * swing, y: from.y + uy * offsetPx + ux * swing }
    })
  const left = edge(-gap / 2)
  const right = edge(gap / 2)
  context.save()
  tracePolyline(context, [...left, ...right.toReversed()])
  context.closePath()
  context.fillStyle = palette.void
  context.fill()
  context.clip()
  context.strokeStyle = palette.fault
  context.lineWidth = 1.6
  context.globalAlpha = 0.7
  context.beginPath()
  const { width, height } = context.canvas
  for (let offsetPx = -height; offsetPx < width; offsetPx += 9) {
    context.moveTo(offsetPx, height)
    context.lineTo(offsetPx + height, 0)
  }
  context.stroke()
  context.restore()
  context.strokeStyle = palette.fault
  context.lineWidth = 2.5
  for (const [index, points] of [left, right].entries()) {
    // For a one-way partition, the edge that still lets messages through is dashed.
    context.setLineDash(oneWay && index === 1 ? [8, 7] : [])
    tracePolyline(context, points)
    context.stroke()
  }
  context.setLineDash([])
}
