// Turns a sequence diagram into geometry, at the largest scale at which its labels fit. The layout does not depend on
// how much of the diagram is uncovered, so the figure stays still from step to step.

import { texts } from '#text/sequence'
import { groupBy } from '#shared/util/group-by.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { overlaps } from '#shared/sim/model/view/board.ts'
import type { Bounds, Point } from '#shared/sim/model/view/board.ts'
import type {
  FaultSpan,
  Lane,
  LaneMark,
  MessageArrow,
  SequenceDiagram,
  TimedLaneState,
} from '#shared/sim/model/view/sequence.ts'
import { sumBy } from '#shared/util/arithmetic.ts'
import { placeRequest } from './requests.ts'
import type { PlacedRequest } from './requests.ts'
import { placeTimers } from './timers.ts'
import type { PlacedTimerRun } from './timers.ts'
import { arrowEndOf, endOfInstant, listDemands, spansOf } from './demands.ts'
import {
  MARK_RADIUS,
  FONT,
  LABEL_HEIGHT,
  PADDING,
  SMALL_FONT,
  boxAround,
  centerOf,
  grow,
  messageWidths,
  paddedWidth,
  pointAlong,
  showsDelay,
  textWidth,
  truncateLabel,
} from './geometry.ts'
import type { Segment, TextBox } from './geometry.ts'
import { placeInBar, placeInGap, splitGap } from './labels.ts'
import type { Label, LabelSpace } from './labels.ts'
import { layoutRows } from './rows.ts'
import type { Rows } from './rows.ts'
import { formatInstant } from './text-form.ts'
import { buildTimeAxis, findCompressed, xAt } from './time-axis.ts'
import type { TimeAxis } from './time-axis.ts'

export interface PlacedLane {
  lane: Lane
  box: Bounds
  states: readonly (TimedLaneState & { box: Bounds; font: number; labelBox: Bounds | null })[]
  timerRuns: readonly PlacedTimerRun[]
}

export interface PlacedArrow {
  message: MessageArrow
  line: Segment
  /** The rest of the arrow, if `line` ends at a bend beside a partition. */
  tail?: Segment
  /** The place for the receiver's name, if a partition stops the message. */
  receiverBox: Bounds | null
}

/** Identical messages that a node sent at once, or a single one. They share a label. */
interface PlacedBroadcast {
  /** Any one of them. */
  message: MessageArrow
  arrows: readonly PlacedArrow[]
  label: Label | null
}

export interface PlacedFault {
  fault: FaultSpan
  /** The zigzags of a partition, the bars of the affected nodes, or the area of the degraded links. */
  boxes: readonly Bounds[]
  label: Label | null
}

interface PlacedMark {
  mark: LaneMark
  box: Bounds
  label: Label | null
}

/** The short arrow of a message that the diagram omits. It points at the state that the message brought about. */
interface PlacedOmission {
  atMs: SimMs
  line: Segment
  label: TextBox | null
}

export interface SequenceLayout {
  /** The size of the view box. */
  width: number
  height: number
  /** CSS pixels per unit. */
  scale: number
  /** Where the lanes begin and end. Their names are further left. */
  left: number
  right: number
  axis: TimeAxis
  axisY: number
  ticks: readonly TextBox[]
  /** The compressed stretches of the axis. The text is the duration, or empty without room for it. */
  breaks: readonly TextBox[]
  lanes: readonly PlacedLane[]
  requests: readonly PlacedRequest[]
  broadcasts: readonly PlacedBroadcast[]
  faults: readonly PlacedFault[]
  marks: readonly PlacedMark[]
  omissions: readonly PlacedOmission[]
}

interface Size {
  width: number
  height: number
  /** For a diagram to scale on a phone: its number of messages before any edit, which sets how far it scrolls. */
  messageCount?: number | undefined
  /** Set for a diagram that was made for this space with `fitsIn`. It scrolls only if it must, also on a phone. */
  isCompact?: boolean
}

