import { isNodeDownBy, linkEffectOf, nodeEffectOf } from '#shared/faults/effects.ts'
import type { FaultRef } from '#shared/faults/effects.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import type { ActiveFault } from '#shared/sim/model/world.ts'
import type { StageFault, StagePartition } from '../../phaser/scene.ts'
import { mergeIdentical, toStageFault } from './stage-fault.ts'

/** Duration of a partition's opening and closing animation, in simulated ms. */
const PARTITION_ANIMATION_MS = 360

/** A fault with the nodes and links that it affects, and its end time once it has ended. */
export interface ObservedFault extends Omit<ActiveFault, 'phase' | 'clockShiftsMs'> {
  endedMs: SimMs | null
  nodes: readonly NodeId[]
  links: readonly (readonly [NodeId, NodeId])[]
  /** One entry for the start and one for each phase change. The fault is off in odd phases. */
  phaseChanges: readonly { atMs: SimMs; phase: number }[]
}

/** Returns whether a fault had started, and not yet ended, at a time. */
export const isActiveAt = ({ startedMs, endedMs }: ObservedFault, atMs: SimMs): boolean =>
  startedMs <= atMs && atMs < (endedMs ?? Infinity)

/** Tracks all faults of a cluster, for any point in time. There are few, so lookups scan them. */
export interface FaultTracker {
  readonly all: readonly ObservedFault[]
  /** Processes a fact, if it starts, changes or ends a fault. */
  add(fact: Fact): void
  at(nowMs: SimMs): ObservedFault[]
  /** Returns the running faults as the stage draws them. */
  stageFaultsAt(nowMs: SimMs): StageFault[]
  /** Returns the partitions to draw. With `isPaused` they are not animated. */
  partitionsAt(nowMs: SimMs, isPaused: boolean): StagePartition[]
  /** The periods in which links were partitioned. `toMs` is null for an ongoing one. */
  readonly partitionSpans: readonly PartitionSpan[]
  /** Returns the node's processing delay per event at that time; 0 if it is not slowed. */
  workMs(node: NodeId, nowMs: SimMs): number
  /** Returns when the node's crash ends by itself, or null if it does not. */
  crashEndOf(node: NodeId, nowMs: SimMs): SimMs | null
}

/** A period in which a fault partitioned links. */
export interface PartitionSpan {
  fromMs: SimMs
  toMs: SimMs | null
}

/** One partition between two groups. An intermittent fault creates a new one in each active phase. */
interface Partition {
  fault: ObservedFault
  sides: [NodeId[], NodeId[]]
  oneWay: boolean
  span: PartitionSpan
}

