// The board of `heartbeat`: the peers' strips, the timeout, and below them its costs. Only in the challenge can the
// student drag the timeout.

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize, Handle, PartialAction, Point } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { centredRect, grip, mark, polyline, strong, text, textMark } from '../../../sim/model/view/shapes.ts'
import {
  longestWaitMs,
  MANUAL_TIMEOUT_MS_MAX,
  peerState,
  silenceLimitMs,
  stalledMsAt,
  timeoutMsFor,
} from '../protocol.ts'
import type { HeartbeatTypes, Self } from '../state.ts'
import { heartbeatOnCard, isOverdue, peerOf, wholeSeconds } from './cards.ts'
import { layoutOf } from './layout.ts'
import type { Layout } from './layout.ts'
import { drawFixedTimeout, drawStrips, timeoutLabelOf, timeoutLineOf } from './strips.ts'

type Context = BoardContext<HeartbeatTypes>

const WIDE = { stripsBottom: 382, gripY: 50 }
const COMPACT = { stripsBottom: 230, gripY: 24 }
const STEP_MS = 1_000
/** The name of the slider for all timeouts. A peer's slider has the peer's name. */
const ALL_PEERS = 'all'

const geometryOf = ({ isCompact }: BoardSize) => (isCompact ? COMPACT : WIDE)

/**
 * Returns the node with the timeouts to draw. For the peer on the card, that is the limit that `judge` applies,
 * even if the node has a timeout that the invariants do not allow. A slider that is being moved overrides it.
 */
function withDrawnTimeouts(self: Self, focus: NodeId | null, explored: Context['explored']): Self {
  const manualTimeoutsMs = { ...self.disk.manualTimeoutsMs }
  if (focus !== null) manualTimeoutsMs[focus] = silenceLimitMs(self, focus)
  for (const peer of self.peers) {
    const timeoutMs = explored[peer] ?? explored[ALL_PEERS]
    if (timeoutMs !== undefined) manualTimeoutsMs[peer] = timeoutMs
  }
  return { ...self, disk: { ...self.disk, manualTimeoutsMs } }
}

/** Returns a slider over the timeouts that the invariants allow. */
function timeoutSlider(self: Self, name: string, timeoutMs: number, action: PartialAction, { pxPerMs }: Layout) {
  const min = self.timings.normalGapMs
  const max = Math.min(MANUAL_TIMEOUT_MS_MAX, longestWaitMs(self))
  return {
    kind: 'slide',
    name,
    value: Math.max(min, Math.min(max, STEP_MS * wholeSeconds(timeoutMs))),
    min,
    max,
    step: STEP_MS,
    pxPerStep: -pxPerMs * STEP_MS,
    sets: { action, field: 'timeoutMs' },
  } as const
}

/** Draws the timeout line with its sliders: one for all peers and, in the wide size, one on each strip. */
function drawTimeoutSliders(self: Self, layout: Layout, size: BoardSize, t: PlayText): BoardMark[] {
  const { gripY } = geometryOf(size)
  const { top, xOf, yOf, labelPx } = layout
  const timeoutMs = longestTimeoutMs(self)
  const x = xOf(timeoutMs)
  const line: Point[] = [[x, gripY], [x, top], ...timeoutLineOf(self, layout)]
  const { shapes, width } = grip(timeoutLabelOf(self, t), labelPx, 'accent', true)
  const peerSlider = (peer: NodeId): BoardMark =>
    mark(
      `timeout ${peer}`,
      [xOf(timeoutMsFor(self, peer)), yOf(peer)],
      [centredRect(11, 28, { fill: 'accent', stroke: 'accent-ink' }, 5)],
      {
        ...timeoutSlider(self, peer, timeoutMsFor(self, peer), { kind: 'set-timeout', peer }, layout),
        label: t.board.timeoutFor({ peer }),
        valueText: t.board.timeout({ seconds: String(wholeSeconds(timeoutMsFor(self, peer))) }),
        size: [28, layout.stripHeight],
      },
    )
  return [
    mark('timeout line', [0, 0], [polyline(line, { stroke: 'accent-ink', strokeWidth: size.isCompact ? 3 : 4 })]),
    mark('timeout', [Math.max(x, width / 2 + 2), gripY], shapes, {
      ...timeoutSlider(self, ALL_PEERS, timeoutMs, { kind: 'set-all-timeouts' }, layout),
      label: t.board.allTimeouts,
      valueText: timeoutLabelOf(self, t),
      size: [width, 44],
    }),
    ...(size.isCompact ? [] : self.peers.map(peerSlider)),
  ]
}

/** Returns what touching a node does: it answers the question about a peer, or sets our own heartbeat interval. */
function handleOf(self: Self, node: NodeId, t: PlayText): Handle | undefined {
  const act = (label: string, action: PartialAction): Handle => ({ kind: 'act', label, action, size: [44, 44] })
  if (node === self.id) return act(t.board.setInterval, { kind: 'set-interval' })
  if (isOverdue(self, node)) return act(t.cards.suspect({ peer: node }), { kind: 'suspect', peer: node })
  const heartbeat = heartbeatOnCard(self, node)
  return heartbeat && act(t.cards.trust({ peer: node }), { kind: 'trust', message: heartbeat.n })
}

/** Draws the strips' title, unless the timeout line would cross it, and our own heartbeat interval. */
function drawCaptions(self: Self, layout: Layout, size: BoardSize, t: PlayText): BoardMark[] {
  const { left, top, labelPx, nodeX, ownY } = layout
  const title = t.board.heartbeats
  const hasRoom = left + estimateTextWidth(title, labelPx) < layout.xOf(longestTimeoutMs(self))
  const font = { sizePx: labelPx, anchor: 'start' } as const
  const interval = t.board.interval({ seconds: wholeSeconds(self.disk.heartbeatIntervalMs) })
  return [
    ...(hasRoom ? [textMark('title', [left, top - labelPx / 1.8], title, font)] : []),
    ...(size.isCompact ? [] : [textMark('interval', [nodeX + 28, ownY + 28], interval, font)]),
  ]
}