/** The space for the figure of a story on a screen of 1366x768, in CSS pixels. */
const SLIDE = { width: 1366, height: 580 }
/** The scale of the simplest diagram on such a slide. */
const SLIDE_SCALE_MAX = 1.5
/** Below this scale text is too small to read, so the figure scrolls instead. */
const SCALE_MIN = 0.75
const SCROLLING_SCALE = 0.85
const SCROLLING_WIDTH_MIN = 1_000
/** A narrower figure, as on a phone, always scrolls. */
const FITTED_WIDTH_MIN = 500
/** The scale at which `fitsIn` measures, and the share of the gaps that labels may cover. */
const COMPACT_SCALE = 0.8
const LABELS_SHARE_MAX = 0.2
/** A wider space, as on the projector, enlarges a compact diagram and adds nothing to it. */
export const COMPACT_WIDTH_MAX = 540
const SCALE_STEP = 0.93
const GUTTER_MIN = 76
const RIGHT_MARGIN = 20
const TICK_CLEARANCE = 44
const LABEL_OVERHANG = 14
const ATTEMPTS_MAX = 3
/** A message's label that costs more hides an arrowhead, or is hard to attribute to its arrow. */
const CROWDED_COST = 30
/** A layout loses half its rating each time the placement costs of its labels add up to this. */
const HALVING_COST = 1_000
/** The height beyond the minimum that leaves the arrows visible around their labels. */
const HEADROOM = 1.15
/** Where a label may sit along its line, the best first. */
const ARROW_SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9]
/** The same for an arrow whose middle is on a lane that it passes. There, a label would seem to belong to that lane. */
const PASSING_SHARES = [0.76, 0.24, 0.7, 0.3, 0.82, 0.18, 0.64, 0.36, 0.9, 0.1]
/** The same for a delayed arrow, whose label stays near the place where the player clicked it. */
const DELAYED_SHARES = [0.2, 0.26, 0.14, 0.32, 0.4, 0.5, 0.6, 0.7, 0.8]
/** The sizes of a diagram to scale: the width that a second needs, and the width at which the scale is 1. */
const SECOND_WIDTH_MIN = 30
const TO_SCALE_WIDTH = 1_200
/** The width that a message needs on a phone, whose gaps are low. */
const MESSAGE_WIDTH_MIN = 48
/** The largest scale of an overview, and the highest cost at which it labels a message that is not essential. */
const OVERVIEW_SCALE = 0.72
const MINOR_COST_MAX = 20
/** An overview has room for the labels of about this many messages, or for one in each row if it has more rows. */
const OVERVIEW_MESSAGES_MAX = 12
/** The distance between a zigzag and an arrow that bends around it. */
const BEND_CLEARANCE = 10
/** The width and the height of an omitted message's arrow. */
const OMISSION_SIZE = 15
const TICK_INTERVAL_MS = 5_000
const FAULT_SHARES = [0, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8, 1]

function placeArrow(diagram: SequenceDiagram, message: MessageArrow, rows: Rows, axis: TimeAxis): PlacedArrow {
  const { startY, endY, endsOnZigzag } = rows.pathOf(message)
  const endX = xAt(axis, arrowEndOf(diagram, message))
  const beyond: Point = [endX + 3, endY + 16 * Math.sign(endY - startY)]
  return {
    message,
    line: [
      [xAt(axis, message.sentMs), startY],
      [endX, endY],
    ],
    receiverBox: endsOnZigzag ? boxAround(beyond, SMALL_FONT) : null,
  }
}

/** Leads a delivered message past the end of a partition that it outlasted, because a zigzag stops what crosses it. */
function aroundPartitions(arrow: PlacedArrow, { faults }: SequenceDiagram, rows: Rows, axis: TimeAxis): PlacedArrow {
  const { message, line } = arrow
  const [start, end] = line
  if (message.fate !== 'delivered') return arrow
  const bends = faults
    .filter(({ kind, toMs }) => kind === 'partition' && toMs <= message.endMs)
    .filter(({ links }) => links.some(([from, to]) => from === message.from && to === message.to))
    .flatMap(fault =>
      rows.zigzagsOf(fault).flatMap((y): Point[] => {
        const share = (y - start[1]) / (end[1] - start[1])
        const [x] = pointAlong(line, share)
        const right = xAt(axis, endOfInstant(fault.toMs))
        const crosses = share > 0 && share < 1 && x > xAt(axis, fault.fromMs) && x < right
        return crosses ? [[Math.min(right + BEND_CLEARANCE, end[0]), y - BEND_CLEARANCE * Math.sign(y - start[1])]] : []
      }),
    )
  const [bend] = bends.toSorted((a, b) => b[0] - a[0])
  return bend === undefined ? arrow : { ...arrow, line: [start, bend], tail: [bend, end] }
}

