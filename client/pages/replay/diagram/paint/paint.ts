import { crackPath } from '../../../../stage/packet-paths.ts'
import { isInCones } from '../../../../model/diagram/causal-cones.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { DiagramGeometry } from '../geometry.ts'
import {
  paintFaults,
  paintFogBeyond,
  paintHorizon,
  paintLanes,
  paintNodeLabels,
  paintTicks,
} from './paint-background.ts'
import { paintEvents, paintMessages } from './paint-messages.ts'
import { horizonPosition } from '../diagram-scene.ts'
import type { DiagramScene } from '../diagram-scene.ts'

const BIN_PX = 5
const FLAGS_MAX = 60
const FLAG_HEIGHT_PX = 18
const FLAG_CHARS_MAX = 20
const MATCH_RINGS_MAX = 400

/** Paints the base layer: everything that does not move with the cursor. */
export function paintDiagram(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  geometry: DiagramGeometry,
  palette: Palette,
): void {
  const { left, right, top, bottom, width, height } = geometry
  context.fillStyle = palette.stage
  context.fillRect(0, 0, width, height)
  paintTicks(context, scene, geometry, palette)
  context.save()
  context.beginPath()
  context.rect(left - 8, top - 22, right - left + 16, bottom - top + 34)
  context.clip()
  paintFogBeyond(context, scene, geometry, palette)
  paintLanes(context, scene, geometry, palette)
  paintFaults(context, scene, geometry, palette)
  if (scene.lines === null) paintDensity(context, scene, geometry, palette)
  paintMessages(context, scene, geometry, palette)
  paintEvents(context, scene, geometry, palette)
  if (scene.lines !== null) paintClientFlags(context, scene, geometry, palette)
  paintHorizon(context, scene, geometry, palette)
  paintMatches(context, scene, geometry, palette)
  paintViolations(context, scene, geometry, palette)
  context.restore()
  paintNodeLabels(context, scene, geometry, palette)
}

/** Paints a histogram of events per lane, for views with too many messages to draw. */
function paintDensity(
  context: CanvasRenderingContext2D,
  scene: DiagramScene,
  { left, right, lanePx, x, y }: DiagramGeometry,
  palette: Palette,
): void {
  const { chart, view, cones, horizon } = scene
  const bins = Math.max(1, Math.floor((right - left) / BIN_PX))
  const counts = chart.density(view, bins)
  const maxCount = Math.max(1, ...counts.map(lane => Math.max(...lane)))
  const barWidth = (right - left) / bins
  for (const [seat, lane] of counts.entries()) {
    const past = cones === null ? horizon?.ends[seat] : undefined
    const highlightUntilX =
      cones !== null
        ? x(chart.axis.positionOf(cones.pastUntil[seat] ?? -1))
        : past === undefined
          ? Infinity
          : x(horizonPosition(scene, past))
    const highlightFromX =
      cones !== null && (cones.futureFrom[seat] ?? Infinity) !== Infinity
        ? x(chart.axis.positionOf(cones.futureFrom[seat] as number))
        : Infinity
    for (const [bin, count] of lane.entries()) {
      if (count === 0) continue
      const barHeight = Math.max(1.5, (count / maxCount) * lanePx * 0.62)
      const at = left + bin * barWidth
      context.fillStyle = at <= highlightUntilX || at >= highlightFromX ? palette['ink-2'] : palette.edge
      context.fillRect(at, y(seat) - barHeight, barWidth - 1, barHeight)
    }
  }
}

