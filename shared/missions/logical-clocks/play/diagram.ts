// The space-time diagram of `logical-clocks`: one lane per node, with Lamport time from left to right. Hexagons are
// operations, and dots are the events at which the own node delivered them.

import type { PlayText } from '#text/missions/logical-clocks'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardColor, BoardMark, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arrow,
  circle,
  line,
  mark,
  nodeMark,
  polyline,
  rect,
  strong,
  tag,
  text,
  textMark,
  translate,
  partitionMarks,
} from '../../../sim/model/view/shapes.ts'
import type { PictureContext } from '../../kit/play.ts'
import { compareVectors } from '../protocol.ts'
import { lamportClock } from '../state.ts'
import type { CausalRelation, Delivery, Entry } from '../state.ts'
import { eventShapes } from './layout.ts'
import type { EventStyle, Layout } from './layout.ts'

/** An operation on the diagram. */
export interface DiagramEvent {
  entry: Entry
  style: EventStyle
  handle?: Handle
}

export interface Diagram {
  ownId: NodeId
  /** From top to bottom. */
  lanes: readonly NodeId[]
  /** The Lamport clock of the own node. */
  clock: number
  events: readonly DiagramEvent[]
  deliveries: readonly Delivery[]
  /** The operations that the picture is about. They have a ring, and are shown however old they are. */
  picked: readonly Entry[]
  /** The operation in the hold-back queue, and how many of its dependencies are not applied, if that is shown. */
  held?: { entry: Entry; missingCount?: number; handle?: Handle }
  /** The origins of dependencies of `entry` that have not arrived. */
  gaps?: { entry: Entry; origins: readonly NodeId[]; style: 'gap' | 'missed' }
  /** How the first picked operation is said to relate to the second. `isClaim` marks the student's own answer. */
  answer?: { relation: CausalRelation; color: BoardColor; isClaim?: true }
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
  /** The nodes that are crashed or paused. */
  faulty?: readonly NodeId[]
}

/** The key of the mark at the end of the own lane, onto which a held operation can be dragged. */
export const OWN_LANE_END = 'own lane end'

/** An event with its place on the diagram. A gap has no entry. */
interface Placed {
  key: string
  origin: NodeId
  column: number
  style: EventStyle
  entry?: Entry
  handle?: Handle
}

const clockOf = ({ timestamp }: Entry): number => lamportClock(timestamp)
const isBefore = (a: Entry, b: Entry): boolean => a.id !== b.id && compareVectors(a.timestamp, b.timestamp) === 'before'

/** A gap's time is unknown, so it is drawn at the latest one possible, and labelled with that bound. */
const gapClock = (entry: Entry, origin: NodeId): number => clockOf(entry) - (origin === entry.origin ? 1 : 2)

/** Returns the Lamport times of the columns: those that the picked operations need, and then the latest. */
function columnsOf({ picked, gaps, clock }: Diagram, count: number): number[] {
  const latest = Math.max(clock, count)
  const wanted = [
    ...picked.map(clockOf),
    ...(gaps?.origins.map(origin => gapClock(gaps.entry, origin)) ?? []),
    Math.max(0, ...picked.map(clockOf)) - 1,
    ...Array.from({ length: count }, (_, age) => latest - age),
  ]
  // Early in a round, the columns are simply the first ticks.
  const times = Math.max(...wanted) <= count ? wanted.slice(-count) : wanted.filter(time => time > 0)
  return [...new Set(times)].slice(0, count).toSorted((a, b) => a - b)
}

/** Returns the visible events. Wrong timestamps can put two in one place, and then the more important one is shown. */
function placeEvents({ events, picked, gaps }: Diagram, columns: readonly number[]): Placed[] {
  const isPicked = ({ entry }: DiagramEvent): boolean => picked.some(({ id }) => id === entry.id)
  const place = (event: DiagramEvent): Placed => ({
    ...event,
    key: event.entry.id,
    origin: event.entry.origin,
    column: columns.indexOf(clockOf(event.entry)),
  })
  const candidates = [
    ...events.filter(isPicked).map(place),
    ...(gaps?.origins.map(origin => ({
      key: `gap ${origin}`,
      origin,
      column: columns.indexOf(gapClock(gaps.entry, origin)),
      style: gaps.style,
    })) ?? []),
    ...events.filter(event => !isPicked(event)).map(place),
  ].filter(({ column }) => column >= 0)
  return candidates.filter(
    event => candidates.find(({ origin, column }) => origin === event.origin && column === event.column) === event,
  )
}