/** Moves the name of a receiver to the right until it covers no earlier one. */
function withNamesApart(arrows: readonly PlacedArrow[]): PlacedArrow[] {
  const names: Bounds[] = []
  return arrows.map(arrow => {
    if (arrow.receiverBox === null) return arrow
    let box = arrow.receiverBox
    for (const other of names.toSorted((a, b) => a.left - b.left))
      if (overlaps(other, box)) box = { ...box, left: other.right, right: other.right + SMALL_FONT }
    names.push(box)
    return { ...arrow, receiverBox: box }
  })
}

function faultBoxesOf({ lanes }: SequenceDiagram, fault: FaultSpan, rows: Rows, axis: TimeAxis): Bounds[] {
  const extent = { left: xAt(axis, fault.fromMs), right: xAt(axis, endOfInstant(fault.toMs)) }
  if (fault.kind === 'partition') return rows.zigzagsOf(fault).map(y => ({ ...extent, top: y - 4, bottom: y + 4 }))
  const nodes = fault.kind === 'link' ? fault.links.flat() : fault.nodes
  const bars = lanes.filter(({ node }) => nodes.includes(node)).map(({ node }) => rows.laneOf(node))
  if (fault.kind !== 'link') return bars.map(({ top, bottom }) => ({ ...extent, top: top - 4, bottom: bottom + 4 }))
  const [first, ...others] = bars
  const last = others.at(-1)
  return first === undefined || last === undefined ? [] : [{ ...extent, top: first.bottom, bottom: last.top }]
}

/** Adds the two sides to the label of a single link, or of several zigzags, because other messages pass those. */
function withSides(fault: FaultSpan, rows: Rows): FaultSpan {
  const ends = [...new Set(fault.links.flat())].sort()
  const peersOf = (node: NodeId): NodeId[] =>
    ends.filter(peer => peer !== node && fault.links.some(link => link.includes(node) && link.includes(peer)))
  const sides = [...new Set(ends.map(node => peersOf(node).join(' ')))].sort()
  if (sides.length !== 2 || (ends.length > 2 && rows.zigzagsOf(fault).length < 2)) return fault
  // Another partition may split the other side, so that is not listed beside a single node.
  const alone = ends.length > 2 ? sides.find(side => ends.includes(side)) : undefined
  if (alone !== undefined) return { ...fault, label: `${fault.label} (${alone})` }
  return { ...fault, label: `${fault.label} ${sides.join(fault.kind === 'partition' ? ' | ' : '–')}` }
}

/** In a diagram to scale a label is a button, unless a partition stops its message as it is sent. */
const hasOwnLabel = ({ isToScale, faults }: SequenceDiagram, { fault, sentMs }: MessageArrow): boolean =>
  isToScale === true && !faults.some(({ id, kind, fromMs }) => id === fault && kind === 'partition' && fromMs <= sentMs)

/** An overview always labels the messages that were singled out, and those that arrive at a mark. */
const isEssential = ({ marks }: SequenceDiagram, { to, endMs, fate, fault, isDelayed, isLie }: MessageArrow): boolean =>
  (fault === null && (fate === 'lost' || isDelayed || isLie === true)) ||
  marks.some(({ node, atMs }) => node === to && atMs === endMs)

function sharesFor({ isToScale, lanes }: SequenceDiagram, message: MessageArrow): readonly number[] {
  if (!isToScale) return ARROW_SHARES
  if (showsDelay(message)) return DELAYED_SHARES
  const [from = 0, to = 0] = [message.from, message.to].map(node => lanes.findIndex(lane => lane.node === node))
  return Math.abs(to - from) === 2 ? PASSING_SHARES : ARROW_SHARES
}

/** Prefers the height that the arrows span: beyond a cross, a label would seem to have got through. */
function placeMessageLabel(
  space: LabelSpace,
  message: MessageArrow,
  lines: readonly Segment[],
  shares: readonly number[],
): Label | null {
  const { content, remark } = messageWidths(message)
  const anchors = shares.flatMap(share => lines.map(line => pointAlong(line, share)))
  const ys = lines.flat().map(([, y]) => y)
  const gaps = space.gaps.map(({ top, bottom }) => ({
    top: Math.max(top, Math.min(...ys) - LABEL_OVERHANG),
    bottom: Math.min(bottom, Math.max(...ys) + LABEL_OVERHANG),
  }))
  const width = content + remark
  return placeInGap({ ...space, gaps }, width, anchors, lines) ?? placeInGap(space, width, anchors, lines)
}

