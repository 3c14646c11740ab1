// Assigns students to clusters and seats.

import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, SeatedCluster } from './class-record.ts'
import { CLUSTERS_MAX, STUDENTS_MAX } from './limits.ts'
import { CLUSTER_NAMES } from './names.ts'
import { recordSeating } from './seatings.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { NodeId } from '../sim/model/types.ts'

/** Returns whether a student is on the class list, and therefore verified. */
export const isListed = ({ listKey }: RosterEntry): boolean => listKey !== undefined

/**
 * Returns the ids of the connected students to form clusters from, in roster order. If there are more than a class can
 * ever seat, the latest typed names are left out first.
 */
export function studentsToSeat({ students }: ClassRecord, connectedIds: ReadonlySet<string>): string[] {
  const connected = students.filter(({ id }) => connectedIds.has(id))
  const seated = new Set(connected.toSorted((a, b) => Number(isListed(b)) - Number(isListed(a))).slice(0, STUDENTS_MAX))
  return connected.filter(student => seated.has(student)).map(({ id }) => id)
}

export function seatOf(record: ClassRecord, student: string): SeatLocation | null {
  for (const [cluster, { seats }] of record.clusters.entries()) {
    const seat = seats.indexOf(student)
    if (seat >= 0) return { cluster, seat }
  }
  return null
}

/** A cluster index and a seat index within that cluster. */
export interface SeatLocation {
  cluster: number
  seat: number
}
const NOBODY: ReadonlySet<string> = new Set()

/**
 * Picks a seat for a latecomer. Prefers a bot's seat to an `absent` student's, and then the cluster with the fewest
 * students present. Returns null if every seat has a student who is present.
 */
export function findFreeSeat(record: ClassRecord, absent = NOBODY): SeatLocation | null {
  const places = record.clusters.flatMap(({ seats }, cluster) => {
    const humans = seats.filter(occupant => occupant !== null && !absent.has(occupant)).length
    return seats.flatMap((occupant, seat) =>
      occupant === null || absent.has(occupant) ? [{ cluster, seat, humans, occupant }] : [],
    )
  })
  const best = places.toSorted(
    (a, b) => Number(a.occupant !== null) - Number(b.occupant !== null) || a.humans - b.humans || a.cluster - b.cluster,
  )[0]
  return best === undefined ? null : { cluster: best.cluster, seat: best.seat }
}

export function withSeat(record: ClassRecord, location: SeatLocation, student: string | null): ClassRecord {
  return recordSeating({
    ...record,
    clusters: record.clusters.map((entry, cluster) =>
      cluster !== location.cluster
        ? entry
        : { ...entry, seats: entry.seats.map((occupant, seat) => (seat === location.seat ? student : occupant)) },
    ),
  })
}

/**
 * Seats a student who has no seat, or returns null if there is no room. During a briefing, adds a cluster if all are
 * full.
 */
function trySeat(record: ClassRecord, student: string, absent: ReadonlySet<string>): ClassRecord | null {
  const free = findFreeSeat(record, absent)
  if (free !== null) return withSeat(record, free, student)
  if (record.phase !== 'briefing') return null
  const students = record.clusters.flatMap(({ seats }) => seats.filter(occupant => occupant !== null))
  const clusters = formClusters([...students, student], record.setup.clusterSize, record.clusters)
  return clusters === null ? null : { ...record, clusters }
}

/** Returns true if a new student could join. No seat is needed before clusters are formed or during a debrief. */
export const canSeatNewStudent = (record: ClassRecord, absent = NOBODY): boolean =>
  record.clusters.length === 0 || record.phase === 'debrief' || trySeat(record, '', absent) !== null

/**
 * Gives a student a bot's seat or an absent student's. Does nothing if the student has a seat or no clusters exist yet.
 * Fails if the student is not on the roster or, outside a debrief, if the class is full.
 */
export function takeSeat(record: ClassRecord, student: string, absent = NOBODY): ClassChange {
  if (!record.students.some(entry => entry.id === student)) return rejectChange({ code: 'student-not-found' })
  if (record.clusters.length === 0 || seatOf(record, student) !== null) return acceptChange(record)
  const updated = trySeat(record, student, absent)
  if (updated !== null) return acceptChange(updated)
  // No seat is needed during a debrief, because the next briefing forms the clusters again.
  return record.phase === 'debrief' ? acceptChange(record) : rejectChange({ code: 'no-free-seat' })
}

/** Moves a student to another seat, swapping with its occupant. */
export function moveStudent(record: ClassRecord, student: string, to: SeatLocation): ClassChange {
  if (record.clusters.length === 0) return rejectChange({ code: 'clusters-not-formed' })
  const occupant = record.clusters[to.cluster]?.seats[to.seat]
  if (occupant === undefined) return rejectChange({ code: 'seat-not-found' })
  const from = seatOf(record, student)
  if (from === null && occupant !== null) return rejectChange({ code: 'no-seat-to-swap' })
  if (from === null && !record.students.some(entry => entry.id === student))
    return rejectChange({ code: 'student-not-found' })
  if (occupant === student) return acceptChange(record)
  return acceptChange(withSeat(from === null ? record : withSeat(record, from, occupant), to, student))
}

/**
 * Distributes students over clusters of `size`, with bots in the remaining seats. Students keep their seats from
 * `before` if the size is unchanged. The others go to the cluster with the fewest students. Returns null if more than
 * `CLUSTERS_MAX` clusters would be needed.
 */
export function formClusters(
  students: readonly string[],
  size: number,
  before: readonly SeatedCluster[],
): SeatedCluster[] | null {
  const needed = Math.max(1, Math.ceil(students.length / size))
  if (needed > CLUSTERS_MAX) return null
  const retained = before
    .filter(cluster => cluster.seats.length === size)
    .map(({ name, seats }) => ({
      name,
      seats: seats.map(occupant => (occupant !== null && students.includes(occupant) ? occupant : null)),
    }))
    .filter(({ seats }) => seats.some(occupant => occupant !== null))
  const clusters = [...retained]
  const names = CLUSTER_NAMES.filter(name => !retained.some(cluster => cluster.name === name))
  while (clusters.length < needed)
    clusters.push({
      name: names.shift() ?? `Cluster ${clusters.length + 1}`,
      seats: Array.from({ length: size }, () => null),
    })
  const seated = new Set(clusters.flatMap(({ seats }) => seats))
  for (const student of students) {
    if (seated.has(student)) continue
    const humans = (seats: readonly (string | null)[]): number => seats.filter(occupant => occupant !== null).length
    const open = clusters.filter(({ seats }) => seats.includes(null))
    const emptiest = open.reduce(
      (best, cluster) => (humans(cluster.seats) < humans(best.seats) ? cluster : best),
      open[0] as (typeof clusters)[number],
    )
    emptiest.seats[emptiest.seats.indexOf(null)] = student
  }
  return clusters
}

/**
 * Moves a cluster's students to the nodes in `preferred`, which is in order of preference. With n students, the first n
 * of those nodes are filled. A student who is already at one of them stays there.
 */
export function moveToPreferredSeats({ name, seats }: SeatedCluster, preferred: readonly NodeId[]): SeatedCluster {
  const wanted = preferred
    .slice(0, seats.filter(occupant => occupant !== null).length)
    .map(node => NODE_IDS.indexOf(node))
  const moved = [...seats]
  for (const seat of wanted) {
    if (moved[seat] !== null) continue
    const from = moved.findLastIndex((occupant, index) => occupant !== null && !wanted.includes(index))
    moved[seat] = moved[from] ?? null
    moved[from] = null
  }
  return { name, seats: moved }
}
