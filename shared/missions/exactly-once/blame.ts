// Narrows an incident to one purchase, with every key under which it was charged, or else to the bank's queue.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import { harmOf } from '../../sim/model/incident.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { partitionPoint } from '../../util/collections.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { arrivalOfRequest, sendingOf, sentIn } from '../kit/incident-messages.ts'
import type { invariants } from './invariants.ts'
import { isPurchaseId, purchaseId } from './protocol.ts'
import type { ExactlyOnceFactTypes } from './state.ts'

export type PaymentFact = Fact<ExactlyOnceFactTypes>
export type PaymentIncident = IncidentContext<ExactlyOnceFactTypes>

/** How long a purchase is followed after a harmless decision: long enough for the response to a retry. */
const SEQUEL_MS = 10_000
const QUEUE = 'queue'

/** The invariant that each unsafe mistake can violate. One that is not listed can violate any. */
const VIOLATED_BY: { readonly [code: string]: keyof typeof invariants } = {
  newKey: 'no-double-charge',
  missedDuplicate: 'no-double-charge',
  assumedSuccess: 'no-lost-payment',
  falseDuplicate: 'no-lost-payment',
  assumedFailure: 'no-hidden-charge',
  queueOverflow: 'short-line',
  oversizedQueue: 'short-line',
}

const chargesOfPurchase = indexFacts<PaymentFact>(fact =>
  fact.kind === 'sent' && fact.body.kind === 'charge' ? fact.body.purchase : null,
)
const requestsOfPurchase = indexFacts<PaymentFact>(fact =>
  fact.kind === 'requested' && fact.operation.kind === 'pay' ? purchaseId(fact.operation) : null,
)
const sentWithKey = indexFacts<PaymentFact>(fact => (fact.kind === 'sent' ? fact.body.key : null))

/** Returns the purchase for which a till sent a key. The correct key is the purchase's own id. */
function purchaseOfKey(facts: readonly PaymentFact[], key: string): string {
  const [sent] = sentWithKey(facts, key)
  return sent?.kind === 'sent' && sent.body.kind === 'charge' ? sent.body.purchase : key
}

/** Returns whether a wrong move can lead to a violation. A move about one key affects only that key's purchase. */
export function couldCause(
  { action }: FactOf<'acted', ExactlyOnceFactTypes>,
  { invariant, values }: FactOf<'violated'>,
  facts: readonly PaymentFact[],
  { code, severity }: Mistake,
): boolean {
  if (severity === 'wasteful' || (code in VIOLATED_BY && VIOLATED_BY[code] !== invariant)) return false
  return !('key' in action) || purchaseOfKey(facts, action.key) === values['purchase']
}

/**
 * Returns the purchase that a fact concerns, or the queue. A message belongs to both, and a statement lists every
 * purchase, so neither has a subject. Nor has the bank's move on a made-up key, which does not name its purchase.
 */
export function subjectOf({ fact, mistake, operation }: SubjectQuery<ExactlyOnceFactTypes>): string | undefined {
  if (operation?.kind === 'pay') return purchaseId(operation)
  if (fact.kind === 'violated') return String(fact.values['purchase'] ?? QUEUE)
  if (fact.kind === 'acted' && 'key' in fact.action) return isPurchaseId(fact.action.key) ? fact.action.key : undefined
  return mistake === null ? undefined : QUEUE
}

/** A till that had sent no charge, or already had its confirmation, missed no message. */
const hadNothingToWaitFor = ({ mistake }: PaymentIncident): boolean =>
  mistake?.values['nextStep'] === 'charge' || mistake?.values['nextStep'] === 'reply-paid'

/** Returns the rule that finds the fault behind one of the deciding till's messages of a kind. */
const missing = (kind: 'charge' | 'booked') => ({
  missed: (incident: PaymentIncident) =>
    sentIn(hadNothingToWaitFor(incident) ? [] : involvedFacts(incident)).filter(
      ({ node, to, body }) => body.kind === kind && (kind === 'charge' ? node : to) === incident.node,
    ),
})

/** A till guesses because its charge or the confirmation is missing. The bank always knows enough. */
export const exposedBy = {
  newKey: [missing('booked')],
  assumedFailure: [missing('booked')],
  assumedSuccess: [missing('charge')],
}

/** Returns the purchase that an incident is about, or null if it is about the queue. */
export function purchaseOf({ facts, decision, violation }: PaymentIncident): string | null {
  if (violation !== null) return 'purchase' in violation.values ? String(violation.values['purchase']) : null
  if (decision.kind === 'acted' && 'key' in decision.action) return purchaseOfKey(facts, decision.action.key)
  const request = arrivalOfRequest(facts, decision)
  return request === undefined ? null : purchaseId(request.operation)
}

/** Returns the sending of a purchase's charges, under any key and from any till, and of the bank's responses. */
export function messagesOf(facts: readonly PaymentFact[], purchase: string, end: Fact | null) {
  const keys = new Set(sentIn(chargesOfPurchase(facts, purchase, end?.n)).map(({ body }) => body.key))
  return sentIn([...keys].flatMap(key => sentWithKey(facts, key, end?.n))).toSorted((a, b) => a.n - b.n)
}

/** Returns the requests and messages of the incident's purchase, or the charges in the queue. */
export function involvedFacts(incident: PaymentIncident): PaymentFact[] {
  const { facts, decision, witness } = incident
  const purchase = purchaseOf(incident)
  if (purchase === null) return [decision, ...witness].flatMap(fact => sendingOf(facts, fact) ?? [])
  const end = harmOf(incident) ?? facts[partitionPoint(facts, ({ atMs }) => atMs <= decision.atMs + SEQUEL_MS)] ?? null
  const requests = requestsOfPurchase(facts, purchase, end?.n)
  const messages = messagesOf(facts, purchase, end)
  // A lost confirmation comes first, because only that hides a charge which took effect.
  return [decision, ...messages.filter(({ body }) => body.kind === 'booked'), ...messages, ...requests]
}