/** Places a label for a point on a lane, whose timers can lie between its bar and the gap below. */
function placeByLane(space: LabelSpace, width: number, anchors: readonly Point[]): Label | null {
  const belowTimers = anchors.map(([x, y]): Point => [x, space.gaps.find(({ top }) => top >= y)?.top ?? y])
  const label = placeInGap(space, width, anchors) ?? placeInGap(space, width, belowTimers)
  return label && { ...label, anchor: anchors[belowTimers.indexOf(label.anchor)] ?? label.anchor }
}

function placeFaultLabel(space: LabelSpace, { kind, label }: FaultSpan, boxes: readonly Bounds[]): Label | null {
  const width = paddedWidth(label)
  const anchors = FAULT_SHARES.flatMap(share =>
    boxes.flatMap(({ left, top, right, bottom }) => {
      const inset = Math.min(width, right - left) / 2
      const x = left + inset + share * (right - left - 2 * inset)
      const ys = kind === 'partition' ? [(top + bottom) / 2] : kind === 'link' ? [top + 4, bottom - 4] : [top, bottom]
      return ys.map((y): Point => [x, y])
    }),
  )
  return placeByLane(space, width, anchors)
}

/** Marks that would cover each other stand side by side. */
function placeMarkIcons(marks: readonly LaneMark[], rows: Rows, axis: TimeAxis): Omit<PlacedMark, 'label'>[] {
  const placed: Omit<PlacedMark, 'label'>[] = []
  for (const mark of marks.toSorted((a, b) => a.atMs - b.atMs)) {
    const previous = placed.findLast(other => other.mark.node === mark.node)
    const left = Math.max(xAt(axis, mark.atMs) - MARK_RADIUS, previous?.box.right ?? 0)
    placed.push({ mark, box: { ...rows.laneOf(mark.node), left, right: left + 2 * MARK_RADIUS } })
  }
  return placed
}

/** Returns the width of the longest part of a bar that none of the marks, which are in time order, covers. */
function widestFreePart(bar: Bounds, marks: readonly Bounds[]): number {
  const covers = marks.filter(mark => overlaps(mark, bar)).map(mark => grow(mark, PADDING / 2))
  return Math.max(
    ...[...covers.map(({ left }) => left), bar.right].map((end, index) => end - (covers[index - 1]?.right ?? bar.left)),
  )
}

/** Only the earliest related mistake of a lane has a label. The others have the same badge. */
const repeatsLabel = (placed: readonly Pick<PlacedMark, 'mark'>[], mark: LaneMark): boolean =>
  mark.kind === 'related' &&
  placed.find(other => other.mark.kind === 'related' && other.mark.node === mark.node)?.mark !== mark

/** Returns the arrows of omitted messages in time order, without labels. */
const placeOmissions = (diagram: SequenceDiagram, rows: Rows, axis: TimeAxis): PlacedOmission[] =>
  diagram.lanes
    .flatMap(lane =>
      spansOf(diagram, lane)
        .filter(state => state.followsOmittedMessage)
        .map(({ fromMs }): PlacedOmission => {
          const [x, y] = [xAt(axis, fromMs), rows.laneOf(lane.node).top]
          return {
            atMs: fromMs,
            line: [
              [x - OMISSION_SIZE, y - OMISSION_SIZE],
              [x, y],
            ],
            label: null,
          }
        }),
    )
    .toSorted((a, b) => a.atMs - b.atMs)

/** Labels the earliest arrow that has room on either side. That explains them all. */
function labelOmissions(omissions: PlacedOmission[], { left, right, taken }: LabelSpace): PlacedOmission[] {
  const text = texts.omittedMessage
  const width = paddedWidth(text, SMALL_FONT)
  const place = omissions
    .flatMap(({ line: [start, end] }, index) =>
      [start[0] - width / 2, end[0] + width / 2].map(x => ({
        index,
        box: boxAround([x, start[1] + 2], width, SMALL_FONT),
      })),
    )
    .find(({ box }) => box.left >= left && box.right <= right && !taken.some(other => overlaps(other, box)))
  return omissions.map((omission, index) =>
    index === place?.index ? { ...omission, label: { text, box: place.box } } : omission,
  )
}

