import type { Palette } from './palette.ts'
import type { FaultPreview, NodePositions } from './scene.ts'
import { tracePolyline } from './stroke.ts'
import { linkPath } from './link-path.ts'

/** Offset of an arrow from its link's centre line, so that the two directions do not overlap. */
const arrowOffsetPx = 5
const arrowInsetPx = 6
const headPx = 9

/**
 * Previews what a fault would affect: a dashed ring around each node and an arrow for each link direction. For a
 * partition, one side gets solid rings.
 */
export function paintFaultPreview(
  context: CanvasRenderingContext2D,
  preview: FaultPreview,
  positions: Readonly<NodePositions>,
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
  for (const { at, length } of preview.links.flatMap(link => linkPath(positions, link, arrowOffsetPx) ?? [])) {
    const neck = length - arrowInsetPx - headPx
    context.lineWidth = 2
    context.setLineDash([7, 5])
    tracePolyline(context, [at(arrowInsetPx), at(neck)])
    context.stroke()
    tracePolyline(context, [at(length - arrowInsetPx), at(neck, -5), at(neck, 5)])
    context.fill()
  }
  context.setLineDash([])
}
