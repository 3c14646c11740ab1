import { crackPath } from '../../../../stage/packet-paths.ts'
import { isLit } from '../../../../model/diagram/lit.ts'
import type { Palette } from '../../../../stage/palette.ts'
import type { Geometry } from '../geometry.ts'
import { paintBroken, paintFogBeyond, paintHorizon, paintLanes, paintNodeLabels, paintTicks } from './paint-ground.ts'
import { paintEvents, paintMessages } from './paint-messages.ts'
import { horizonAt } from '../picture.ts'
import type { Picture } from '../picture.ts'

const binPx = 5
const flagsMax = 60
const flagPx = 18
const flagCharsMax = 20
const matchesDrawnMax = 400

/** Paints the base layer: everything that does not move with the cursor. */
export function paintDiagram(
  context: CanvasRenderingContext2D,
  picture: Picture,
  geometry: Geometry,
  palette: Palette,
): void {
  const { left, right, top, bottom, width, height } = geometry
  context.fillStyle = palette.stage
  context.fillRect(0, 0, width, height)
  paintTicks(context, picture, geometry, palette)
  context.save()
  context.beginPath()
  context.rect(left - 8, top - 22, right - left + 16, bottom - top + 34)
  context.clip()
  paintFogBeyond(context, picture, geometry, palette)
  paintLanes(context, picture, geometry, palette)
  paintBroken(context, picture, geometry, palette)
  if (picture.lines === null) paintDensity(context, picture, geometry, palette)
  paintMessages(context, picture, geometry, palette)
  paintEvents(context, picture, geometry, palette)
  if (picture.lines !== null) paintFlags(context, picture, geometry, palette)
  paintHorizon(context, picture, geometry, palette)
  paintMatches(context, picture, geometry, palette)
  paintViolations(context, picture, geometry, palette)
  context.restore()
  paintNodeLabels(context, picture, geometry, palette)
}

/** Paints a histogram of events per lane, for views with too many messages to draw. */
function paintDensity(
  context: CanvasRenderingContext2D,
  picture: Picture,
  { left, right, lanePx, x, y }: Geometry,
  palette: Palette,
): void {
  const { chart, view, lit, horizon } = picture
  const bins = Math.max(1, Math.floor((right - left) / binPx))
  const counts = chart.density(view, bins)
  const maxCount = Math.max(1, ...counts.map(lane => Math.max(...lane)))
  const wide = (right - left) / bins
  for (const [seat, lane] of counts.entries()) {
    const past = lit === null ? horizon?.ends[seat] : undefined
    const clearUntil =
      lit !== null
        ? x(chart.axis.of(lit.pastUntil[seat] ?? -1))
        : past === undefined
          ? Infinity
          : x(horizonAt(picture, past))
    const clearFrom =
      lit !== null && (lit.futureFrom[seat] ?? Infinity) !== Infinity
        ? x(chart.axis.of(lit.futureFrom[seat] as number))
        : Infinity
    for (const [bin, count] of lane.entries()) {
      if (count === 0) continue
      const tall = Math.max(1.5, (count / maxCount) * lanePx * 0.62)
      const at = left + bin * wide
      context.fillStyle = at <= clearUntil || at >= clearFrom ? palette['ink-2'] : palette.edge
      context.fillRect(at, y(seat) - tall, wide - 1, tall)
    }
  }
}

