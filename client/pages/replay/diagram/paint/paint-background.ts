import { axisTicks } from '../../../../model/diagram/axis-range.ts'
import { paintNode } from '../../../../stage/paint-node.ts'
import { paintPartitionLine } from '../../../../stage/paint-partition-line.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { DiagramGeometry } from '../geometry.ts'
import { horizonPosition } from '../diagram-scene.ts'
import type { DiagramScene } from '../diagram-scene.ts'
import { dotPattern, hatchPattern } from './textures.ts'
import { formatClock } from '#shared/i18n/format.ts'

const TICK_SPACING_PX_MIN = 92
/** A partition is drawn as a line whose zigzag repeats every `ZIGZAG_STEPS` steps, so whole periods can be skipped. */
const ZIGZAG_STEP_PX = 17
const ZIGZAG_STEPS = 26
const PARTITION_LINE_HEIGHT_PX = 46
/** How far the partition line is open, as on the stage. */
const PARTITION_LINE_OPENING = 0.5
/** A narrower partition is hatched instead of torn, because there may be a hundred of them. */
const PARTITION_LINE_WIDTH_PX_MIN = 40
const DOWNTIME_HEIGHT_PX = 16
const HATCH_HEIGHT_PX = 7

/** Paints the time labels and their grid lines. */
export function paintTicks(
  context: CanvasRenderingContext2D,
  { chart, view }: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, right, top, bottom, x } = geometry
  context.strokeStyle = palette.line
  context.fillStyle = palette['ink-2']
  context.lineWidth = 1
  context.textAlign = 'center'
  context.font = `420 13px ${palette.mono}`
  for (const at of axisTicks(chart.axis, view, Math.max(1, Math.floor((right - left) / TICK_SPACING_PX_MIN)))) {
    const tickX = Math.round(x(at)) + 0.5
    if (tickX < left) continue
    context.beginPath()
    context.moveTo(tickX, top - 2)
    context.lineTo(tickX, bottom)
    context.stroke()
    context.fillText(
      chart.axis.kind === 'logical'
        ? String(at)
        : view.to - view.from < 6_000
          ? formatClock(at)
          : formatClock(at, 'mm:ss'),
      Math.max(left + 14, Math.min(tickX, right - 16)),
      top - 8,
    )
  }
}

/** Paints the area beyond the knowledge horizon with dots that grow denser over a short distance. */
export function paintFogBeyond(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, right, lanePx, x, y } = geometry
  const { horizon } = scene
  if (horizon === null) return
  const steps = [0.3, 0.5, 0.7, 0.85, 1]
  const stepPx = 11
  for (const [seat, end] of horizon.ends.entries()) {
    const from = x(horizonPosition(scene, end))
    for (const [step, size] of steps.entries()) {
      const begin = Math.max(left, from + step * stepPx)
      const until = step === steps.length - 1 ? right : Math.min(right, from + (step + 1) * stepPx)
      if (until <= begin) continue
      context.fillStyle = dotPattern(context, palette.fog, size)
      context.fillRect(begin, y(seat) - lanePx / 2, until - begin, lanePx)
    }
  }
}

/** Paints the knowledge horizon as a dashed line across the lanes. */
export function paintHorizon(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, right, lanePx, x, y } = geometry
  const { horizon } = scene
  if (horizon === null) return
  context.strokeStyle = palette['accent-ink']
  context.lineWidth = 2
  context.setLineDash([8, 5])
  context.beginPath()
  for (const [seat, end] of horizon.ends.entries()) {
    const at = Math.max(left - 2, Math.min(right + 2, x(horizonPosition(scene, end))))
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
  scene: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, right, x, y } = geometry
  const { chart, filter, cones, horizon } = scene
  const strokeSegment = (seat: number, from: number, to: number, colour: string, width: number): void => {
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
    const isFilteredOut = filter.nodes.size > 0 && !filter.nodes.has(node)
    strokeSegment(seat, Math.max(left, x(0)), end, isFilteredOut ? palette.line : palette['ink-3'], 1.5)
    if (isFilteredOut) continue
    if (cones !== null) {
      const past = cones.pastUntil[seat] ?? -1
      const future = cones.futureFrom[seat] ?? Infinity
      if (past >= 0)
        strokeSegment(seat, Math.max(left, x(0)), Math.min(end, x(chart.axis.positionOf(past))), palette.ink, 3)
      if (future !== Infinity)
        strokeSegment(seat, Math.max(left, x(chart.axis.positionOf(future))), end, palette.ink, 3)
    } else if (horizon !== null) {
      const known = horizon.ends[seat]
      if (known !== undefined)
        strokeSegment(seat, Math.max(left, x(0)), Math.min(end, x(horizonPosition(scene, known))), palette.ink, 3)
    } else strokeSegment(seat, Math.max(left, x(0)), end, palette.ink, 2)
  }
}

