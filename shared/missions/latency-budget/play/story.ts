// The story of a round of `latency-budget`: where the three parts of one page are, or how long one queue is.

import type { LatencyBudgetText, StoryText } from '#text/missions/latency-budget'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, Statement } from '../../../sim/model/view/story.ts'
import { factsOfMessage } from '../../kit/fact-index.ts'
import { isAction, sendingOf, sentIn } from '../../kit/incident-messages.ts'
import { BLANK_LANE, safeguard } from '../../kit/play.ts'
import { endingOf, messagesOf, pageOf, partsMissingAt } from '../blame.ts'
import type { Page, PageFact, PageIncident } from '../blame.ts'
import { dueHedges, findRequest, isQueueFull, isStalled, queueLimit, requestAgeMs } from '../protocol.ts'
import { CLIENT_DEADLINE_MS, PAGE_PARTS, missingParts, receivedCount } from '../state.ts'
import type { LatencyBudgetTypes, PagePart, Self } from '../state.ts'
import { floorToSecond } from './trace.ts'

type PageStatement = Statement<LatencyBudgetTypes>
type Text = LatencyBudgetText

const namesOf = (parts: readonly PagePart[], { view }: Text): string[] => parts.map(part => view.theParts[part])

function queueStateOf(self: Self, t: StoryText['states']): LaneState {
  const values = { count: self.memory.queue.length, limit: queueLimit(self) }
  return { label: t.queue(values), tone: isQueueFull(self) ? 'strong' : 'active' }
}

function pageStateOf(self: Self, page: Page, t: StoryText['states']): LaneState {
  if (self.id !== page.node) {
    if (!self.memory.queue.some(({ from, request }) => from === page.node && request === page.local)) return BLANK_LANE
    return isStalled(self) ? { label: t.stalled, tone: 'rival' } : { label: t.queued, tone: 'active' }
  }
  const request = findRequest(self, page.local)
  if (request === undefined) return BLANK_LANE
  const count = receivedCount(self, request)
  return { label: t.parts({ count }), tone: count === PAGE_PARTS.length ? 'strong' : 'active' }
}

function describeKnowledge(self: Self, incident: PageIncident, text: Text): string {
  const t = text.story.knowledge
  const node = self.id
  const page = pageOf(incident)
  if (page === undefined) return t.queue({ node, count: self.memory.queue.length, limit: queueLimit(self) })
  const request = findRequest(self, page.local)
  const values = { node, page: page.operation.page }
  if (request === undefined) return t.deadline({ ...values, ms: CLIENT_DEADLINE_MS })
  const missing = namesOf(missingParts(self, request), text)
  return t.parts({
    ...values,
    missing,
    count: receivedCount(self, request),
    ms: floorToSecond(requestAgeMs(self, request)),
  })
}

/** Says where a missing part was, if a replica still had its GET in the queue. That needs no fault. */
function describeQueuing(incident: PageIncident, { story: t, view }: Text): PageStatement[] {
  const { facts, decision } = incident
  const page = pageOf(incident)
  if (page === undefined) return []
  const missing = partsMissingAt(facts, page, decision)
  const messages = messagesOf(facts, page).filter(
    ({ atMs, body }) => atMs <= decision.atMs && missing.includes(body.part),
  )
  for (const { message, to, body } of messages) {
    const queuing = factsOfMessage(facts, message).find(fact => isAction(fact, 'enqueue') && fact.atMs <= decision.atMs)
    const isAnswered = messages.some(other => other.node === to && other.body.part === body.part)
    if (queuing !== undefined && !isAnswered)
      return [{ text: t.queued({ replica: to, part: view.theParts[body.part] }), facts: [queuing] }]
  }
  return []
}

/** Says that a node which left its card unanswered did not reply either. A missed hedge alone causes no timeout. */
function describeSilence(incident: PageIncident, { story: t }: Text): PageStatement[] {
  const page = pageOf(incident)
  if (page === undefined || incident.mistake?.code !== 'missedHedge' || incident.violation === null) return []
  return [{ text: t.noPartialPage({ node: page.node, ...page.operation }), facts: incident.witness }]
}

/** Says how the sender of the GET that overfilled a queue fares in a fork. */
function describeShedding(
  { facts, witness }: PageIncident,
  sequel: readonly PageFact[],
  t: StoryText['alternatives'],
): PageStatement | null {
  const get = sendingOf(facts, witness.at(-1))
  if (get === undefined) return null
  const messages = sentIn(sequel).filter(({ body }) => body.request === get.body.request && body.part === get.body.part)
  const busy = messages.find(({ body, node, to }) => body.kind === 'busy' && node === get.to && to === get.node)
  if (busy === undefined) return null
  const next = messages.find(
    ({ n, body, node, to }) => n > busy.n && body.kind === 'get' && node === get.node && to !== get.to,
  )
  return { text: t.shed({ sender: get.node, replica: next?.to ?? null }), facts: next ? [busy, next] : [busy] }
}

function describeAlternative(
  incident: PageIncident,
  fork: readonly PageFact[],
  firstChanged: number,
  text: Text,
): PageStatement | null {
  const t = text.story.alternatives
  const page = pageOf(incident)
  if (page === undefined) return describeShedding(incident, fork.slice(firstChanged), t)
  const ending = endingOf(fork, page)
  if (ending?.kind !== 'replied') return null
  const { kind, missing = [] } = ending.reply
  if (kind === 'complete' && missing.length > 0) return null
  const values = { client: ending.client + 1, ms: ending.tookMs, missing: namesOf(missing, text) }
  return { text: t[kind](values), facts: [...messagesOf(fork, page).filter(({ n }) => n >= firstChanged), ending] }
}

function safeguardOf(self: Self, fact: PageFact, text: Text): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const t = text.story.safeguards
  const { node, action } = fact
  const request = 'request' in action ? findRequest(self, action.request) : undefined
  if (request === undefined) return null
  if (action.kind === 'reply-complete') return safeguard(t.complete, { node }, 0)
  if (action.kind === 'reply-partial')
    return safeguard(t.partial, { node, missing: namesOf(missingParts(self, request), text) }, 1)
  const [hedge] = action.kind === 'hedge' ? dueHedges(self, request) : []
  if (hedge === undefined) return null
  const values = { node, replica: hedge.to, part: text.view.theParts[hedge.part] }
  // One straggler is the case for which hedging is meant.
  return safeguard(t.hedge, values, missingParts(self, request).length === 1 ? 2 : 0)
}

export const createStory = (text: Text): MissionStory<LatencyBudgetTypes> => ({
  labels(incident) {
    const t = text.story
    const page = pageOf(incident)
    return {
      state(self) {
        if (page !== undefined) return pageStateOf(self, page, t.states)
        return self.id === (incident.node ?? incident.violation?.values['node'])
          ? queueStateOf(self, t.states)
          : BLANK_LANE
      },
      message: ({ kind, part }) => t.messages[kind]({ part: text.play.board.parts[part] }),
      request: operation => t.request(operation),
      reply: ({ kind }) => t.replies[kind],
    }
  },
  drawsEveryAttempt: true,
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, text),
  describeContext: incident => [...describeQueuing(incident, text), ...describeSilence(incident, text)],
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, text),
  safeguardOf: (self, fact) => safeguardOf(self, fact, text),
})
