// Assigns students to clusters and seats. A seat stays with its student until the next briefing, even while they are
// disconnected, so that they can return to it and are credited with what they played.

import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, SeatedCluster } from './class-record.ts'
import { CLUSTERS_MAX, STUDENTS_MAX } from './limits.ts'
import { CLUSTER_NAMES } from './cluster-names.ts'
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

/** Picks a bot's seat for a latecomer, in the cluster with the fewest students. Returns null if there is none. */
export function findFreeSeat({ clusters }: ClassRecord): SeatLocation | null {
  const freeCounts = clusters.map(({ seats }) => seats.filter(occupant => occupant === null).length)
  const cluster = freeCounts.indexOf(Math.max(...freeCounts))
  const seat = clusters[cluster]?.seats.indexOf(null) ?? -1
  return seat < 0 ? null : { cluster, seat }
}

/** Returns the connected students who have no seat in the current briefing or round, in roster order. */
export function findWaitingStudents(record: ClassRecord, connectedIds: ReadonlySet<string>): RosterEntry[] {
  if (record.phase !== 'briefing' && record.phase !== 'round') return []
  const seated = new Set(record.clusters.flatMap(({ seats }) => seats))
  return record.students.filter(({ id }) => connectedIds.has(id) && !seated.has(id))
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
function trySeat(record: ClassRecord, student: string): ClassRecord | null {
  const free = findFreeSeat(record)
  if (free !== null) return withSeat(record, free, student)
  if (record.phase !== 'briefing') return null
  const students = record.clusters.flatMap(({ seats }) => seats.filter(occupant => occupant !== null))
  const clusters = formClusters([...students, student], record.setup.clusterSize, record.clusters)
  return clusters === null ? null : { ...record, clusters }
}

/** Returns whether a briefing has as many clusters as a class can have, and all of them are full. */
export const isBriefingFull = (record: ClassRecord): boolean =>
  record.phase === 'briefing' && trySeat(record, '') === null

/**
 * Gives a student a bot's seat. Does nothing if the student has a seat, or has to wait for the next briefing. Fails if
 * the student is not on the roster, or if the briefing is full.
 */
export function takeSeat(record: ClassRecord, student: string): ClassChange {
  if (!record.students.some(entry => entry.id === student)) return rejectChange({ code: 'student-not-found' })
  if (record.clusters.length === 0 || seatOf(record, student) !== null) return acceptChange(record)
  const updated = trySeat(record, student)
  if (updated !== null) return acceptChange(updated)
  return record.phase === 'briefing' ? rejectChange({ code: 'no-free-seat' }) : acceptChange(record)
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