/** Ticks are at events, the most important first, because the time between two of them cannot be read off. */
function placeTicks(diagram: SequenceDiagram, axis: TimeAxis, axisY: number): TextBox[] {
  const { marks, faults, requests } = diagram
  const ticks: TextBox[] = []
  const starts = [...faults, ...requests].map(({ fromMs }) => ({ atMs: fromMs }))
  // A tick marks the first event of its second, so that no event of that second lies to its left.
  const firsts = [...groupBy(axis, ({ atMs }) => formatInstant(diagram, atMs)).values()].flatMap(points =>
    points.slice(0, 1),
  )
  for (const { atMs } of [...marks, ...starts, ...firsts]) {
    const text = formatInstant(diagram, atMs)
    const box = boxAround([xAt(axis, atMs), axisY + 14], textWidth(text, SMALL_FONT), SMALL_FONT)
    if (box.right > xAt(axis, Infinity) + RIGHT_MARGIN) continue
    if (!ticks.some(tick => tick.text === text || overlaps(grow(tick.box, TICK_CLEARANCE), box)))
      ticks.push({ text, box })
  }
  return ticks
}

const placeEvenTicks = ({ toMs }: SequenceDiagram, axis: TimeAxis, axisY: number): TextBox[] =>
  Array.from({ length: Math.floor(toMs / TICK_INTERVAL_MS) + 1 }, (_, n) => {
    const text = formatSecondsWithUnit(n * TICK_INTERVAL_MS, 'whole')
    return {
      text,
      box: boxAround([xAt(axis, n * TICK_INTERVAL_MS), axisY + 14], textWidth(text, SMALL_FONT), SMALL_FONT),
    }
  })

const placeBreaks = (axis: TimeAxis, axisY: number): TextBox[] =>
  findCompressed(axis).map(({ fromMs, toMs, width }) => {
    // The ticks on either side are rounded down.
    const duration = formatSecondsWithUnit(1_000 * (Math.floor(toMs / 1_000) - Math.floor(fromMs / 1_000)), 'whole')
    const text = paddedWidth(duration, SMALL_FONT) + 8 <= width ? duration : ''
    const boxWidth = text === '' ? 4 : paddedWidth(text, SMALL_FONT)
    return { text, box: boxAround([xAt(axis, fromMs) + width / 2, axisY], boxWidth, SMALL_FONT) }
  })

