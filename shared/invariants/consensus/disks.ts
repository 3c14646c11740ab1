import type { NodeId } from '../../sim/model/types.ts'

/**
 * An entry of a persisted sequence that is only truncated and appended to, such as a log. `writeNumber` numbers the
 * node's writes from 1. The counter is persisted too, so the numbers increase along the sequence and a retained entry
 * keeps its number. A checker can therefore find the new entries by scanning from the end.
 */
export interface PersistedEntry {
  writeNumber: number
}

/** The sequence that is currently on a node's disk. */
export interface DiskContents<E extends PersistedEntry> {
  node: NodeId
  entries: readonly E[]
}

/**
 * Returns the length of the prefix that is unchanged since the last entry had write number `lastWriteNumber` (0 for an
 * empty sequence). Linear in the number of new entries.
 */
export function unchangedPrefixLength(entries: readonly PersistedEntry[], lastWriteNumber: number): number {
  let length = entries.length
  while (length > 0 && (entries[length - 1] as PersistedEntry).writeNumber > lastWriteNumber) length--
  return length
}