export function createFaultTracker(nodes: readonly NodeId[]): FaultTracker {
  const all: ObservedFault[] = []
  const partitions: Partition[] = []
  const partitionSpans: PartitionSpan[] = []
  const stageFaults = new Map<ObservedFault, StageFault>()
  const at = (nowMs: SimMs): ObservedFault[] => all.filter(fault => isActiveAt(fault, nowMs))
  const open = (fault: ObservedFault, phase: number, atMs: SimMs): void => {
    const parts = findPartitions(fault, nodes, phase)
    const span = { fromMs: atMs, toMs: null }
    const created = parts.map((item): Partition => ({ ...item, fault, span }))
    partitions.push(...created)
    if (created.length > 0) partitionSpans.push(span)
  }
  const close = (fault: ObservedFault, atMs: SimMs): void => {
    for (const partition of partitions)
      if (partition.fault === fault && partition.span.toMs === null) partition.span.toMs = atMs
  }
  const setEnd = (fault: ObservedFault, endsAtMs: SimMs | null): void => {
    fault.endsAtMs = endsAtMs
    stageFaults.set(fault, toStageFault(fault, nodes))
  }
  return {
    all,
    add(fact) {
      if (fact.kind === 'fault-started') {
        const fault: ObservedFault = {
          id: fact.fault,
          type: fact.type,
          params: fact.params as ObservedFault['params'],
          endsAtMs: fact.endsAtMs,
          fact: fact.n,
          startedMs: fact.atMs,
          endedMs: null,
          nodes: fact.nodes,
          links: fact.links,
          phaseChanges: [{ atMs: fact.atMs, phase: 0 }],
        }
        all.push(fault)
        stageFaults.set(fault, toStageFault(fault, nodes))
        open(fault, 0, fact.atMs)
        return
      }
      const fault = 'fault' in fact ? all.findLast(item => item.id === fact.fault && item.endedMs === null) : undefined
      if (fault === undefined) return
      if (fact.kind === 'fault-extended') setEnd(fault, fact.endsAtMs)
      if (fact.kind === 'fault-ended') {
        close(fault, fact.atMs)
        fault.endedMs = fact.atMs
        // A replay counts down to the real end.
        setEnd(fault, fact.atMs)
      }
      if (fact.kind === 'fault-toggled') {
        close(fault, fact.atMs)
        fault.phaseChanges = [...fault.phaseChanges, { atMs: fact.atMs, phase: fact.phase }]
        open(fault, fact.phase, fact.atMs)
      }
    },
    at,
    stageFaultsAt: nowMs => mergeIdentical(at(nowMs).flatMap(fault => stageFaults.get(fault) ?? [])),
    partitionsAt: (nowMs, isPaused) =>
      partitions.flatMap(({ fault, sides, oneWay, span }, index): StagePartition[] => {
        const { fromMs, toMs } = span
        if (fromMs > nowMs || (toMs !== null && toMs + (isPaused ? 0 : PARTITION_ANIMATION_MS) <= nowMs)) return []
        const progress = isPaused
          ? 1
          : toMs !== null && toMs <= nowMs
            ? 1 - (nowMs - toMs) / PARTITION_ANIMATION_MS
            : Math.min(1, (nowMs - fromMs) / PARTITION_ANIMATION_MS)
        return [{ key: `${fault.id}.${index}`, sides, oneWay, progress, faultId: fault.id }]
      }),
    partitionSpans,
    workMs: (node, nowMs) =>
      Math.max(0, ...at(nowMs).map(fault => nodeEffectOf(fault, node, { ids: nodes, phase: 0 })?.workMs ?? 0)),
    crashEndOf(node, nowMs) {
      let end: SimMs | null = null
      for (const fault of at(nowMs)) {
        if (!isNodeDownBy(fault, node, { ids: nodes, phase: 0 })) continue
        if (fault.endsAtMs === null) return null
        end = Math.max(end ?? 0, fault.endsAtMs)
      }
      return end
    },
  }
}

/** Groups the links that the fault blocks into partitions between two groups of nodes. Most faults yield one. */
function findPartitions(
  fault: FaultRef & Pick<ObservedFault, 'links'>,
  nodes: readonly NodeId[],
  phase: number,
): Pick<Partition, 'sides' | 'oneWay'>[] {
  const blockedLinks = new Set(
    fault.links
      .filter(([from, to]) => linkEffectOf(fault, from, to, { ids: nodes, phase })?.partitioned === true)
      .map(([from, to]) => `${from} ${to}`),
  )
  const partitions: Pick<Partition, 'sides' | 'oneWay'>[] = []
  for (const link of blockedLinks) {
    const [a, b] = link.split(' ') as [NodeId, NodeId]
    const sides: [NodeId[], NodeId[]] = [
      nodes.filter(id => blockedLinks.has(`${id} ${b}`)),
      nodes.filter(id => blockedLinks.has(`${a} ${id}`)),
    ]
    const pairs = sides[0].flatMap(from => sides[1].map(to => [from, to] as const))
    const isComplete = pairs.every(([from, to]) => blockedLinks.has(`${from} ${to}`))
    const oneWay = !pairs.every(([from, to]) => blockedLinks.has(`${to} ${from}`))
    const partition: Pick<Partition, 'sides' | 'oneWay'> = isComplete
      ? { sides, oneWay }
      : { sides: [[a], [b]], oneWay: !blockedLinks.has(`${b} ${a}`) }
    for (const from of partition.sides[0])
      for (const to of partition.sides[1]) {
        blockedLinks.delete(`${from} ${to}`)
        if (!partition.oneWay) blockedLinks.delete(`${to} ${from}`)
      }
    partitions.push(partition)
  }
  return partitions
}
