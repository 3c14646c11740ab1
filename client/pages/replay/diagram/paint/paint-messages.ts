import type { PlacedLine } from '../../../../model/diagram/chart.ts'
import { fadeShare } from '../../../../stage/flight.ts'
import { paintPacket } from '../../../../stage/paint-packet.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { Geometry } from '../geometry.ts'
import { isClear, isLineClear } from '../picture.ts'
import type { Picture } from '../picture.ts'

/** With more lines than this, glyphs are omitted. Above `ARROWHEADS_MAX`, lines are thin and have no arrowheads. */
const GLYPHS_MAX = 110
const headsMax = 400
/** Glyph size. The small size is used above `LARGE_GLYPHS_MAX` lines. */
const glyphPx = 15
const smallGlyphPx = 12
const roomyMax = 60
const glyphLinePxMin = 54
const waitPx = 6
/** Shown at the end of a duplicate, as in the legend. */
const twice = '×2'

interface Ends {
  x1: number
  y1: number
  x2: number
  y2: number
}

/** Returns a line's coordinates. A lost message ends partway, and a waiting one runs beside the lane where it waits. */
export function endsOf(
  { line: { packet, fate }, from, to, fromSeat, toSeat }: PlacedLine,
  { x, y }: Geometry,
  logical: boolean,
): Ends {
  const x1 = x(from)
  const y1 = y(fromSeat)
  const x2 = x(to)
  const y2 = y(toSeat)
  if (packet.waits !== undefined && !logical) {
    const seat = packet.waits === 'near' ? fromSeat : toSeat
    const beside = (packet.waits === 'near' ? Math.sign(y2 - y1) : Math.sign(y1 - y2)) * waitPx
    return { x1, y1: y(seat) + beside, x2, y2: y(seat) + beside }
  }
  const share = fate === 'lost' ? (packet.endShare ?? fadeShare) : 1
  return { x1, y1, x2: x1 + (x2 - x1) * share, y2: y1 + (y2 - y1) * share }
}

/** Paints the messages. Lines of one style share a path, because there can be thousands. */
export function paintMessages(
  context: CanvasRenderingContext2D,
  picture: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const lines = picture.lines ?? []
  const logical = picture.chart.axis.kind === 'logical'
  const many = lines.length > headsMax
  const strokes = new Map<string, { colour: string; width: number; dash: number[]; path: Path2D }>()
  const fills = new Map<string, Path2D>()
  const crosses = new Path2D()
  const labelledLines: { one: PlacedLine; ends: Ends; clear: boolean }[] = []
  for (const one of lines) {
    const { line } = one
    const ends = endsOf(one, geometry, logical)
    const clear = isLineClear(picture, one)
    const witness = picture.witness.has(line.message)
    const colour = !clear
      ? palette['ink-3']
      : line.packet.family === 'ask'
        ? palette['ask-line']
        : palette[line.packet.family]
    const dash = line.again || line.packet.waits !== undefined ? [2, 4] : line.fate === 'late' ? [8, 5] : []
    const width = many ? 1 : witness ? 3.5 : clear ? 2 : 1.2
    const key = `${colour} ${dash.length === 0 ? '' : dash[0]} ${width}`
    const stroke = strokes.get(key) ?? { colour, width, dash, path: new Path2D() }
    strokes.set(key, stroke)
    stroke.path.moveTo(ends.x1, ends.y1)
    stroke.path.lineTo(ends.x2, ends.y2)
    if (line.fate === 'lost') cross(crosses, ends.x2, ends.y2, many ? 2.5 : 4.5)
    else if (!many && line.fate !== 'open') {
      const fill = fills.get(colour) ?? new Path2D()
      fills.set(colour, fill)
      head(fill, ends)
    }
    if (lines.length <= GLYPHS_MAX && line.packet.waits === undefined) labelledLines.push({ one, ends, clear })
  }
  for (const { colour, width, dash, path } of strokes.values()) {
    context.strokeStyle = colour
    context.lineWidth = width
    context.setLineDash(dash)
    context.stroke(path)
  }
  context.setLineDash([])
  for (const [colour, path] of fills) {
    context.fillStyle = colour
    context.fill(path)
  }
  context.strokeStyle = palette.fault
  context.lineWidth = 2
  context.stroke(crosses)
  for (const each of labelledLines) paintMessageGlyph(context, each, picture, palette)
}

