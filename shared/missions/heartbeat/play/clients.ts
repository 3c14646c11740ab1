// Draws each client beside the peer that runs its job, above a bar for the time that the job has run. A suspicion moves
// the clients to other peers, and empties their bars.

import type { PlayText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardColor, BoardMark, Shape } from '../../../sim/model/view/board.ts'
import { centredRect, client, line, mark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import { assignmentOf } from '../jobs.ts'
import { suspects } from '../protocol.ts'
import type { Self } from '../state.ts'
import type { Layout, StripOptions } from './layout.ts'

/** A job's progress is drawn in this many steps, so that its mark seldom changes. */
const PROGRESS_STEPS = 10

const widthOf = ({ clientPx }: Layout): number => 1.44 * clientPx

function clientShapes(layout: Layout, progress: number): Shape[] {
  const { clientPx } = layout
  const width = widthOf(layout)
  const steps = Math.min(PROGRESS_STEPS, Math.floor(progress * PROGRESS_STEPS))
  const bar = (share: number, fill: BoardColor): Shape =>
    rect([-width / 2, clientPx / 2 + 1], width * share, clientPx / 6, { fill }, 1)
  return [...client(clientPx), bar(1, 'line'), ...(steps > 0 ? [bar(steps / PROGRESS_STEPS, 'answer')] : [])]
}

/** Draws a crossed-out place for a client, because a suspect gets none. */
function drawSuspicion(peer: NodeId, layout: Layout, { size, focus }: StripOptions, t: PlayText): BoardMark {
  const width = widthOf(layout)
  const arm = layout.clientPx / 4
  const cross = [-arm, arm].map(y => line([-arm, -y], [arm, y], { stroke: 'ink-2', strokeWidth: 2.5 }))
  const label = text([width / 2 + 10, 0], t.board.suspected, { sizePx: layout.labelPx, anchor: 'start' })
  return mark(
    `suspected ${peer}`,
    [layout.clientsXOf(peer) + width / 2, layout.yOf(peer)],
    [
      centredRect(width, layout.clientPx, { stroke: 'ink-2', dash: 'dashed', strokeWidth: 1.5 }),
      ...cross,
      // The label is omitted while the card is about another peer, to keep the screen within its word limit.
      ...(!size.isCompact && (focus === null || focus === peer) ? [label] : []),
    ],
  )
}

/** Draws the clients at each node. A job without a worker stays with us. Clients that do not fit are counted. */
export function drawClients(self: Self, layout: Layout, options: StripOptions, t: PlayText): BoardMark[] {
  const { clientPx, labelPx } = layout
  const width = widthOf(layout)
  const spacing = width + clientPx / 6
  const jobs = self.requests.map(request => {
    const assignment = assignmentOf(self, request)
    const attempt = assignment?.state === 'cancelled' ? undefined : assignment
    const ranMs = attempt === undefined ? 0 : self.clockMs - attempt.sentAtMs
    return { n: request.n, node: attempt?.worker ?? self.id, progress: ranMs / self.timings.jobMs }
  })
  return [self.id, ...self.peers].flatMap(node => {
    if (suspects(self, node)) return [drawSuspicion(node, layout, options, t)]
    const left = layout.clientsXOf(node)
    const y = node === self.id ? layout.ownY - clientPx / 4 : layout.yOf(node) - clientPx / 10
    const places = Math.max(1, Math.floor((options.size.width - left - estimateTextWidth('+9', labelPx)) / spacing))
    const queue = jobs.filter(job => job.node === node)
    const visible = queue
      .slice(0, places)
      .map(({ n, progress }, index) =>
        mark(`client ${n}`, [left + width / 2 + index * spacing, y], clientShapes(layout, progress)),
      )
    if (queue.length <= places) return visible
    const more = `+${queue.length - places}`
    const x = Math.min(left + places * spacing, options.size.width - estimateTextWidth(more, labelPx))
    return [
      ...visible,
      mark(`more clients ${node}`, [x, y], [text([0, 0], more, { ...strong(labelPx), anchor: 'start' })]),
    ]
  })
}
