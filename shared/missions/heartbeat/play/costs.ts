// The two costs of a timeout, below the strips: on the left what they have been so far, and on the right what they are
// for the current timeout. The wide board also charts them for every timeout, on the strips' time axis.

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardColor, BoardMark, BoardSize, Point } from '../../../sim/model/view/board.ts'
import { circle, mark, polygon, polyline, strong, text } from '../../../sim/model/view/shapes.ts'
import { peerState, timeoutMsFor } from '../protocol.ts'
import type { Self } from '../state.ts'
import { wholeSeconds } from './cards.ts'
import type { Layout } from './layout.ts'

const CHART = { upperBase: 440, lowerBase: 500, height: 48, stepMs: 1_000 }
const COMPACT = { headingY: 262, rowYs: [284, 307], rightX: 184 } as const
const TICK_COUNT = 4

export const longestTimeoutMs = (self: Self): number => Math.max(...self.peers.map(peer => timeoutMsFor(self, peer)))

/** Returns how many of the recent heartbeats would have come too late, given each peer's timeout. */
const countLateHeartbeats = (self: Self, timeoutMsOf: (peer: NodeId) => number): number =>
  self.peers.flatMap(peer => peerState(self, peer).longGaps.filter(({ gapMs }) => gapMs > timeoutMsOf(peer))).length

const chartedMinMs = ({ timings }: Self): number => timings.initialTimeoutMs / 2

/** Returns the y at which the time axis lies, and the timeout line ends. */
export const axisYOf = (layout: Layout, size: BoardSize): number => (size.isCompact ? layout.bottom : CHART.lowerBase)

/** Returns the x at which the timeout line crosses the charts. */
export const chartXOf = (self: Self, { xOf }: Layout): number =>
  xOf(Math.max(chartedMinMs(self), longestTimeoutMs(self)))

function drawAxis(self: Self, layout: Layout, size: BoardSize, t: PlayText['board']): BoardMark {
  const { xOf, labelPx } = layout
  const ticks = Array.from({ length: TICK_COUNT }, (_, n) => ((n + 1) * self.timings.detectWithinMs) / TICK_COUNT)
  const shapes = ticks.flatMap(ms => [
    polyline(
      [
        [xOf(ms), 0],
        [xOf(ms), 5],
      ],
      { stroke: 'ink-3' },
    ),
    text([xOf(ms), labelPx], t.duration({ seconds: wholeSeconds(ms) }), { sizePx: labelPx }),
  ])
  return mark('time axis', [0, axisYOf(layout, size)], shapes)
}

/** Draws both costs for every timeout, with a dot at the current one. */
function drawCharts(self: Self, layout: Layout): { below: BoardMark[]; above: BoardMark[] } {
  const { upperBase, lowerBase, height, stepMs } = CHART
  const { xOf, labelPx } = layout
  const minMs = chartedMinMs(self)
  const maxMs = self.timings.detectWithinMs
  const chartedMs = Math.max(minMs, longestTimeoutMs(self))
  const countAt = (ms: number): number => countLateHeartbeats(self, () => ms)
  const fullHeightCount = Math.max(3, countAt(minMs))
  const stairY = (ms: number): number => upperBase - (height * countAt(ms)) / fullHeightCount
  const rampY = (ms: number): number => lowerBase - (height * ms) / maxMs
  const stairs = Array.from({ length: (maxMs - minMs) / stepMs }, (_, n) => minMs + n * stepMs).flatMap(
    (ms): Point[] => {
      const y = stairY(ms)
      return [
        [xOf(ms), y],
        [xOf(ms + stepMs), y],
      ]
    },
  )
  const ramp = [minMs, maxMs].map((ms): Point => [xOf(ms), rampY(ms)])
  const area = (points: Point[], base: number): Point[] => [...points, [xOf(maxMs), base], [xOf(minMs), base]]
  const dot = (key: string, y: number, fill: BoardColor): BoardMark =>
    mark(key, [xOf(chartedMs), y], [circle([0, 0], labelPx / 2, { fill, stroke: 'stage', strokeWidth: 3 })])
  const shapes = [
    polygon(area(stairs, upperBase), { fill: 'ask', opacity: 0.28 }),
    polyline(stairs, { stroke: 'ask-line', strokeWidth: 3 }),
    polygon(area(ramp, lowerBase), { fill: 'line' }),
    polyline(ramp, { stroke: 'ink', strokeWidth: 3 }),
  ]
  return {
    below: [mark('costs', [0, 0], shapes)],
    above: [dot('late heartbeats dot', stairY(chartedMs), 'ask'), dot('detection time dot', rampY(chartedMs), 'ink')],
  }
}

/** Draws the costs. The timeout line goes between the marks `below` and `above`. */
export function drawCosts(self: Self, layout: Layout, size: BoardSize, { board: t }: PlayText) {
  const { isCompact } = size
  const font = { sizePx: layout.labelPx, anchor: 'start' } as const
  const leftX = isCompact ? layout.left : 40
  const rightX = isCompact ? COMPACT.rightX : layout.xOf(chartedMinMs(self)) + 28
  const rowYs = isCompact ? COMPACT.rowYs : ([CHART.upperBase - 32, CHART.lowerBase - 32] as const)
  const readout = (key: string, x: number, row: 0 | 1, value: string, label: string): BoardMark => {
    const valueFont = { ...strong(isCompact ? 17 : 28, row === 0 ? 'ask-line' : 'ink'), anchor: 'start' } as const
    const labelAt: Point = isCompact ? [estimateTextWidth(value, valueFont.sizePx) + 5, 1] : [0, 24]
    return mark(key, [x, rowYs[row]], [text([0, 0], value, valueFont), text(labelAt, label, font)])
  }
  const heading = (key: string, x: number, content: string): BoardMark =>
    mark(key, [x, COMPACT.headingY], [text([0, 0], content, { ...font, isBold: true })])
  const { falseSuspicionCount, stalledMs } = self.memory
  const lateCount = countLateHeartbeats(self, peer => timeoutMsFor(self, peer))
  const timeoutS = wholeSeconds(longestTimeoutMs(self))
  const { below, above } = isCompact
    ? { below: [], above: [heading('so far', leftX, t.soFar), heading('with timeout', rightX, t.withTimeout)] }
    : drawCharts(self, layout)
  return {
    summary: `${t.describeTally({ count: falseSuspicionCount, seconds: wholeSeconds(stalledMs) })} ${t.describeCosts({ count: lateCount, seconds: timeoutS })}`,
    below: [...below, drawAxis(self, layout, size, t)],
    above: [
      ...above,
      readout(
        'false suspicions',
        leftX,
        0,
        String(falseSuspicionCount),
        t.falseSuspicions({ count: falseSuspicionCount }),
      ),
      readout('stalled time', leftX, 1, t.duration({ seconds: wholeSeconds(stalledMs) }), t.stalled),
      readout('late heartbeats', rightX, 0, String(lateCount), t.lateHeartbeats({ count: lateCount })),
      readout('detection time', rightX, 1, t.duration({ seconds: timeoutS }), t.toDetect),
    ],
  }
}
