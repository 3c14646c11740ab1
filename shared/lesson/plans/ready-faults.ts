// The fault plans that come with lessons. Stored lessons hold copies of them, so their steps must not change. Their
// titles are ids, which the pages translate.

import type { FaultChoice } from '../../chaos/fault-choice.ts'
import { PLAN_FORMAT } from '../../chaos/plan.ts'
import type { FaultPlan } from '../../chaos/plan.ts'
import type { PlannedFault } from '../../sim/model/plan.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import { sameJson } from '../../util/json.ts'

const planOf = (title: string, ...steps: PlannedFault[]): FaultPlan => ({
  format: PLAN_FORMAT,
  title,
  missionId: null,
  seed: null,
  steps,
})

export const onePartition = planOf('cut', {
  do: 'fault',
  atMs: 60_000,
  type: 'partition',
  params: { side: ['half'] },
  durationMs: 90_000,
})

export const pausedLeader = planOf('leader-paused', {
  do: 'fault',
  atMs: 60_000,
  type: 'pause',
  params: { nodes: ['leader'] },
  durationMs: 45_000,
  when: { kind: 'leader', forMs: 5_000 },
})

/**
 * Partitions a minority, crashes a node, and partitions another minority. The nodes are named, so that all clusters
 * meet the same faults, and each `turn` starts further along the ring of nodes, so that no round repeats the last.
 */
export function partitionsAndCrash(turn: number, clusterSize: number): FaultPlan {
  const minoritySize = Math.floor((clusterSize - 1) / 2)
  const ring = NODE_IDS.slice(0, clusterSize)
  const nodesFrom = (offset: number, count: number): string[] => {
    const first = (offset + turn * minoritySize) % clusterSize
    return [...ring, ...ring].slice(first, first + count).toSorted()
  }
  const partition = (atMs: number, offset: number, durationMs: number): PlannedFault => ({
    do: 'fault',
    atMs,
    type: 'partition',
    params: { side: nodesFrom(offset, minoritySize) },
    durationMs,
  })
  return planOf(
    'partitions-and-crash',
    partition(115_000, 0, 60_000),
    {
      do: 'fault',
      atMs: 270_000,
      type: 'crash',
      params: { nodes: nodesFrom(2 * minoritySize, 1) },
      durationMs: 30_000,
    },
    partition(360_000, minoritySize, 90_000),
  )
}

/** Returns `partitionsAndCrash` as a lesson stores it: for five nodes, and with its turn in place of a seed. */
export const storedPartitionsAndCrash = (turn: number): FaultPlan => ({ ...partitionsAndCrash(turn, 5), seed: turn })

/**
 * Returns a round's faults for a cluster size. Only `partitionsAndCrash` depends on it, because a lesson does not know
 * the size of the class that will play it. Like a random plan, it is recognised by having the steps of its seed.
 */
export function fitFaultsToSize(faults: FaultChoice, clusterSize: number): FaultChoice {
  if (typeof faults === 'string' || !('plan' in faults)) return faults
  const { seed, steps } = faults.plan
  return seed !== null && sameJson(steps, storedPartitionsAndCrash(seed).steps)
    ? { plan: partitionsAndCrash(seed, clusterSize) }
    : faults
}
