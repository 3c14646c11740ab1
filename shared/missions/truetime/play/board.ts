// The board of `truetime`: the timeline of the node's key, its uncertainty over time, and the nodes that it talks to.

import type { PlayText } from '#text/missions/truetime'
import type { ClockMs } from '../../../sim/model/types.ts'
import { COMPACT_BOARD } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize, Bounds, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import {
  centredRect,
  circle,
  line,
  mark,
  nodeMark,
  polygon,
  polyline,
  strong,
  text,
  textMark,
} from '../../../sim/model/view/shapes.ts'
import { advance, toInterval, uncertaintyOf, wideningMs, widthMs } from '../clock.ts'
import { boundsNow, findTaskFor, readableVersion, uncommittedWrites, versionsOf } from '../queries.ts'
import type { Task } from '../queries.ts'
import { keyOf, mastersAmong, nodesOf, ownersAmong } from '../state.ts'
import type { Poll, Self, TrueTimeTypes } from '../state.ts'
import { drawTimeline, summarizeTimeline } from './timeline.ts'
import type { Marker, Timeline, TimelineLayout } from './timeline.ts'

type Context = BoardContext<TrueTimeTypes>
type BoardText = PlayText['board']

const WIDE: TimelineLayout = {
  left: 150,
  right: 1216,
  boundsY: 48,
  top: 76,
  captionY: 102,
  waitY: 150,
  versionY: 214,
  versionHeight: 64,
  markerY: 286,
  axisY: 326,
}
const COMPACT: TimelineLayout = {
  left: 10,
  right: 380,
  boundsY: 12,
  top: 28,
  captionY: 40,
  waitY: 63,
  versionY: 94,
  versionHeight: 32,
  markerY: 138,
  axisY: 166,
}
/** The timeline alone, in the compact size. */
export const PANEL: TimelineLayout = {
  left: 10,
  right: 380,
  boundsY: 24,
  top: 44,
  captionY: 62,
  waitY: 104,
  versionY: 160,
  versionHeight: 52,
  markerY: 230,
  axisY: 276,
}
const BRIEFING: TimelineLayout = { ...PANEL, boundsY: 70, top: 90, captionY: 112, waitY: 165, axisY: 220 }
const WIDE_SAWTOOTH: Bounds = { left: 170, top: 396, right: 700, bottom: 478 }
const COMPACT_SAWTOOTH: Bounds = { left: 16, top: 202, right: 156, bottom: 246 }
/** The student's node and the time masters, on the wide board. */
const WIDE_ROW = { lastX: 1_180, y: 444, pitch: 108 }

/** How long the board shows that a write has committed. */
const COMMIT_SHOWN_MS = 6_000

const lastUsedMarker = ({ disk }: Self, t: BoardText): Marker => ({
  timestamp: disk.lastUsed,
  label: ({ timestamp }) => t.lastUsed({ timestamp, isRead: disk.lastRead?.timestamp === timestamp }),
  color: 'ink',
  mayLeaveWindow: true,
})

/** Returns what the node knows, with what matters for the task. */
export function timelineOf(self: Self, task: Task | undefined, t: BoardText): Timeline {
  const known = { key: keyOf(self.id), versions: versionsOf(self) }
  if (task?.step === 'assign')
    return {
      ...known,
      interval: task.interval,
      isAtArrival: true,
      marker: lastUsedMarker(self, t),
    }
  const bounds = boundsNow(self)
  return {
    ...known,
    interval: bounds && { earliest: bounds.earliestMs / 1_000, latest: bounds.latestMs / 1_000 },
    commitAt: (task?.step === 'commit' ? task : uncommittedWrites(self)[0])?.timestamp,
    marker: task?.step === 'answer' ? { timestamp: task.timestamp, label: t.readAt, color: 'ink' } : undefined,
  }
}

/** On the wide board the other owners stand on both sides of the timeline. On the compact one all nodes form a row. */
function placeNodes(self: Self, { isCompact, width }: BoardSize): { [node: string]: Point } {
  const nodes = nodesOf(self)
  const others = ownersAmong(nodes).filter(id => id !== self.id)
  const row = [...(isCompact ? others : []), self.id, ...mastersAmong(nodes)]
  const pitch = isCompact ? Math.min(56, (width - 46) / (row.length - 1)) : WIDE_ROW.pitch
  const [lastX, y] = isCompact ? [(width + pitch * (row.length - 1)) / 2, 280] : [WIDE_ROW.lastX, WIDE_ROW.y]
  const inRow = row.map((id, index) => [id, [lastX - (row.length - 1 - index) * pitch, y]] as const)
  const atSides = others.map((id, index) => [id, [index % 2 === 0 ? 84 : width - 84, 120 + 88 * (index >> 1)]] as const)
  return Object.fromEntries([...atSides, ...inRow])
}

