// The main picture of `truetime`: the versions of a key along the time axis, and the interval that slides over them.
// The board, the coach and the debrief all draw it.

import type { PlayText } from '#text/missions/truetime'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardColor, BoardMark, BoardSize, Font, Handle, Shape } from '../../../sim/model/view/board.ts'
import {
  centredRect,
  circle,
  client,
  grip,
  line,
  mark,
  polygon,
  rect,
  strong,
  text,
  textMark,
  translate,
} from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import type { Interval, Timestamp } from '../clock.ts'
import type { KnownVersion } from '../queries.ts'
import type { Key } from '../state.ts'

type BoardText = PlayText['board']

/** A labelled point in time, such as the timestamp of a read. */
export interface Marker {
  timestamp: Timestamp
  label(this: void, values: { timestamp: Timestamp }): string
  color: BoardColor
  /** Set if the student can drag the marker. It is where they have put it. */
  movedTo?: Timestamp
  /** Set if it is about another node's key. Its dot is then on the axis, and not on a version. */
  isElsewhere?: boolean
  /** Set if it matters only near the interval, so that the window need not include it. */
  mayLeaveWindow?: boolean
}

export interface Timeline {
  key: Key
  /** Need not be in whole seconds. Null if the node has no bounds on true time. */
  interval: Interval | null
  /** Whether the interval is that of a write's arrival, rather than the current one. */
  isAtArrival?: boolean
  versions: readonly KnownVersion[]
  /** The timestamp of a write in commit wait. */
  commitAt?: Timestamp | undefined
  /** Set to leave it to the student to see how much of that wait remains. */
  hidesWait?: boolean | undefined
  /** A write that has just committed, and how long its client had waited. */
  justCommitted?: { timestamp: Timestamp; tookMs: number } | undefined
  marker?: Marker | undefined
}

/** The horizontal extent of a time axis, and the height of each row, in px. */
export interface TimelineLayout {
  left: number
  right: number
  boundsY: number
  top: number
  captionY: number
  waitY: number
  versionY: number
  versionHeight: number
  markerY: number
  axisY: number
}

// The time axis

/** The part of the time axis that is shown. */
export interface TimeWindow {
  from: Timestamp
  to: Timestamp
  xOf(this: void, timestamp: Timestamp): number
}

/** In seconds. Any spare room goes to the past, where the versions are. */
const SPAN_MIN = 32
const PAST_MARGIN = 2
const FUTURE_MARGIN = 5

/**
 * Returns a window around the timestamps. It moves a quarter of its span at a time, so that the versions stand still
 * while the interval slides.
 */
export function windowAround(
  timestamps: readonly number[],
  { left, right }: Pick<TimelineLayout, 'left' | 'right'>,
): TimeWindow {
  const [low, high] = [Math.min(...timestamps), Math.max(...timestamps)]
  const span = Math.max(SPAN_MIN, 16 * Math.ceil((PAST_MARGIN + high - low + FUTURE_MARGIN) / 12))
  const step = span / 4
  const from = step * Math.ceil((high + FUTURE_MARGIN - span) / step)
  return { from, to: from + span, xOf: timestamp => left + ((timestamp - from) / span) * (right - left) }
}

/** Returns the centre of something this wide that is as near to `x` as the board's edges allow. */
export const keepInside = (x: number, width: number, size: BoardSize): number =>
  clamp(x, width / 2 + 2, size.width - width / 2 - 2)

/** Draws the axis. `label` stands below it in place of the numbers that it would cover. */
export function drawAxis(
  { from, to, xOf }: TimeWindow,
  y: number,
  size: BoardSize,
  label?: { timestamp: Timestamp; content: string },
): BoardMark[] {
  const { fontPxMin, isCompact } = size
  const step = (to - from) / (isCompact ? 8 : 16)
  const labelY = fontPxMin + 6
  const labelWidth = label === undefined ? 0 : estimateTextWidth(label.content, fontPxMin)
  const labelX = label === undefined ? -Infinity : keepInside(xOf(label.timestamp), labelWidth, size)
  const ticks = Array.from({ length: (to - from) / step - 1 }, (_, index) => from + (index + 1) * step).map(
    timestamp => {
      const isCovered = Math.abs(xOf(timestamp) - labelX) < labelWidth / 2 + 2 * fontPxMin
      const number = text([0, labelY], String(timestamp), { sizePx: fontPxMin, color: 'ink-3' })
      const tick = line([0, 0], [0, 7], { stroke: 'edge', strokeWidth: 1.5 })
      return mark(`tick ${timestamp}`, [xOf(timestamp), y], isCovered ? [tick] : [tick, number])
    },
  )
  return [
    mark('axis', [0, y], [line([xOf(from), 0], [xOf(to), 0], { stroke: 'edge' })]),
    ...ticks,
    ...(label === undefined
      ? []
      : [textMark('axis label', [labelX, y + labelY], label.content, strong(fontPxMin, 'accent-ink'))]),
  ]
}

