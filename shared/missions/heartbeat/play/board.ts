// The board of `heartbeat`: the peers' strips, the timeout, and below them its costs.

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize, Handle, PartialAction } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { mark, strong, text, textMark } from '../../../sim/model/view/shapes.ts'
import { peerState, silenceLimitMs, stalledMsAt, timeoutMsFor } from '../protocol.ts'
import type { HeartbeatTypes, Self } from '../state.ts'
import { heartbeatOnCard, isOverdue, peerOf, wholeSeconds } from './cards.ts'
import { layoutOf } from './layout.ts'
import type { Layout } from './layout.ts'
import { drawTimeout, drawStrips } from './strips.ts'

type Context = BoardContext<HeartbeatTypes>

const STRIPS_BOTTOM = { wide: 382, compact: 230 }

/**
 * Returns the node with the timeouts to draw. For the peer on the card, that is the limit that `judge` applies,
 * even if the node has a timeout that the invariants do not allow.
 */
function withDrawnTimeouts(self: Self, focus: NodeId | null): Self {
  const manualTimeoutsMs = { ...self.disk.manualTimeoutsMs }
  if (focus !== null) manualTimeoutsMs[focus] = silenceLimitMs(self, focus)
  return { ...self, disk: { ...self.disk, manualTimeoutsMs } }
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

export function drawBoard(actual: Self, context: Context, t: PlayText): Board {
  const { size, names, situation } = context
  const focus = situation === null ? null : peerOf(situation)
  const self = withDrawnTimeouts(actual, focus)
  const layout = layoutOf(self, { size, names }, STRIPS_BOTTOM[size.isCompact ? 'compact' : 'wide'])
  const costs = drawCosts(self, layout, size, t)
  const timeout = drawTimeout(self, layout, t)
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
