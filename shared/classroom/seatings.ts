/**
 * The history of which student had which seat in each round. It is part of the class record, because recordings contain
 * no personal data.
 */

/**
 * The seating of one round, indexed by cluster and seat. Each entry is the id of the last student who had the seat
 * during the round, or null if no student did.
 */
export interface Seating {
  round: number
  clusters: readonly (readonly (string | null)[])[]
  /** For a mission with a single-node role or a head start: its id, and the seat in each cluster that had it. */
  turns?: { missionId: string; seats: readonly number[] }
}

/** Old seatings, packed into a fifth of the space. Each seat is an index into `students`, or -1 for no student. */
export interface PackedSeatings {
  students: readonly string[]
  rounds: readonly { round: number; clusters: readonly (readonly number[])[] }[]
}

/** The fields of the class record that this module uses. */
interface SeatingFields {
  phase: string
  round: number
  clusters: readonly { readonly seats: readonly (string | null)[] }[]
  students: readonly { readonly id: string }[]
  seatings?: readonly Seating[]
  earlierSeatings?: PackedSeatings
}

/**
 * Number of recent rounds whose seatings are stored in full. Older ones are packed, because the whole record is
 * rewritten on every change and must stay small.
 */
export const RECENT_SEATINGS_MAX = 40
/**
 * Maximum number of packed rounds; older ones are dropped. Ten rounds a day for twenty weeks take 160 KB for 40
 * students.
 */
export const PACKED_SEATINGS_MAX = 1_000

/**
 * Records the current seats as the seating of the running round. A vacated seat stays attributed to its previous
 * student until another takes it. Does nothing outside a round. `assignedRoles` is passed when a round starts.
 */
export function recordSeating<R extends SeatingFields>(record: R, assignedRoles?: Seating['turns']): R {
  if (record.phase !== 'round') return record
  const { round, clusters, seatings = [] } = record
  const before = seatingOf(record, round)
  const soloRoles = assignedRoles ?? before?.turns
  const current: Seating = {
    round,
    clusters: clusters.map(({ seats }, cluster) =>
      seats.map((student, seat) => student ?? before?.clusters[cluster]?.[seat] ?? null),
    ),
    ...(soloRoles === undefined ? {} : { turns: soloRoles }),
  }
  const all = [...seatings.filter(seating => seating.round !== round), current]
  const overflow = all.slice(0, -RECENT_SEATINGS_MAX)
  return {
    ...record,
    seatings: all.slice(-RECENT_SEATINGS_MAX),
    ...(overflow.length === 0 ? {} : { earlierSeatings: packSeatings(record, overflow) }),
  }
}

/**
 * Adds `more` to the packed seatings. Students who are no longer on the roster are dropped, which bounds `students`.
 */
function packSeatings(
  { students: roster, earlierSeatings: earlier }: SeatingFields,
  more: readonly Seating[],
): PackedSeatings {
  const students = roster.map(({ id }) => id)
  const indexes = new Map(students.map((id, index) => [id, index]))
  const before = earlier?.rounds.map(seating => unpackSeating(seating, earlier)) ?? []
  return {
    students,
    rounds: [...before, ...more].slice(-PACKED_SEATINGS_MAX).map(({ round, clusters }) => ({
      round,
      clusters: clusters.map(seats => seats.map(student => indexes.get(student ?? '') ?? -1)),
    })),
  }
}

const unpackSeating = (
  { round, clusters }: PackedSeatings['rounds'][number],
  { students }: PackedSeatings,
): Seating => ({
  round,
  clusters: clusters.map(seats => seats.map(index => students[index] ?? null)),
})

/** Returns the seating of a round, or null if it was dropped or never recorded. */
export function seatingOf({ seatings, earlierSeatings: earlier }: SeatingFields, round: number): Seating | null {
  const old = earlier?.rounds.find(seating => seating.round === round)
  if (earlier !== undefined && old !== undefined) return unpackSeating(old, earlier)
  return seatings?.find(seating => seating.round === round) ?? null
}

/** Returns each round and cluster in which a student had a seat, oldest first. */
export function placesOf(
  { seatings = [], earlierSeatings: earlier }: SeatingFields,
  student: string,
): { round: number; cluster: number }[] {
  const all = [...(earlier?.rounds.map(seating => unpackSeating(seating, earlier)) ?? []), ...seatings]
  return all.flatMap(({ round, clusters }) =>
    [...clusters.keys()].filter(cluster => clusters[cluster]?.includes(student)).map(cluster => ({ round, cluster })),
  )
}

/**
 * Picks the seat that gets the mission's single-node role in the next round: that of the student who had it least
 * recently, in any cluster. Every student therefore gets the role before anyone repeats it. A student who is alone with
 * bots gets it every other round.
 */
export function nextSoloRoleSeat(
  { seatings = [] }: Pick<SeatingFields, 'seatings'>,
  mission: string,
  seats: readonly (string | null)[],
): number {
  const holders = seatings.flatMap(({ clusters, turns: soloRoles }) =>
    soloRoles?.missionId === mission ? [soloRoles.seats.map((seat, cluster) => clusters[cluster]?.[seat])] : [],
  )
  const students = seats.filter(student => student !== null)
  const lastHeldIndex = (student: string): number => holders.findLastIndex(round => round.includes(student))
  const [next] = students.toSorted((a, b) => lastHeldIndex(a) - lastHeldIndex(b))
  if (next === undefined) return 0
  return seats.indexOf(students.length === 1 && holders.at(-1)?.includes(next) === true ? null : next)
}

/** Attributes the seats that `from` had in all past rounds to `into`. */
export function reassignSeatings<R extends SeatingFields>(record: R, from: string, into: string): R {
  const { seatings, earlierSeatings: earlier } = record
  const reassign = <T extends string | null>(student: T): T | string => (student === from ? into : student)
  return {
    ...record,
    ...(seatings && {
      seatings: seatings.map(seating => ({ ...seating, clusters: seating.clusters.map(seats => seats.map(reassign)) })),
    }),
    ...(earlier && { earlierSeatings: { ...earlier, students: earlier.students.map(reassign) } }),
  }
}

/** Removes `student` from the seatings of the past rounds in which `other` had a seat too. */
export function unseatFromSharedRounds<R extends SeatingFields>(record: R, student: string, other: string): R {
  const { seatings, earlierSeatings: earlier } = record
  const unseat = <T>(clusters: readonly (readonly T[])[], idOf: (seat: T) => unknown, nobody: T) =>
    clusters.some(seats => seats.some(seat => idOf(seat) === other))
      ? clusters.map(seats => seats.map(seat => (idOf(seat) === student ? nobody : seat)))
      : clusters
  const rounds = earlier?.rounds.map(old => ({ ...old, clusters: unseat(old.clusters, n => earlier.students[n], -1) }))
  return {
    ...record,
    ...(seatings && { seatings: seatings.map(old => ({ ...old, clusters: unseat(old.clusters, id => id, null) })) }),
    ...(earlier && { earlierSeatings: { ...earlier, rounds } }),
  }
}