function placeItems(
  diagram: SequenceDiagram,
  rows: Rows,
  axis: TimeAxis,
  scale: number,
  isOverview = false,
): SequenceLayout {
  const { isToScale } = diagram
  const extentOf = (fromMs: SimMs, toMs: SimMs) => ({ left: xAt(axis, fromMs), right: xAt(axis, toMs) })
  const extent = extentOf(-Infinity, Infinity)
  const arrows = withNamesApart(
    diagram.messages.map(message => aroundPartitions(placeArrow(diagram, message, rows, axis), diagram, rows, axis)),
  )
  const icons = placeMarkIcons(diagram.marks, rows, axis)
  const areas = diagram.faults.map(fault => ({
    fault: isToScale ? fault : withSides(fault, rows),
    boxes: faultBoxesOf(diagram, fault, rows, axis),
  }))
  const requests = diagram.requests.map(request => placeRequest(request, rows, axis))
  const omitted = placeOmissions(diagram, rows, axis)
  const space: LabelSpace = {
    ...extent,
    gaps: rows.gaps,
    taken: [
      ...icons.map(({ box }) => grow(box, -1)),
      ...arrows.flatMap(({ message, line }) => (message.fate === 'lost' ? boxAround(line[1], 10) : [])),
      ...arrows.flatMap(({ receiverBox }) => receiverBox ?? []),
    ],
    lines: arrows.flatMap(({ line, tail }) => (tail ? [line, tail] : [line])),
    arrowEnds: [
      ...arrows.map(({ line, tail = line }) => boxAround(tail[1], 18)),
      ...requests.flatMap(({ arrivals }) => arrivals.map(point => boxAround(point, 4, 12))),
      ...omitted.map(({ line }) => boxAround(pointAlong(line, 0.5), OMISSION_SIZE)),
    ],
  }
  const requestLines = requests.flatMap(({ arrivals, departure }) =>
    [...arrivals, ...(departure ? [departure] : [])].map((end): Segment => [[end[0], 0], end]),
  )
  const lanes = diagram.lanes.map(lane => ({
    lane,
    box: { ...rows.laneOf(lane.node), ...extent },
    states: spansOf(diagram, lane).map((state, index) => {
      const box = { ...rows.laneOf(lane.node), ...extentOf(index === 0 ? -Infinity : state.fromMs, state.toMs) }
      // A diagram to scale cannot widen a bar for its text.
      const room =
        widestFreePart(
          box,
          icons.map(icon => icon.box),
        ) -
        PADDING -
        1
      // Smaller text with half the padding is better than a cut. An overview's text is small already.
      const smallWidth = textWidth(state.label, SMALL_FONT)
      if (isToScale && !isOverview && textWidth(state.label) > room && smallWidth <= room + PADDING / 2) {
        const labelBox = placeInBar(space, smallWidth, { ...box, left: box.left - PADDING / 2 })
        return { ...state, font: SMALL_FONT, box, labelBox }
      }
      const label = isToScale ? truncateLabel(state, room) : state.label
      return { ...state, label, font: FONT, box, labelBox: placeInBar(space, textWidth(label), box) }
    }),
    timerRuns: placeTimers(lane, rows, axis, { ...space, lines: [...space.lines, ...requestLines] }),
  }))
  const isSaidInBar = ({ kind, node, atMs, label }: LaneMark): boolean => {
    const state = lanes.find(({ lane }) => lane.node === node)?.states.findLast(({ fromMs }) => fromMs <= atMs)
    return kind === 'goal' && state !== undefined && state.labelBox !== null && state.label.includes(label)
  }
  const marks = icons
    .toSorted((a, b) => Number(a.mark.kind === 'related') - Number(b.mark.kind === 'related'))
    .map(({ mark, box }) => {
      const isSaid = isSaidInBar(mark) || repeatsLabel(icons, mark)
      return { mark, box, label: isSaid ? null : placeByLane(space, paddedWidth(mark.label), [centerOf(box)]) }
    })
  const placeFaults = () => areas.map(area => ({ ...area, label: placeFaultLabel(space, area.fault, area.boxes) }))
  // The messages of an overview would leave no room for the faults.
  const overviewFaults = isOverview ? placeFaults() : null
  // Short arrows go first, because they have the fewest positions to choose from.
  const heightOf = (group: readonly PlacedArrow[]): number =>
    Math.max(...group.map(({ line: [start, end] }) => Math.abs(end[1] - start[1])))
  const groups = groupBy(arrows, ({ message, line: [start, end] }) =>
    hasOwnLabel(diagram, message)
      ? message.id
      : [message.from, message.sentMs, message.label, showsDelay(message), end[1] > start[1]].join(),
  )
  const isMinor = (group: readonly PlacedArrow[]): boolean =>
    isOverview && !group.some(({ message }) => isEssential(diagram, message))
  const isDense = diagram.messages.length > Math.max(OVERVIEW_MESSAGES_MAX, rows.gaps.flatMap(splitGap).length)
  const broadcasts = [...groups.values()]
    .sort((a, b) => Number(isMinor(a)) - Number(isMinor(b)) || heightOf(a) - heightOf(b))
    .flatMap(group => {
      const message = group[0]?.message
      if (message === undefined) return []
      const lines = group.map(({ line }) => line)
      const room = isMinor(group) && isDense ? { ...space, costMax: MINOR_COST_MAX } : space
      return { message, arrows: group, label: placeMessageLabel(room, message, lines, sharesFor(diagram, message)) }
    })
  return {
    ...extent,
    width: extent.right + RIGHT_MARGIN,
    height: rows.height,
    scale,
    axis,
    axisY: rows.axisY,
    ticks: (isToScale ? placeEvenTicks : placeTicks)(diagram, axis, rows.axisY),
    breaks: isToScale ? [] : placeBreaks(axis, rows.axisY),
    lanes,
    requests,
    broadcasts,
    faults: overviewFaults ?? placeFaults(),
    marks,
    omissions: labelOmissions(omitted, space),
  }
}

