// Reads from a running cluster what the tour waits for, and what its sentences state.

import { invariantName } from '#shared/describe/invariant-name.ts'
import { activeRequests, responseCount, resultOf } from '#shared/missions/quorum-store/protocol.ts'
import { isNewerVersion } from '#shared/missions/quorum-store/state.ts'
import type { QuorumStoreTypes, Self } from '#shared/missions/quorum-store/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { PartitionSides, StaleRead, TourIncident } from '#shared/wire/demo.ts'
import type { Cluster } from '../round/cluster/cluster.ts'

/** A seat in a cluster of the running round. */
export interface Place {
  cluster: Cluster
  seat: number
}

// The casts are safe because the tour plays only `quorum-store`.
const selfAt = ({ cluster, seat }: Place): Self => cluster.sim.self(seat) as Self
const factsOf = ({ facts }: Cluster) => facts as readonly Fact<QuorumStoreTypes>[]

/** Returns the sides of the cluster's running partition, or null if there is none. */
export function findPartition({ sim }: Cluster): PartitionSides | null {
  const fault = sim.world.faults.find(({ type }) => type === 'partition')
  const side = fault?.params['side']
  if (fault === undefined || !Array.isArray(side)) return null
  return {
    minority: sim.ids.filter(id => side.includes(id)),
    majority: sim.ids.filter(id => !side.includes(id)),
  }
}

/** Returns the numbers of the requests that wait at a node. */
export const pendingRequestsAt = (place: Place): number[] => selfAt(place).requests.map(({ n }) => n)

/**
 * Returns a read on which an answer would be a violation that the client notices: the node has heard from the whole
 * minority, and the client's previous request got a newer value.
 */
export function findStaleRead(place: Place): StaleRead | null {
  const self = selfAt(place)
  const minority = findPartition(place.cluster)?.minority ?? []
  if (!minority.includes(self.id)) return null
  const facts = factsOf(place.cluster)
  for (const { request, coordination } of activeRequests(self)) {
    const { kind, key, readQuorum } = request.operation
    const replyCount = responseCount(coordination)
    if (kind !== 'read' || coordination.phase !== 'query' || replyCount !== minority.length) continue
    const requests = facts.filter(fact => fact.kind === 'requested')
    const own = requests.findLast(({ node, local }) => node === self.id && local === request.n)
    const previous = requests.findLast(({ client, n }) => client === own?.client && n < own.n)
    const reply = facts.filter(fact => fact.kind === 'replied').find(fact => fact.request === previous?.request)?.reply
    const { value, version } = resultOf(coordination)
    if (previous === undefined || reply === undefined || reply.kind === 'failed') continue
    if (reply.key !== key || !isNewerVersion(reply.version, version)) continue
    const written = previous.operation.kind === 'write' ? previous.operation.value : ''
    return {
      request: request.n,
      key,
      value,
      newer: reply.kind === 'value' ? reply.value : written,
      replyCount,
      readQuorum,
    }
  }
  return null
}

/** Returns the incident in which a node's stale read made a client complain, or null if there is none. */
export function findIncident({ cluster, seat }: Place): Omit<TourIncident, 'isOwn' | 'recordingId'> | null {
  const { results, header, mission } = cluster
  const incident = results.incidents.best(({ node, complaint }) => node === header.nodes[seat] && complaint !== null)
  if (!incident?.node || !incident.violation || incident.harmDetail?.code !== 'staleRead') return null
  const { key, value, newer } = incident.harmDetail.values
  if (typeof key !== 'string' || typeof value !== 'string' || typeof newer !== 'string') return null
  const invariant = invariantName(mission, incident.violation.invariant)
  const { id, node, decision } = incident
  return { id, cluster: header.cluster, node, atMs: decision.atMs, invariant, key, value, newer }
}
