import { formatSeconds } from '../../../i18n/format.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { Chart } from '../../../sim/model/view/chart.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { LatencyBudgetText } from '../en.ts'
import { isStalled, outstandingGets, queueLimit } from '../protocol.ts'
import { GETS_PER_PAGE_MAX, LATENCY_BUDGET_MS } from '../state.ts'
import type { LatencyBudgetFactTypes, LatencyBudgetTypes, Message, Self } from '../state.ts'
import {
  createLatencyTracker,
  formatLatency,
  goalStatusOf,
  P99_SAMPLES_MIN,
  roundLatencyMs,
  summarizeLatency,
  trackLatency,
} from '../tracking.ts'
import type { LatencySummary, LatencyTracker } from '../tracking.ts'

type ViewText = LatencyBudgetText['view']

const queueFill = (length: number, limit: number): NodeBadge['fill'] =>
  length === 0 ? 'empty' : length >= limit ? 'full' : 'third'

function studentView(self: Self, t: ViewText): StudentView {
  const { lastHeard } = self.memory
  const outstanding = outstandingGets(self)
  const noteFor = (peer: NodeId): string | null => {
    const count = outstanding.filter(get => get.peer === peer).length
    return count === 0 ? null : t.partsOutstanding(count)
  }
  return {
    statePanel: [],
    peers: Object.fromEntries(self.peers.map(peer => [peer, lastHeardView(lastHeard, peer, noteFor(peer))])),
  }
}

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  const { page, part } = body
  switch (body.kind) {
    case 'get':
      return t.getMessage(from, part)
    case 'part':
      return t.partMessage(from, part, page)
    case 'busy':
      return t.busyMessage(from, part, page)
  }
}

/** Summarises a node for the instructor view. `memory` is empty while the node is crashed. */
function badge(memory: Partial<LatencyBudgetTypes['memory']>, self: Self, t: ViewText): NodeBadge {
  const length = memory.queue?.length ?? 0
  return {
    fill: queueFill(length, queueLimit(self)),
    isLeader: false,
    label: length === 0 ? '' : String(length),
    summary: t.queueStatus(isStalled(self), length, queueLimit(self)),
  }
}

const createChart = (t: LatencyBudgetText['chart']): Chart<LatencyTracker, LatencySummary> => ({
  // The cost of each slider, in the sliders' order.
  metricIds: ['asks', 'degraded', 'turned-away'],
  init: createLatencyTracker,
  fold: trackLatency,
  data: summarizeLatency,
  task(summary) {
    const status = goalStatusOf(summary)
    if (status === 'met') return { text: t.goalMet, isMet: true }
    if (status === 'overloading') return { text: t.overloading, isMet: false }
    const isRemeasuring = status === 'measuring' && summary.history.length > 0
    return { text: isRemeasuring ? t.measuring : t.task(formatSeconds(LATENCY_BUDGET_MS)), isMet: false }
  },
  outcome(summary) {
    const status = goalStatusOf(summary)
    if (status === 'measuring' || summary.current === null) return t.unmeasured(P99_SAMPLES_MIN)
    const p99 = formatLatency(summary.current.p99Ms)
    if (status === 'overloading') return t.overloadingOutcome(p99, GETS_PER_PAGE_MAX)
    const first = summary.history.at(-1)
    return t.outcome(status === 'met', p99, first === undefined ? null : formatLatency(first.p99Ms))
  },
  // A question mark follows a p99 that rests on too few pages.
  historyPanel: ({ history }) => ({
    title: history.length === 0 ? t.history.emptyTitle : t.history.title,
    head: t.history.head,
    empty: t.history.empty,
    rows: history.map(({ policy, pageCount, p99Ms }, index) => ({
      key: String(index),
      cells: [
        `${formatSeconds(roundLatencyMs(p99Ms))}${pageCount < P99_SAMPLES_MIN ? '?' : ''}`,
        formatSeconds(policy.hedgeDelayMs),
        formatSeconds(policy.giveUpDelayMs),
        String(policy.queueLimit),
      ],
    })),
  }),
})

export const createView = (t: LatencyBudgetText): ViewDefinition<LatencyBudgetTypes> => ({
  student: self => studentView(self, t.view),
  chart: createChart(t.chart),
  describeMessage: (_self, message) => describeMessage(message, t.view),
  describeRequest: (_self, { operation }) => t.view.command(operation.page),
  describeReply: reply => t.view.reply(reply.page, reply.kind === 'complete' ? [] : reply.missing),
  describeOperation: ({ page }) => t.view.command(page),
  describeFact: (fact: Fact<LatencyBudgetFactTypes>) =>
    fact.kind === 'chosen' ? t.policyAdopted(fact.node, fact.by) : describeMissionFact(t.facts, fact),
  describeWrongMove({ node, action }: FactOf<'acted', LatencyBudgetFactTypes>) {
    if (action.kind === 'reply-complete') return t.wrongMoves.incomplete(node, action.page, action.missing)
    return action.kind === 'enqueue' ? t.wrongMoves.queueFull(node, action.queued, action.limit) : null
  },
  badge: ({ memory }, self) => badge(memory, self, t.view),
})
