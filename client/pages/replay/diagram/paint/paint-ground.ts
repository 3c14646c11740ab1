import { ticksOf } from '../../../../model/diagram/view.ts'
import { paintNode } from '../../../../stage/paint-node.ts'
import { paintTear } from '../../../../stage/paint-tear.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { Geometry } from '../geometry.ts'
import { horizonAt } from '../picture.ts'
import type { Picture } from '../picture.ts'
import { dots, hatch } from './textures.ts'
import { formatClock } from '#shared/i18n/format.ts'

const tickPxMin = 92
/** A partition is drawn as a tear whose zigzag repeats every `TEAR_STEPS` steps, so whole periods can be skipped. */
const tearStepPx = 17
const tearSteps = 26
const tearPx = 46
/** How far the tear is open, as on the stage. */
const tearOpen = 0.5
/** A narrower partition is hatched instead of torn, because there may be a hundred of them. */
const tornPxMin = 40
const downPx = 16
const hatchedPx = 7

/** Paints the time labels and their grid lines. */
export function paintTicks(
  context: CanvasRenderingContext2D,
  { chart, view }: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, right, top, bottom, x } = geometry
  context.strokeStyle = palette.line
  context.fillStyle = palette['ink-2']
  context.lineWidth = 1
  context.textAlign = 'center'
  context.font = `420 13px ${palette.mono}`
  for (const at of ticksOf(chart.axis, view, Math.max(1, Math.floor((right - left) / tickPxMin)))) {
    const where = Math.round(x(at)) + 0.5
    if (where < left) continue
    context.beginPath()
    context.moveTo(where, top - 2)
    context.lineTo(where, bottom)
    context.stroke()
    context.fillText(
      chart.axis.kind === 'logical'
        ? String(at)
        : view.to - view.from < 6_000
          ? formatClock(at)
          : formatClock(at, 'mm:ss'),
      Math.max(left + 14, Math.min(where, right - 16)),
      top - 8,
    )
  }
}

/** Paints the area beyond the knowledge horizon with dots that grow denser over a short distance. */
export function paintFogBeyond(
  context: CanvasRenderingContext2D,
  picture: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, right, lanePx, x, y } = geometry
  const { horizon } = picture
  if (horizon === null) return
  const steps = [0.3, 0.5, 0.7, 0.85, 1]
  const stepPx = 11
  for (const [seat, end] of horizon.ends.entries()) {
    const from = x(horizonAt(picture, end))
    for (const [step, size] of steps.entries()) {
      const begin = Math.max(left, from + step * stepPx)
      const until = step === steps.length - 1 ? right : Math.min(right, from + (step + 1) * stepPx)
      if (until <= begin) continue
      context.fillStyle = dots(context, palette.fog, size)
      context.fillRect(begin, y(seat) - lanePx / 2, until - begin, lanePx)
    }
  }
}

/** Paints the knowledge horizon as a dashed line across the lanes. */
export function paintHorizon(
  context: CanvasRenderingContext2D,
  picture: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, right, lanePx, x, y } = geometry
  const { horizon } = picture
  if (horizon === null) return
  context.strokeStyle = palette['lamp-ink']
  context.lineWidth = 2
  context.setLineDash([8, 5])
  context.beginPath()
  for (const [seat, end] of horizon.ends.entries()) {
    const at = Math.max(left - 2, Math.min(right + 2, x(horizonAt(picture, end))))
    const upper = y(seat) - lanePx / 2
    if (seat === 0) context.moveTo(at, upper)
    else context.lineTo(at, upper)
    context.lineTo(at, upper + lanePx)
  }
  context.stroke()
  context.setLineDash([])
}

