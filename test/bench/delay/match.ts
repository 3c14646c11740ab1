import { clockAt, createClock } from '#shared/sim/engine/clock.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'

/**
 * A send or delivery reported to a student's page. `atMs` is the frame's arrival time on a clock shared by all pages,
 * and `uncertaintyMs` bounds how late it may be.
 */
export interface PageEvent {
  node: NodeId
  visibleFact: Extract<VisibleFact, { kind: 'sent' | 'delivered' }>
  atMs: number
  uncertaintyMs: number
}
/** One cluster's facts, as the instructor received them, and the events reported to its students. */
export interface ClusterObservation {
  facts: readonly Fact[]
  clockOffsetsMs: { readonly [node: NodeId]: number }
  pageEvents: readonly PageEvent[]
}
/**
 * One delivery, in wall-clock ms: the requested and measured delays, the send time, and the larger uncertainty of the
 * two timestamps.
 */
export interface Delivery {
  requestedMs: number
  measuredMs: number
  sentAtMs: number
  uncertaintyMs: number
}
/**
 * `deferred` counts messages whose receiver was paused or down when they were due. `unobserved` counts those where one
 * end has no page or was not notified by a `step`.
 */
export interface MatchResult {
  deliveries: Delivery[]
  deferred: number
  unobserved: number
}

/**
 * Pairs each sender's frame with the receiver's, using the facts. A fact and a page's view of it share the node, the
 * node's clock time and the message, so the match is exact; identical events match in order. Messages that the facts
 * show were not delivered at the planned time are excluded.
 */
export function matchDeliveries({ facts, clockOffsetsMs, pageEvents }: ClusterObservation, speed: number): MatchResult {
  const frames = new Map<string, Timestamp[]>()
  for (const { node, visibleFact, atMs, uncertaintyMs } of pageEvents) {
    const key = keyOf(node, visibleFact)
    const existing = frames.get(key)
    if (existing === undefined) frames.set(key, [{ atMs, uncertaintyMs }])
    else existing.push({ atMs, uncertaintyMs })
  }
  const takeTimestamp = (fact: FactOf<'sent'> | FactOf<'delivered'>): Timestamp | null => {
    const atMs = clockAt(createClock(clockOffsetsMs[fact.node] ?? 0), fact.atMs)
    return frames.get(keyOf(fact.node, { ...fact, atMs }))?.shift() ?? null
  }
  const sent = new Map<string, { fact: FactOf<'sent'>; from: Timestamp | null }>()
  const matched: MatchResult = { deliveries: [], deferred: 0, unobserved: 0 }
  for (const fact of facts) {
    if (fact.kind === 'sent') sent.set(fact.message, { fact, from: takeTimestamp(fact) })
    if (fact.kind !== 'delivered') continue
    const existing = sent.get(fact.message)
    const to = takeTimestamp(fact)
    if (existing === undefined) throw new Error(`${fact.message} arrived and was never sent`)
    const arrivalMs = existing.fact.arrivals[fact.copy]
    if (arrivalMs === undefined || existing.fact.atMs + arrivalMs !== fact.atMs) matched.deferred++
    else if (existing.from === null || to === null) matched.unobserved++
    else
      matched.deliveries.push({
        requestedMs: arrivalMs / speed,
        measuredMs: to.atMs - existing.from.atMs,
        sentAtMs: existing.from.atMs,
        uncertaintyMs: Math.max(to.uncertaintyMs, existing.from.uncertaintyMs),
      })
  }
  return matched
}

type Timestamp = Pick<PageEvent, 'atMs' | 'uncertaintyMs'>
type KeyedEvent =
  | { kind: 'sent'; atMs: number; to: NodeId; body: object }
  | { kind: 'delivered'; atMs: number; inboxNumber: number }

function keyOf(node: NodeId, event: KeyedEvent): string {
  return event.kind === 'delivered'
    ? `${node} got ${event.inboxNumber} ${event.atMs}`
    : `${node} sent ${event.to} ${event.atMs} ${JSON.stringify(event.body)}`
}
