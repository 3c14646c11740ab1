// What the student needs to choose a timeout, below the strips: each peer's longest recent gap, what suspecting early
// has cost so far (on the left), and what suspecting late has (on the right).

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize } from '../../../sim/model/view/board.ts'
import { mark, strong, text } from '../../../sim/model/view/shapes.ts'
import { peerState, stalledMsAt, timeoutMsFor } from '../protocol.ts'
import type { Self } from '../state.ts'
import { wholeSeconds } from './cards.ts'
import type { Layout } from './layout.ts'

const WIDE = { gapsY: 436, rowYs: [474, 510], rightX: 560, valuePx: 28 } as const
const COMPACT = { gapsY: 263, rowYs: [286, 308], rightX: 192, valuePx: 17 } as const
const TICK_COUNT = 4

export const longestTimeoutMs = (self: Self): number => Math.max(...self.peers.map(peer => timeoutMsFor(self, peer)))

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
export function drawCosts(self: Self, layout: Layout, size: BoardSize, { board: t }: PlayText): Board {
  const { gapsY, rowYs, rightX, valuePx } = size.isCompact ? COMPACT : WIDE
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
      mark('longest gaps', [left, gapsY], [text([0, 0], t.longestGap, font)]),
      ...gaps,
      readout('false suspicions', left, 0, String(count), t.falseSuspicions({ count })),
      readout('redone time', left, 1, t.duration({ seconds: redoneS }), t.redone),
      readout('longest timeout', rightX, 0, t.duration({ seconds: timeoutS }), t.longestTimeout),
      readout('stalled time', rightX, 1, t.duration({ seconds: stalledS }), t.stalled),
    ],
  }
}
