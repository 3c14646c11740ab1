// Assigns students to clusters and seats. A seat stays with its student until the next briefing, even while they are
// disconnected, so that they can return to it and are credited with what they played.

import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, SeatedCluster, Student } from './class-record.ts'
import { formClusters } from './form-clusters.ts'
import { CLUSTERS_MAX, STUDENTS_MAX } from './limits.ts'
import { clearTables, tablesOf } from './tables.ts'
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

/** Picks a bot's seat beside somebody from the student's table. Null if there is none, or they sit beside one. */
function findSeatAtTable(record: ClassRecord, student: string): SeatLocation | null {
  const tables = tablesOf(record)
  if (!tables.has(student)) return null
  const isNeighbour = (id: string | null): boolean => id !== student && tables.get(id ?? '') === tables.get(student)
  if (clusterOf(record, student)?.seats.some(isNeighbour) === true) return null
  const cluster = record.clusters.findIndex(({ seats }) => seats.includes(null) && seats.some(isNeighbour))
  const seat = record.clusters[cluster]?.seats.indexOf(null)
  return seat === undefined ? null : { cluster, seat }
}

const clusterOf = (record: ClassRecord, student: string): SeatedCluster | undefined =>
  record.clusters[seatOf(record, student)?.cluster ?? -1]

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

/** Drops the clusters that have no student, unless all are empty, or a round or its debrief refers to them. */
export function withoutEmptyClusters(record: ClassRecord): ClassRecord {
  if (record.phase !== 'lobby' && record.phase !== 'briefing') return record
  const clusters = record.clusters.filter(({ seats }) => seats.some(id => id !== null))
  return clusters.length === 0 ? record : { ...record, clusters }
}

/**
 * Sets a student's table, or clears it if `table` is undefined. Once clusters exist, that moves nobody else: the
 * student gets a free seat beside a neighbour, or stays. Fails for one whom an instructor has placed, and outside the
 * lobby and the briefing: during a round and its debrief, the seats say who played which node.
 */
export function chooseTable(record: ClassRecord, student: string, table: Student['table']): ClassChange {
  if (record.phase !== 'lobby' && record.phase !== 'briefing') return rejectChange({ code: 'table-locked' })
  if (!record.students.some(({ id }) => id === student)) return rejectChange({ code: 'student-not-found' })
  if (table === undefined) return acceptChange(clearTables(record, ({ id }) => id === student))
  if (clusterOf(record, student)?.placedIds?.includes(student) === true) return rejectChange({ code: 'seat-assigned' })
  const students = record.students.map(entry => (entry.id === student ? { ...entry, table } : entry))
  const updated = { ...record, students }
  const [from, to] = [seatOf(updated, student), findSeatAtTable(updated, student)]
  if (to === null) return acceptChange(updated)
  return acceptChange(
    withoutEmptyClusters(withSeat(from === null ? updated : withSeat(updated, from, null), to, student)),
  )
}

/** Returns whether a briefing has as many clusters as a class can have, and all of them are full. */
export const isBriefingFull = (record: ClassRecord): boolean =>
  record.phase === 'briefing' && record.clusters.length >= CLUSTERS_MAX && findFreeSeat(record) === null

/**
 * Gives a student a bot's seat, at their table if possible. A briefing, or a challenge in the lobby, adds a cluster if
 * all are full. Does nothing if the student has a seat, or has to wait for the next briefing. Fails if the student is
 * not on the roster, or if the class can have no more clusters.
 */
export function takeSeat(record: ClassRecord, student: string): ClassChange {
  if (!record.students.some(entry => entry.id === student)) return rejectChange({ code: 'student-not-found' })
  if (record.clusters.length === 0 || seatOf(record, student) !== null) return acceptChange(record)
  const free = findSeatAtTable(record, student) ?? findFreeSeat(record)
  if (free !== null) return acceptChange(withSeat(record, free, student))
  const isLobbyChallenge = record.phase === 'lobby' && record.shown?.slide.kind === 'challenge'
  if (record.phase !== 'briefing' && !isLobbyChallenge) return acceptChange(record)
  const seated = record.clusters.flatMap(({ seats }) => seats.filter(id => id !== null))
  const size = record.clusters[0]?.seats.length ?? record.setup.clusterSize
  const clusters = formClusters([...seated, student], size, record.clusters)
  return clusters === null ? rejectChange({ code: 'no-free-seat' }) : acceptChange({ ...record, clusters })
}

/**
 * Moves a student to another seat, swapping with its occupant. Neither can undo that with a table number, and whoever
 * changes cluster loses theirs.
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
  const swapped = withSeat(from === null ? record : withSeat(record, from, occupant), to, student)
  const clusters = swapped.clusters.map(cluster => {
    const isPlaced = (id: string): boolean =>
      id === student || id === occupant || cluster.placedIds?.includes(id) === true
    const placedIds = cluster.seats.filter(id => id !== null).filter(isPlaced)
    return placedIds.length === 0 ? cluster : { ...cluster, placedIds }
  })
  const moved = { ...swapped, clusters }
  if (from?.cluster === to.cluster) return acceptChange(moved)
  return acceptChange(clearTables(moved, ({ id }) => id === student || id === occupant))
}

/**
 * Moves a cluster's students to the nodes in `preferred`, which is in order of preference. With n students, the first n
 * of those nodes are filled. A student who is already at one of them stays there.
 */
export function moveToPreferredSeats(
  { seats, ...cluster }: SeatedCluster,
  preferred: readonly NodeId[],
): SeatedCluster {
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
  return { ...cluster, seats: moved }
}