/** A diagram with its geometry. */
interface Scene {
  diagram: Diagram
  layout: Layout
  columns: readonly number[]
  placed: readonly Placed[]
  pointOf(place: { origin: NodeId; column: number }): Point
}

function axisMarks({ diagram, layout, columns }: Scene, t: PlayText): BoardMark[] {
  const { size, axisY, xOf, yOf, eventPx } = layout
  const font = { sizePx: size.fontPxMin, color: 'ink-3' } as const
  const bottom = yOf(diagram.lanes.length - 1) - axisY + eventPx * 0.6
  const gridLine = line([0, size.fontPxMin - 2], [0, bottom], { stroke: 'line', strokeWidth: 1 })
  const title = textMark('axis', [xOf(0) - 30, axisY], t.board.lamportTime, { ...font, anchor: 'end' })
  // The compact board has room only at the right end, where a held operation has its label.
  const lines = t.board.lamportTimeLines.map((part, row) =>
    text([0, row * size.fontPxMin], part, { ...font, anchor: 'end' }),
  )
  const compactTitle = diagram.held !== undefined ? [] : [mark('axis', [size.width - 4, axisY], lines)]
  return [
    ...(size.isCompact ? compactTitle : [title]),
    ...columns.map((time, column) =>
      mark(`time ${time}`, [xOf(column), axisY], [gridLine, text([0, 0], String(time), font)]),
    ),
  ]
}

/** A peer's lane is solid up to its last known event, and dotted after it. */
function laneMarks({ diagram, layout, placed }: Scene, context: PictureContext, t: PlayText): BoardMark[] {
  const { nodeX, laneEndX, xOf, yOf, size } = layout
  const segment = (fromX: number, toX: number, paint: Paint): Shape => line([fromX, 0], [toX, 0], paint)
  return diagram.lanes.flatMap((id, lane) => {
    const isOwn = id === diagram.ownId
    const known = placed.filter(({ origin, entry }) => origin === id && entry !== undefined)
    const knownX = Math.max(nodeX, ...known.map(({ column }) => xOf(column)))
    const shapes = isOwn
      ? [segment(nodeX, laneEndX, { stroke: 'accent-ink', strokeWidth: 4 })]
      : [
          segment(knownX, laneEndX, { stroke: 'ink-3', dash: 'dotted' }),
          segment(nodeX, knownX, { stroke: 'ink-2', strokeWidth: 2.5 }),
        ]
    const peerState = diagram.faulty?.includes(id) === true ? 'faulty' : 'known'
    // Without the players' names, the compact board has no room for a label.
    const label = isOwn && (!size.isCompact || Object.keys(context.names).length > 0) ? t.board.you : undefined
    return [
      mark(`lane ${id}`, [0, yOf(lane)], shapes),
      nodeMark(id, [nodeX, yOf(lane)], context, { state: isOwn ? 'own' : peerState, nameSide: 'left', label }),
    ]
  })
}

/** An arrow from `source` to the lane `origin`. `target` is the first operation there that follows it. */
interface Arrival {
  source: Placed
  origin: NodeId
  column: number
  target: Placed | undefined
}

/**
 * Returns the arrows that end on one lane. The node knows when it delivered an operation itself. Timestamps do not say
 * when a peer did, so that arrow ends at the first operation that follows, and is omitted if others imply it.
 */
function arrivalsAt(origin: NodeId, { diagram, columns, placed }: Scene): Arrival[] {
  const precedes = (a: Placed, b: Placed): boolean =>
    b.entry !== undefined &&
    (a.entry === undefined ? b.entry.id === diagram.gaps?.entry.id : isBefore(a.entry, b.entry))
  const byColumn = placed.toSorted((a, b) => a.column - b.column)
  const onLane = byColumn.filter(event => event.origin === origin)
  const arrivals: Arrival[] = []
  for (const source of byColumn.filter(event => event.origin !== origin).toReversed()) {
    const target = onLane.find(event => precedes(source, event))
    const delivery = origin === diagram.ownId ? diagram.deliveries.find(({ id }) => id === source.key) : undefined
    const knownColumn = columns.indexOf(delivery?.clock ?? -1)
    if (knownColumn >= 0) arrivals.push({ source, origin, column: knownColumn, target })
    else if (target !== undefined && !placed.some(via => precedes(source, via) && precedes(via, target)))
      arrivals.push({ source, origin, column: target.column, target })
  }
  return arrivals
}

