// The board of `heartbeat`: the peers' strips on a time axis, and the timeout.

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize, Handle, PartialAction, Point } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { mark, text, textMark } from '../../../sim/model/view/shapes.ts'
import { silenceLimitMs, timeoutMsFor } from '../protocol.ts'
import type { HeartbeatTypes, Self } from '../state.ts'
import { heartbeatOnCard, isOverdue, peerOf, wholeSeconds } from './cards.ts'
import { layoutOf } from './layout.ts'
import type { Layout } from './layout.ts'
import { drawTimeout, drawStrips, pill } from './strips.ts'

type Context = BoardContext<HeartbeatTypes>

/** Leaves room for the labels of the time axis. */
const STRIPS_BOTTOM = { wide: 470, compact: 288 }
const TICK_COUNT = 4

const longestTimeoutMs = (self: Self): number => Math.max(...self.peers.map(peer => timeoutMsFor(self, peer)))

/**
 * Returns the node with the timeouts to draw. For the peer on the card, that is the limit that `judge` applies,
 * even if the node has a timeout that the invariants do not allow.
 */
function withDrawnTimeouts(self: Self, focus: NodeId | null): Self {
  const manualTimeoutsMs = { ...self.disk.manualTimeoutsMs }
  if (focus !== null) manualTimeoutsMs[focus] = silenceLimitMs(self, focus)
  return { ...self, disk: { ...self.disk, manualTimeoutsMs } }
}

/** Returns what touching a node does: it answers the question about a peer. */
function handleOf(self: Self, node: NodeId, t: PlayText): Handle | undefined {
  const act = (label: string, action: PartialAction): Handle => ({ kind: 'act', label, action, size: [44, 44] })
  if (node === self.id) return undefined
  if (isOverdue(self, node)) return act(t.cards.suspect({ peer: node }), { kind: 'suspect', peer: node })
  const heartbeat = heartbeatOnCard(self, node)
  return heartbeat && act(t.cards.trust({ peer: node }), { kind: 'trust', message: heartbeat.n })
}

/** Draws the strips' title, unless the timeout line would cross it. */
function drawTitle(self: Self, layout: Layout, t: PlayText): BoardMark[] {
  const { left, top, labelPx } = layout
  const title = t.board.heartbeats
  const hasRoom = left + estimateTextWidth(title, labelPx) < layout.xOf(longestTimeoutMs(self))
  return hasRoom ? [textMark('title', [left, top - labelPx / 1.8], title, { sizePx: labelPx, anchor: 'start' })] : []
}

/** Draws our own heartbeat interval beside our node, as the button that changes it. */
function drawInterval(self: Self, { labelPx, ownX, ownY }: Layout, size: BoardSize, t: PlayText): BoardMark {
  const label = t.board.interval({ seconds: wholeSeconds(self.disk.heartbeatIntervalMs) })
  const width = estimateTextWidth(label, labelPx) + labelPx
  const at: Point = size.isCompact ? [ownX - 20 - width / 2, 11] : [ownX + 24 + width / 2, ownY + 30]
  return mark('interval', at, pill(label, labelPx, 'ground', 'ink-2', 'accent-ink'), {
    kind: 'act',
    label: t.board.setInterval,
    size: [width, 1.55 * labelPx],
    action: { kind: 'set-interval' },
  })
}

export function drawBoard(actual: Self, context: Context, t: PlayText): Board {
  const { size, names, situation } = context
  const focus = situation === null ? null : peerOf(situation)
  const self = withDrawnTimeouts(actual, focus)
  const layout = layoutOf(self, { size, names }, STRIPS_BOTTOM[size.isCompact ? 'compact' : 'wide'])
  const timeout = drawTimeout(self, layout, t)
  const strips = drawStrips(self, layout, { size, names, focus }, [drawAxis(self, layout, t.board), ...timeout], t)
  const withHandle = (one: BoardMark): BoardMark => {
    const handle = one.node === undefined ? undefined : handleOf(actual, one.node, t)
    return handle === undefined ? one : { ...one, handle }
  }
  return {
    summary: strips.summary,
    decidingFacts: strips.decidingFacts,
    marks: [...drawTitle(self, layout, t), drawInterval(self, layout, size, t), ...strips.marks.map(withHandle)],
  }
}

/** Labels the strips' time axis. Times before now are negative. */
function drawAxis(self: Self, { xOf, labelPx, bottom }: Layout, t: PlayText['board']): BoardMark {
  const ticks = Array.from({ length: TICK_COUNT }, (_, n) => ((n + 1) * self.timings.detectWithinMs) / TICK_COUNT)
  const labels = ticks.map(ms => text([xOf(ms), labelPx], t.ago({ seconds: wholeSeconds(ms) }), { sizePx: labelPx }))
  return mark('time axis', [0, bottom], labels)
}
