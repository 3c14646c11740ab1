import type { Hop } from '../../../../model/diagram/way.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { DiagramGeometry } from '../geometry.ts'
import { lineSegment } from './paint-messages.ts'
import type { DiagramScene } from '../picture.ts'

const PATH_WIDTH_PX = 11
const PATH_OUTLINE_PX = 2
/** Translucent, so that what lies beneath stays legible. */
const PATH_ALPHA = 0.4

/** Highlights a causal path as a band. It has an outline so that it does not rely on colour alone. */
export function paintCausalPath(
  context: CanvasRenderingContext2D,
  hops: readonly Hop[],
  { lines, chart }: Pick<DiagramScene, 'lines' | 'chart'>,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  if (hops.length === 0) return
  const { left, right, top, bottom, x, y } = geometry
  const path = new Path2D()
  for (const { from, to } of hops) {
    // A message that was held back is drawn as several legs.
    const legs =
      from.seat === to.seat
        ? []
        : (lines ?? [])
            .filter(({ line }) => line.sent === from.fact && line.ended === to.fact)
            .map(placedLine => lineSegment(placedLine, geometry, chart.axis.kind === 'logical'))
    for (const { x1, y1, x2, y2 } of legs.length > 0
      ? legs
      : [{ x1: x(from.at), y1: y(from.seat), x2: x(to.at), y2: y(to.seat) }]) {
      path.moveTo(x1, y1)
      path.lineTo(x2, y2)
    }
  }
  context.save()
  context.beginPath()
  context.rect(left - 8, top - 22, right - left + 16, bottom - top + 34)
  context.clip()
  context.lineCap = 'round'
  context.strokeStyle = palette['lamp-ink']
  context.lineWidth = PATH_WIDTH_PX
  context.stroke(path)
  // Erase the inside of the band, leaving its outline.
  context.globalCompositeOperation = 'destination-out'
  context.lineWidth = PATH_WIDTH_PX - 2 * PATH_OUTLINE_PX
  context.stroke(path)
  context.globalCompositeOperation = 'source-over'
  context.globalAlpha = PATH_ALPHA
  context.strokeStyle = palette.lamp
  context.stroke(path)
  context.restore()
}
