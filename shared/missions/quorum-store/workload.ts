// The clients of `quorum-store`, and what they complain about. In a run without a stage they share two keys at random,
// which tests the protocol under conflicts. The clients of the stages are in adversary.ts.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { Level } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { registerCall } from '../kit/checks.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { historySpec } from './invariants.ts'
import { currentEpoch, isNewerVersion, keysInEpoch, quorumSizes } from './state.ts'
import type { QuorumStoreTypes } from './state.ts'

/**
 * At L2 every node has a client of its own, so that each student has a request to handle during every fault. One more
 * client moves from node to node, as all do at the other levels, and so tests the session guarantees.
 */
const hasHomeClients = (level: Level): boolean => level === 'L2'

/** Every write of a round has a different value, so the result of a read identifies its write. */
export const valueOfWrite = (client: number, n: number): string => `${client + 1}${String(n).padStart(2, '0')}`

/** Returns what a request showed its client to be stored. Empty if it failed. */
function observationsOf(request: FinishedRequest<QuorumStoreTypes>) {
  const { operation, reply } = request
  if (reply === null || reply.kind === 'failed') return []
  const { kind, key, version } = reply
  const value = reply.kind === 'value' ? reply.value : registerCall(operation).arg
  return [{ kind, key, version, value, request }]
}

/**
 * A client notices a read that goes back in time: it has an older version than the client saw last, or a value that the
 * client has already seen replaced. The second happens if the replacing write got too low a version.
 */
function findAnomaly(history: readonly FinishedRequest<QuorumStoreTypes>[]): Anomaly<QuorumStoreTypes> | null {
  const [read] = history.slice(-1).flatMap(observationsOf)
  if (read?.kind !== 'value') return null
  const earlier = history
    .slice(0, -1)
    .flatMap(observationsOf)
    .filter(({ key }) => key === read.key)
  const last = earlier.at(-1)
  if (last === undefined || last.value === read.value) return null
  const isOlder = isNewerVersion(last.version, read.version)
  // A read that returns to the right value after a stale one is not the request that went wrong.
  if (!isOlder && (last.kind === 'value' || earlier.every(({ value }) => value !== read.value))) return null
  const sessionGuarantee = last.kind === 'stored' ? 'read-your-writes' : 'monotonic-reads'
  return {
    code: last.kind === 'stored' ? 'writeMissed' : 'readUndone',
    values: {
      key: read.key,
      first: last.request.node,
      newer: last.value,
      second: read.request.node,
      older: read.value,
    },
    invariant: isOlder ? sessionGuarantee : 'linearizable',
    harmed: read.request,
    evidence: [last.request],
  }
}

export const workload: MissionWorkload<QuorumStoreTypes> = {
  clientCount(nodes, level) {
    if (hasHomeClients(level)) return nodes + 1
    return Math.max(2, nodes - (handlesMessagesManually(level) ? 2 : 1))
  },
  homeSeat: (client, nodes, level) => (hasHomeClients(level) && client < nodes ? client : null),
  thinkTimeMs: level => (level === 'L3' ? [8_000, 14_000] : [10_000, 18_000]),
  detectsCrashes: true,
  deadlineMs: 40_000,
  operation(client, n, rng, _session, parameters) {
    // Most operations use the same key, because mistakes show only when operations conflict.
    const [hotKey, coldKey] = keysInEpoch(currentEpoch(parameters))
    const key = rng.between('key', `${client} ${n}`, 0, 3) === 0 ? coldKey : hotKey
    const sizes = quorumSizes(parameters)
    return rng.between('write', `${client} ${n}`, 0, 1) === 0
      ? { kind: 'read', key, ...sizes }
      : { kind: 'write', key, value: valueOfWrite(client, n), ...sizes }
  },
  findAnomaly,
  history: historySpec,
  guarantee: 'linearizable',
  outcome(reply) {
    if (reply.kind !== 'failed') return 'served'
    return reply.hadNoEffect ? 'refused' : 'unknown'
  },
}
