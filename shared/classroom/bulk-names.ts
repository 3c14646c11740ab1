// Finds the typed names that a script may have added, so that an instructor can remove them together. These are only
// suggestions: a large class also joins quickly, and a student may join in the middle of a flood.

import { groupBy } from '../util/group-by.ts'
import type { ClassRecord, RosterEntry } from './class-record.ts'
import { hasPersonalLink } from './tokens.ts'

interface Burst {
  readonly names: number
  readonly withinMs: number
}

/** Names came in bulk if this many arrived in this time. */
const BULK: Burst = { names: 30, withinMs: 30_000 }
/** One student may store unusually much. This many who do, and who joined in this time, are a flood. */
const FLOOD: Burst = { names: 5, withinMs: 3_600_000 }
/** Stored work for each week since joining. Four worksheets that are each handed in twice take about `ordinary`. */
const WEEKLY_BYTES = { ordinary: 30_000, excessive: 100_000 }
/** If this many names have stored exactly the same number of bytes, a script wrote their work. */
const EQUAL_SIZES_MIN = 10
const WEEK_MS = 7 * 24 * 3_600_000
/** A pause in the arrivals ends a group if it is longer than this, and than this many neighbours took together. */
const PAUSE = { msMin: 2_000, neighbours: 10 }

/** Returns the names that somebody has typed, and that no instructor has confirmed, merged, graded or given a link. */
const unconfirmedOf = (roster: readonly RosterEntry[], gradedIds: ReadonlySet<string>): RosterEntry[] =>
  roster
    .filter(({ joinedBy }) => joinedBy === 'game' || joinedBy === 'work')
    .filter(entry => !hasPersonalLink(entry) && !entry.browserCount && !entry.confirmedAs && !gradedIds.has(entry.id))

/** Returns the time between two arrivals, or Infinity if either is unknown. */
const msBetween = (first: RosterEntry | undefined, last: RosterEntry | undefined): number =>
  (last?.joinedAtMs ?? Infinity) - (first?.joinedAtMs ?? -Infinity)

function findBursts(entries: readonly RosterEntry[], { names, withinMs }: Burst): Set<RosterEntry> {
  const found = new Set<RosterEntry>()
  let burstEnd = 0
  for (const [index, entry] of entries.entries()) {
    if (msBetween(entry, entries[index + names - 1]) <= withinMs) burstEnd = index + names
    if (index < burstEnd) found.add(entry)
  }
  return found
}

/**
 * Returns the unconfirmed names that came in bulk, in joining order. Those that arrived together form a group, which
 * separates a class that joined quickly from a script that came before or after it.
 */
export function findBulkNames(roster: readonly RosterEntry[], gradedIds: ReadonlySet<string>): RosterEntry[][] {
  const bulk = [...findBursts(unconfirmedOf(roster, gradedIds), BULK)]
  const groups: RosterEntry[][] = []
  for (const [index, entry] of bulk.entries()) {
    const earlierMs = msBetween(bulk[index - 1 - PAUSE.neighbours], bulk[index - 1])
    const laterMs = msBetween(entry, bulk[index + PAUSE.neighbours])
    if (msBetween(bulk[index - 1], entry) > Math.max(PAUSE.msMin, Math.min(earlierMs, laterMs))) groups.push([])
    groups.at(-1)?.push(entry)
  }
  return groups
}

/** What a class knows of its names besides their entries. */
export interface FloodEvidence extends Pick<ClassRecord, 'seatings'> {
  /** The size of each student's work, by id. */
  readonly storedBytes: ReadonlyMap<string, number>
  readonly gradedIds: ReadonlySet<string>
  /** The students who have handed in anything. */
  readonly submitterIds: ReadonlySet<string>
  /** Unix ms. */
  readonly nowMs: number
}

/**
 * Returns the ids of the names that have flooded a class with work. A flood's later names find little or no room, so
 * those that follow it closely belong to it too, unless they have played, handed in, or drafted as students do.
 */
export function findFloodIds(roster: readonly RosterEntry[], evidence: FloodEvidence): string[] {
  const { storedBytes, gradedIds, submitterIds, nowMs, seatings = [] } = evidence
  const weeklyBytesOf = ({ id, joinedAtMs = 0 }: RosterEntry): number =>
    (storedBytes.get(id) ?? 0) / Math.max(1, Math.ceil((nowMs - joinedAtMs) / WEEK_MS))
  const unconfirmed = unconfirmedOf(roster, gradedIds)
  const excessive = findBursts(
    unconfirmed.filter(entry => weeklyBytesOf(entry) > WEEKLY_BYTES.excessive),
    FLOOD,
  )
  if (excessive.size === 0) return []
  const playerIds = new Set(seatings.flatMap(({ clusters }) => clusters.flat()))
  const bySize = groupBy(unconfirmed, ({ id }) => storedBytes.get(id) ?? 0)
  function looksReal(entry: RosterEntry): boolean {
    const bytes = storedBytes.get(entry.id) ?? 0
    const isIndividual = bytes > 0 && (bySize.get(bytes)?.length ?? 0) < EQUAL_SIZES_MIN
    return (
      playerIds.has(entry.id) ||
      submitterIds.has(entry.id) ||
      (isIndividual && weeklyBytesOf(entry) <= WEEKLY_BYTES.ordinary)
    )
  }
  const flood: RosterEntry[] = []
  for (const entry of unconfirmed)
    if (excessive.has(entry) || (msBetween(flood.at(-1), entry) <= BULK.withinMs && !looksReal(entry)))
      flood.push(entry)
  return flood.map(({ id }) => id)
}