/** Returns what every arrow avoids: the operations, with their rings, and the edges of the diagram. */
const limitsOf = ({ diagram, placed, layout, pointOf }: Scene): Pick<ArrowRoute, 'obstacles' | 'rangeY'> => ({
  obstacles: placed.map(event => ({
    at: pointOf(event),
    clearancePx: layout.eventPx * (diagram.picked.some(({ id }) => id === event.key) ? 1.1 : 0.9),
  })),
  rangeY: [layout.axisY + layout.size.fontPxMin / 2, layout.yOf(diagram.lanes.length - 1) + layout.eventPx],
})

/**
 * Selects the messages that matter to the picked operations, because all of them together are unreadable. For one
 * operation, those are its dependencies and its own delivery. For a pair, they are the last message before each, and
 * any that leads from one to the other's lane.
 */
function relevantArrivals(arrivals: readonly Arrival[], { picked, ownId }: Diagram): Arrival[] {
  const isPicked = (event: Placed | undefined): boolean => picked.some(({ id }) => id === event?.key)
  if (picked.length < 2)
    return arrivals.filter(({ source, origin, target }) => isPicked(target) || (isPicked(source) && origin === ownId))
  const isAtOrBefore = (a: Entry | undefined, b: Entry | undefined): boolean =>
    a !== undefined && b !== undefined && (a.id === b.id || isBefore(a, b))
  const connects = ({ source, origin, target }: Arrival): boolean =>
    (isPicked(source) && picked.some(other => other.origin === origin)) ||
    (picked.some(first => isAtOrBefore(first, source.entry)) && picked.some(last => isAtOrBefore(target?.entry, last)))
  const latestFirst = arrivals.toSorted((a, b) => b.column - a.column || b.source.column - a.source.column)
  const isLastBeforePicked = (arrival: Arrival): boolean =>
    isPicked(arrival.target) && latestFirst.find(({ target }) => target === arrival.target) === arrival
  return arrivals.filter(arrival => connects(arrival) || isLastBeforePicked(arrival))
}

/**
 * Returns the arrows of messages, and a dot for each own delivery. The picked operations' causal past is coloured.
 */
function messageMarks(scene: Scene): BoardMark[] {
  const { diagram, layout, placed, pointOf } = scene
  const { eventPx, size } = layout
  const dotPx = size.isCompact ? 4.5 : 8
  const thin = size.isCompact ? 1.5 : 2
  const isInPast = (entry: Entry): boolean => diagram.picked.some(last => last.id === entry.id || isBefore(entry, last))
  const all = diagram.lanes.flatMap(origin => arrivalsAt(origin, scene))
  const relevant = relevantArrivals(all, diagram)
  // The node's own deliveries keep their dots, because each advanced its clock.
  const arrivals = all.filter(arrival => arrival.origin === diagram.ownId || relevant.includes(arrival))
  const limits = limitsOf(scene)
  const obstacles = [...limits.obstacles, ...arrivals.map(one => ({ at: pointOf(one), clearancePx: dotPx * 1.8 }))]
  const draw = (arrival: Arrival): BoardMark[] => {
    const { source, origin, column, target } = arrival
    const key = `message ${source.key} to ${origin}`
    const to = pointOf({ origin, column })
    const isHighlighted = target?.entry !== undefined && isInPast(target.entry)
    const color = isHighlighted ? 'order' : 'ink-3'
    const paint = {
      stroke: color,
      strokeWidth: isHighlighted ? thin + 1 : thin,
      ...(source.entry === undefined && { dash: 'dashed' as const }),
    } as const
    const hasDot = !placed.some(other => other.origin === origin && other.column === column)
    const dot = circle([0, 0], dotPx, { fill: 'accent-ink' })
    const marginsPx = [eventPx * 0.6, hasDot ? dotPx + 2 : eventPx * 0.85] as const
    return [
      ...(relevant.includes(arrival)
        ? [arrowMark(key, { ...limits, from: pointOf(source), to, marginsPx, obstacles }, paint)]
        : []),
      ...(hasDot ? [mark(`${key} dot`, to, [dot])] : []),
    ]
  }
  return arrivals.flatMap(draw)
}