// The parts of a timeline

interface Canvas extends TimelineLayout, TimeWindow {
  size: BoardSize
  /** The size of the most important labels. */
  largePx: number
  t: BoardText
}

/** Returns the first of the captions that fits between two positions, centred there. */
function captionBetween(left: number, right: number, captions: readonly string[], font: Font): Shape[] {
  const fitting = captions.find(caption => estimateTextWidth(caption, font.sizePx) + 4 <= right - left)
  return fitting === undefined ? [] : [text([(left + right) / 2, 0], fitting, font)]
}

/**
 * Draws what is certainly past, the interval, and what is certainly future. Time has moved on since a write arrived, so
 * its interval says nothing about the other two.
 */
function drawZones({ earliest, latest }: Interval, isAtArrival: boolean, canvas: Canvas): BoardMark[] {
  const { left, right, top, axisY, captionY, xOf, size, t } = canvas
  const [start, end] = [xOf(earliest), xOf(latest)]
  const caption = (key: string, from: number, to: number, captions: readonly string[], color: BoardColor) => {
    const half = (to - from) / 2
    const shapes = captionBetween(-half, half, captions, strong(size.fontPxMin, color))
    return shapes.length === 0 ? [] : [mark(key, [from + half, captionY], shapes)]
  }
  const zones = mark(
    'zones',
    [0, 0],
    [
      rect([left, top], start - left, axisY - top, { fill: 'ground', opacity: 0.55 }, 0),
      rect([start, top], end - start, axisY - top, { fill: 'beat', opacity: 0.16 }, 0),
    ],
  )
  if (isAtArrival) return [zones]
  return [
    zones,
    ...caption('past', left, start, t.past, 'ink-2'),
    ...caption('inside', start, end, t.inside, 'beat'),
    ...caption('future', end, right, t.future, 'ink-2'),
  ]
}

/** Draws a heading over the interval, which says that it is not the current one. */
function drawArrivalHeading({ earliest, latest }: Interval, { xOf, captionY, size, largePx, t }: Canvas): BoardMark {
  const width = estimateTextWidth(t.atArrival, largePx) + 8
  return mark(
    'arrival',
    [keepInside((xOf(earliest) + xOf(latest)) / 2, width, size), captionY],
    [centredRect(width, 1.5 * largePx, { fill: 'beat' }), text([0, 0], t.atArrival, strong(largePx, 'on-packet'))],
  )
}

/** Draws the two ends of the interval. Their labels move apart if the interval is narrow. */
function drawBounds({ earliest, latest }: Interval, isAtArrival: boolean, canvas: Canvas): BoardMark[] {
  const { top, axisY, boundsY, xOf, size, largePx, t } = canvas
  const labels = [
    t.earliest({ isPast: isAtArrival, timestamp: earliest }),
    t.latest({ isPast: isAtArrival, timestamp: latest }),
  ] as const
  const width = Math.max(...labels.map(label => estimateTextWidth(label, largePx)))
  const distance = Math.min(size.width - width - 4, Math.max(xOf(latest) - xOf(earliest), width + 6))
  const centre = keepInside((xOf(earliest) + xOf(latest)) / 2, distance + width, size)
  const bar = line([0, top - 6], [0, axisY], { stroke: 'beat', strokeWidth: size.isCompact ? 3 : 4 })
  return [
    mark('earliest', [xOf(earliest), 0], [bar]),
    mark('latest', [xOf(latest), 0], [bar]),
    textMark('earliest label', [centre - distance / 2, boundsY], labels[0], strong(largePx, 'beat')),
    textMark('latest label', [centre + distance / 2, boundsY], labels[1], strong(largePx, 'beat')),
  ]
}

const DOT_CLEARANCE_PX = 12

