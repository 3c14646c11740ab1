import type { Append, Entry, Operation, Spot } from './types.ts'

/** What can be said of logs alone. Sections are those of the Raft paper (Ongaro and Ousterhout, 2014). */

type Log = readonly Entry[]

/** The term of an entry; 0 before the first, null after the last. */
export const termAt = (log: Log, index: number): number | null => (index === 0 ? 0 : (log[index - 1]?.term ?? null))

export const lastOf = (log: Log): Spot => ({ index: log.length, term: log.at(-1)?.term ?? 0 })

/** Whether a log that ends in `last` is at least as up to date as one that ends in `own` (section 5.4.1). */
export const isUpToDate = (last: Spot, own: Spot): boolean =>
  last.term > own.term || (last.term === own.term && last.index >= own.index)

/** The index of a letter's last entry. */
export const endOf = ({ prev, commands }: Append): number => prev.index + commands.length

/** The consistency check: whether a log has the entry that a letter's entries follow (section 5.3). */
export const fits = (log: Log, { prev }: Append): boolean => termAt(log, prev.index) === prev.term

/** The first index at which a log has an entry of another term than the letter; null for none. */
export function conflictIn(log: Log, append: Append): number | null {
  for (let index = append.prev.index + 1; index <= Math.min(log.length, endOf(append)); index++)
    if (termAt(log, index) !== append.of) return index
  return null
}

/** How many entries a log keeps when it is made to end as a letter does. */
export const keptBy = (log: Log, append: Append): number =>
  Math.min(log.length, (conflictIn(log, append) ?? endOf(append) + 1) - 1)

/**
 * After which entry a leader should try again when its letter did not fit: the end of a log that is too short, or else
 * before the whole term that differs, so that a term costs one letter and not one for each entry (section 5.3).
 */
export function backFrom(log: Log, append: Append): number {
  const { index } = append.prev
  if (index > log.length || fits(log, append)) return Math.min(index, log.length)
  let back = index
  while (back > 0 && termAt(log, back) === termAt(log, index)) back--
  return back
}

/** The entries that follow an index, as far as they are of one term. */
export function runAfter(log: Log, index: number): Log {
  let end = index
  while (end < log.length && log[end]?.term === log[index]?.term) end++
  return log.slice(index, end)
}

/**
 * The index of an operation's entry; null for none. A customer asks for one thing at a time, so the search ends at its
 * latest entry.
 */
export function indexOf(log: Log, { customer: client, number }: Operation): number | null {
  const place = log.findLastIndex(({ command }) => command?.customer === client && command.number <= number)
  return log[place]?.command?.number === number ? place + 1 : null
}