/** Names each gap that has room beside it. */
function gapLabelMarks({ layout, placed, pointOf }: Scene, t: PlayText): BoardMark[] {
  const { size, eventPx, laneEndX } = layout
  const offsetPx = eventPx * 0.8 + (estimateTextWidth(t.board.missing, size.fontPxMin) + 12) / 2
  return placed.flatMap(gap => {
    const [x, y] = pointOf(gap)
    const isLast = !placed.some(({ origin, column }) => origin === gap.origin && column > gap.column)
    if (gap.entry !== undefined || !isLast || x + 2 * offsetPx - eventPx > laneEndX) return []
    return [mark(`${gap.key} label`, [x + offsetPx, y], tag(t.board.missing, strong(size.fontPxMin)))]
  })
}

/** The hold-back queue stands ahead of the own lane: first the gaps, then the operation that waits for them. */
function holdBackMarks(scene: Scene, t: PlayText): BoardMark[] {
  const { diagram, layout, placed, pointOf } = scene
  const { held, lanes, ownId } = diagram
  if (held === undefined) return []
  const { heldX, laneEndX, eventPx, size, yOf } = layout
  const y = yOf(lanes.indexOf(ownId))
  const slotCount = size.isCompact ? 2 : 3
  const slotPx = size.isCompact ? 33 : 58
  const halfHeight = eventPx * 0.84
  const { missingCount = 0 } = held
  const gapCount = Math.min(slotCount - 1, missingCount)
  const gaps = Array.from({ length: gapCount }, (_, slot) => {
    const count = slot === gapCount - 1 ? missingCount - slot : 1
    const label = count === 1 ? '?' : `${count}×`
    return mark(`held gap ${slot}`, [heldX - (slot + 1) * slotPx, y], eventShapes(layout, label, 'gap'))
  })
  const width = slotCount * slotPx + 4
  const box = [
    rect([-width / 2, -halfHeight], width, 2 * halfHeight, { fill: 'ground' }, 6),
    text([0, -halfHeight - size.fontPxMin * 0.8], t.board.heldBack, strong(size.fontPxMin)),
  ]
  const isPicked = diagram.picked.some(({ id }) => id === held.entry.id)
  const source = isPicked ? placed.find(({ key }) => key === held.entry.id) : undefined
  const paint = { stroke: 'ink-2', strokeWidth: size.isCompact ? 1.5 : 2 } as const
  const boxX = heldX - ((slotCount - 1) * slotPx) / 2
  const messageFrom = (from: Point): BoardMark => {
    // From above, the arrow ends at the corner, because the label stands over the queue.
    const to: Point = from[1] < y ? [boxX - width / 2, y - halfHeight / 2] : [heldX, y + halfHeight]
    return arrowMark('held message', { from, to, marginsPx: [eventPx * 0.6, 2], ...limitsOf(scene) }, paint)
  }
  return [
    mark(OWN_LANE_END, [laneEndX - eventPx, y], []),
    mark('hold-back queue', [boxX, y], box),
    ...(source === undefined ? [] : [messageFrom(pointOf(source))]),
    ...gaps,
    mark(`held ${held.entry.id}`, [heldX, y], eventShapes(layout, held.entry.id, 'pending'), held.handle),
  ]
}

const pickedPoints = ({ diagram, placed, pointOf }: Scene): Point[] =>
  diagram.picked.flatMap(({ id }) => placed.filter(({ key }) => key === id).map(pointOf))