/** Paints client requests and replies as flags on the lanes. A flag that would overlap an earlier one is skipped. */
function paintFlags(
  context: CanvasRenderingContext2D,
  { chart, round, view, filter, lit }: Picture,
  { lanePx, x, y }: Geometry,
  palette: Palette,
): void {
  const flags = chart
    .flags(view)
    .filter(({ seat }) => filter.nodes.size === 0 || filter.nodes.has(chart.nodes[seat] ?? ''))
  if (flags.length > flagsMax || lanePx < 28) return
  const { facts } = round.replayed
  const wrong = new Set(round.violations.flatMap(({ steps }) => steps.at(-1)?.fact.n ?? []))
  const taken = chart.nodes.map(() => -Infinity)
  context.font = `640 12px ${palette.mono}`
  context.textAlign = 'left'
  for (const { fact: n, at, seat } of flags) {
    const fact = facts[n]
    if (fact?.kind !== 'requested' && fact?.kind !== 'replied') continue
    const label =
      fact.kind === 'replied'
        ? round.mission.describeReply(fact.reply as never)
        : (round.mission.describeOperation?.(fact.operation as never) ?? fact.operation.kind.replaceAll('-', ' '))
    if (label === '') continue
    const text = label.length > flagCharsMax ? `${label.slice(0, flagCharsMax - 1)}…` : label
    const wide = context.measureText(text).width + 10
    const from = x(at) - Math.min(10, wide / 2)
    const upper = y(seat) - flagPx - 8
    if (from < (taken[seat] ?? -Infinity)) continue
    taken[seat] = from + wide + 2
    const broken = wrong.has(n) && fact.kind === 'replied'
    const asks = fact.kind === 'requested'
    context.globalAlpha = lit !== null && !isLit(lit, seat, n) ? 0.45 : 1
    context.strokeStyle = broken ? palette.fault : palette.ink
    context.lineWidth = 1.5
    context.beginPath()
    context.moveTo(x(at), y(seat))
    context.lineTo(x(at), upper + flagPx)
    context.stroke()
    // A request is filled, a reply is outlined, and a violating reply is filled red.
    context.fillStyle = broken ? palette.fault : asks ? palette.customer : palette.ground
    context.fillRect(from, upper, wide, flagPx - 2)
    context.strokeRect(from, upper, wide, flagPx - 2)
    context.fillStyle = broken ? palette['on-fault'] : asks ? palette.stage : palette.ink
    context.fillText(text, from + 5, upper + 12)
  }
  context.globalAlpha = 1
}

/** Paints a ring around each search match, or a tick if there are many. */
function paintMatches(
  context: CanvasRenderingContext2D,
  { chart, round, view, matches }: Picture,
  { x, y }: Geometry,
  palette: Palette,
): void {
  const { facts } = round.replayed
  const shown = matches.flatMap(n => {
    const fact = facts[n]
    const at = chart.axis.of(n)
    const node = fact === undefined ? null : (fact.node ?? ('from' in fact ? fact.from : 'to' in fact ? fact.to : null))
    return node !== null && at >= view.from && at <= view.to ? [{ at: x(at), y: y(chart.nodes.indexOf(node)) }] : []
  })
  context.strokeStyle = palette['lamp-ink']
  context.lineWidth = 2
  context.beginPath()
  for (const one of shown) {
    if (shown.length > matchesDrawnMax) {
      context.moveTo(one.at, one.y - 6)
      context.lineTo(one.at, one.y + 6)
      continue
    }
    context.moveTo(one.at + 8, one.y)
    context.arc(one.at, one.y, 8, 0, Math.PI * 2)
  }
  context.stroke()
}

/**
 * Paints the violations. A violation has no logical time, so on that axis it is placed at the last fact of its witness.
 */
function paintViolations(
  context: CanvasRenderingContext2D,
  { chart, round, view }: Picture,
  { top, bottom, x }: Geometry,
  palette: Palette,
): void {
  const path = new Path2D(crackPath)
  context.strokeStyle = palette.fault
  let last = -Infinity
  for (const violation of round.violations) {
    const at =
      chart.axis.kind === 'true' ? violation.atMs : chart.axis.of(violation.steps.at(-1)?.fact.n ?? violation.n)
    if (at < view.from || at > view.to || x(at) - last < 10) continue
    last = x(at)
    context.lineWidth = 1.5
    context.setLineDash([3, 4])
    context.beginPath()
    context.moveTo(last, top)
    context.lineTo(last, bottom - 8)
    context.stroke()
    context.setLineDash([])
    context.save()
    context.translate(last, bottom + 1)
    context.lineWidth = 2
    context.stroke(path)
    context.restore()
  }
}