/** Paints the lanes: bold up to the horizon or within the causal cones, and dim elsewhere. */
export function paintLanes(
  context: CanvasRenderingContext2D,
  picture: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, right, x, y } = geometry
  const { chart, filter, lit, horizon } = picture
  const stretch = (seat: number, from: number, to: number, colour: string, width: number): void => {
    if (to <= from) return
    context.strokeStyle = colour
    context.lineWidth = width
    context.beginPath()
    context.moveTo(from, y(seat))
    context.lineTo(to, y(seat))
    context.stroke()
  }
  for (const [seat, node] of chart.nodes.entries()) {
    const end = Math.min(right, x(chart.axis.end))
    const aside = filter.nodes.size > 0 && !filter.nodes.has(node)
    stretch(seat, Math.max(left, x(0)), end, aside ? palette.line : palette['ink-3'], 1.5)
    if (aside) continue
    if (lit !== null) {
      const past = lit.pastUntil[seat] ?? -1
      const future = lit.futureFrom[seat] ?? Infinity
      if (past >= 0) stretch(seat, Math.max(left, x(0)), Math.min(end, x(chart.axis.of(past))), palette.ink, 3)
      if (future !== Infinity) stretch(seat, Math.max(left, x(chart.axis.of(future))), end, palette.ink, 3)
    } else if (horizon !== null) {
      const known = horizon.ends[seat]
      if (known !== undefined)
        stretch(seat, Math.max(left, x(0)), Math.min(end, x(horizonAt(picture, known))), palette.ink, 3)
    } else stretch(seat, Math.max(left, x(0)), end, palette.ink, 2)
  }
}

/** Paints partitions between the lanes, and labelled downtimes on them. */
export function paintBroken(
  context: CanvasRenderingContext2D,
  { chart, labels }: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, right, top, bottom, lanePx, x, y } = geometry
  for (const tear of chart.tears) {
    const from = x(tear.fromMs)
    const to = x(tear.toMs)
    if (to < left || from > right) continue
    if (to - from < tornPxMin) {
      context.fillStyle = hatch(context, palette.fault)
      context.fillRect(from, y(tear.lane) + (lanePx - hatchedPx) / 2, Math.max(2, to - from), hatchedPx)
      continue
    }
    context.save()
    context.beginPath()
    context.rect(Math.max(left, from), top - 20, Math.min(right, to) - Math.max(left, from), bottom - top + 40)
    context.clip()
    const period = tearStepPx * tearSteps
    const begin = from + Math.max(0, Math.floor((left - from) / period)) * period
    context.translate(begin, y(tear.lane) + lanePx / 2)
    context.scale(1, Math.min(1, (lanePx * 0.6) / tearPx))
    const length = Math.max(tearStepPx, Math.ceil((Math.min(right, to) - begin) / tearStepPx) * tearStepPx)
    paintTear(context, { x: 0, y: 0 }, { x: length, y: 0 }, tearOpen, tear.oneWay, palette)
    context.restore()
  }
  for (const down of chart.downs) {
    const from = Math.max(left, x(down.at))
    const to = Math.min(right, x(down.until))
    if (to < left || from > right) continue
    const width = Math.max(2, to - from)
    const upper = y(down.seat) - downPx / 2
    context.fillStyle = palette.stage
    context.fillRect(from, upper, width, downPx)
    context.fillStyle = hatch(context, palette.fault)
    context.fillRect(from, upper, width, downPx)
    context.strokeStyle = palette.fault
    context.lineWidth = 1.5
    context.strokeRect(from, upper, width, downPx)
    context.font = `640 12px ${palette.font}`
    context.textAlign = 'left'
    const word = labels[down.kind]
    const wide = context.measureText(word).width + 12
    if (wide + 12 > width) continue
    context.fillStyle = palette.ground
    context.fillRect(from + 1, upper + 1, wide, downPx - 2)
    context.fillStyle = palette.ink
    context.fillText(word, from + 7, upper + 12)
  }
}

/** Paints the node labels in the left margin, covering anything that overflows into it. */
export function paintNodeLabels(
  context: CanvasRenderingContext2D,
  { chart, students, horizon, filter }: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, top, height, lanePx, y } = geometry
  const r = Math.min(17, lanePx * 0.4)
  context.fillStyle = palette.stage
  context.fillRect(0, top - 22, left - 8, height)
  for (const [seat, id] of chart.nodes.entries()) {
    context.save()
    context.translate(26, y(seat))
    const aside = filter.nodes.size > 0 && !filter.nodes.has(id)
    paintNode(
      context,
      {
        id,
        shape: students[seat] === true ? 'circle' : 'square',
        own: horizon?.node === id,
        selected: false,
        fill: horizon?.node === id ? 'full' : 'empty',
        pennant: false,
        tab: null,
        state: aside ? 'silent' : 'ok',
        ring: null,
        freshness: 1,
        lines: [],
      },
      r,
      palette,
    )
    context.restore()
  }
}
