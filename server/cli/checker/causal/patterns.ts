import { INITIAL, UNASSIGNED } from '../registers.ts'
import type { ReadsFrom } from '../reads-from.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { sortTopologically } from '../digraph.ts'
import { computeCausalOrder, comesBefore, forEachSuccessor, clockStepCost, latestPrecedingWrites } from './graph.ts'
import type { AccessIndex, BadPattern, CausalOrder, InferredEdge } from './graph.ts'
import { checkClientViews, checkSingleView } from './views.ts'

/**
 * The consistency level to check. `weak`: weak causal consistency (CC). `memory`: causal memory (CM). `convergence`:
 * causal convergence (CCv). `one`: a necessary condition for sequential consistency, which implies the other three.
 */
export type CausalLevel = 'weak' | 'memory' | 'convergence' | 'one'

function findStaleRead(order: CausalOrder): BadPattern | null {
  for (const read of order.accessIndex.reads) {
    const write = order.readsFrom[read]!
    if (write === UNASSIGNED) continue
    for (const newer of latestPrecedingWrites(order, read)) {
      if (write === INITIAL) return { kind: 'write-co-init-read', order, newer, read }
      if (newer !== write && comesBefore(order, write, newer)) return { kind: 'write-co-read', order, newer, read }
    }
  }
  return null
}

/**
 * Checks causal convergence. A write that causally precedes a read of another write to the same object must precede
 * that write in the order on which all replicas converge. These conflict edges and the causal order must not form a
 * cycle.
 */
function findConflictCycle(order: CausalOrder): BadPattern | null {
  const { accessIndex, readsFrom } = order
  const inferred: InferredEdge[] = []
  const conflictEdges = new Map<number, number[]>()
  for (const reader of accessIndex.reads) {
    const to = readsFrom[reader]!
    if (to === UNASSIGNED || to === INITIAL) continue
    for (const from of latestPrecedingWrites(order, reader)) {
      if (from === to || comesBefore(order, from, to)) continue
      inferred.push({ from, to, reader, reason: 'overwritten' })
      getOrInsert(conflictEdges, from, () => []).push(to)
    }
  }
  const forEachEdge = (access: number, visit: (next: number) => void): void => {
    forEachSuccessor(order, access, visit)
    for (const next of conflictEdges.get(access) ?? []) visit(next)
  }
  const blocked = new Set(sortTopologically(accessIndex.laneOf.length, forEachEdge).blocked)
  const cycleEdges = inferred.filter(({ from, to }) => blocked.has(from) && blocked.has(to))
  return cycleEdges.length === 0 ? null : { kind: 'cyclic-cf', order, inferred: cycleEdges }
}

/**
 * Returns the first bad pattern for `level` under the given reads-from relation, or null. `UNASSIGNED` reads are
 * ignored. The patterns characterise the causal levels exactly (Bouajjani, Enea, Guerraoui and Hamza, "On verifying
 * causal consistency", POPL 2017); `INITIAL` represents the paper's initial writes. Also returns null if the budget
 * runs out, so the caller must check the meter.
 *
 * Takes O(accesses × lanes) for `weak` and `convergence`, and that much per client for `memory`. Long chains of
 * inferences make `memory` and `one` slower.
 */
export function findBadPattern(
  accessIndex: AccessIndex,
  readsFrom: ReadsFrom,
  level: CausalLevel,
  meter: StepMeter,
): BadPattern | null {
  if (!meter.consume(accessIndex.laneOf.length * clockStepCost(accessIndex))) return null
  const { order, blocked } = computeCausalOrder(accessIndex, readsFrom)
  if (blocked.length > 0) return { kind: 'cyclic-co', order, blocked }
  const staleRead = findStaleRead(order)
  if (staleRead !== null || level === 'weak') return staleRead
  switch (level) {
    case 'memory':
      return checkClientViews(order, meter)
    case 'convergence':
      return findConflictCycle(order)
    case 'one':
      return checkSingleView(order, meter)
  }
}