const gutterOf = ({ lanes }: SequenceDiagram): number =>
  Math.max(GUTTER_MIN, ...lanes.map(({ role }) => paddedWidth(role ?? '', SMALL_FONT)))

function buildAxis(diagram: SequenceDiagram, rows: Rows, width: number, crowded: ReadonlySet<string>): TimeAxis {
  const { required, optional } = listDemands(diagram, rows, crowded)
  return buildTimeAxis(required, optional, gutterOf(diagram), width - RIGHT_MARGIN)
}

const findCrowded = ({ broadcasts }: SequenceLayout): string[] =>
  broadcasts.filter(({ label }) => label === null || label.cost > CROWDED_COST).map(({ message }) => message.id)

/** Lays out the diagram within `width`, and again with more room for crowded labels. Empty if it is too wide. */
function attemptLayouts(diagram: SequenceDiagram, rows: Rows, width: number, scale: number): SequenceLayout[] {
  const attempts: SequenceLayout[] = []
  const crowded = new Set<string>()
  while (attempts.length < ATTEMPTS_MAX) {
    const axis = buildAxis(diagram, rows, width, crowded)
    if (xAt(axis, Infinity) + RIGHT_MARGIN > width + 0.01) break
    const layout = placeItems(diagram, rows, axis, scale)
    attempts.push(layout)
    const added = findCrowded(layout).filter(id => !crowded.has(id))
    if (added.length === 0) break
    for (const id of added) crowded.add(id)
  }
  return attempts
}

/** Rates a layout by its scale, less a share for the labels that are missing or poorly placed. */
function rate(layout: SequenceLayout): number {
  const { scale, lanes, broadcasts, marks } = layout
  const states = lanes.flatMap(lane => lane.states)
  const blankShare = states.filter(({ labelBox }) => labelBox === null).length / Math.max(1, states.length)
  const cost = sumBy([...broadcasts, ...marks], ({ label }) => label?.cost ?? 0)
  return scale * 0.5 ** (findUnlabelled(layout).length + cost / HALVING_COST + 2 * blankShare)
}

const bestOf = (layouts: readonly SequenceLayout[]): SequenceLayout | undefined =>
  layouts.toSorted((a, b) => rate(b) - rate(a))[0]

/** Returns the best layout that needs no scrolling sideways, if there is one. */
function fitLayout(diagram: SequenceDiagram, { width, height }: Size, scaleMax: number): SequenceLayout | undefined {
  const layouts: SequenceLayout[] = []
  for (let scale = scaleMax; ; scale = Math.max(SCALE_MIN, scale * SCALE_STEP)) {
    layouts.push(...attemptLayouts(diagram, layoutRows(diagram, height / scale), width / scale, scale))
    const best = bestOf(layouts)
    // A layout never rates higher than its scale.
    if (scale === SCALE_MIN || (best !== undefined && rate(best) >= scale * SCALE_STEP)) return best
  }
}

const linearAxis = (diagram: SequenceDiagram, right: number): TimeAxis => [
  { atMs: diagram.fromMs, x: gutterOf(diagram) },
  { atMs: endOfInstant(diagram.toMs), x: right },
]

/** In a low gap, a label in the middle takes the room of two. If labels are left over, all are placed again in rows. */
function placeToScale(
  diagram: SequenceDiagram,
  rows: Rows,
  axis: TimeAxis,
  scale: number,
  isOverview: boolean,
): SequenceLayout {
  const layout = placeItems(diagram, rows, axis, scale, isOverview)
  if (findUnlabelled(layout).length === 0) return layout
  return (
    bestOf([layout, placeItems(diagram, { ...rows, gaps: rows.gaps.flatMap(splitGap) }, axis, scale, isOverview)]) ??
    layout
  )
}

/** An edit changes the scale only if it changes the duration of the run. On a phone the figure scrolls. */
function layoutToScale(diagram: SequenceDiagram, size: Size): SequenceLayout {
  const isPhone = size.width < FITTED_WIDTH_MIN
  const forMessages = isPhone ? MESSAGE_WIDTH_MIN * (size.messageCount ?? 0) : 0
  const widthMin =
    gutterOf(diagram) + Math.max((SECOND_WIDTH_MIN * (diagram.toMs - diagram.fromMs)) / 1_000, forMessages)
  const scaleForWidth = isPhone ? SCROLLING_SCALE : size.width / Math.max(widthMin + RIGHT_MARGIN, TO_SCALE_WIDTH)
  const scaleForHeight = size.height / (HEADROOM * layoutRows(diagram, 0).height)
  const scale = Math.max(SCALE_MIN, Math.min(scaleForWidth, scaleForHeight))
  const axis = linearAxis(diagram, Math.max(widthMin, size.width / scale - RIGHT_MARGIN))
  return placeToScale(diagram, layoutRows(diagram, size.height / scale, isPhone), axis, scale, false)
}

