import type { SpaceTimeChart } from '../../../../model/diagram/chart.ts'
import type { CausalHop } from '../../../../model/diagram/causal-path.ts'
import type { ViolationWalkthrough } from '../../../../model/replay/replay.ts'
import { paintText } from '../../../../stage/paint-node.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import type { DiagramGeometry } from '../geometry.ts'
import { lineSegment } from './paint-messages.ts'
import type { DiagramScene } from '../diagram-scene.ts'

const PATH_WIDTH_PX = 11
const PATH_OUTLINE_PX = 2
/** Translucent, so that what lies beneath stays legible. */
const PATH_ALPHA = 0.4

/** Highlights a causal path as a band. It has an outline so that it does not rely on colour alone. */
function paintCausalPath(
  context: CanvasRenderingContext2D,
  hops: readonly CausalHop[],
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
  context.strokeStyle = palette['accent-ink']
  context.lineWidth = PATH_WIDTH_PX
  context.stroke(path)
  // Erase the inside of the band, leaving its outline.
  context.globalCompositeOperation = 'destination-out'
  context.lineWidth = PATH_WIDTH_PX - 2 * PATH_OUTLINE_PX
  context.stroke(path)
  context.globalCompositeOperation = 'source-over'
  context.globalAlpha = PATH_ALPHA
  context.strokeStyle = palette.accent
  context.stroke(path)
  context.restore()
}

const MARKER_PX = 17
const RING_PX = 9

/**
 * The parts of the diagram that move with the cursor: its line, the current fact, the witness markers and the causal
 * path.
 */
export interface CursorPicture {
  chart: SpaceTimeChart
  lines: DiagramScene['lines']
  path: readonly CausalHop[]
  walkthrough: ViolationWalkthrough | null
  index: FactNo
  /** The cursor's axis position. */
  position: number
  seat: number | null
}

/** Paints the cursor layer. Returns the number of visible witness markers. */
export function paintCursor(
  context: CanvasRenderingContext2D,
  { chart, lines, path, walkthrough, index, position, seat }: CursorPicture,
  geometry: DiagramGeometry,
  palette: Palette,
): number {
  const { width, height, left, right, top, bottom, lanePx, x, y } = geometry
  context.clearRect(0, 0, width, height)
  paintCausalPath(context, path, { lines, chart }, geometry, palette)
  const cursorX = x(position)
  if (cursorX >= left - 1 && cursorX <= right + 1) {
    context.strokeStyle = context.fillStyle = palette['accent-ink']
    context.lineWidth = 2
    context.beginPath()
    context.moveTo(cursorX, top - 4)
    context.lineTo(cursorX, bottom)
    context.stroke()
    context.beginPath()
    context.moveTo(cursorX - 6, top - 6)
    context.lineTo(cursorX + 6, top - 6)
    context.lineTo(cursorX, top + 3)
    context.fill()
    if (seat !== null) {
      context.lineWidth = 3
      context.beginPath()
      context.arc(x(chart.axis.positionOf(index)), y(seat), RING_PX, 0, Math.PI * 2)
      context.stroke()
    }
  }
  const markers = (walkthrough?.steps ?? []).flatMap(({ fact }, step) => {
    const at = x(chart.axis.positionOf(fact.n))
    const lane = fact.node === null ? -1 : chart.nodes.indexOf(fact.node)
    return lane === -1 || at < left - 1 || at > right + 1
      ? []
      : [{ step: step + 1, at, lane, isCurrent: fact.n === index }]
  })
  for (const marker of markers) {
    // Markers that would overlap on a lane are placed side by side, earlier steps on the left.
    const laterCount = markers.filter(
      other => other.lane === marker.lane && other.step > marker.step && Math.abs(other.at - marker.at) < MARKER_PX + 2,
    ).length
    context.save()
    context.translate(marker.at - laterCount * (MARKER_PX + 2), y(marker.lane) + Math.min(20, lanePx * 0.46))
    context.fillStyle = marker.isCurrent ? palette.accent : palette.ground
    context.strokeStyle = marker.isCurrent ? palette.accent : palette.ink
    context.lineWidth = 1.5
    context.fillRect(-MARKER_PX / 2, -MARKER_PX / 2, MARKER_PX, MARKER_PX)
    context.strokeRect(-MARKER_PX / 2, -MARKER_PX / 2, MARKER_PX, MARKER_PX)
    paintText(
      context,
      String(marker.step),
      0,
      0,
      12.5,
      marker.isCurrent ? palette['on-accent'] : palette.ink,
      palette.font,
    )
    context.restore()
  }
  return markers.length
}
