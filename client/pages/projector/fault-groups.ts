// Divides the clusters into the few groups that one picture each describes truthfully. Clusters share a picture if the
// same faults act on the same nodes. If that needs too many pictures, as when every cluster's leader has crashed, they
// also share one if only the names of the nodes differ, and that picture names no node.

import { groupBy } from '#shared/util/group-by.ts'
import { linkEffectOf } from '#shared/faults/effects.ts'
import type { PublicFault } from '#shared/seat/visibility.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { toStageFault } from '../../model/cluster/stage-fault.ts'

const PICTURES_MAX = 3

export type DrawnFault = ReturnType<typeof toStageFault>

/** A cluster's nodes and its running faults. */
export interface FaultyCluster {
  name: string
  ids: readonly NodeId[]
  faults: readonly DrawnFault[]
}

export interface FaultGroup extends Omit<FaultyCluster, 'name'> {
  names: readonly string[]
  /** If false, `faults` are those of one cluster, and the others have them on other nodes. */
  areNodesNamed: boolean
}

/** Returns where a fault acts now. An intermittent fault has no links while it is off. */
export function locateFault(fault: PublicFault, ids: readonly NodeId[]): DrawnFault {
  const drawn = toStageFault({ ...fault, id: '', endsAtMs: null }, ids)
  const context = { ids, phase: fault.phase }
  return { ...drawn, links: drawn.links.filter(([from, to]) => linkEffectOf(fault, from, to, context) !== null) }
}

/** Returns a string that is equal for two clusters only if their pictures are, with the nodes in the order of `ids`. */
function pictureKey({ ids, faults }: FaultyCluster): string {
  const numberOf = (id: NodeId): number => ids.indexOf(id)
  const keys = faults.map(({ label, labelWithoutNodes = label, nodes, links }) =>
    JSON.stringify([
      labelWithoutNodes,
      nodes.map(id => String(numberOf(id))).toSorted(),
      links.map(link => link.map(numberOf).join()).toSorted(),
    ]),
  )
  return [ids.length, ...keys.toSorted()].join()
}

/** Like `pictureKey`, with the labels, which name the nodes of an intermittent fault even while it is off. */
const exactKey = (cluster: FaultyCluster): string =>
  [pictureKey(cluster), ...cluster.faults.map(({ label }) => label).toSorted()].join()

/** Like `pictureKey`, with the nodes ordered by how the faults affect them instead of by name. */
function shapeKey(cluster: FaultyCluster): string {
  const effectsOn = (id: NodeId): string =>
    cluster.faults
      .map(({ nodes, links }) => [
        nodes.includes(id),
        ...[0, 1].map(end => links.filter(link => link[end] === id).length),
      ])
      .join()
  return pictureKey({ ...cluster, ids: cluster.ids.toSorted((a, b) => effectsOn(a).localeCompare(effectsOn(b))) })
}

/**
 * Returns the largest groups in the order of their clusters, so that two pictures do not swap places when one outgrows
 * the other. Clusters without faults, or beyond the last picture, are in none.
 */
export function groupByFaults(clusters: readonly FaultyCluster[]): FaultGroup[] {
  const faulty = clusters.filter(({ faults }) => faults.length > 0)
  const exact = groupBy(faulty, exactKey)
  const groups = [...(exact.size <= PICTURES_MAX ? exact : groupBy(faulty, shapeKey)).values()]
  const largest = groups.toSorted((a, b) => b.length - a.length).slice(0, PICTURES_MAX)
  return groups
    .filter(members => largest.includes(members))
    .map(members => ({
      ids: members[0]?.ids ?? [],
      faults: members[0]?.faults ?? [],
      names: members.map(({ name }) => name),
      areNodesNamed: new Set(members.map(exactKey)).size === 1,
    }))
}