/** Paints client requests and replies as flags on the lanes. A flag that would overlap an earlier one is skipped. */
function paintClientFlags(
  context: CanvasRenderingContext2D,
  { chart, round, view, filter, cones }: DiagramScene,
  { lanePx, x, y }: DiagramGeometry,
  palette: Palette,
): void {
  const flags = chart
    .clientEvents(view)
    .filter(({ seat }) => filter.nodes.size === 0 || filter.nodes.has(chart.nodes[seat] ?? ''))
  if (flags.length > FLAGS_MAX || lanePx < 28) return
  const { facts } = round.replayed
  const violatingFacts = new Set(round.violations.flatMap(({ steps }) => steps.at(-1)?.fact.n ?? []))
  const occupiedUntilX = chart.nodes.map(() => -Infinity)
  context.font = `640 12px ${palette.mono}`
  context.textAlign = 'left'
  for (const { fact: n, at, seat } of flags) {
    const fact = facts[n]
    if (fact?.kind !== 'requested' && fact?.kind !== 'replied') continue
    const label =
      fact.kind === 'replied'
        ? round.mission.view.describeReply(fact.reply as never)
        : (round.mission.view.describeOperation?.(fact.operation as never) ?? fact.operation.kind.replaceAll('-', ' '))
    if (label === '') continue
    const text = label.length > FLAG_CHARS_MAX ? `${label.slice(0, FLAG_CHARS_MAX - 1)}…` : label
    const flagWidth = context.measureText(text).width + 10
    const from = x(at) - Math.min(10, flagWidth / 2)
    const upper = y(seat) - FLAG_HEIGHT_PX - 8
    if (from < (occupiedUntilX[seat] ?? -Infinity)) continue
    occupiedUntilX[seat] = from + flagWidth + 2
    const isViolation = violatingFacts.has(n) && fact.kind === 'replied'
    const isRequest = fact.kind === 'requested'
    context.globalAlpha = cones !== null && !isInCones(cones, seat, n) ? 0.45 : 1
    context.strokeStyle = isViolation ? palette.fault : palette.ink
    context.lineWidth = 1.5
    context.beginPath()
    context.moveTo(x(at), y(seat))
    context.lineTo(x(at), upper + FLAG_HEIGHT_PX)
    context.stroke()
    // A request is filled, a reply is outlined, and a violating reply is filled red.
    context.fillStyle = isViolation ? palette.fault : isRequest ? palette.client : palette.ground
    context.fillRect(from, upper, flagWidth, FLAG_HEIGHT_PX - 2)
    context.strokeRect(from, upper, flagWidth, FLAG_HEIGHT_PX - 2)
    context.fillStyle = isViolation ? palette['on-fault'] : isRequest ? palette.stage : palette.ink
    context.fillText(text, from + 5, upper + 12)
  }
  context.globalAlpha = 1
}

/** Paints a ring around each search match, or a tick if there are many. */
function paintMatches(
  context: CanvasRenderingContext2D,
  { chart, round, view, matches }: DiagramScene,
  { x, y }: DiagramGeometry,
  palette: Palette,
): void {
  const { facts } = round.replayed
  const visible = matches.flatMap(n => {
    const fact = facts[n]
    const at = chart.axis.positionOf(n)
    const node = fact === undefined ? null : (fact.node ?? ('from' in fact ? fact.from : 'to' in fact ? fact.to : null))
    return node !== null && at >= view.from && at <= view.to ? [{ at: x(at), y: y(chart.nodes.indexOf(node)) }] : []
  })
  context.strokeStyle = palette['accent-ink']
  context.lineWidth = 2
  context.beginPath()
  for (const point of visible) {
    if (visible.length > MATCH_RINGS_MAX) {
      context.moveTo(point.at, point.y - 6)
      context.lineTo(point.at, point.y + 6)
      continue
    }
    context.moveTo(point.at + 8, point.y)
    context.arc(point.at, point.y, 8, 0, Math.PI * 2)
  }
  context.stroke()
}

/**
 * Paints the violations. A violation has no logical time, so on that axis it is placed at the last fact of its witness.
 */
function paintViolations(
  context: CanvasRenderingContext2D,
  { chart, round, view }: DiagramScene,
  { top, bottom, x }: DiagramGeometry,
  palette: Palette,
): void {
  const path = new Path2D(crackPath)
  context.strokeStyle = palette.fault
  let lastX = -Infinity
  for (const violation of round.violations) {
    const at =
      chart.axis.kind === 'true' ? violation.atMs : chart.axis.positionOf(violation.steps.at(-1)?.fact.n ?? violation.n)
    if (at < view.from || at > view.to || x(at) - lastX < 10) continue
    lastX = x(at)
    context.lineWidth = 1.5
    context.setLineDash([3, 4])
    context.beginPath()
    context.moveTo(lastX, top)
    context.lineTo(lastX, bottom - 8)
    context.stroke()
    context.setLineDash([])
    context.save()
    context.translate(lastX, bottom + 1)
    context.lineWidth = 2
    context.stroke(path)
    context.restore()
  }
}
