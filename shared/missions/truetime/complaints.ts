// What a client of `truetime` can find wrong in its own replies. Its requests follow one another in real time, so it
// needs no clock to check their timestamps.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import { hasMissed } from './queries.ts'
import type { Reply, TrueTimeTypes } from './state.ts'

type Answered = FinishedRequest<TrueTimeTypes> & { reply: Reply }
type Finding = Anomaly<TrueTimeTypes> | null

/** Finds a request that was ordered before one that had already ended. */
function findWrongOrder(earlier: Answered, harmed: Answered): Finding {
  const { reply } = harmed
  if (reply.kind === 'value' && !reply.isCurrent) return null
  const { kind, key, version } = earlier.reply
  const nodes = { first: earlier.node, second: harmed.node }
  const requests = { harmed, evidence: [earlier] }
  if (reply.kind === 'value' && reply.key === key && reply.version.timestamp < version.timestamp) {
    const values = { ...nodes, key, newer: version.value, older: reply.version.value }
    return { code: 'staleRead', values, invariant: 'no-stale-read', ...requests }
  }
  const { timestamp } = reply.kind === 'value' ? reply : reply.version
  if (kind !== 'committed' || timestamp > version.timestamp) return null
  const values = { ...nodes, committed: version.timestamp, timestamp }
  return { code: 'wrongOrder', values, invariant: 'external-consistency', ...requests }
}

/** Finds a read that should have returned the version in another reply. */
function findMissedVersion(harmed: Answered, other: Answered): Finding {
  const { reply } = harmed
  const { kind, key, version } = other.reply
  if (reply.kind !== 'value' || reply.key !== key || !hasMissed(reply, version)) return null
  return {
    code: 'missedVersion',
    values: {
      key,
      timestamp: reply.timestamp,
      value: reply.version.value,
      other: version.value,
      written: version.timestamp,
    },
    // A version that only a read has shown may never have committed.
    invariant: kind === 'committed' ? 'snapshot-read' : null,
    harmed,
    evidence: [other],
  }
}

function findFutureVersion(harmed: Answered): Finding {
  const { reply } = harmed
  if (reply.kind !== 'value' || reply.version.timestamp <= reply.timestamp) return null
  const values = { key: reply.key, timestamp: reply.timestamp, written: reply.version.timestamp }
  return { code: 'futureVersion', values, invariant: 'snapshot-read', harmed, evidence: [] }
}

/** Compares a client's latest reply with each of its earlier ones, the most recent first. */
export function findAnomaly(history: readonly FinishedRequest<TrueTimeTypes>[]): Finding {
  const [last, ...earlier] = history.filter((request): request is Answered => request.reply !== null).toReversed()
  if (last === undefined || last !== history.at(-1)) return null
  const findings = earlier.flatMap(other => [
    findWrongOrder(other, last),
    findMissedVersion(last, other),
    findMissedVersion(other, last),
  ])
  return [findFutureVersion(last), ...findings].find(finding => finding !== null && !finding.harmed.isHarmed) ?? null
}
