// Puts a node's badge, its messages and the facts into words.

import type { BadgesText, ChartText, LatencyBudgetText } from '#text/missions/latency-budget'
import { formatSeconds } from '../../../i18n/format.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { Chart, NodeBadge } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge } from '../../kit/view.ts'
import { isStalled, queueLimit } from '../protocol.ts'
import { GETS_PER_PAGE_MAX, LATENCY_BUDGET_MS, PAGE_PARTS } from '../state.ts'
import type { LatencyBudgetFactTypes, LatencyBudgetTypes, Message, Reply, Self } from '../state.ts'
import { createLatencyTracker, goalStatusOf, P99_SAMPLES_MIN, summarizeLatency, trackLatency } from '../tracking.ts'
import type { LatencySummary, LatencyTracker } from '../tracking.ts'
import { roundLatencyMs } from './histogram.ts'

const queueFill = (length: number, limit: number): NodeBadge['fill'] =>
  length === 0 ? 'empty' : length >= limit ? 'full' : 'third'

/** Returns a message's fields, with the name of its part in the catalogue's language. */
const messageArguments = ({ kind, page, part }: Message, t: LatencyBudgetText) => ({
  kind,
  page,
  part: t.play.board.parts[part],
  thePart: t.view.theParts[part],
})

/** Returns an action's fields, with the parts that the page had or the length that the queue reached. */
function actionArguments(action: LatencyBudgetFactTypes['action']) {
  if (action.kind === 'reply-complete') return { ...action, count: PAGE_PARTS.length - action.missing.length }
  return action.kind === 'enqueue' ? { ...action, count: action.queued + 1 } : action
}

function describeFact(fact: Fact<LatencyBudgetFactTypes>, t: LatencyBudgetText): string | null {
  if (fact.kind === 'chosen') return t.facts.policyAdopted(fact)
  return describeFactByKind(t.facts, fact, {
    action: actionArguments,
    message: (message: Message) => messageArguments(message, t),
  })
}

const describeReply = (reply: Reply, { view, play }: LatencyBudgetText): string =>
  reply.kind === 'complete'
    ? view.reply.complete(reply)
    : view.reply.partial({ page: reply.page, missing: reply.missing.map(part => play.board.parts[part]) })

/** Summarises a node for the instructor view. `memory` is empty while the node is crashed. */
function badge(self: Self): Badge<BadgesText> {
  const memory: Partial<Self['memory']> = self.memory
  const length = memory.queue?.length ?? 0
  return {
    fill: queueFill(length, queueLimit(self)),
    label: length === 0 ? '' : String(length),
    summary: { code: 'queue', count: length, limit: queueLimit(self), isStalled: isStalled(self) },
  }
}

const createChart = (t: ChartText): Chart<LatencyTracker, LatencySummary> => ({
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
    return { text: isRemeasuring ? t.measuring : t.task({ budgetMs: LATENCY_BUDGET_MS }), isMet: false }
  },
  outcome(summary) {
    const status = goalStatusOf(summary)
    if (status === 'measuring' || summary.current === null) return t.unmeasured({ pageCount: P99_SAMPLES_MIN })
    const p99Ms = roundLatencyMs(summary.current.p99Ms)
    if (status === 'overloading') return t.overloadingOutcome({ p99Ms, limit: GETS_PER_PAGE_MAX })
    const first = summary.history.at(-1)
    return t.outcome({
      isMet: status === 'met',
      p99Ms,
      firstMs: first === undefined ? null : roundLatencyMs(first.p99Ms),
    })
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
  chart: createChart(t.chart),
  describeMessage: (_self, { from, body }) => t.view.message[body.kind]({ ...messageArguments(body, t), peer: from }),
  describeReply: reply => describeReply(reply, t),
  describeOperation: t.view.command,
  describeFact: (fact: Fact<LatencyBudgetFactTypes>) => describeFact(fact, t),
  badge,
  invariants: t.invariants,
})