/** Draws each version as a bar that lasts until the next one. */
function drawVersions({ key, versions, marker, justCommitted }: Timeline, canvas: Canvas): BoardMark[] {
  const { from, to, xOf, versionY, versionHeight: height, size, largePx, t } = canvas
  const newest = versions.findLast(({ isCommitted }) => isCommitted)
  const padding = size.isCompact ? 5 : 14
  return versions.flatMap((version, index) => {
    const start = xOf(clamp(version.timestamp, from, to))
    const width = xOf(clamp(versions[index + 1]?.timestamp ?? to, from, to)) - start - 3
    if (width <= 0) return []
    const { value, isCommitted } = version
    const isNew = version.timestamp === justCommitted?.timestamp
    const bar = rect(
      [1.5, -height / 2],
      width,
      height,
      isCommitted
        ? { fill: isNew ? 'accent' : version === newest ? 'ink' : 'ink-3' }
        : { fill: 'ground', stroke: 'accent', strokeWidth: 3, dash: 'dashed' },
    )
    const font = strong(largePx, isNew ? 'on-accent' : isCommitted ? 'ground' : 'accent-ink')
    const name = `${key} = ${value}`
    const nameWidth = estimateTextWidth(name, largePx)
    // The name makes way for a marker's dot if there is room to its right.
    const afterDotX = marker === undefined || marker.isElsewhere ? 0 : xOf(marker.timestamp) - start + DOT_CLEARANCE_PX
    const isUnderDot = afterDotX > padding && afterDotX < padding + nameWidth + 2 * DOT_CLEARANCE_PX
    const nameX = isUnderDot && afterDotX + nameWidth <= width ? afterDotX : padding
    const nameEnd = nameX + nameWidth
    if (nameEnd > width)
      return [
        mark(`version ${value}`, [start, versionY], [bar, ...captionBetween(0, width + 3, [String(value)], font)]),
      ]
    const isNoted = !isCommitted && index === versions.length - 1
    const noteStart = Math.max(nameEnd, width - estimateTextWidth(t.uncommitted, size.fontPxMin) - 2 * padding)
    const note = isNoted ? captionBetween(noteStart, width, [t.uncommitted], { sizePx: size.fontPxMin }) : []
    return [
      mark(`version ${value}`, [start, versionY], [bar, text([nameX, 0], name, { ...font, anchor: 'start' }), ...note]),
    ]
  })
}

/** Draws the commit timestamp, and an arrow for the way that `earliest` still has to go. */
function drawCommitWait(commitAt: Timestamp, { earliest }: Interval, hidesWait: boolean, canvas: Canvas): BoardMark[] {
  const { left, xOf, waitY, axisY, size, t } = canvas
  const half = size.isCompact ? 10 : 18
  const pole = mark(
    'commit',
    [xOf(commitAt), 0],
    [line([0, waitY - half], [0, axisY + 9], { stroke: 'accent', strokeWidth: 4 })],
  )
  if (hidesWait || earliest > commitAt) return [pole]
  const length = xOf(commitAt) - xOf(earliest)
  const neck = -Math.min(half, length)
  const outline = [
    [-length, -half],
    [neck, -half],
    [0, 0],
    [neck, half],
    [-length, half],
  ] as const
  const label = t.commitWait({ seconds: commitAt - earliest })
  const width = estimateTextWidth(label, size.fontPxMin)
  const isInside = width + 4 <= length + neck / 2
  const besideX = xOf(earliest) - left > width + 8 ? -length - 8 - width / 2 : 8 + width / 2
  const caption = text([0, 0], label, strong(size.fontPxMin, isInside ? 'on-accent' : 'accent-ink'))
  // Beside the arrow, the label covers the end of the interval, which would otherwise cross it.
  const shapes = isInside ? [caption] : [centredRect(width + 4, 2 * half, { fill: 'ground' }), caption]
  return [
    pole,
    mark('commit wait', [xOf(commitAt), waitY], [polygon(outline, { fill: 'accent' })]),
    mark('commit wait label', [xOf(commitAt) + (isInside ? (neck / 2 - length) / 2 : besideX), waitY], shapes),
  ]
}

/** Draws the client of a write that has just committed, with how long it waited, in the place of the arrow. */
function drawCommitted(timestamp: Timestamp, tookMs: number, canvas: Canvas): BoardMark {
  const { left, right, xOf, waitY, size, largePx, t } = canvas
  const label = t.committedAfter({ seconds: Math.round(tookMs / 1_000) })
  const iconWidth = 2 * largePx
  const width = estimateTextWidth(label, largePx) + iconWidth + 12
  const height = size.isCompact ? 24 : 44
  return mark(
    'committed',
    [clamp(xOf(timestamp), left + width / 2, right - width / 2), waitY],
    [
      centredRect(width, height, { fill: 'ground', stroke: 'accent', strokeWidth: 3 }),
      ...translate(client(largePx, 'accent'), [(iconWidth - width) / 2 + 6, 0]),
      text([iconWidth / 2, 0], label, strong(largePx, 'accent-ink')),
    ],
  )
}

