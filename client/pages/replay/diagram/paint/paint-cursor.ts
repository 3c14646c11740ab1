import type { Chart } from '../../../../model/diagram/chart.ts'
import type { Hop } from '../../../../model/diagram/way.ts'
import type { ViolationWalkthrough } from '../../../../model/replay/replay.ts'
import { paintText } from '../../../../stage/paint-node.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import type { Geometry } from '../geometry.ts'
import { paintWay } from './paint-way.ts'
import type { Picture } from '../picture.ts'

const markPx = 17
const ringPx = 9

/**
 * The parts of the diagram that move with the cursor: its line, the current fact, the witness markers and the causal
 * path.
 */
export interface CursorPicture {
  chart: Chart
  lines: Picture['lines']
  way: readonly Hop[]
  walk: ViolationWalkthrough | null
  index: FactNo
  /** The cursor's axis position. */
  place: number
  seat: number | null
}

/** Paints the cursor layer. Returns the number of visible witness markers. */
export function paintCursor(
  context: CanvasRenderingContext2D,
  { chart, lines, way, walk, index, place, seat }: CursorPicture,
  geometry: Geometry,
  palette: Palette,
): number {
  const { width, height, left, right, top, bottom, lanePx, x, y } = geometry
  context.clearRect(0, 0, width, height)
  paintWay(context, way, { lines, chart }, geometry, palette)
  const where = x(place)
  if (where >= left - 1 && where <= right + 1) {
    context.strokeStyle = context.fillStyle = palette['lamp-ink']
    context.lineWidth = 2
    context.beginPath()
    context.moveTo(where, top - 4)
    context.lineTo(where, bottom)
    context.stroke()
    context.beginPath()
    context.moveTo(where - 6, top - 6)
    context.lineTo(where + 6, top - 6)
    context.lineTo(where, top + 3)
    context.fill()
    if (seat !== null) {
      context.lineWidth = 3
      context.beginPath()
      context.arc(x(chart.axis.of(index)), y(seat), ringPx, 0, Math.PI * 2)
      context.stroke()
    }
  }
  const marks = (walk?.steps ?? []).flatMap(({ fact }, step) => {
    const at = x(chart.axis.of(fact.n))
    const lane = fact.node === null ? -1 : chart.nodes.indexOf(fact.node)
    return lane === -1 || at < left - 1 || at > right + 1
      ? []
      : [{ step: step + 1, at, lane, current: fact.n === index }]
  })
  for (const mark of marks) {
    // Markers that would overlap on a lane are placed side by side, earlier steps on the left.
    const after = marks.filter(
      other => other.lane === mark.lane && other.step > mark.step && Math.abs(other.at - mark.at) < markPx + 2,
    ).length
    context.save()
    context.translate(mark.at - after * (markPx + 2), y(mark.lane) + Math.min(20, lanePx * 0.46))
    context.fillStyle = mark.current ? palette.lamp : palette.ground
    context.strokeStyle = mark.current ? palette.lamp : palette.ink
    context.lineWidth = 1.5
    context.fillRect(-markPx / 2, -markPx / 2, markPx, markPx)
    context.strokeRect(-markPx / 2, -markPx / 2, markPx, markPx)
    paintText(context, String(mark.step), 0, 0, 12.5, mark.current ? palette['on-lamp'] : palette.ink, palette.font)
    context.restore()
  }
  return marks.length
}
