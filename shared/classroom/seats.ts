// Assigns students to clusters and seats. A seat stays with its student until the next briefing, even while they are
// disconnected, so that they can return to it and are credited with what they played.

import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, SeatedCluster, Student } from './class-record.ts'
import { formClusters } from './form-clusters.ts'
import { STUDENTS_MAX } from './limits.ts'
import { clearTables, tablesOf } from './tables.ts'
import { findStartPosition } from '../sim/model/start-position.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'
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

/** An index of each seating in use. The server looks up a seat for every message, and never modifies a record. */
const seatIndexes = new WeakMap<ClassRecord['clusters'], ReadonlyMap<string | null, SeatLocation>>()

/** Returns a student's seat, or null if they have none. */
export function seatOf({ clusters }: ClassRecord, student: string): SeatLocation | null {
  const index =
    seatIndexes.get(clusters) ??
    new Map(clusters.flatMap(({ seats }, cluster) => seats.map((id, seat) => [id, { cluster, seat }] as const)))
  seatIndexes.set(clusters, index)
  return index.get(student) ?? null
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

/** Picks a bot's seat in a cluster with somebody from the student's table. Returns null if there is none. */
function findSeatAtTable(record: ClassRecord, student: string): SeatLocation | null {
  const tables = tablesOf(record)
  if (!tables.has(student)) return null
  const cluster = record.clusters.findIndex(
    ({ seats }) => seats.includes(null) && seats.some(id => id !== null && tables.get(id) === tables.get(student)),
  )
  const seat = record.clusters[cluster]?.seats.indexOf(null)
  return seat === undefined ? null : { cluster, seat }
}

/** Returns the connected students who have no seat although clusters have been formed, in roster order. */
export function findWaitingStudents(record: ClassRecord, connectedIds: ReadonlySet<string>): RosterEntry[] {
  if (record.clusters.length === 0) return []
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
 * full, and makes room at the student's table.
 */
function trySeat(record: ClassRecord, student: string): ClassRecord | null {
  const free = findSeatAtTable(record, student) ?? findFreeSeat(record)
  if (record.phase === 'briefing' && (free === null || tablesOf(record).has(student))) return regroup(record, student)
  return free === null ? null : withSeat(record, free, student)
}

/** Forms the clusters again from the seated students and `student`. Returns null if there is no room. */
function regroup(record: ClassRecord, student: string): ClassRecord | null {
  const students = new Set([...record.clusters.flatMap(({ seats }) => seats.filter(id => id !== null)), student])
  const clusters = formClusters([...students], record.setup.clusterSize, record.clusters, tablesOf(record))
  return clusters === null ? null : { ...record, clusters }
}

/**
 * Sets a student's table, or clears it if `table` is undefined, and seats them with their neighbours at once. Fails
 * outside the lobby and the briefing: during a round and its debrief, the seats say who played which node.
 */
export function chooseTable(
  missions: MissionsById,
  record: ClassRecord,
  student: string,
  table: Student['table'],
): ClassChange {
  if (record.phase !== 'lobby' && record.phase !== 'briefing') return rejectChange({ code: 'table-locked' })
  if (!record.students.some(({ id }) => id === student)) return rejectChange({ code: 'student-not-found' })
  const updated =
    table === undefined
      ? clearTables(record, ({ id }) => id === student)
      : { ...record, students: record.students.map(entry => (entry.id === student ? { ...entry, table } : entry)) }
  const regrouped = record.clusters.length === 0 ? null : regroup(updated, student)
  if (regrouped === null) return acceptChange(updated)
  const preferred = findStartPosition(missions[record.setup.missionId], record.setup.position)?.seats ?? []
  // A cluster that is not affected stays as the instructor may have arranged it.
  const earlier = new Set(record.clusters.map(({ seats }) => seats.join()))
  const clusters = regrouped.clusters.map(cluster =>
    earlier.has(cluster.seats.join()) ? cluster : moveToPreferredSeats(cluster, preferred),
  )
  return acceptChange({ ...regrouped, clusters })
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

/**
 * Moves a student to another seat, swapping with its occupant. Whoever changes cluster loses their table number, or the
 * next briefing would move them back.
 */
export function moveStudent(record: ClassRecord, student: string, to: SeatLocation): ClassChange {
  if (record.clusters.length === 0) return rejectChange({ code: 'clusters-not-formed' })
  const occupant = record.clusters[to.cluster]?.seats[to.seat]
  if (occupant === undefined) return rejectChange({ code: 'seat-not-found' })
  const from = seatOf(record, student)
  if (from === null && occupant !== null) return rejectChange({ code: 'no-seat-to-swap' })
  if (from === null && !record.students.some(entry => entry.id === student))
    return rejectChange({ code: 'student-not-found' })
  if (occupant === student) return acceptChange(record)
  const moved = withSeat(from === null ? record : withSeat(record, from, occupant), to, student)
  if (from?.cluster === to.cluster) return acceptChange(moved)
  return acceptChange(clearTables(moved, ({ id }) => id === student || id === occupant))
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
