import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Disk, Slot } from '../types.ts'

/** For each node, and each slot of its disk by its place: a number that it had at the last look. */
export type Seen = { [node: NodeId]: number[] }

/**
 * The slots of a disk in which a number has changed since the last look. A slot keeps its place, so one that has not
 * changed costs a single comparison.
 */
export function changedSlots(seen: Seen, { node, disk }: FactOf<'stored'>, numberOf: (slot: Slot) => number): Slot[] {
  const before = (seen[node] ??= [])
  return (disk as Disk).slots.filter((slot, at) => {
    const was = before[at] ?? 0
    before[at] = numberOf(slot)
    return before[at] !== was
  })
}
