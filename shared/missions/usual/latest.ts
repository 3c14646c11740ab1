/** Entries that a node remembers of each thing that it did. */
const RECENT_MAX = 8

/** A list of the latest things, with one more. */
export const withLatest = <T>(list: readonly T[], one: T): T[] => [...list, one].slice(-RECENT_MAX)
