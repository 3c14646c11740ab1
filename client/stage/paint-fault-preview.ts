import type { Palette } from './palette.ts'
import type { NodePosition, FaultPreview } from './scene.ts'

/** Offset of an arrow from its link's centre line, so that the two directions do not overlap. */
const arrowOffsetPx = 5
const headPx = 9

/**
 * Previews what a fault would affect: a dashed ring around each node and an arrow for each link direction. For a
 * partition, one side gets solid rings.
 */
export function paintFaultPreview(
  context: CanvasRenderingContext2D,
  preview: FaultPreview,
  positions: Readonly<Record<string, NodePosition>>,
  palette: Palette,
): void {
  context.strokeStyle = context.fillStyle = palette.fault
  const [solidSide = [], dashedSide = []] = preview.sides ?? []
  for (const id of [...preview.nodes, ...solidSide, ...dashedSide]) {
    const position = positions[id]
    if (!position) continue
    context.lineWidth = 3
    context.setLineDash(solidSide.includes(id) ? [] : [9, 6])
    context.beginPath()
    context.arc(position.x, position.y, position.r + 9, 0, Math.PI * 2)
    context.stroke()
  }
  for (const [a, b] of preview.links) {
    const from = positions[a]
    const to = positions[b]
    if (!from || !to) continue
    const dx = to.x - from.x
    const dy = to.y - from.y
    const length = Math.hypot(dx, dy) || 1
    const ux = dx / length
    const uy = dy / length
    const pointAt = (along: number, beside: number) => ({
      x: from.x + ux * along - uy * beside,
      y: from.y + uy * along + ux * beside,
    })
    const start = pointAt(from.r + 14, arrowOffsetPx)
    const tip = pointAt(length - to.r - 14, arrowOffsetPx)
    const neck = length - to.r - 14 - headPx
    const wings = [pointAt(neck, arrowOffsetPx - 5), pointAt(neck, arrowOffsetPx + 5)] as const
    context.lineWidth = 2
    context.setLineDash([7, 5])
    context.beginPath()
    context.moveTo(start.x, start.y)
    context.lineTo(pointAt(neck, arrowOffsetPx).x, pointAt(neck, arrowOffsetPx).y)
    context.stroke()
    context.beginPath()
    context.moveTo(tip.x, tip.y)
    for (const wing of wings) context.lineTo(wing.x, wing.y)
    context.closePath()
    context.fill()
  }
  context.setLineDash([])
}
