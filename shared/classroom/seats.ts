import { no, yes } from './class-record.ts'
import type { Change, ClassRecord, SeatedCluster } from './class-record.ts'
import { CLUSTERS_MAX } from './limits.ts'
import { CLUSTER_NAMES } from './names.ts'
import { noteSeats } from './seatings.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { NodeId } from '../sim/model/types.ts'

/** Who sits where in a class. */

/** Where a student sits. */
export function seatOf(record: ClassRecord, student: string): Place | null {
  for (const [cluster, { seats }] of record.clusters.entries()) {
    const seat = seats.indexOf(student)
    if (seat >= 0) return { cluster, seat }
  }
  return null
}

/** Where somebody sits: the cluster, and the node of it. */
export interface Place {
  cluster: number
  seat: number
}
const NOBODY: ReadonlySet<string> = new Set()

/**
 * The seat that a latecomer takes: a bot's, in the cluster with the fewest humans, else that of a student who is gone
 * (`absent`). Null when every student is there.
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
 * The class with a student in a seat who has none: null where there is no room for one more. Before a round another
 * cluster is formed when all are full.
 */
function seated(record: ClassRecord, student: string, absent: ReadonlySet<string>): ClassRecord | null {
  const free = freeSeat(record, absent)
  if (free !== null) return withSeat(record, free, student)
  if (record.phase !== 'briefing') return null
  const students = record.clusters.flatMap(({ seats }) => seats.filter(who => who !== null))
  const clusters = formClusters([...students, student], record.setUp.clusterSize, record.clusters)
  return clusters === null ? null : { ...record, clusters }
}

/** Whether somebody new would find a seat. Before clusters are formed, and between rounds, none is needed. */
export const hasSeat = (record: ClassRecord, absent = NOBODY): boolean =>
  record.clusters.length === 0 || record.phase === 'debrief' || seated(record, '', absent) !== null

/**
 * Seats a student who has none, in a bot's seat or in that of somebody who is gone. Nothing changes for one who has a
 * seat, or before clusters are formed. Refused for one who is not on the list.
 */
export function takeSeat(record: ClassRecord, student: string, absent = NOBODY): Change {
  if (!record.students.some(one => one.id === student)) return no('That student is not in this class.')
  if (record.clusters.length === 0 || seatOf(record, student) !== null) return yes(record)
  const found = seated(record, student, absent)
  if (found !== null) return yes(found)
  // Between rounds there is nothing to be late for: the next briefing makes room.
  return record.phase === 'debrief'
    ? yes(record)
    : no('This class is full: every seat has its student. Try again after this round.')
}

/** Gives a student another seat; whoever sits there takes theirs. */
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
 * Seats for these students in clusters of `size`, filled up with bots: everybody keeps the seat they had if the size is
 * still the same; newcomers go where the fewest humans are. Null when they do not fit into twelve clusters.
 */
export function formClusters(
  students: readonly string[],
  size: number,
  before: readonly SeatedCluster[],
): SeatedCluster[] | null {
  const needed = Math.max(1, Math.ceil(students.length / size))
  if (needed > CLUSTERS_MAX) return null
  const kept = before
    .filter(one => one.seats.length === size)
    .map(({ name, seats }) => ({
      name,
      seats: seats.map(who => (who !== null && students.includes(who) ? who : null)),
    }))
    .filter(({ seats }) => seats.some(who => who !== null))
  const clusters = [...kept]
  const names = CLUSTER_NAMES.filter(name => !kept.some(one => one.name === name))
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
 * A cluster whose students have as many of the `best` nodes as they can, the first of them first. Whoever sits at one
 * of those stays.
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
