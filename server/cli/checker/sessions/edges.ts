// The constraint graph for session guarantees on one object. Its vertices are versions, each identified by the write
// that created it, or `INITIAL`. Two operations in the same session add an edge between their versions if a chosen
// guarantee applies to them. The guarantees hold if the graph is acyclic and no edge leads to the initial version.

import type { Operation } from '#shared/consistency/history.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { INITIAL, UNASSIGNED, isRead } from '../registers.ts'
import type { RegisterHistory } from '../registers.ts'
import type { ReadsFrom } from '../reads-from.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { shortestPath } from '../digraph.ts'

/** The four guarantees of Terry et al., "Session guarantees for weakly consistent replicated data" (1994). */
export const SESSION_GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const
export type SessionGuarantee = (typeof SESSION_GUARANTEES)[number]

/**
 * A constraint that version `from` precedes version `to`. It follows from `guarantee` and two operations of one
 * session, `first` and then `second`.
 */
export interface VersionEdge {
  from: number
  to: number
  guarantee: SessionGuarantee
  first: number
  second: number
}

/** Returns the guarantee that orders two operations of one session. */
function guaranteeOf(first: Operation, second: Operation): SessionGuarantee {
  if (isRead(first)) return isRead(second) ? 'monotonic-reads' : 'writes-follow-reads'
  return isRead(second) ? 'read-your-writes' : 'monotonic-writes'
}

/**
 * The accesses to one object. `perClient` lists every client's accesses in program order. It includes indeterminate
 * writes, which follow the client's earlier completed accesses but precede nothing.
 */
export interface SessionAccesses {
  registers: RegisterHistory
  perClient: readonly (readonly number[])[]
}

/**
 * Returns every edge that the chosen guarantees imply, once per session and pair of versions. Takes quadratic time. The
 * result is incomplete if the budget runs out.
 */
export function allEdges(
  { registers: { operations }, perClient }: SessionAccesses,
  readsFrom: ReadsFrom,
  chosen: ReadonlySet<SessionGuarantee>,
  meter: StepMeter,
): VersionEdge[] {
  const edges: VersionEdge[] = []
  for (const session of perClient) {
    const added = new Map<number, Set<number>>()
    session.forEach((second, position) => {
      const to = versionOf(operations, readsFrom, second)
      if (to === UNASSIGNED) return
      for (const first of session.slice(0, position)) {
        if (!meter.step()) return
        const from = versionOf(operations, readsFrom, first)
        const guarantee = guaranteeOf(operations[first]!, operations[second]!)
        if (from === UNASSIGNED || !chosen.has(guarantee) || operations[first]!.status !== 'ok') continue
        // Rereading a version adds no constraint. A write cannot precede itself, though: a client that reads a value
        // before writing it produces a self-loop.
        if ((from === to && isRead(operations[second]!)) || added.get(from)?.has(to) === true) continue
        getOrInsert(added, from, () => new Set()).add(to)
        edges.push({ from, to, guarantee, first, second })
      }
    })
  }
  return edges
}

const versionOf = (operations: RegisterHistory['operations'], readsFrom: ReadsFrom, access: number): number =>
  isRead(operations[access]!) ? readsFrom[access]! : access

/**
 * Returns a sparse edge set that has a cycle if and only if `allEdges` has one. Takes linear time, except when a client
 * reads its own writes long after overwriting them.
 *
 * If the chosen guarantees order a session's reads (or writes) among themselves, the latest one represents all earlier
 * ones. Otherwise a gate does: an auxiliary vertex, numbered from `registers.operations.length`, that follows all reads
 * (or writes) of the session so far.
 */
export function sparseEdges(
  { registers: { operations }, perClient }: SessionAccesses,
  readsFrom: ReadsFrom,
  chosen: ReadonlySet<SessionGuarantee>,
  meter: StepMeter,
): VersionEdge[] {
  const edges: VersionEdge[] = []
  let gates = operations.length
  const add = (from: number, to: number, first: number, second: number): void => {
    edges.push({ from, to, guarantee: guaranteeOf(operations[first]!, operations[second]!), first, second })
  }
  for (const session of perClient) {
    let readGate = UNASSIGNED
    let lastRead = UNASSIGNED
    const writes: number[] = []
    const positionOf = new Map<number, number>()
    const gateAfter: number[] = []
    for (const access of session) {
      if (!meter.step()) return edges
      if (isRead(operations[access]!)) {
        const version = readsFrom[access]!
        const lastWrite = writes.at(-1)
        if (version === UNASSIGNED) continue
        if (chosen.has('monotonic-reads') && lastRead !== UNASSIGNED && readsFrom[lastRead] !== version)
          add(readsFrom[lastRead]!, version, lastRead, access)
        if (chosen.has('read-your-writes') && lastWrite !== undefined) {
          // The latest write suffices if writes are already ordered, or if the initial value was read, which precedes
          // all writes.
          if (chosen.has('monotonic-writes') || version === INITIAL) {
            if (lastWrite !== version) add(lastWrite, version, lastWrite, access)
          } else {
            const ownPosition = positionOf.get(version)
            const gate = ownPosition === undefined ? gateAfter.length - 1 : ownPosition - 1
            if (gate >= 0) add(gateAfter[gate]!, version, writes[gate]!, access)
            for (
              let later = ownPosition === undefined ? writes.length : ownPosition + 1;
              later < writes.length && meter.step();
              later++
            )
              add(writes[later]!, version, writes[later]!, access)
          }
        }
        if (chosen.has('writes-follow-reads') && !chosen.has('monotonic-reads')) {
          if (readGate !== UNASSIGNED) add(readGate, gates, lastRead, access)
          readGate = gates++
          add(version, readGate, access, access)
        }
        lastRead = access
      } else {
        const lastWrite = writes.at(-1)
        if (chosen.has('writes-follow-reads') && lastRead !== UNASSIGNED)
          add(readGate === UNASSIGNED ? readsFrom[lastRead]! : readGate, access, lastRead, access)
        if (chosen.has('monotonic-writes') && lastWrite !== undefined) add(lastWrite, access, lastWrite, access)
        if (operations[access]!.status !== 'ok') continue
        positionOf.set(access, writes.length)
        writes.push(access)
        if (!chosen.has('read-your-writes') || chosen.has('monotonic-writes')) continue
        if (gateAfter.length > 0) add(gateAfter.at(-1)!, gates, access, access)
        gateAfter.push(gates)
        add(access, gates++, access, access)
      }
    }
  }
  return edges
}