function drawNodes(self: Self, context: Context, t: BoardText): BoardMark[] {
  const { size } = context
  const places = placeNodes(self, size)
  const masters = mastersAmong(nodesOf(self))
  const isUnheard = self.memory.polls.slice(-2).filter(({ result }) => result === null).length === 2
  const marks = Object.entries(places).map(([id, at]) => {
    if (id === self.id) return nodeMark(id, at, context, { state: 'own', label: t.you })
    if (!masters.includes(id)) return nodeMark(id, at, context, { state: 'known' })
    const label = size.isCompact ? t.master : undefined
    return nodeMark(id, at, { size, names: {} }, { state: isUnheard ? 'unknown' : 'known', label })
  })
  if (size.isCompact) return marks
  const caption = text([0, 0], isUnheard ? t.noReply : t.masters, { sizePx: size.fontPxMin })
  return [...marks, mark('masters', [WIDE_ROW.lastX - WIDE_ROW.pitch / 2, WIDE_ROW.y - 40], [caption])]
}

/** Draws the button for an extra poll. While replies may still be on their way, the last poll's state replaces it. */
function drawPollButton(self: Self, size: BoardSize, t: BoardText): BoardMark[] {
  const { memory, clockMs } = self
  const [width, height] = size.isCompact ? [92, 34] : [196, 46]
  const at: Point = size.isCompact ? [338, 228] : [WIDE_ROW.lastX - WIDE_ROW.pitch / 2, WIDE_ROW.y + 54]
  const last = memory.polls.at(-1)
  if (last !== undefined && clockMs - last.sentAtMs < replyWithinMs(self)) {
    const state = last.result === null ? t.polling : t.pollAnswered
    return [textMark('poll state', at, state, strong(size.fontPxMin, 'beat'))]
  }
  const shapes = [
    centredRect(width, height, { fill: 'ground', stroke: 'accent', strokeWidth: 2.5 }, height / 2),
    text([0, size.isCompact ? 0 : -10], t.poll, strong(size.fontPxMin, 'accent-ink')),
  ]
  return [
    mark('poll', at, shapes, {
      kind: 'act',
      label: t.pollLabel,
      size: [width, height],
      action: { kind: 'poll' },
      noteAt: size.isCompact ? [-12, 25] : [0, 9],
    }),
  ]
}

/** Draws the board around any timeline. The coach uses it to show what could happen. */
export function drawBoardWith(timeline: Timeline, self: Self, context: Context, t: BoardText): Board {
  const { size } = context
  return {
    summary: summarizeTimeline(timeline, t),
    marks: [
      ...drawTimeline(timeline, size.isCompact ? COMPACT : WIDE, size, t),
      ...drawSawtooth(self, size.isCompact ? COMPACT_SAWTOOTH : WIDE_SAWTOOTH, size, t),
      ...drawNodes(self, context, t),
      ...drawPollButton(self, size, t),
    ],
  }
}

export function drawBoard(self: Self, context: Context, t: BoardText): Board {
  const task = context.situation === null ? undefined : findTaskFor(self, context.situation.event)
  const timeline = timelineOf(self, task, t)
  // A read of a committed version does not wait for a later write.
  const isReadable = task?.step === 'answer' && readableVersion(self, task.timestamp) !== undefined
  timeline.hidesWait = context.isUnguided || isReadable
  if (task?.step === 'answer' && timeline.marker !== undefined)
    timeline.marker.movedTo = context.explored['read'] ?? task.timestamp
  // Between cards, the marker of an answered read stays as the last used timestamp.
  if (task === undefined && timeline.commitAt === undefined) timeline.marker = lastUsedMarker(self, t)
  const { lastCommit, committedAtMs } = self.memory
  if (lastCommit !== null && self.clockMs - committedAtMs < COMMIT_SHOWN_MS) timeline.justCommitted = lastCommit
  return drawBoardWith(timeline, self, context, t)
}

/** Draws a timeline alone, in the compact size. */
export const drawPanel = (timeline: Timeline, t: BoardText, layout = PANEL): Board => ({
  summary: summarizeTimeline(timeline, t),
  marks: drawTimeline(timeline, layout, COMPACT_BOARD, t),
})

/** Draws only an interval, and the wait of a write that has taken its `latest`. */
export const drawBriefing = (t: BoardText): Board =>
  drawPanel({ key: 'x', interval: { earliest: 110, latest: 118 }, versions: [], commitAt: 118 }, t, BRIEFING)

