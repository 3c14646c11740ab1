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
  seen: Extract<VisibleFact, { kind: 'sent' | 'delivered' }>
  atMs: number
  doubtMs: number
}
/** One cluster's facts, as the instructor received them, and the events reported to its students. */
export interface Observed {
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
  doubtMs: number
}
/**
 * `deferred` counts messages whose receiver was paused or down when they were due. `unobserved` counts those where one
 * end has no page or was not notified by a `step`.
 */
export interface Matched {
  deliveries: Delivery[]
  deferred: number
  untold: number
}

/**
 * Pairs each sender's frame with the receiver's, using the facts. A fact and a page's view of it share the node, the
 * node's clock time and the message, so the match is exact; identical events match in order. Messages that the facts
 * show were not delivered at the planned time are excluded.
 */
export function match({ facts, clockOffsetsMs, pageEvents }: Observed, speed: number): Matched {
  const frames = new Map<string, Stamp[]>()
  for (const { node, seen, atMs, doubtMs } of pageEvents) {
    const key = keyOf(node, seen)
    const known = frames.get(key)
    if (known === undefined) frames.set(key, [{ atMs, doubtMs }])
    else known.push({ atMs, doubtMs })
  }
  const takeTimestamp = (fact: FactOf<'sent'> | FactOf<'delivered'>): Stamp | null => {
    const atMs = clockAt(createClock(clockOffsetsMs[fact.node] ?? 0), fact.atMs)
    return frames.get(keyOf(fact.node, { ...fact, atMs }))?.shift() ?? null
  }
  const sent = new Map<string, { fact: FactOf<'sent'>; from: Stamp | null }>()
  const matched: Matched = { deliveries: [], deferred: 0, untold: 0 }
  for (const fact of facts) {
    if (fact.kind === 'sent') sent.set(fact.message, { fact, from: takeTimestamp(fact) })
    if (fact.kind !== 'delivered') continue
    const known = sent.get(fact.message)
    const to = takeTimestamp(fact)
    if (known === undefined) throw new Error(`${fact.message} arrived and was never sent`)
    const arrivalMs = known.fact.arrivals[fact.copy]
    if (arrivalMs === undefined || known.fact.atMs + arrivalMs !== fact.atMs) matched.deferred++
    else if (known.from === null || to === null) matched.untold++
    else
      matched.deliveries.push({
        requestedMs: arrivalMs / speed,
        measuredMs: to.atMs - known.from.atMs,
        sentAtMs: known.from.atMs,
        doubtMs: Math.max(to.doubtMs, known.from.doubtMs),
      })
  }
  return matched
}

type Stamp = Pick<PageEvent, 'atMs' | 'doubtMs'>
type Keyed =
  | { kind: 'sent'; atMs: number; to: NodeId; body: object }
  | { kind: 'delivered'; atMs: number; letter: number }

function keyOf(node: NodeId, one: Keyed): string {
  return one.kind === 'delivered'
    ? `${node} got ${one.letter} ${one.atMs}`
    : `${node} sent ${one.to} ${one.atMs} ${JSON.stringify(one.body)}`
}
