// What the items of a sequence diagram demand of its time axis. Simulated time is in whole ms, so the fractions of one
// are free to give a width to what takes no time, such as a request that is answered at once.

import { groupBy } from '#shared/util/group-by.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type {
  Lane,
  TimedLaneState,
  MessageArrow,
  RequestBar,
  SequenceDiagram,
} from '#shared/sim/model/view/sequence.ts'
import { MARK_RADIUS, messageWidths, paddedWidth, requestWidths } from './geometry.ts'
import type { Rows } from './rows.ts'
import type { Demand } from './time-axis.ts'

const ARROW_WIDTH_MIN = 22
const FAULT_WIDTH_MIN = 40
/** The distance between two crosses, arrowheads or ends of requests, so that their order can be seen. */
const PITCH = 20

/** Returns an instant after all that is drawn for the millisecond `atMs`. */
export const endOfInstant = (atMs: SimMs): SimMs => atMs + 0.9

/** Returns the instant at which a request's bar begins, which is before all that happens with its reply. */
export const requestStartOf = ({ fromMs, toMs }: RequestBar): SimMs => Math.min(fromMs, toMs - 0.05)

/** Returns the instant at which an arrow ends. Each lost message has its own, so that the crosses are apart. */
export function arrowEndOf({ messages }: SequenceDiagram, message: MessageArrow): SimMs {
  if (message.fate === 'in-flight') return endOfInstant(message.endMs)
  if (message.fate === 'delivered' && message.endMs > message.sentMs) return message.endMs
  return message.endMs + 0.2 + (0.01 * messages.indexOf(message)) / messages.length
}

/** Returns the states of a lane with their ends, without those that are replaced at once. */
export const spansOf = (diagram: SequenceDiagram, { states }: Lane): (TimedLaneState & { toMs: SimMs })[] =>
  states
    .map((state, index) => ({ ...state, toMs: states[index + 1]?.fromMs ?? endOfInstant(diagram.toMs) }))
    .filter(({ fromMs, toMs }) => toMs > fromMs)

function keepApart(instantsMs: readonly SimMs[], width = PITCH): Demand[] {
  const [firstMs = 0, ...later] = [...new Set(instantsMs)].sort((a, b) => a - b)
  return later.map((toMs, index) => ({ fromMs: later[index - 1] ?? firstMs, toMs, width }))
}

/** Lists the demands. The labels of `crowded` messages found no good place before, so their arrows get more room. */
export function listDemands(
  diagram: SequenceDiagram,
  rows: Rows,
  crowded: ReadonlySet<string>,
): { required: Demand[]; optional: Demand[] } {
  const { lanes, requests, messages, faults, marks } = diagram
  const endMs = endOfInstant(diagram.toMs)
  const arrow = (message: MessageArrow, labelShare: number): Demand => {
    const { content, remark } = messageWidths(message)
    const width = ARROW_WIDTH_MIN + remark + labelShare * content
    return { fromMs: message.sentMs, toMs: arrowEndOf(diagram, message), width }
  }
  const lost = messages.filter(({ fate }) => fate === 'lost')
  const crosses = [...groupBy(lost, message => rows.pathOf(message).endY).values()].flatMap(row =>
    keepApart([...row.map(message => arrowEndOf(diagram, message)), endMs]),
  )
  const arrivals = lanes.flatMap(({ node }) =>
    keepApart([
      ...messages.filter(({ to, fate }) => to === node && fate === 'delivered').map(message => message.endMs),
      ...marks.filter(mark => mark.node === node).map(({ atMs }) => atMs),
    ]),
  )
  // Without this room, other mistakes would push a story's own marks away from their instants.
  const badges = [...groupBy(marks, ({ node }) => node).values()]
    .filter(row => row.some(({ kind }) => kind === 'related'))
    .flatMap(row =>
      keepApart(
        row.map(({ atMs }) => atMs),
        2 * MARK_RADIUS,
      ),
    )
  const states = lanes.flatMap(lane =>
    spansOf(diagram, lane).map(({ fromMs, toMs, label, tone }) => {
      const marked = marks.filter(({ node, atMs }) => node === lane.node && atMs >= fromMs && atMs <= toMs)
      const answers = requests.some(({ node, toMs: atMs }) => node === lane.node && atMs >= fromMs && atMs < toMs)
      const inner = marked.map(({ atMs }) => atMs).filter(atMs => atMs > fromMs)
      return {
        fromMs,
        // A mark divides the bar, and the text must fit before it.
        toMs: Math.min(toMs, ...inner),
        width: paddedWidth(label) + MARK_RADIUS * (Math.min(1, inner.length) + 2 * (marked.length - inner.length)),
        isRequired: marked.length > 0 || answers,
        isPreferred: tone === 'strong' || fromMs === diagram.fromMs || toMs === endMs,
      }
    }),
  )
  states.sort((a, b) => Number(b.isPreferred) - Number(a.isPreferred) || a.toMs - a.fromMs - (b.toMs - b.fromMs))
  return {
    required: [
      { fromMs: diagram.fromMs, toMs: endMs, width: 0 },
      ...requests.map(request => {
        const { client, label, reply } = requestWidths(request)
        return { fromMs: requestStartOf(request), toMs: request.toMs, width: client + label + reply + 1 }
      }),
      ...messages.map(message => arrow(message, crowded.has(message.id) ? 0.8 : 0)),
      ...crosses,
      ...badges,
      ...faults.map(fault => ({ fromMs: fault.fromMs, toMs: endOfInstant(fault.toMs), width: FAULT_WIDTH_MIN })),
      ...marks.map(({ atMs }) => ({ fromMs: atMs, toMs: endMs, width: 3 * MARK_RADIUS })),
      ...states.filter(({ isRequired }) => isRequired),
    ],
    optional: [
      ...keepApart(requests.flatMap(request => [requestStartOf(request), request.toMs])),
      ...states,
      ...arrivals,
      ...messages.map(message => arrow(message, 0.4)),
    ],
  }
}