function drawMarker({ timestamp, label, color, movedTo, isElsewhere }: Marker, canvas: Canvas): BoardMark[] {
  const { from, to, xOf, versionY, markerY, axisY, size } = canvas
  const value = movedTo === undefined ? timestamp : clamp(movedTo, from + 1, to - 1)
  const x = xOf(clamp(value, from, to))
  const content = label({ timestamp: value })
  const pin = [
    line([0, isElsewhere ? markerY : versionY], [0, axisY], { stroke: color, strokeWidth: 3 }),
    circle([0, isElsewhere ? axisY : versionY], size.isCompact ? 5 : 8, {
      fill: color,
      stroke: 'ground',
      strokeWidth: 3,
    }),
  ]
  // A timestamp that is left of the window gets only its label, with an arrowhead that points there.
  const pins = value < from ? [] : [mark('marker', [x, 0], pin)]
  if (movedTo === undefined) {
    const width = estimateTextWidth(content, size.fontPxMin) + 16
    const height = size.fontPxMin + 12
    const box = centredRect(width, height, { fill: 'ground', stroke: color })
    const tipLength = value < from ? height / 2 : 0
    const tip = [
      [-width / 2, -height / 2],
      [-width / 2 - tipLength, 0],
      [-width / 2, height / 2],
    ] as const
    const arrowhead = value < from ? [polygon(tip, { fill: color })] : []
    const shapes = [box, ...arrowhead, text([0, 0], content, strong(size.fontPxMin, color))]
    return [
      ...pins,
      mark(
        'marker label',
        [keepInside(Math.max(x, canvas.left + tipLength + width / 2), width, size), markerY],
        shapes,
      ),
    ]
  }
  const { shapes, width } = grip(content, size.fontPxMin, color)
  const range = { min: from + 1, max: to - 1, step: 1, pxPerStep: xOf(1) - xOf(0) }
  const handle: Handle = {
    kind: 'slide',
    label: content,
    size: [width, 44],
    name: 'read',
    value,
    valueText: content,
    ...range,
  }
  return [...pins, mark('marker label', [keepInside(x, width, size), markerY], shapes, handle)]
}

const roundOutwards = ({ earliest, latest }: Interval): Interval => ({
  earliest: Math.floor(earliest),
  latest: Math.ceil(latest),
})

/** How long before the interval a marker may be and still be in the window, in seconds. */
const MARKER_AGE_MAX = 60

/** Returns the timestamps that the window must include. */
function essentialsOf({ interval, versions, commitAt, marker }: Timeline): number[] {
  const anchor = interval ?? { earliest: versions.at(-1)?.timestamp ?? 0, latest: versions.at(-1)?.timestamp ?? 0 }
  const oldest = anchor.earliest - (marker?.mayLeaveWindow ? PAST_MARGIN : MARKER_AGE_MAX)
  return [
    anchor.earliest,
    anchor.latest,
    commitAt ?? anchor.latest,
    Math.max(oldest, marker?.timestamp ?? anchor.latest),
  ]
}

export function drawTimeline(timeline: Timeline, layout: TimelineLayout, size: BoardSize, t: BoardText): BoardMark[] {
  const { commitAt, justCommitted, marker, isAtArrival = false, hidesWait = false } = timeline
  const canvas = {
    ...layout,
    ...windowAround(essentialsOf(timeline), layout),
    size,
    largePx: size.isCompact ? 15 : 22,
    t,
  }
  const interval = timeline.interval && roundOutwards(timeline.interval)
  const label =
    commitAt === undefined ? undefined : { timestamp: commitAt, content: t.commitTimestamp({ timestamp: commitAt }) }
  const unknown = text([0, 0], t.awaitingMaster, strong(canvas.largePx, 'beat'))
  return [
    ...(interval === null
      ? [mark('no interval', [size.width / 2, layout.captionY], [unknown])]
      : [...drawZones(interval, isAtArrival, canvas), ...drawBounds(interval, isAtArrival, canvas)]),
    ...(interval !== null && isAtArrival ? [drawArrivalHeading(interval, canvas)] : []),
    ...drawAxis(canvas, layout.axisY, size, label),
    // The versions cover the ends of the interval, which would otherwise cross their text.
    ...drawVersions(timeline, canvas),
    ...(justCommitted === undefined || commitAt !== undefined
      ? []
      : [drawCommitted(justCommitted.timestamp, justCommitted.tookMs, canvas)]),
    ...(interval === null || commitAt === undefined ? [] : drawCommitWait(commitAt, interval, hidesWait, canvas)),
    ...(marker === undefined ? [] : drawMarker(marker, canvas)),
  ]
}

/** Describes a timeline for screen readers. */
export function summarizeTimeline({ key, interval, versions, marker }: Timeline, t: BoardText): string {
  const rounded = interval && roundOutwards(interval)
  return [
    rounded === null ? `${t.awaitingMaster}.` : t.intervalSummary(rounded),
    ...versions
      .slice(-3)
      .map(({ value, timestamp, isCommitted }) => t.versionSummary({ key, value, timestamp, isCommitted })),
    ...(marker === undefined ? [] : [`${marker.label(marker)}.`]),
  ].join(' ')
}