function paintMessageGlyph(
  context: CanvasRenderingContext2D,
  { one: { line }, ends, clear }: { one: PlacedLine; ends: Ends; clear: boolean },
  { lines }: Picture,
  palette: Palette,
): void {
  const dx = ends.x2 - ends.x1
  const dy = ends.y2 - ends.y1
  const long = Math.hypot(dx, dy)
  const put = (share: number, paint: () => void): void => {
    context.save()
    context.translate(ends.x1 + dx * share, ends.y1 + dy * share)
    paint()
    context.restore()
  }
  if (line.again)
    put(1, () => {
      context.fillStyle = clear ? palette.ink : palette['ink-2']
      context.font = `640 12px ${palette.font}`
      context.textAlign = 'left'
      context.fillText(twice, 6, dy > 0 ? 16 : -8)
    })
  if (long < glyphLinePxMin || !clear) return
  // Glyphs are not rotated with their lines, which are too steep for legible text.
  put(0.45, () =>
    paintPacket(context, line.packet, 0, (lines?.length ?? 0) > roomyMax ? smallGlyphPx : glyphPx, palette),
  )
  if (line.fate === 'late' && long > glyphLinePxMin * 1.6)
    put(0.72, () => {
      context.beginPath()
      context.arc(0, 0, 6, 0, Math.PI * 2)
      context.fillStyle = palette.stage
      context.fill()
      context.strokeStyle = palette.ink
      context.lineWidth = 1.5
      context.stroke()
      context.beginPath()
      context.moveTo(0, -3.5)
      context.lineTo(0, 0)
      context.lineTo(2.8, 1.4)
      context.stroke()
    })
}

function cross(path: Path2D, x: number, y: number, r: number): void {
  path.moveTo(x - r, y - r)
  path.lineTo(x + r, y + r)
  path.moveTo(x + r, y - r)
  path.lineTo(x - r, y + r)
}

/** Adds an arrowhead just short of the line's end, where the receiver's dot is. */
function head(path: Path2D, { x1, y1, x2, y2 }: Ends): void {
  const long = Math.hypot(x2 - x1, y2 - y1)
  if (long < 12) return
  const ux = (x2 - x1) / long
  const uy = (y2 - y1) / long
  const tip = long - 3
  const neck = long - 11
  path.moveTo(x1 + ux * tip, y1 + uy * tip)
  path.lineTo(x1 + ux * neck - uy * 3.6, y1 + uy * neck + ux * 3.6)
  path.lineTo(x1 + ux * neck + uy * 3.6, y1 + uy * neck - ux * 3.6)
  path.closePath()
}

/** Paints a dot for each node event: large for sends and deliveries, small for the rest. */
export function paintEvents(
  context: CanvasRenderingContext2D,
  picture: Picture,
  { x, y }: Geometry,
  palette: Palette,
): void {
  const { facts } = picture.round.replayed
  const events = picture.events ?? []
  const many = events.length > headsMax
  const clear = new Path2D()
  const quiet = new Path2D()
  for (const { fact, at, seat } of events) {
    const kind = facts[fact]?.kind
    const r = many ? 1.8 : kind === 'sent' || kind === 'delivered' ? 4 : 2.6
    const path = isClear(picture, seat, fact) ? clear : quiet
    path.moveTo(x(at) + r, y(seat))
    path.arc(x(at), y(seat), r, 0, Math.PI * 2)
  }
  context.fillStyle = palette['ink-3']
  context.fill(quiet)
  context.fillStyle = palette.ink
  context.fill(clear)
}
