// Queries on a Raft log. Indexes start at 1. Section numbers refer to the paper that protocol.ts cites.

import type { AppendEntries, Entry, EntryId, Log, Operation } from './state.ts'

/** Returns the term of the entry at `index`: 0 for index 0, and null beyond the end of the log. */
export const termAt = (log: Log, index: number): number | null => (index === 0 ? 0 : (log[index - 1]?.term ?? null))

export const entryIdAt = (log: Log, index: number): EntryId => ({ index, term: termAt(log, index) ?? 0 })
export const lastEntryId = (log: Log): EntryId => entryIdAt(log, log.length)

/**
 * Returns whether the log has this entry. Applied to the `prevLog` of an AppendEntries, it is the consistency check.
 */
export const hasEntry = (log: Log, { index, term }: EntryId): boolean => termAt(log, index) === term

/** Returns whether both entries exist, with the same term and command. */
export const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a !== undefined && a.term === b?.term && a.command?.client === b.command?.client && a.command?.seq === b.command?.seq

/** Returns whether a log that ends with `last` is at least as up to date as `log` (section 5.4.1). */
export function isUpToDate(last: EntryId, log: Log): boolean {
  const { index, term } = lastEntryId(log)
  return last.term > term || (last.term === term && last.index >= index)
}

/** Returns the index of the last entry in the message, or `prevLogIndex` for a heartbeat. */
export const lastNewIndex = ({ prevLog, commands }: AppendEntries): number => prevLog.index + commands.length

/** Returns the first index at which the log and the message have entries of different terms, or null. */
export function findConflict(log: Log, append: AppendEntries): number | null {
  for (let index = append.prevLog.index + 1; index <= Math.min(log.length, lastNewIndex(append)); index++)
    if (termAt(log, index) !== append.entriesTerm) return index
  return null
}

/** Returns how many entries remain if the log is truncated at the first conflict, or else after the message's end. */
export function lengthAfterTruncation(log: Log, append: AppendEntries): number {
  const firstDeletedIndex = findConflict(log, append) ?? lastNewIndex(append) + 1
  return Math.min(log.length, firstDeletedIndex - 1)
}

/**
 * Returns the `prevLogIndex` that the leader should try after a rejection: the end of a log that is too short, or else
 * the index before the whole conflicting term. A term then costs one round trip, not one per entry (section 5.3).
 */
export function rejectionHint(log: Log, { prevLog }: AppendEntries): number {
  if (prevLog.index > log.length || hasEntry(log, prevLog)) return Math.min(prevLog.index, log.length)
  let index = prevLog.index
  while (index > 0 && termAt(log, index) === termAt(log, prevLog.index)) index--
  return index
}

/** Returns the entries after `index`, up to the next change of term. */
export function sameTermEntriesAfter(log: Log, index: number): Log {
  let end = index
  while (end < log.length && log[end]?.term === log[index]?.term) end++
  return log.slice(index, end)
}

/**
 * Returns the log index of an operation, or null. A client issues one operation at a time, so the backward search can
 * stop at any earlier operation of that client.
 */
export function findOperation(log: Log, { client, seq }: Operation): number | null {
  const offset = log.findLastIndex(({ command }) => command?.client === client && command.seq <= seq)
  return log[offset]?.command?.seq === seq ? offset + 1 : null
}
