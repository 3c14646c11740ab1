// Chooses the one fact that says what has just happened in a paused cluster.

import { isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { ObservedCluster } from './instructor-model.ts'

/** The kinds of fact that the stage draws. They name no decision, request or player. */
const DRAWN_KINDS: ReadonlySet<Fact['kind']> = new Set([
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'fault-started',
  'fault-toggled',
  'fault-ended',
  'lost',
  'sent',
  'delivered',
  'held',
  'released',
])

/** One event has several facts, such as a delivery, the decision on it and the reply. The most telling come first. */
const PRECEDENCE: readonly (readonly Fact['kind'][])[] = [
  ['crashed', 'restarted', 'paused', 'resumed', 'clock-changed'],
  ['fault-started', 'fault-toggled', 'fault-ended'],
  ['acted'],
  ['lost'],
  ['replied', 'redirected', 'sent'],
  ['delivered', 'requested', 'asked', 'timer', 'held', 'released', 'stored', 'expired', 'unreachable', 'complained'],
]
const EVENT_KINDS: ReadonlySet<Fact['kind']> = new Set(PRECEDENCE.flat())

/** Returns the most telling fact of the latest instant that has one. `drawn` admits only what the stage shows. */
export function lastEventOf(cluster: ObservedCluster, scope: 'all' | 'drawn'): Fact | null {
  const kinds = scope === 'all' ? EVENT_KINDS : DRAWN_KINDS
  const adversaries = cluster.observer.faults.filter(isPlannedAdversary).map(({ fact }) => fact)
  const events = cluster.factsFrom(0).filter(({ kind, n }) => kinds.has(kind) && !adversaries.includes(n))
  const last = events.at(-1)
  if (last === undefined) return null
  // A message may be dropped by hand in the very instant of another event.
  if (last.n === cluster.drops.at(-1)?.fact) return last
  const instant = events.filter(({ atMs }) => atMs === last.atMs)
  return PRECEDENCE.map(group => instant.findLast(({ kind }) => group.includes(kind))).find(Boolean) ?? last
}
