// A sequence diagram in sentences. It gives away nothing that the figure still covers.

import { formatClock } from '#shared/i18n/format.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { hasExpired } from '#shared/sim/model/view/sequence.ts'
import type {
  DiagramView,
  FaultSpan,
  LaneMark,
  MessageArrow,
  RequestBar,
  SequenceDiagram,
} from '#shared/sim/model/view/sequence.ts'
import { texts } from '#text/sequence'
import { spansOf } from './demands.ts'

export interface DiagramSentence {
  /** The item that it describes. A request has two sentences. */
  id: string
  atMs: SimMs
  text: string
}

export const formatInstant = ({ clockStyle = 'm:ss' }: SequenceDiagram, atMs: SimMs): string =>
  formatClock(atMs, clockStyle)

/** Returns an id for a state of a lane, which has none in the diagram. */
export const stateIdOf = (node: NodeId, fromMs: SimMs): string => `state ${node} ${fromMs}`

export const showsMark = ({ untilMs, covered }: DiagramView, { id, atMs }: LaneMark): boolean =>
  atMs <= untilMs && !covered.includes(id)

/** Returns the reply to a request, or null while it is pending or covered. */
export const visibleReplyOf = ({ untilMs, covered }: DiagramView, { id, toMs, reply }: RequestBar): string | null =>
  toMs <= untilMs && !covered.includes(id) ? reply : null

/** Returns what has become of a message so far. */
export const visibleFateOf = ({ untilMs }: DiagramView, { endMs, fate }: MessageArrow): MessageArrow['fate'] =>
  endMs <= untilMs ? fate : 'in-flight'

function describeMessage(view: DiagramView, message: MessageArrow): string {
  if (message.isLie) return texts.message.lie(message)
  const fate = visibleFateOf(view, message)
  if (fate === 'in-flight') return message.isDelayed ? texts.message.held(message) : texts.message.inFlight(message)
  const arrival = { ...message, time: formatInstant(view.diagram, message.endMs) }
  if (fate === 'delivered') return message.isDelayed ? texts.message.late(arrival) : texts.message.delivered(arrival)
  const fault = view.diagram.faults.find(({ id }) => id === message.fault)
  return fault === undefined
    ? texts.message.lost(message)
    : texts.message.lostToFault({ ...message, fault: fault.label })
}

function describeFault({ kind, label, nodes, links }: FaultSpan): string {
  if (kind === 'node' || kind === 'clock') return texts.nodeFault({ label, nodes })
  return texts.linkFault({ label, links: [...new Set(links.map(link => link.toSorted().join('–')))] })
}

/** Describes the uncovered items in time order. */
export function describeDiagram(view: DiagramView): DiagramSentence[] {
  const { diagram, untilMs } = view
  const { lanes, requests, messages, faults, marks } = diagram
  return [
    ...faults.map(fault => ({ id: fault.id, atMs: fault.fromMs, text: describeFault(fault) })),
    ...faults
      .filter(({ toMs }) => toMs < diagram.toMs)
      .map(fault => ({ id: fault.id, atMs: fault.toMs, text: texts.faultEnds(fault) })),
    ...requests.map(({ firstNode, ...request }) => ({
      id: request.id,
      atMs: request.fromMs,
      text: firstNode === undefined ? texts.request(request) : texts.redirectedRequest({ ...request, firstNode }),
    })),
    ...lanes.flatMap(lane =>
      spansOf(diagram, lane)
        .filter(({ label }) => label !== '')
        .map(({ fromMs, label, followsOmittedMessage }) => ({
          id: stateIdOf(lane.node, fromMs),
          atMs: fromMs,
          text: texts[followsOmittedMessage ? 'stateAfterOmitted' : 'state']({ node: lane.node, label }),
        })),
    ),
    ...lanes.flatMap(({ node, timers = [] }) =>
      timers.flatMap(({ label, runs }) =>
        runs.filter(hasExpired).map(({ toMs, limitMs }) => ({
          id: stateIdOf(node, toMs),
          atMs: toMs,
          text: texts.timer.expires({ node, label, limitMs }),
        })),
      ),
    ),
    ...messages.map(message => ({ id: message.id, atMs: message.sentMs, text: describeMessage(view, message) })),
    ...requests.flatMap(request => {
      const reply = visibleReplyOf(view, request)
      const describe = request.isWrong ? texts.wrongReply : texts.reply
      return reply === null ? [] : { id: request.id, atMs: request.toMs, text: describe({ ...request, reply }) }
    }),
    ...marks
      .filter(mark => showsMark(view, mark))
      .map(mark => ({ id: mark.id, atMs: mark.atMs, text: texts.mark[mark.kind](mark) })),
  ]
    .filter(({ atMs }) => atMs <= untilMs)
    .sort((a, b) => a.atMs - b.atMs)
}
