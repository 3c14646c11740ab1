// The node's uncertainty over the last two minutes. It grows with drift, and falls when a time master replies.

import type { PlayText } from '#text/missions/truetime'
import type { ClockMs } from '../../../sim/model/types.ts'
import type { BoardMark, BoardSize, Bounds, Point, Shape } from '../../../sim/model/view/board.ts'
import { circle, line, mark, polygon, polyline, strong, text } from '../../../sim/model/view/shapes.ts'
import { advance, toInterval, uncertaintyOf, wideningMs, widthMs } from '../clock.ts'
import type { Poll, Self } from '../state.ts'

const HISTORY_MS = 120_000
/** The width of the interval at which the chart is full, unless the interval has been wider. */
const FULL_WIDTH_MS = 16_000

/** Returns how long a poll may take before it is drawn as unanswered, which is shortly before the node retries. */
export const replyWithinMs = ({ timings }: Self): number => timings.retryMs - 2_000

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
export function drawSawtooth(self: Self, area: Bounds, size: BoardSize, t: PlayText['board']): BoardMark[] {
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