/**
 * Removes the gates (the auxiliary vertices that `sparseEdges` adds) from a cycle, merging each path through gates into
 * one edge between versions.
 */
export function withoutGates(
  { registers: { operations } }: SessionAccesses,
  cycle: readonly VersionEdge[],
): VersionEdge[] {
  const start = cycle.findIndex(({ from }) => from < operations.length)
  const edges: VersionEdge[] = []
  for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
    const { to, second } = edge
    const last = edges.at(-1)
    if (edge.from < operations.length || last === undefined) edges.push(edge)
    else
      edges[edges.length - 1] = {
        ...last,
        to,
        second,
        guarantee: guaranteeOf(operations[last.first]!, operations[second]!),
      }
  }
  return edges
}

/**
 * Returns the subgraph of versions that lie on a cycle or between two cycles, as outgoing edges by version. It is empty
 * if the graph is acyclic. Takes linear time.
 */
function cyclicSubgraph(edges: readonly VersionEdge[]): Map<number, VersionEdge[]> {
  const out = groupBy(edges, ({ from }) => from)
  const into = groupBy(edges, ({ to }) => to)
  const removed = new Set<number>()
  // Repeatedly remove vertices without predecessors, then those without successors: neither can be on a cycle.
  for (const [next, back, end] of [
    [out, into, 'to'],
    [into, out, 'from'],
  ] as const) {
    const degrees = new Map(
      [...back].map(([version, versionEdges]) => [
        version,
        versionEdges.filter(({ from, to }) => !removed.has(from) && !removed.has(to)).length,
      ]),
    )
    const free = [...new Set([...out.keys(), ...into.keys()])].filter(
      version => !removed.has(version) && (degrees.get(version) ?? 0) === 0,
    )
    for (let version = free.pop(); version !== undefined; version = free.pop()) {
      removed.add(version)
      for (const edge of next.get(version) ?? []) {
        if (removed.has(edge[end])) continue
        const degree = degrees.get(edge[end])! - 1
        degrees.set(edge[end], degree)
        if (degree === 0) free.push(edge[end])
      }
    }
  }
  return groupBy(
    edges.filter(({ from, to }) => !removed.has(from) && !removed.has(to)),
    ({ from }) => from,
  )
}

const findTrivialCycle = (edges: readonly VersionEdge[]): VersionEdge | undefined =>
  edges.find(({ from, to }) => to === INITIAL && from !== INITIAL) ?? edges.find(({ from, to }) => from === to)

/**
 * Returns whether the edges contain a cycle. An edge to the initial version counts as one, because that version
 * precedes all others. Takes linear time.
 */
export const hasCycle = (edges: readonly VersionEdge[]): boolean =>
  findTrivialCycle(edges) !== undefined || cyclicSubgraph(edges).size > 0

/** Returns the shortest cycle, or null if there is none. If the budget runs out, returns the shortest found so far. */
export function shortestCycle(edges: readonly VersionEdge[], meter: StepMeter): VersionEdge[] | null {
  const self = findTrivialCycle(edges)
  if (self !== undefined) return [self]
  const out = cyclicSubgraph(edges)
  const [first] = out.keys()
  if (first === undefined) return null
  // Every remaining version has an outgoing edge, so following edges must eventually close a cycle.
  const path: VersionEdge[] = []
  const positionOf = new Map<number, number>()
  let version = first
  for (; !positionOf.has(version); version = path.at(-1)!.to) {
    positionOf.set(version, path.length)
    path.push(out.get(version)![0]!)
  }
  let best = path.slice(positionOf.get(version))
  for (const start of out.keys()) {
    best = shortestPath(from => out.get(from) ?? [], start, start, best.length - 1, meter) ?? best
    if (best.length === 2 || !meter.step()) break
  }
  return best
}
