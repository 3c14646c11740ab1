// Distributes students over clusters. Whoever has a seat keeps it. Of the others, neighbours, who entered the same
// table number, are placed first and together. Everybody else fills the remaining seats evenly.

import { groupBy } from '../util/group-by.ts'
import type { SeatedCluster } from './class-record.ts'
import { CLUSTERS_MAX } from './limits.ts'

/** Table numbers by student id. */
type Tables = ReadonlyMap<string, number>

/** A cluster that is being formed. `seats` is still the earlier seating, and `members` are those assigned so far. */
interface Draft extends SeatedCluster {
  members: string[]
}

/**
 * Distributes students over clusters of `size`, with bots in the remaining seats. Returns null if they do not fit into
 * `CLUSTERS_MAX` clusters.
 *
 * - Students keep their seats from `before` if the size is unchanged. No table number moves them.
 * - A student whose table has a cluster already takes a free seat there.
 * - Any other table plays in one cluster, or is split evenly over as few as possible. Small tables may share a cluster.
 *   One that fits nowhere gets a new cluster. Only if the class can have no more are its students seated one by one.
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
  for (const draft of drafts)
    assign(
      draft,
      draft.seats.flatMap(id => (id !== null && unassigned.has(id) ? [id] : [])),
    )
  for (const student of unassigned) {
    const table = tables.get(student)
    if (table === undefined) continue
    const atTable = drafts.find(({ members }) => members.length < size && members.some(id => tables.get(id) === table))
    if (atTable !== undefined) assign(atTable, [student])
  }
  drafts = padClusters(drafts, needed, size)

  // Worst-fit decreasing, so that tables share a cluster only when every cluster has one.
  for (const group of groupNeighbours([...unassigned], size, tables).toSorted((a, b) => b.length - a.length)) {
    const fits = ({ members }: Draft): boolean => members.length + group.length <= size
    if (drafts.length < CLUSTERS_MAX && !drafts.some(fits)) drafts = padClusters(drafts, drafts.length + 1, size)
    const emptiest = drafts.reduce((best, draft) => (draft.members.length < best.members.length ? draft : best))
    if (fits(emptiest)) assign(emptiest, group)
  }

  const remaining = [...unassigned]
  for (let count = 0; count < size; count++)
    for (const { members } of drafts) if (members.length === count) members.push(...remaining.splice(0, 1))
  return drafts.map(seatMembers)
}

/** The names of `CLUSTERS_MAX` clusters, in order of assignment. Screens have room for nine letters. */
export const CLUSTER_NAMES: readonly string[] = `
  Heron Plover Curlew Dunlin Avocet Bittern Godwit Sandpiper Redshank Turnstone
  Lapwing Egret Falcon Kestrel Magpie Osprey Puffin Quail Robin Wren
  Albatross Bunting Condor Dove Eagle Finch Gannet Hawk Jay Kiwi
  Lark Mallard Nightjar Oriole Pelican Raven Sparrow Toucan Vireo Warbler
  Auk Blackbird Canary Dipper Emu Flamingo Goose Hoopoe Jackdaw Kite
  Linnet Macaw Nuthatch Owl Penguin Quetzal Rook Stork Tern Wagtail
  Bluebird Crane Eider Fulmar Grebe Harrier Jacana Kea Lyrebird Merlin
  Ostrich Parrot Rhea Swan Teal Waxwing Buzzard Cormorant Firecrest Gull
  Hornbill Kittiwake Lorikeet Moorhen Petrel Razorbill Starling Tanager Whimbrel Cardinal
  Goldcrest Grouse Myna Pheasant Pipit Siskin Skua Spoonbill Swift Weaver`
  .trim()
  .split(/\s+/)

/** Adds empty clusters with unused names until there are `count`. */
function padClusters(drafts: readonly Draft[], count: number, size: number): Draft[] {
  const used = new Set(drafts.map(({ name }) => name))
  const names = CLUSTER_NAMES.filter(name => !used.has(name)).slice(0, Math.max(0, count - drafts.length))
  return [...drafts, ...names.map(name => ({ name, seats: Array.from({ length: size }, () => null), members: [] }))]
}

/** Returns the groups of two to `size` neighbours who are to play together. */
function groupNeighbours(students: readonly string[], size: number, tables: Tables): string[][] {
  return [...groupBy(students, student => tables.get(student))].flatMap(([table, neighbours]) => {
    if (table === undefined || neighbours.length < 2) return []
    const groups: string[][] = []
    for (let count = Math.ceil(neighbours.length / size); count > 0; count--)
      groups.push(neighbours.splice(0, Math.ceil(neighbours.length / count)))
    return groups
  })
}

/** Leaves the members who sat in the cluster before in their seats, and gives the others the first free ones. */
function seatMembers({ members, seats, ...cluster }: Draft): SeatedCluster {
  const arriving = members.filter(student => !seats.includes(student))
  return { ...cluster, seats: seats.map(occupant => members.find(id => id === occupant) ?? arriving.shift() ?? null) }
}
