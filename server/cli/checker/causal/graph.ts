// The causal order of a register history, represented by vector clocks (Mattern, 1989; Fidge, 1988). An access is a
// read or a write, identified by its index in `RegisterHistory.operations`. The clocks have one component per lane. A
// lane is either the completed accesses of one client in program order, or a single indeterminate (`info`) write.

import { partitionPoint, getOrInsert } from '#shared/util/collections.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { sortTopologically } from '../digraph.ts'
import { INITIAL, UNASSIGNED, isRead } from '../registers.ts'
import type { RegisterHistory } from '../registers.ts'
import type { ReadsFrom } from '../reads-from.ts'

/** Indexes of a history that do not depend on the reads-from relation. */
export interface AccessIndex {
  registers: RegisterHistory
  laneOf: Int32Array
  /** The position of each access in its lane, from 0. */
  positionOf: Int32Array
  /** For each object, the lanes that write it, with the positions of those writes in ascending order. */
  writesTo: readonly (readonly { lane: number; positions: readonly number[] }[])[]
  /** For an access, the lanes of the indeterminate writes that directly follow it in program order. */
  branches: ReadonlyMap<number, readonly number[]>
  reads: readonly number[]
}

export function buildAccessIndex(registers: RegisterHistory): AccessIndex {
  const { operations, keys, lanes, lanePredecessors } = registers
  const laneOf = new Int32Array(operations.length)
  const positionOf = new Int32Array(operations.length)
  const writesTo: { lane: number; positions: number[] }[][] = []
  const branches = new Map<number, number[]>()
  for (const [lane, accesses] of lanes.entries()) {
    const from = lanePredecessors[lane]!
    if (from >= 0) getOrInsert(branches, from, () => []).push(lane)
    for (const [position, access] of accesses.entries()) {
      laneOf[access] = lane
      positionOf[access] = position
      if (isRead(operations[access]!)) continue
      const writes = (writesTo[keys[access]!] ??= [])
      if (writes.at(-1)?.lane === lane) writes.at(-1)!.positions.push(position)
      else writes.push({ lane, positions: [position] })
    }
  }
  return {
    registers,
    laneOf,
    positionOf,
    writesTo,
    branches,
    reads: [...operations.keys()].filter(access => isRead(operations[access]!)),
  }
}

/** Returns how many steps of the search budget (see `StepMeter`) it costs to process one vector clock. */
export const clockStepCost = ({ registers: { lanes } }: AccessIndex): number => 1 + (lanes.length >> 2)

/**
 * A partial order of accesses: program order, reads-from edges and any inferred edges. The vector clock of an access
 * counts its predecessors in each lane, so an ordering query is a single comparison.
 */
export interface CausalOrder {
  accessIndex: AccessIndex
  readsFrom: ReadsFrom
  /** The vector clocks, as a flat matrix with one row per access and one column per lane. */
  clocks: Int32Array
  /** The reads of each write. */
  readers: ReadonlyMap<number, readonly number[]>
}

/**
 * Calls `visit` with each direct successor of `access`: the next access in its lane, the indeterminate writes that
 * branch off after it, and its readers. `isReadsFrom` is true for a reads-from edge.
 */
export function forEachSuccessor(
  { accessIndex, readers }: CausalOrder,
  access: number,
  visit: (next: number, isReadsFrom: boolean) => void,
): void {
  const { lanes } = accessIndex.registers
  const next = lanes[accessIndex.laneOf[access]!]![accessIndex.positionOf[access]! + 1]
  if (next !== undefined) visit(next, false)
  for (const lane of accessIndex.branches.get(access) ?? []) visit(lanes[lane]![0]!, false)
  for (const reader of readers.get(access) ?? []) visit(reader, true)
}

/** Merges `from` and its vector clock into the clock of `to`. Returns true if that clock changed. */
export function mergeClock({ accessIndex, clocks }: CausalOrder, from: number, to: number): boolean {
  const width = accessIndex.registers.lanes.length
  let changed = false
  for (let lane = 0, a = from * width, b = to * width; lane < width; lane++, a++, b++) {
    if (clocks[a]! > clocks[b]!) {
      clocks[b] = clocks[a]!
      changed = true
    }
  }
  const own = to * width + accessIndex.laneOf[from]!
  if (accessIndex.positionOf[from]! >= clocks[own]!) {
    clocks[own] = accessIndex.positionOf[from]! + 1
    changed = true
  }
  return changed
}