/** Paints partitions between the lanes, and labelled downtimes on them. */
export function paintFaults(
  context: CanvasRenderingContext2D,
  { chart, labels }: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, right, top, bottom, lanePx, x, y } = geometry
  for (const partition of chart.partitions) {
    const from = x(partition.fromMs)
    const to = x(partition.toMs)
    if (to < left || from > right) continue
    if (to - from < PARTITION_LINE_WIDTH_PX_MIN) {
      context.fillStyle = hatchPattern(context, palette.fault)
      context.fillRect(
        from,
        y(partition.lane) + (lanePx - HATCH_HEIGHT_PX) / 2,
        Math.max(2, to - from),
        HATCH_HEIGHT_PX,
      )
      continue
    }
    context.save()
    context.beginPath()
    context.rect(Math.max(left, from), top - 20, Math.min(right, to) - Math.max(left, from), bottom - top + 40)
    context.clip()
    const period = ZIGZAG_STEP_PX * ZIGZAG_STEPS
    const begin = from + Math.max(0, Math.floor((left - from) / period)) * period
    context.translate(begin, y(partition.lane) + lanePx / 2)
    context.scale(1, Math.min(1, (lanePx * 0.6) / PARTITION_LINE_HEIGHT_PX))
    const length = Math.max(ZIGZAG_STEP_PX, Math.ceil((Math.min(right, to) - begin) / ZIGZAG_STEP_PX) * ZIGZAG_STEP_PX)
    paintPartitionLine(context, { x: 0, y: 0 }, { x: length, y: 0 }, PARTITION_LINE_OPENING, partition.oneWay, palette)
    context.restore()
  }
  for (const downtime of chart.downtimes) {
    const from = Math.max(left, x(downtime.at))
    const to = Math.min(right, x(downtime.until))
    if (to < left || from > right) continue
    const width = Math.max(2, to - from)
    const upper = y(downtime.seat) - DOWNTIME_HEIGHT_PX / 2
    context.fillStyle = palette.stage
    context.fillRect(from, upper, width, DOWNTIME_HEIGHT_PX)
    context.fillStyle = hatchPattern(context, palette.fault)
    context.fillRect(from, upper, width, DOWNTIME_HEIGHT_PX)
    context.strokeStyle = palette.fault
    context.lineWidth = 1.5
    context.strokeRect(from, upper, width, DOWNTIME_HEIGHT_PX)
    context.font = `640 12px ${palette.font}`
    context.textAlign = 'left'
    const label = labels[downtime.kind]
    const labelWidth = context.measureText(label).width + 12
    if (labelWidth + 12 > width) continue
    context.fillStyle = palette.ground
    context.fillRect(from + 1, upper + 1, labelWidth, DOWNTIME_HEIGHT_PX - 2)
    context.fillStyle = palette.ink
    context.fillText(label, from + 7, upper + 12)
  }
}

/** Paints the node labels in the left margin, covering anything that overflows into it. */
export function paintNodeLabels(
  context: CanvasRenderingContext2D,
  { chart, students, horizon, filter }: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, top, height, lanePx, y } = geometry
  const r = Math.min(17, lanePx * 0.4)
  context.fillStyle = palette.stage
  context.fillRect(0, top - 22, left - 8, height)
  for (const [seat, id] of chart.nodes.entries()) {
    context.save()
    context.translate(26, y(seat))
    const isFilteredOut = filter.nodes.size > 0 && !filter.nodes.has(id)
    paintNode(
      context,
      {
        id,
        shape: students[seat] === true ? 'circle' : 'square',
        own: horizon?.node === id,
        selected: false,
        fill: horizon?.node === id ? 'full' : 'empty',
        isLeader: false,
        badge: null,
        state: isFilteredOut ? 'silent' : 'ok',
        ring: null,
        freshness: 1,
        labelLines: [],
      },
      r,
      palette,
    )
    context.restore()
  }
}
