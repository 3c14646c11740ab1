// Narrows an incident to one page, or to one replica's queue.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import { harmOf } from '../../sim/model/incident.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { partitionPoint } from '../../util/collections.ts'
import { factsOfRequest } from '../kit/fact-index.ts'
import { arrivalOfRequest, sendingOf, sentIn } from '../kit/incident-messages.ts'
import { PAGE_PARTS } from './state.ts'
import type { LatencyBudgetTypes, PagePart } from './state.ts'

export type PageFact = Fact<LatencyBudgetTypes>
export type PageIncident = IncidentContext<LatencyBudgetTypes>
export type Page = FactOf<'requested', LatencyBudgetTypes>

/** Returns the page or the queue that a fact concerns. A message belongs to both, so it has no subject of its own. */
export function subjectOf({ fact, operation, message }: SubjectQuery<LatencyBudgetTypes>): string | undefined {
  if (operation !== undefined) return `page ${operation.page}`
  return fact.kind !== 'sent' && message?.kind === 'get' ? `queue ${fact.node}` : undefined
}

/** Returns whether a wrong move can lead to a violation. A needless GET or a poor setting only makes pages slower. */
export const couldCause = (
  { action, n }: FactOf<'acted', LatencyBudgetTypes>,
  { invariant, because }: FactOf<'violated'>,
): boolean =>
  (action.kind === 'reply-complete' && invariant === 'whole-means-whole') ||
  (action.kind === 'enqueue' && invariant === 'short-line' && n === Math.max(...because))

/** Returns whether a node was late with the very page whose client timed out. */
export function couldDelayCause(
  trigger: PageFact,
  { invariant, because, values }: FactOf<'violated'>,
  _facts: unknown,
  mistake: Mistake,
): boolean {
  if (invariant !== 'bounded-wait' || trigger.n < Math.min(...because)) return false
  if (trigger.kind === 'requested') return because.includes(trigger.n)
  return trigger.kind === 'acted' && (mistake.values['page'] ?? values['page']) === values['page']
}

/** Returns the request for the page that an incident is about, or undefined if it is about a queue. */
export const pageOf = ({ facts, decision, witness }: PageIncident): Page | undefined =>
  arrivalOfRequest(facts, witness[0] ?? decision)

/** Returns the reply to a request, or its timeout. */
export const endingOf = (facts: readonly PageFact[], { request }: Page): PageFact | undefined =>
  factsOfRequest(facts, request).find(({ kind }) => kind === 'replied' || kind === 'expired')

/** Returns the sending of a page's GETs and of the responses to them, while its client waited. */
export const messagesOf = (facts: readonly PageFact[], page: Page) =>
  sentIn(facts.slice(page.n + 1, endingOf(facts, page)?.n)).filter(
    ({ node, to, body }) => body.request === page.local && (body.kind === 'get' ? node : to) === page.node,
  )

/** Returns the parts of a page that had not arrived by the instant of `end`. */
export function partsMissingAt(facts: readonly PageFact[], page: Page, end: Fact): PagePart[] {
  const arrivals = facts
    .slice(
      page.n,
      partitionPoint(facts, ({ atMs }) => atMs <= end.atMs),
    )
    .filter(fact => fact.kind === 'delivered')
    .filter(({ node, body }) => node === page.node && body.kind === 'part' && body.request === page.local)
  return PAGE_PARTS.filter(part => !arrivals.some(({ body }) => body.part === part))
}

/** Returns the GETs and responses for the parts that the incident's page lacked to the end. */
export function messagesOfMissingParts(incident: PageIncident) {
  const page = pageOf(incident)
  if (page === undefined) return []
  const end = harmOf(incident) ?? incident.decision
  const missing = partsMissingAt(incident.facts, page, end)
  return messagesOf(incident.facts, page).filter(({ body, atMs }) => atMs <= end.atMs && missing.includes(body.part))
}

/**
 * Returns whether a mistake about a page caused its client's complaint. A missed hedge did only if the node asked no
 * second replica for any missing part in time, and lost no message, so that nothing speaks against a hedge's success.
 */
export function causedComplaint(incident: PageIncident, complaint: FactOf<'complained'>): boolean {
  const { facts, decision, request, mistake } = incident
  const { code } = complaint.complaint
  const page = request === complaint.request ? pageOf(incident) : undefined
  if (page === undefined) return false
  if (code === 'givenUpEarly') return mistake?.code === 'earlyDegradation'
  if (code === 'noReply')
    return (
      mistake?.code === 'unboundedWait' ||
      (mistake?.code === 'delay' && partsMissingAt(facts, page, decision).length === 0)
    )
  if (mistake?.code !== 'missedHedge') return false
  const missing = partsMissingAt(facts, page, complaint)
  const giveUpMs = page.atMs + page.operation.giveUpDelayMs
  const gets = messagesOf(facts, page).filter(
    ({ body, atMs }) => body.kind === 'get' && missing.includes(body.part) && atMs < giveUpMs,
  )
  const meanwhile = facts.slice(page.n, complaint.n)
  const lost = new Set(meanwhile.flatMap(fact => (fact.kind === 'lost' ? fact.message : [])))
  const hasLoss = sentIn(meanwhile).some(({ message, node, to }) => lost.has(message) && [node, to].includes(page.node))
  return gets.length === missing.length && !hasLoss
}

/** Returns the messages of the incident's page, those for its missing parts first, or else the GETs in the queue. */
export function involvedFacts(incident: PageIncident): PageFact[] {
  const { facts, decision, witness } = incident
  const page = pageOf(incident)
  const end = harmOf(incident) ?? decision
  if (page === undefined) {
    const response = sentIn(facts.slice(decision.n + 1, decision.n + 2)).filter(({ body }) => body.kind === 'busy')
    return [...[decision, ...witness].flatMap(fact => sendingOf(facts, fact) ?? []), ...response]
  }
  const messages = messagesOf(facts, page).filter(({ atMs }) => atMs <= end.atMs)
  return [page, ...messagesOfMissingParts(incident), ...messages]
}
