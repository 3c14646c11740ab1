// Narrows a violation to one page, or to one replica's queue.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { arrivalOfRequest, sendingOf, sentBefore } from '../kit/incident-messages.ts'
import { PAGE_PARTS } from './state.ts'
import type { LatencyBudgetTypes, PagePart } from './state.ts'

export type PageFact = Fact<LatencyBudgetTypes>
export type PageIncident = IncidentContext<LatencyBudgetTypes>
export type Page = FactOf<'requested', LatencyBudgetTypes>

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
  facts.find(fact => (fact.kind === 'replied' || fact.kind === 'expired') && fact.request === request)

/** Returns the sending of a page's GETs and of the responses to them, while its client waited. */
export const messagesOf = (facts: readonly PageFact[], page: Page) =>
  sentBefore(facts, endingOf(facts, page) ?? null).filter(
    ({ n, node, to, body }) =>
      n > page.n && body.request === page.local && (body.kind === 'get' ? node : to) === page.node,
  )

/** Returns the parts of a page that had not arrived before the fact `end`. */
export function partsMissingAt(facts: readonly PageFact[], page: Page, end: Fact): PagePart[] {
  const arrivals = facts
    .slice(page.n, end.n)
    .filter(fact => fact.kind === 'delivered')
    .filter(({ node, body }) => node === page.node && body.kind === 'part' && body.request === page.local)
  return PAGE_PARTS.filter(part => !arrivals.some(({ body }) => body.part === part))
}

/** Returns the messages of the incident's page, those for its missing parts first, or else the GETs in the queue. */
export function involvedFacts(incident: PageIncident): PageFact[] {
  const { facts, decision, violation, witness } = incident
  const page = pageOf(incident)
  if (page === undefined) return [decision, ...witness].flatMap(fact => sendingOf(facts, fact) ?? [])
  const missing = partsMissingAt(facts, page, violation ?? decision)
  const messages = messagesOf(facts, page)
  return [page, ...messages.filter(({ body }) => missing.includes(body.part)), ...messages]
}
