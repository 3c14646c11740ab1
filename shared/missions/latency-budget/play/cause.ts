// The class's debrief of a violation in `latency-budget`: the parts of one page, or the length of each queue.

import type { PlayText } from '#text/missions/latency-budget'
import { linesOf } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseRow, TracedCause } from '../../../sim/model/view/cause.ts'
import { culpritAt, factAfter, otherNodeOf, replyToDecision } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { queueLimit, unboundedWait } from '../protocol.ts'
import { CLIENT_DEADLINE_MS, PAGE_PARTS } from '../state.ts'
import type { FanOut, LatencyBudgetTypes, PartFetch } from '../state.ts'

type Cause = TracedCause<LatencyBudgetTypes>
type Explanation = CausePictures<LatencyBudgetTypes>
type Request = FactOf<'requested', LatencyBudgetTypes>
type Text = PlayText['cause']

const EMPTY: CauseCell = { label: '' }

const fanOutAt = (cause: Cause, fact: Fact<LatencyBudgetTypes>, { local }: Request): FanOut | undefined =>
  culpritAt(cause, fact).memory.fanOuts[local]

/** Returns what the node that assembles a page knows about a replica's response for one part. */
function replicaCell(fetch: PartFetch | undefined, replica: NodeId, t: Text): CauseCell {
  const attempt = fetch?.attempts.findLast(({ to }) => to === replica)
  if (attempt === undefined) return EMPTY
  if (fetch?.received?.from === replica) return { label: t.sent }
  return { label: attempt.isRejected ? t.busy : t.asked, fill: 'muted' }
}

function partRows(cause: Cause, fanOut: FanOut | undefined, t: Text): CauseRow[] {
  const ownCell = (fetch: PartFetch | undefined): CauseCell =>
    (fetch?.received ?? null) === null ? { label: t.missing } : { label: t.received, fill: 'solid' }
  return cause.stateAt(cause.decision).nodes.map(({ self: { id } }) => ({
    node: id,
    cells: PAGE_PARTS.map(part => (id === cause.node ? ownCell(fanOut?.[part]) : replicaCell(fanOut?.[part], id, t))),
  }))
}

/** Returns what the explanations of a page have in common. `fanOut` is the page's progress at the decision. */
function pageOf(cause: Cause, request: Request, fanOut: FanOut | undefined, { cause: t, board }: PlayText) {
  const awaited = Object.values(fanOut ?? {}).flatMap(({ received, attempts }) => (received === null ? attempts : []))
  const getsSent = cause.facts.find(
    fact => fact.kind === 'acted' && fact.request === request.request && fact.action.kind.startsWith('fan-out'),
  )
  const start = getsSent === undefined ? request : factAfter(cause, getsSent)
  return {
    otherNode: otherNodeOf(culpritAt(cause), ...awaited.map(({ to }) => to)),
    columns: PAGE_PARTS.map(part => board.parts[part]),
    rowsOf: () => partRows(cause, fanOut, t),
    fault: {
      title: t.request(request.operation),
      fact: start,
      rows: partRows(cause, fanOutAt(cause, start, request), t),
    },
  }
}

function explainIncompletePage(cause: Cause, request: Request, t: PlayText): Explanation | null {
  const { node, decision, violation } = cause
  const reply = replyToDecision(cause)
  if (reply?.request !== request.request) return null
  const fanOut = fanOutAt(cause, decision, request)
  const count = Number(violation.values['receivedCount'])
  const { effect, ...symptom } = t.cause.incompletePage
  const sources = [node, ...Object.values(fanOut ?? {}).flatMap(({ received }) => received?.from ?? [])]
  return {
    ...symptom,
    ...pageOf(cause, request, fanOut, t),
    decision: {
      fact: decision,
      outcome: { node, sources, heading: t.cause.replies, value: t.cause.complete },
      evidence: { nodes: [node] },
    },
    effect: {
      title: effect,
      fact: reply,
      outcome: {
        node,
        sources,
        heading: t.cause.client({ number: reply.client + 1 }),
        value: t.cause.parts({ count }),
        isWrong: true,
      },
    },
  }
}

function explainTimeout(cause: Cause, request: Request, t: PlayText): Explanation | null {
  const { node, witness, facts } = cause
  const { giveUpDelayMs } = request.operation
  const expiry = witness.find(fact => fact.kind === 'expired')
  const due = facts.find(({ atMs }) => atMs >= request.deadlineAtMs - CLIENT_DEADLINE_MS + giveUpDelayMs)
  if (expiry === undefined || due === undefined) return null
  const client = request.client + 1
  const { effect, ...symptom } = t.cause.timeout
  return {
    ...symptom,
    ...pageOf(cause, request, fanOutAt(cause, due, request), t),
    // A timeout is blamed on the node's latest delay, which may have been an earlier step for this page.
    picturedMistake: unboundedWait(request.operation),
    decision: {
      fact: due,
      notes: { [node]: linesOf(t.cause.noReplyYet) },
      evidence: { nodes: [node] },
    },
    effect: {
      title: effect,
      fact: expiry,
      rows: partRows(cause, fanOutAt(cause, expiry, request), t.cause),
      outcome: { node, sources: [], heading: t.cause.client({ number: client }), value: t.cause.noPage, isWrong: true },
    },
  }
}

function explainLongQueue(cause: Cause, t: Text): Explanation | null {
  const { node, decision, facts, stateAt } = cause
  const get = facts.find(fact => fact.kind === 'sent' && decision.kind === 'acted' && fact.message === decision.message)
  if (get?.kind !== 'sent') return null
  const self = culpritAt(cause)
  const limit = queueLimit(self)
  const { fault, effect, ...symptom } = t.longQueue
  const sender = get.node
  const withinLimit = stateAt(decision).nodes.filter(other => other.self.memory.queue.length <= limit)
  const innocent = withinLimit.map(other => other.self.id)
  return {
    ...symptom,
    otherNode: otherNodeOf(culpritAt(cause), ...innocent.filter(id => id === sender), ...innocent),
    columns: [t.queued],
    rowsOf: ({ nodes }) =>
      nodes.map(({ self: { id, memory }, state }) => {
        const { length } = memory.queue
        const cell: CauseCell = { label: String(length), fill: length >= limit ? 'solid' : 'outlined' }
        return { node: id, cells: [state === 'crashed' ? EMPTY : cell] }
      }),
    fault: {
      title: fault({ sender }),
      fact: get,
      notes: { [sender]: [t.getTo({ node })] },
    },
    decision: {
      fact: decision,
      outcome: { node, sources: [node], heading: t.queues, value: t.oneMore },
      evidence: { nodes: [node] },
    },
    effect: { title: effect, fact: factAfter(cause, decision) },
  }
}

export function explainCause(cause: Cause, t: PlayText): Explanation | null {
  const request = cause.witness.find(fact => fact.kind === 'requested')
  if (request === undefined) return explainLongQueue(cause, t.cause)
  return cause.isLate ? explainTimeout(cause, request, t) : explainIncompletePage(cause, request, t)
}
