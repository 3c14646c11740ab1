// The events of a replicated log, and a record of the log on each disk.

import type { FactNo, Json, NodeId } from '../../sim/model/types.ts'
import { EMPTY_LOG, truncateTo, appendEntry, newLogTree } from './log-tree.ts'
import type { LogTree } from './log-tree.ts'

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

/** An entry of a replicated log. Its index is its 1-based position in the log. */
export interface LogEntry extends PersistedEntry {
  term: number
  command: Json
}

/**
 * A node's complete persisted log, reported when a write completes and when a node starts with a log. It cannot
 * represent a log whose prefix was replaced by a snapshot.
 */
export type DiskLog = DiskContents<LogEntry>

/**
 * A leader's decision that the entry with this index and term, and all earlier entries, are committed. Followers do not
 * produce this event.
 */
export interface CommitEvent {
  node: NodeId
  index: number
  term: number
}

/** A node's application of the command at `index` to its state machine. */
export interface ApplyEvent {
  node: NodeId
  index: number
  command: Json
}

/** The last reported log of each node. A node has no entry in `disks` until a fact reports its log. */
export interface DiskLogs {
  tree: LogTree
  disks: { [node: NodeId]: { log: number; lastWriteNumber: number; fact: FactNo } }
}

export const createDiskLogs = (): DiskLogs => ({ tree: newLogTree(), disks: {} })

/** Records a node's current persisted log. O(log n) in the length of the log, plus O(1) per new entry. */
export function recordDisk(logs: DiskLogs, { node, entries }: DiskLog, fact: FactNo): void {
  const { log: previousLog, lastWriteNumber } = logs.disks[node] ?? { log: EMPTY_LOG, lastWriteNumber: 0 }
  const unchanged = unchangedPrefixLength(entries, lastWriteNumber)
  let log = truncateTo(logs.tree, previousLog, unchanged)
  for (const { term } of entries.slice(unchanged)) log = appendEntry(logs.tree, log, term)
  logs.disks[node] = { log, lastWriteNumber: entries.at(-1)?.writeNumber ?? 0, fact }
}