/** Labels the student's answer, between two lanes and on the side that its line leads away from, if there is room. */
function claimLabelMarks(scene: Scene, t: PlayText): BoardMark[] {
  const [upper, lower] = pickedPoints(scene).toSorted((a, b) => a[1] - b[1])
  const { answer } = scene.diagram
  if (answer?.isClaim !== true || answer.relation === 'concurrent' || upper === undefined || lower === undefined)
    return []
  const { size, lanePitch, firstX, lastX, eventPx } = scene.layout
  const words = t.board.yourAnswer({ id: scene.diagram.picked[answer.relation === 'before' ? 0 : 1]?.id ?? '' })
  const halfWidth = estimateTextWidth(words, size.fontPxMin) / 2
  const lineX = upper[0] + ((lower[0] - upper[0]) * lanePitch) / 2 / Math.max(lanePitch, lower[1] - upper[1])
  const [left, right] = [lineX - halfWidth - eventPx, lineX + halfWidth + eventPx]
  const x = (lower[0] > upper[0] && right + halfWidth <= lastX) || left - halfWidth < firstX ? right : left
  const label = tag(words, { sizePx: size.fontPxMin, color: answer.color })
  return [mark('answer label', [Math.min(x, lastX - halfWidth), upper[1] + lanePitch / 2], label)]
}

/** Draws an answer as an arrow from the earlier operation to the later one, or as a labelled line between them. */
function answerMarks(scene: Scene, t: PlayText): BoardMark[] {
  const { layout } = scene
  const { answer } = scene.diagram
  const [first, second] = pickedPoints(scene)
  if (answer === undefined || first === undefined || second === undefined) return []
  const { eventPx, size } = layout
  const paint = { stroke: answer.color, strokeWidth: size.isCompact ? 3.5 : 6 }
  if (answer.relation !== 'concurrent') {
    const ends = answer.relation === 'before' ? { from: first, to: second } : { from: second, to: first }
    const marginsPx = [eventPx * 0.5, eventPx * 0.75] as const
    const claimPaint = { ...paint, strokeWidth: paint.strokeWidth / 2, dash: 'dashed' } as const
    const route = { ...ends, marginsPx, ...limitsOf(scene) }
    if (answer.isClaim !== true) return [arrowMark('answer', route, paint)]
    // A claim bends, because a straight arrow may already join the two operations.
    const middle = { at: [(first[0] + second[0]) / 2, (first[1] + second[1]) / 2], clearancePx: eventPx / 2 } as const
    return [arrowMark('answer', { ...route, obstacles: [...route.obstacles, middle] }, claimPaint)]
  }
  const [dx, dy] = [(second[0] - first[0]) / 2, (second[1] - first[1]) / 2]
  // The label stands between two lanes, where no operation covers it, and clear of the nodes.
  const labelX = Math.max(0, layout.xOf(1) - first[0] - dx)
  const labelY = Math.round((2 * dy) / layout.lanePitch) % 2 === 0 ? layout.lanePitch / 2 : 0
  const shapes = [
    line([-dx, -dy], [dx, dy], { stroke: answer.color, dash: 'dashed' }),
    ...translate(tag(t.cards.concurrent, strong(size.fontPxMin, answer.color)), [labelX, labelY]),
  ]
  return [mark('answer', [first[0] + dx, first[1] + dy], shapes)]
}

export function diagramMarks(diagram: Diagram, layout: Layout, context: PictureContext, t: PlayText): BoardMark[] {
  const columns = columnsOf(diagram, layout.columnCount)
  const placed = placeEvents(diagram, columns)
  const pointOf: Scene['pointOf'] = ({ origin, column }) => [
    layout.xOf(column),
    layout.yOf(diagram.lanes.indexOf(origin)),
  ]
  const scene = { diagram, layout, columns, placed, pointOf }
  const events = placed.map(event => {
    const isPicked = diagram.picked.some(({ id }) => id === event.key)
    const shapes = eventShapes(layout, event.entry?.id ?? `≤${columns[event.column]}`, event.style, isPicked)
    return mark(`event ${event.key}`, pointOf(event), shapes, event.handle)
  })
  return [
    ...axisMarks(scene, t),
    ...partitionMarks(diagram.cutOff, {
      kind: 'rows',
      nodes: diagram.lanes.map(id => ({ id })),
      edgeOf: lane => layout.yOf(lane - 0.5),
      extent: [layout.nodeX + 20, layout.size.width - 4],
    }),
    ...laneMarks(scene, context, t),
    ...messageMarks(scene),
    ...gapLabelMarks(scene, t),
    ...holdBackMarks(scene, t),
    ...claimLabelMarks(scene, t),
    ...answerMarks(scene, t),
    ...events,
  ]
}