/** Draws the board. While the student drags a timeout, it shows the effects of the dragged value. */
export function drawBoard(actual: Self, context: Context, t: PlayText): Board {
  const { size, names, situation, explored, hasSliders } = context
  const focus = situation === null ? null : peerOf(situation)
  const self = withDrawnTimeouts(actual, focus, explored)
  const layout = layoutOf(self, { size, names }, geometryOf(size).stripsBottom)
  const costs = drawCosts(self, layout, size, t)
  const timeout = hasSliders ? drawTimeoutSliders(self, layout, size, t) : drawFixedTimeout(self, layout, t)
  const strips = drawStrips(self, layout, { size, names, focus }, [...costs.marks, ...timeout], t)
  const withHandle = (one: BoardMark): BoardMark => {
    const handle = one.node === undefined ? undefined : handleOf(actual, one.node, t)
    return handle === undefined ? one : { ...one, handle }
  }
  return {
    summary: `${strips.summary} ${costs.summary}`,
    marks: [...drawCaptions(self, layout, size, t), ...strips.marks.map(withHandle)],
  }
}

// What the student needs to judge a timeout, below the strips: each peer's longest recent gap, what suspecting early
// has cost so far (on the left), and what suspecting late has (on the right).

const WIDE_COSTS = { gapsY: 436, rowYs: [474, 510], rightX: 560, valuePx: 28 } as const
const COMPACT_COSTS = { gapsY: 263, rowYs: [286, 308], rightX: 192, valuePx: 17 } as const
const TICK_COUNT = 4

const longestTimeoutMs = (self: Self): number => Math.max(...self.peers.map(peer => timeoutMsFor(self, peer)))

/** Returns the longest recent gap after which a peer turned out to be alive, rounded up. */
function longestGapS(self: Self, peer: NodeId): number {
  const { longGaps, gapsMs: recentMs } = peerState(self, peer)
  const gapsMs = [...longGaps.map(({ gapMs }) => gapMs), ...recentMs.filter(ms => ms < self.timings.normalGapMs)]
  return Math.ceil(Math.max(self.timings.heartbeatIntervalMs, ...gapsMs) / 1_000)
}

/** Labels the strips' time axis. Times before now are negative. */
function drawAxis(self: Self, { xOf, labelPx, bottom }: Layout, t: PlayText['board']): BoardMark {
  const ticks = Array.from({ length: TICK_COUNT }, (_, n) => ((n + 1) * self.timings.detectWithinMs) / TICK_COUNT)
  const labels = ticks.map(ms => text([xOf(ms), labelPx], t.ago({ seconds: wholeSeconds(ms) }), { sizePx: labelPx }))
  return mark('time axis', [0, bottom], labels)
}

/** Draws the costs. A gap is bold if the current timeout would expire in it. */
function drawCosts(self: Self, layout: Layout, size: BoardSize, { board: t }: PlayText): Board {
  const { gapsY, rowYs, rightX, valuePx } = size.isCompact ? COMPACT_COSTS : WIDE_COSTS
  const { left, labelPx } = layout
  const font = { sizePx: labelPx, anchor: 'start' } as const
  const readout = (key: string, x: number, row: 0 | 1, value: string, label: string): BoardMark =>
    mark(
      key,
      [x, rowYs[row]],
      [
        text([0, 0], value, { ...strong(valuePx, x === left ? 'ask-line' : 'ink'), anchor: 'start' }),
        text([estimateTextWidth(value, valuePx) + valuePx / 4, 1], label, font),
      ],
    )
  const gapsX = left + estimateTextWidth(t.longestGap, labelPx) + labelPx / 2
  const gapPitch = Math.min(5.5 * labelPx, (size.width - gapsX) / self.peers.length)
  const gapLabelOf = (peer: NodeId): string => t.gapOf({ peer, seconds: longestGapS(self, peer) })
  const gaps = self.peers.map((peer, index) => {
    const isTooLong = 1_000 * longestGapS(self, peer) > timeoutMsFor(self, peer)
    const label = text([0, 0], gapLabelOf(peer), { ...font, ...(isTooLong && strong(labelPx, 'ask-line')) })
    return mark(`longest gap ${peer}`, [gapsX + index * gapPitch, gapsY], [label])
  })
  const { falseSuspicionCount: count, redoneMs, stalledMs } = self.memory
  const redoneS = wholeSeconds(redoneMs)
  const stalledS = wholeSeconds(self.peers.reduce((sum, peer) => sum + stalledMsAt(self, peer), stalledMs))
  const timeoutS = wholeSeconds(longestTimeoutMs(self))
  return {
    summary: t.describeCosts({ gaps: self.peers.map(gapLabelOf), count, redoneS, stalledS, timeoutS }),
    marks: [
      drawAxis(self, layout, t),
      textMark('longest gaps', [left, gapsY], t.longestGap, font),
      ...gaps,
      readout('false suspicions', left, 0, String(count), t.falseSuspicions({ count })),
      readout('redone time', left, 1, t.duration({ seconds: redoneS }), t.redone),
      readout('longest timeout', rightX, 0, t.duration({ seconds: timeoutS }), t.longestTimeout),
      readout('stalled time', rightX, 1, t.duration({ seconds: stalledS }), t.stalled),
    ],
  }
}