export const comesBefore = ({ accessIndex, clocks }: CausalOrder, a: number, b: number): boolean =>
  clocks[b * accessIndex.registers.lanes.length + accessIndex.laneOf[a]!]! > accessIndex.positionOf[a]!

/**
 * Returns, for each lane, the last write that precedes `read` and is to the same object. Earlier writes in the lane
 * precede that one by transitivity. Despite its name, `read` may also be a write.
 */
export function latestPrecedingWrites({ accessIndex, clocks }: CausalOrder, read: number): number[] {
  const { lanes, keys } = accessIndex.registers
  return (accessIndex.writesTo[keys[read]!] ?? []).flatMap(({ lane, positions }) => {
    const seenCount = clocks[read * lanes.length + lane]!
    const position = positions[partitionPoint(positions, other => other < seenCount) - 1]
    return position === undefined ? [] : [lanes[lane]![position]!]
  })
}

/**
 * Computes the causal order, the transitive closure of program order and reads-from, by a topological sort. `blocked`
 * lists the accesses on or after a cycle; if there are any, the clocks are invalid. O(accesses × lanes).
 */
export function computeCausalOrder(
  accessIndex: AccessIndex,
  readsFrom: ReadsFrom,
): { order: CausalOrder; blocked: number[] } {
  const { operations, lanes } = accessIndex.registers
  const readsOfWrites = accessIndex.reads.filter(read => readsFrom[read] !== INITIAL && readsFrom[read] !== UNASSIGNED)
  const order: CausalOrder = {
    accessIndex,
    readsFrom,
    clocks: new Int32Array(operations.length * lanes.length),
    readers: groupBy(readsOfWrites, read => readsFrom[read]!),
  }
  const { sorted, blocked } = sortTopologically(operations.length, (from, visit) =>
    forEachSuccessor(order, from, visit),
  )
  for (const from of sorted) forEachSuccessor(order, from, next => mergeClock(order, from, next))
  return { order, blocked }
}

/**
 * An ordering edge inferred from the read `reader`. `overwritten`: the write `from` precedes the reader, which returned
 * another write `to` of the same object, so `from` precedes `to`. `missed`: `from` is the reader itself, and the write
 * `to` follows the version that it read, so the reader precedes `to`.
 */
export interface InferredEdge {
  from: number
  to: number
  reader: number
  reason: 'overwritten' | 'missed'
}

/**
 * A bad pattern is a combination of ordering edges that proves a violation of causal consistency (Bouajjani et al.,
 * POPL 2017). The numbers identify accesses (reads and writes) by their index in the history. The path that
 * demonstrates the pattern consists of edges from `order` and `inferred`. Each inferred edge depends only on edges
 * inferred before it.
 */
export type BadPattern =
  /** The causal order has a cycle. */
  | { kind: 'cyclic-co'; order: CausalOrder; blocked: readonly number[] }
  /** A read returned the initial value, although the write `newer` causally precedes it. */
  | { kind: 'write-co-init-read'; order: CausalOrder; newer: number; read: number }
  /** A read returned a write, although the write `newer` lies causally between the two. */
  | { kind: 'write-co-read'; order: CausalOrder; newer: number; read: number }
  /** The union of the causal order and the conflict order of concurrent writes has a cycle. */
  | { kind: 'cyclic-cf'; order: CausalOrder; inferred: readonly InferredEdge[] }
  /** A read returned the initial value, although `newer` precedes it in its client's view. */
  | { kind: 'write-hb-init-read'; order: CausalOrder; inferred: readonly InferredEdge[]; newer: number; read: number }
  /** A client must have seen each of two writes before the other. The last inferred edge closes the cycle. */
  | { kind: 'cyclic-hb'; order: CausalOrder; inferred: readonly InferredEdge[] }
  /** The constraints on a single total order for all clients have a cycle. The last inferred edge closes it. */
  | { kind: 'cyclic-view'; order: CausalOrder; inferred: readonly InferredEdge[] }
