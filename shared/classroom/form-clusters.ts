// Distributes students over clusters. Neighbours, who entered the same table number, are placed first and together.
// Everybody else fills the remaining seats evenly. Students keep their seats unless a table needs them to move.

import { groupBy } from '../util/group-by.ts'
import type { SeatedCluster } from './class-record.ts'
import { CLUSTER_NAMES } from './cluster-names.ts'
import { CLUSTERS_MAX } from './limits.ts'

/** Table numbers by student id. */
type Tables = ReadonlyMap<string, number>

/** A cluster that is being formed. `seats` is still the earlier seating, and `members` are those assigned so far. */
interface Draft extends SeatedCluster {
  members: string[]
}

/** The cluster in which each student sat before. */
type Origins = ReadonlyMap<string | null, Draft>

/**
 * Distributes students over clusters of `size`, with bots in the remaining seats. Returns null if they do not fit into
 * `CLUSTERS_MAX` clusters.
 *
 * - A table plays in one cluster, or is split evenly over as few as possible. Small tables may share a cluster. One
 *   that fits nowhere gets a new cluster. Only if the class can have no more are its students seated one by one.
 * - Students keep their seats from `before` if the size is unchanged, except to join a table or to make room for one.
 * - The others go to the cluster with the fewest students.
 */
export function formClusters(
  students: readonly string[],
  size: number,
  before: readonly SeatedCluster[],
  tables: Tables = new Map(),
): SeatedCluster[] | null {
  const needed = Math.max(1, Math.ceil(students.length / size))
  if (needed > CLUSTERS_MAX) return null
  const unassigned = new Set(students)
  const assign = (draft: Draft, group: readonly string[]): void => {
    draft.members.push(...group)
    for (const student of group) unassigned.delete(student)
  }
  let drafts = before
    .filter(({ seats }) => seats.length === size && seats.some(student => student !== null && unassigned.has(student)))
    .map((cluster): Draft => ({ ...cluster, members: [] }))
  const origins: Origins = new Map(drafts.flatMap(draft => draft.seats.map(student => [student, draft])))
  drafts = padClusters(drafts, needed, size)

  const scattered: string[][] = []
  for (const group of groupNeighbours(students, size, tables, origins)) {
    const [origin, ...others] = new Set(group.map(student => origins.get(student)))
    if (origin !== undefined && others.length === 0) assign(origin, group)
    else scattered.push(group)
  }
  // Worst-fit decreasing, so that tables share a cluster only when every cluster has one.
  for (const group of scattered.toSorted((a, b) => b.length - a.length)) {
    const fits = ({ members }: Draft): boolean => members.length + group.length <= size
    if (drafts.length < CLUSTERS_MAX && !drafts.some(fits)) drafts = padClusters(drafts, drafts.length + 1, size)
    // On a tie the first candidate wins, which is where most of the group sits already.
    const candidates = [...group.flatMap(student => origins.get(student) ?? []), ...drafts]
    const emptiest = candidates.reduce((best, draft) => (draft.members.length < best.members.length ? draft : best))
    if (fits(emptiest)) assign(emptiest, group)
  }

  for (const student of unassigned) {
    const origin = origins.get(student)
    if (origin !== undefined && origin.members.length < size) assign(origin, [student])
  }
  const occupied = drafts.filter(({ members }) => members.length > 0)
  drafts = padClusters(occupied, needed, size)
  const remaining = [...unassigned]
  for (let count = 0; count < size; count++)
    for (const { members } of drafts) if (members.length === count) members.push(...remaining.splice(0, 1))
  return drafts.map(seatMembers)
}

/** Adds empty clusters with unused names until there are `count`. */
function padClusters(drafts: readonly Draft[], count: number, size: number): Draft[] {
  const used = new Set(drafts.map(({ name }) => name))
  const names = CLUSTER_NAMES.filter(name => !used.has(name)).slice(0, Math.max(0, count - drafts.length))
  return [...drafts, ...names.map(name => ({ name, seats: Array.from({ length: size }, () => null), members: [] }))]
}

/** Returns the groups of two to `size` neighbours who are to play together. */
function groupNeighbours(students: readonly string[], size: number, tables: Tables, origins: Origins): string[][] {
  return [...groupBy(students, student => tables.get(student))].flatMap(([table, neighbours]) => {
    if (table === undefined || neighbours.length < 2) return []
    // In this order, a table that is already split evenly is split in the same way again.
    const byOrigin = [...groupBy(neighbours, student => origins.get(student)).values()]
    const remaining = byOrigin.toSorted((a, b) => b.length - a.length).flat()
    const groups: string[][] = []
    for (let count = Math.ceil(neighbours.length / size); count > 0; count--)
      groups.push(remaining.splice(0, Math.ceil(remaining.length / count)))
    return groups
  })
}

/** Leaves the members who sat in the cluster before in their seats, and gives the others the first free ones. */
function seatMembers({ name, seats, members }: Draft): SeatedCluster {
  const arriving = members.filter(student => !seats.includes(student))
  return { name, seats: seats.map(occupant => members.find(id => id === occupant) ?? arriving.shift() ?? null) }
}
