import { no, yes } from './class-record.ts'
import type { Change, ClassRecord, SeatedCluster } from './class-record.ts'
import { CLUSTERS_MAX } from './limits.ts'
import { CLUSTER_NAMES } from './names.ts'
import { noteSeats } from './seatings.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { NodeId } from '../sim/model/types.ts'

/** Assigns students to clusters and seats. */

export function seatOf(record: ClassRecord, student: string): Place | null {
  for (const [cluster, { seats }] of record.clusters.entries()) {
    const seat = seats.indexOf(student)
    if (seat >= 0) return { cluster, seat }
  }
  return null
}

/** A cluster index and a seat index within that cluster. */
export interface Place {
  cluster: number
  seat: number
}
const NOBODY: ReadonlySet<string> = new Set()

/**
 * Picks a seat for a latecomer. Prefers a bot's seat to an `absent` student's, and then the cluster with the fewest
 * students present. Returns null if every seat has a student who is present.
 */
export function freeSeat(record: ClassRecord, absent = NOBODY): Place | null {
  const places = record.clusters.flatMap(({ seats }, cluster) => {
    const humans = seats.filter(who => who !== null && !absent.has(who)).length
    return seats.flatMap((who, seat) => (who === null || absent.has(who) ? [{ cluster, seat, humans, who }] : []))
  })
  const best = places.toSorted(
    (a, b) => Number(a.who !== null) - Number(b.who !== null) || a.humans - b.humans || a.cluster - b.cluster,
  )[0]
  return best === undefined ? null : { cluster: best.cluster, seat: best.seat }
}

export function withSeat(record: ClassRecord, at: Place, student: string | null): ClassRecord {
  return noteSeats({
    ...record,
    clusters: record.clusters.map((one, cluster) =>
      cluster !== at.cluster
        ? one
        : { ...one, seats: one.seats.map((who, seat) => (seat === at.seat ? student : who)) },
    ),
  })
}

/**
 * Seats a student who has no seat, or returns null if there is no room. During a briefing, adds a cluster if all are
 * full.
 */
function seated(record: ClassRecord, student: string, absent: ReadonlySet<string>): ClassRecord | null {
  const free = freeSeat(record, absent)
  if (free !== null) return withSeat(record, free, student)
  if (record.phase !== 'briefing') return null
  const students = record.clusters.flatMap(({ seats }) => seats.filter(who => who !== null))
  const clusters = formClusters([...students, student], record.setUp.clusterSize, record.clusters)
  return clusters === null ? null : { ...record, clusters }
}

/** Returns true if a new student could join. No seat is needed before clusters are formed or during a debrief. */
export const hasSeat = (record: ClassRecord, absent = NOBODY): boolean =>
  record.clusters.length === 0 || record.phase === 'debrief' || seated(record, '', absent) !== null

/**
 * Gives a student a bot's seat or an absent student's. Does nothing if the student has a seat or no clusters exist yet.
 * Fails if the student is not on the roster or, outside a debrief, if the class is full.
 */
export function takeSeat(record: ClassRecord, student: string, absent = NOBODY): Change {
  if (!record.students.some(one => one.id === student)) return no('That student is not in this class.')
  if (record.clusters.length === 0 || seatOf(record, student) !== null) return yes(record)
  const found = seated(record, student, absent)
  if (found !== null) return yes(found)
  // No seat is needed during a debrief, because the next briefing forms the clusters again.
  return record.phase === 'debrief'
    ? yes(record)
    : no('This class is full: every seat has its student. Try again after this round.')
}

/** Moves a student to another seat, swapping with its occupant. */
export function moveStudent(record: ClassRecord, student: string, to: Place): Change {
  if (record.clusters.length === 0) return no('Clusters are formed at the briefing. Move students after it.')
  const there = record.clusters[to.cluster]?.seats[to.seat]
  if (there === undefined) return no('There is no such seat.')
  const from = seatOf(record, student)
  if (from === null && there !== null) return no('That student has no seat to give in exchange.')
  if (from === null && !record.students.some(one => one.id === student)) return no('That student is not in this class.')
  if (there === student) return yes(record)
  return yes(withSeat(from === null ? record : withSeat(record, from, there), to, student))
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
    .filter(one => one.seats.length === size)
    .map(({ name, seats }) => ({
      name,
      seats: seats.map(who => (who !== null && students.includes(who) ? who : null)),
    }))
    .filter(({ seats }) => seats.some(who => who !== null))
  const clusters = [...retained]
  const names = CLUSTER_NAMES.filter(name => !retained.some(one => one.name === name))
  while (clusters.length < needed)
    clusters.push({
      name: names.shift() ?? `Cluster ${clusters.length + 1}`,
      seats: Array.from({ length: size }, () => null),
    })
  const seated = new Set(clusters.flatMap(({ seats }) => seats))
  for (const student of students) {
    if (seated.has(student)) continue
    const humans = (seats: readonly (string | null)[]): number => seats.filter(who => who !== null).length
    const open = clusters.filter(({ seats }) => seats.includes(null))
    const emptiest = open.reduce(
      (best, one) => (humans(one.seats) < humans(best.seats) ? one : best),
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
export function atBestSeats({ name, seats }: SeatedCluster, best: readonly NodeId[]): SeatedCluster {
  const wanted = best.slice(0, seats.filter(who => who !== null).length).map(node => NODE_IDS.indexOf(node))
  const moved = [...seats]
  for (const seat of wanted) {
    if (moved[seat] !== null) continue
    const from = moved.findLastIndex((who, at) => who !== null && !wanted.includes(at))
    moved[seat] = moved[from] ?? null
    moved[from] = null
  }
  return { name, seats: moved }
}