/** Fits all of a diagram to scale into a small space. A message that is not essential may lose its label. */
export function layoutOverview(diagram: SequenceDiagram, { width, height }: Size): SequenceLayout {
  const scale = Math.min(OVERVIEW_SCALE, height / layoutRows(diagram, 0).height)
  const axis = linearAxis(diagram, width / scale - RIGHT_MARGIN)
  return placeToScale(diagram, layoutRows(diagram, height / scale, true), axis, scale, true)
}

/** Lays out a diagram for a space in CSS pixels. The result is larger than that only if it would be unreadable. */
export function layoutSequence(diagram: SequenceDiagram, size: Size = SLIDE): SequenceLayout {
  if (diagram.isToScale) return layoutToScale(diagram, size)
  const scaleForWidth = Math.max(1, (SLIDE_SCALE_MAX * size.width) / SLIDE.width)
  const scaleForHeight = size.height / (HEADROOM * layoutRows(diagram, 0).height)
  const scaleMax = Math.max(SCALE_MIN, Math.min(scaleForWidth, scaleForHeight))
  let layout = size.width < FITTED_WIDTH_MIN && !size.isCompact ? undefined : fitLayout(diagram, size, scaleMax)
  const scale = Math.min(scaleMax, SCROLLING_SCALE)
  const widthMin = size.isCompact ? 0 : SCROLLING_WIDTH_MIN
  for (let width = Math.max(size.width / scale, widthMin); layout === undefined; width *= 1.2)
    layout = bestOf(attemptLayouts(diagram, layoutRows(diagram, size.height / scale), width, scale))
  return layout
}

/**
 * Estimates, without placing any label, whether a diagram is readable in a space without scrolling. Its text is then
 * larger than the smallest, and its labels cover only a part of the gaps between the lanes.
 */
export function fitsIn(diagram: SequenceDiagram, size: Size): boolean {
  const [width, height] = [Math.min(size.width, COMPACT_WIDTH_MAX) / COMPACT_SCALE, size.height / COMPACT_SCALE]
  const rows = layoutRows(diagram, height)
  const { required } = listDemands(diagram, rows, new Set())
  const gutter = gutterOf(diagram)
  const right = xAt(buildTimeAxis(required, [], gutter, gutter), Infinity) + RIGHT_MARGIN
  const broadcasts = new Map(diagram.messages.map(arrow => [[arrow.from, arrow.sentMs, arrow.label].join(), arrow]))
  const labelsWidth =
    sumBy([...broadcasts.values()].map(messageWidths), ({ content, remark }) => content + remark) +
    sumBy([...diagram.faults, ...diagram.marks], ({ label }) => paddedWidth(label))
  const gapsArea = (width - gutter) * sumBy(rows.gaps.slice(1, -1), ({ top, bottom }) => bottom - top)
  return right <= width && rows.height <= height + 1 && labelsWidth * LABEL_HEIGHT <= LABELS_SHARE_MAX * gapsArea
}

/** Returns the x up to which a figure is uncovered at an instant. */
export const cursorAt = ({ axis }: SequenceLayout, untilMs: SimMs): number => xAt(axis, endOfInstant(untilMs))

/** Returns the ids of the messages, faults and marks for whose labels there was no room. */
export const findUnlabelled = ({ broadcasts, faults, marks }: SequenceLayout): string[] => [
  ...broadcasts.flatMap(({ arrows, label }) => (label === null ? arrows.map(({ message }) => message.id) : [])),
  ...faults.flatMap(({ fault, boxes, label }) => (label === null && boxes.length > 0 ? fault.id : [])),
  ...marks.flatMap(({ mark, label }) =>
    label === null && mark.kind !== 'goal' && !repeatsLabel(marks, mark) ? mark.id : [],
  ),
]
