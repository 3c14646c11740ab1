import type { Palette } from './palette.ts'
import type { Spot, StageAim } from './scene.ts'

/** Offset of an arrow from its link's centre line, so that the two directions do not overlap. */
const besidePx = 5
const headPx = 9

/**
 * Previews what a fault would affect: a dashed ring around each node and an arrow for each link direction. For a
 * partition, one side gets solid rings.
 */
export function paintAim(
  context: CanvasRenderingContext2D,
  aim: StageAim,
  spots: Readonly<Record<string, Spot>>,
  palette: Palette,
): void {
  context.strokeStyle = context.fillStyle = palette.fault
  const [whole = [], broken = []] = aim.sides ?? []
  for (const id of [...aim.nodes, ...whole, ...broken]) {
    const spot = spots[id]
    if (!spot) continue
    context.lineWidth = 3
    context.setLineDash(whole.includes(id) ? [] : [9, 6])
    context.beginPath()
    context.arc(spot.x, spot.y, spot.r + 9, 0, Math.PI * 2)
    context.stroke()
  }
  for (const [a, b] of aim.links) {
    const from = spots[a]
    const to = spots[b]
    if (!from || !to) continue
    const dx = to.x - from.x
    const dy = to.y - from.y
    const length = Math.hypot(dx, dy) || 1
    const ux = dx / length
    const uy = dy / length
    const at = (along: number, beside: number) => ({
      x: from.x + ux * along - uy * beside,
      y: from.y + uy * along + ux * beside,
    })
    const start = at(from.r + 14, besidePx)
    const tip = at(length - to.r - 14, besidePx)
    const neck = length - to.r - 14 - headPx
    const wings = [at(neck, besidePx - 5), at(neck, besidePx + 5)] as const
    context.lineWidth = 2
    context.setLineDash([7, 5])
    context.beginPath()
    context.moveTo(start.x, start.y)
    context.lineTo(at(neck, besidePx).x, at(neck, besidePx).y)
    context.stroke()
    context.beginPath()
    context.moveTo(tip.x, tip.y)
    for (const wing of wings) context.lineTo(wing.x, wing.y)
    context.closePath()
    context.fill()
  }
  context.setLineDash([])
}