// The arrows of the space-time diagram. An arrow that crossed an event would read as a message to it, so it bends.

interface ArrowRoute {
  from: Point
  to: Point
  /** The distances that stay free at the two ends. */
  marginsPx: readonly [start: number, end: number]
  /** What the arrow should avoid, and by what distance. */
  obstacles: readonly { at: Point; clearancePx: number }[]
  /** The range of y that the arrow must not leave. */
  rangeY: readonly [top: number, bottom: number]
}

const CURVE_STEPS = 24
/** The sideways offsets of the curve's middle that are tried, as multiples of the largest clearance. */
const BENDS = [0, 0.6, -0.6, 1.2, -1.2, 1.7, -1.7, 2.2, -2.2, 2.8, -2.8]

// oxlint-disable-next-line no-restricted-properties -- No fact depends on a board, so the last bit may differ.
const distance = ([x0, y0]: Point, [x1, y1]: Point): number => Math.hypot(x1 - x0, y1 - y0)

/** Returns points of a parabola whose middle lies `bendPx` beside the straight line. */
function curve([x0, y0]: Point, [x1, y1]: Point, bendPx: number): Point[] {
  const length = Math.max(1, distance([x0, y0], [x1, y1]))
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const along = step / CURVE_STEPS
    const aside = (4 * along * (1 - along) * bendPx) / length
    return [x0 + (x1 - x0) * along - (y1 - y0) * aside, y0 + (y1 - y0) * along + (x1 - x0) * aside]
  })
}

/**
 * Returns the smallest bend that avoids the obstacles, or else the one that stays farthest from them. No part of an
 * arrow to a later time runs backwards.
 */
function bendPxOf({ from, to, obstacles, rangeY: [top, bottom] }: ArrowRoute): number {
  const others = obstacles.filter(({ at }) => distance(at, from) > 0 && distance(at, to) > 0)
  const unitPx = Math.max(0, ...others.map(({ clearancePx }) => clearancePx))
  let best = { bendPx: 0, room: -1 }
  for (const bendPx of BENDS.map(bend => bend * unitPx)) {
    const points = curve(from, to, bendPx)
    if (points.some(([, y]) => y < top || y > bottom)) continue
    if (from[0] < to[0] && points.some(([x]) => x < from[0] || x > to[0] + 0.5)) continue
    const room = Math.min(
      ...others.map(({ at, clearancePx }) => Math.min(...points.map(point => distance(point, at))) / clearancePx),
    )
    if (room >= 1) return bendPx
    if (room > best.room) best = { bendPx, room }
  }
  return best.bendPx
}

/** Returns the point at this distance from `start`, in the direction of `towards`. */
function advance(start: Point, towards: Point, px: number): Point {
  const scale = px / Math.max(1, distance(start, towards))
  return [start[0] + (towards[0] - start[0]) * scale, start[1] + (towards[1] - start[1]) * scale]
}

/** Returns a mark at the arrow's start. Its shapes stay the same when both ends move together. */
export function arrowMark(
  key: string,
  route: ArrowRoute,
  paint: Paint & { stroke: BoardColor; strokeWidth: number },
): BoardMark {
  const { from, to, marginsPx } = route
  const origin: Point = [0, 0]
  const end: Point = [Math.round(to[0] - from[0]), Math.round(to[1] - from[1])]
  const headPx = 4 + 2.5 * paint.strokeWidth
  const bendPx = bendPxOf(route)
  const middle = (bendPx === 0 ? [] : curve(origin, end, bendPx)).filter(
    point => distance(point, origin) > marginsPx[0] && distance(point, end) > marginsPx[1] + headPx,
  )
  const start = advance(origin, middle[0] ?? end, marginsPx[0])
  const last = middle.at(-1) ?? start
  const head = arrow(last, advance(end, last, marginsPx[1]), paint, headPx)
  return mark(key, from, middle.length === 0 ? head : [polyline([start, ...middle], paint), ...head])
}