// The node's uncertainty over the last two minutes. It grows with drift, and falls when a time master replies.

const HISTORY_MS = 120_000
/** The width of the interval at which the chart is full, unless the interval has been wider. */
const FULL_WIDTH_MS = 16_000

/** Returns how long a poll may take before it is drawn as unanswered, which is shortly before the node retries. */
const replyWithinMs = ({ timings }: Self): number => timings.retryMs - 2_000

type Sample = readonly [atMs: ClockMs, widthMs: number]

/** Returns the corners of the sawtooth, newest first, by undoing the drift and the replies since `fromMs`. */
function widthHistory(now: Sample, polls: readonly Poll[], fromMs: ClockMs): Sample[] {
  const results = polls.flatMap(({ result }) => (result !== null && result.atMs > fromMs ? [result] : []))
  const samples = [now]
  const goBackTo = (atMs: ClockMs): number => {
    const [laterMs, laterWidthMs] = samples.at(-1) ?? now
    const width = Math.max(0, laterWidthMs - wideningMs(laterMs - atMs))
    samples.push([atMs, width])
    return width
  }
  for (const { atMs, narrowedByMs } of results.toSorted((a, b) => b.atMs - a.atMs)) {
    const width = goBackTo(atMs)
    samples.push([atMs, Math.max(0, width + narrowedByMs)])
  }
  goBackTo(fromMs)
  return samples
}

function clockIcon(radius: number): Shape[] {
  const hands: Point[] = [
    [0, -0.6 * radius],
    [0, 0],
    [0.5 * radius, 0.2 * radius],
  ]
  return [circle([0, 0], radius, { fill: 'beat' }), polyline(hands, { stroke: 'on-packet' })]
}

/** Draws the chart within `area`, and the current uncertainty to the right of it. */
function drawSawtooth(self: Self, area: Bounds, size: BoardSize, t: PlayText['board']): BoardMark[] {
  const { bounds, polls } = self.memory
  if (bounds === null) return []
  // The chart moves once a second, so that it is not repainted in every frame.
  const nowMs = Math.max(bounds.atMs, 1_000 * Math.floor(self.clockMs / 1_000))
  const fromMs = Math.min(nowMs, Math.max(nowMs - HISTORY_MS, polls[0]?.sentAtMs ?? nowMs))
  const current = advance(bounds, nowMs)
  const samples = widthHistory([nowMs, widthMs(current)], polls, fromMs)
  const fullMs = Math.max(FULL_WIDTH_MS, ...samples.map(([, width]) => width))
  const xOf = (atMs: ClockMs): number =>
    area.right - Math.max(0, (nowMs - atMs) / HISTORY_MS) * (area.right - area.left)
  const yOf = (width: number): number => area.bottom - (width / fullMs) * (area.bottom - area.top)
  const points = samples.map(([atMs, width]): Point => [xOf(atMs), yOf(width)])
  const radius = size.isCompact ? 7 : 12
  const pollMarks = polls.flatMap(({ sentAtMs, result }) => {
    if (sentAtMs < fromMs || (result === null && nowMs - sentAtMs < replyWithinMs(self))) return []
    const unanswered = circle([0, 0], radius, { fill: 'stage', stroke: 'ink-3', dash: 'dotted', strokeWidth: 2.5 })
    return [
      mark(
        `poll ${sentAtMs}`,
        [xOf(result?.atMs ?? sentAtMs), area.bottom],
        result === null ? [unanswered] : clockIcon(radius),
      ),
    ]
  })
  const [valuePx, gap] = size.isCompact ? [20, 12] : [28, 22]
  const uncertainty = uncertaintyOf(toInterval(current))
  return [
    mark(
      'sawtooth',
      [0, 0],
      [
        polygon([...points, [xOf(fromMs), area.bottom], [area.right, area.bottom]], { fill: 'beat', opacity: 0.2 }),
        line([area.left, area.bottom], [area.right, area.bottom], { stroke: 'line' }),
        polyline(points, { stroke: 'beat', strokeWidth: 3 }),
        circle([area.right, yOf(widthMs(current))], 0.6 * radius, { fill: 'beat' }),
      ],
    ),
    ...pollMarks,
    mark(
      'uncertainty',
      [area.right + gap, area.bottom],
      [
        text([0, -size.fontPxMin - valuePx / 2 - 2], t.uncertaintyValue({ seconds: uncertainty }), {
          ...strong(valuePx, 'beat'),
          anchor: 'start',
        }),
        text([0, -size.fontPxMin / 2], t.uncertainty, { sizePx: size.fontPxMin, anchor: 'start' }),
      ],
    ),
  ]
}
