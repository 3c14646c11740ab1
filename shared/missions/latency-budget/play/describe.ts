// Puts a node's badge, its messages and the facts into words.

import type { BadgesText, LatencyBudgetText } from '#text/missions/latency-budget'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeBadge } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { isHeadDelayedByStall, isStalled, queueLimit } from '../protocol.ts'
import { fanOutOf, PAGE_PARTS } from '../state.ts'
import type { LatencyBudgetFactTypes, LatencyBudgetTypes, Message, PartFetch, Reply, Self } from '../state.ts'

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

const isHedged = ({ attempts, received }: PartFetch): boolean =>
  received === null && attempts.filter(({ isRejected }) => !isRejected).length > 1

/** Shows the cause of the tail, a stall that holds up a GET, and the remedy at the other nodes. */
function lane(self: Self): Lane<BadgesText> {
  if (isHeadDelayedByStall(self)) return { fill: 'full', label: '', summary: { code: 'stalled' } }
  const isHedging = self.requests.some(request => Object.values(fanOutOf(self, request) ?? {}).some(isHedged))
  return { fill: isHedging ? 'third' : 'empty', label: '', summary: { code: isHedging ? 'hedging' : 'serving' } }
}

export const createView = (t: LatencyBudgetText): ViewDefinition<LatencyBudgetTypes> => ({
  describeMessage: (_self, { from, body }) => t.view.message[body.kind]({ ...messageArguments(body, t), peer: from }),
  describeReply: reply => describeReply(reply, t),
  describeOperation: t.view.command,
  describeFact: (fact: Fact<LatencyBudgetFactTypes>) => describeFact(fact, t),
  badge,
  lane,
  invariants: t.invariants,
})
