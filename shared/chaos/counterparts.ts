// Carries a fault from one cluster to another, so that it has the same effect in both. The same letters would not: C
// may lead in one cluster and follow in the next, or be on the other side of a partition. So each node is paired with
// its counterpart, the node of the other cluster whose situation is most like its own.

import { countReachable } from '../faults/effects.ts'
import { partition } from '../faults/network/partition.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import type { Json, NodeId, Seed } from '../sim/model/types.ts'
import type { ActiveFault } from '../sim/model/world.ts'
import { createTargetContext, dependsOnLeader, resolveSelectors, seatsOf } from './selectors.ts'
import type { SpecialNodes } from './selectors.ts'

/** What decides how a fault affects a cluster. The clusters of a round have the same `ids`: bots fill empty seats. */
export interface ClusterSituation extends SpecialNodes {
  ids: readonly NodeId[]
  /** Null in a mission without leaders. */
  leaders: readonly NodeId[] | null
  /** The nodes that students play now, including those at which a bot stands in for an idle student. */
  students: readonly NodeId[]
  faults: readonly Pick<ActiveFault, 'type' | 'params' | 'phase'>[]
}

/** Lists the parameters of running faults that name a node. This also tells two sides of equal size apart. */
const mentionsOf = ({ faults }: ClusterSituation, node: NodeId): string[] =>
  faults.flatMap(({ type, params }) =>
    Object.keys(params)
      .filter(name => [params[name]].flat().includes(node))
      .map(name => `${type} ${name}`),
  )

/** Returns what a node's counterpart should share with it, the most important first. */
function traitsOf(cluster: ClusterSituation, node: NodeId, isAimedAtLeader: boolean): unknown[] {
  const { ids, roles, leaders, holder } = cluster
  return [
    isAimedAtLeader && node === (leaders?.[0] ?? ids[0]),
    roles?.[node],
    seatsOf(cluster).includes(node),
    countReachable(ids, cluster.faults, node),
    mentionsOf(cluster, node).toSorted().join(),
    leaders?.indexOf(node),
    node === holder?.grantee,
    node,
  ]
}

/** Pairs each node of `model` with a node of `cluster`, the most similar pairs first. */
function findCounterparts(
  model: ClusterSituation,
  cluster: ClusterSituation,
  isAimedAtLeader: boolean,
): Map<Json, NodeId> {
  const candidates = cluster.ids.map(to => ({ to, traits: traitsOf(cluster, to, isAimedAtLeader) }))
  const pairs = model.ids.flatMap(from => {
    const wanted = traitsOf(model, from, isAimedAtLeader)
    return candidates.map(({ to, traits }) => ({
      from,
      to,
      // One binary digit for each trait, so that a trait outweighs all later ones together.
      similarity: traits.reduce<number>((sum, trait, index) => 2 * sum + Number(trait === wanted[index]), 0),
    }))
  })
  const counterparts = new Map<Json, NodeId>()
  const unpaired = new Set(cluster.ids)
  for (const { from, to } of pairs.toSorted((a, b) => b.similarity - a.similarity))
    if (!counterparts.has(from) && unpaired.delete(to)) counterparts.set(from, to)
  return counterparts
}

/**
 * Swaps the only student of a cluster into a minority, where they notice the partition and have to decide something.
 * The leader gives way only if it is the whole minority.
 */
function withOnlyStudent(minority: readonly Json[], { students, leaders }: ClusterSituation): readonly Json[] {
  const [student, ...classmates] = students
  if (student === undefined || classmates.length > 0 || minority.includes(student)) return minority
  const replaced = minority.findLast(node => node !== leaders?.[0]) ?? minority[0]
  return minority.map(node => (node === replaced ? student : node))
}

/** Returns whether a fault is that of the Partition button, which leaves the choice of sides to the server. */
export const isPartitionButton = (fault: Fault, { side }: FaultParams): boolean =>
  fault === partition && Array.isArray(side) && side.length === 1 && side[0] === 'leaders-minority'

/**
 * Resolves a fault's node selectors in `model`, and returns the parameters that hit `cluster` alike. The minority of
 * the Partition button also includes a student who is alone in `cluster`. Invalid values are left for
 * `validateFaultParams` to report.
 */
export function resolveAlike(
  fault: Fault,
  params: FaultParams,
  seed: Seed,
  model: ClusterSituation,
  cluster: ClusterSituation,
): FaultParams {
  const context = createTargetContext(model.ids, model.leaders, seed, model)
  const isAimedAtLeader = model.leaders !== null && dependsOnLeader(fault, params, model.ids)
  const counterparts = findCounterparts(model, cluster, isAimedAtLeader)
  const counterpartOf = (value: Json): Json => counterparts.get(value) ?? value
  // The Partition button prefers the lock holder to the leader, and never cuts off a node that only bots can play.
  const aim = isPartitionButton(fault, params) && { ids: seatsOf(context), leader: context.holder ?? context.leader }
  const entries = Object.entries(resolveSelectors(fault, params, { ...context, ...aim })).map(
    ([name, value]): [string, Json] => [name, Array.isArray(value) ? value.map(counterpartOf) : counterpartOf(value)],
  )
  const alike = Object.fromEntries(entries)
  const { side } = alike
  if (isPartitionButton(fault, params) && Array.isArray(side)) alike['side'] = withOnlyStudent(side, cluster)
  // No selector is left, so this only restores the seat order.
  return resolveSelectors(fault, alike, context)
}
