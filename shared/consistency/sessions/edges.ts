// The constraint graph for session guarantees on one object. Its vertices are versions, each identified by the write
// that created it, or `INITIAL`. Two operations in the same session add an edge between their versions if a chosen
// guarantee applies to them. The guarantees hold if the graph is acyclic and no edge leads to the initial version.

import { grouped } from '../grouped.ts'
import { INITIAL, OPEN, isRead } from '../registers.ts'
import type { Registers } from '../registers.ts'
import type { ReadsFrom } from '../reads-from.ts'
import type { Meter } from '../verdict.ts'

/** The four guarantees of Terry et al., "Session guarantees for weakly consistent replicated data" (1994). */
export const GUARANTEES = ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'] as const
export type Guarantee = (typeof GUARANTEES)[number]

/**
 * A constraint that version `from` precedes version `to`. It follows from `guarantee` and two operations of one
 * session, `first` and then `second`.
 */
export interface VersionEdge {
  from: number
  to: number
  guarantee: Guarantee
  first: number
  second: number
}

const guaranteeOf = (first: boolean, second: boolean): Guarantee =>
  first ? (second ? 'monotonic-reads' : 'writes-follow-reads') : second ? 'read-your-writes' : 'monotonic-writes'

/**
 * The accesses to one object. `perClient` lists every client's accesses in program order. It includes indeterminate
 * writes, which follow the client's earlier completed accesses but precede nothing.
 */
export interface Sessions {
  registers: Registers
  each: readonly (readonly number[])[]
}

/**
 * Returns every edge that the chosen guarantees imply, once per session and pair of versions. Takes quadratic time. The
 * result is incomplete if the budget runs out.
 */
export function allEdges(
  { registers: { operations }, each }: Sessions,
  readsFrom: ReadsFrom,
  chosen: ReadonlySet<Guarantee>,
  meter: Meter,
): VersionEdge[] {
  const edges: VersionEdge[] = []
  for (const session of each) {
    const added = new Map<number, Set<number>>()
    session.forEach((second, place) => {
      const to = versionOf(operations, readsFrom, second)
      if (to === OPEN) return
      for (const first of session.slice(0, place)) {
        if (!meter.step()) return
        const from = versionOf(operations, readsFrom, first)
        const guarantee = guaranteeOf(isRead(operations[first]!), isRead(operations[second]!))
        if (from === OPEN || !chosen.has(guarantee) || operations[first]!.status !== 'ok') continue
        // Rereading a version adds no constraint. A write cannot precede itself, though: a client that reads a value
        // before writing it produces a self-loop.
        if ((from === to && isRead(operations[second]!)) || added.get(from)?.has(to) === true) continue
        if (!added.has(from)) added.set(from, new Set())
        added.get(from)!.add(to)
        edges.push({ from, to, guarantee, first, second })
      }
    })
  }
  return edges
}

const versionOf = (operations: Registers['operations'], readsFrom: ReadsFrom, at: number): number =>
  isRead(operations[at]!) ? readsFrom[at]! : at

/**
 * Returns a sparse edge set that has a cycle if and only if `allEdges` has one. Takes linear time, except when a client
 * reads its own writes long after overwriting them.
 *
 * If the chosen guarantees order a session's reads (or writes) among themselves, the latest one represents all earlier
 * ones. Otherwise a gate does: an auxiliary vertex, numbered from `registers.operations.length`, that follows all reads
 * (or writes) of the session so far.
 */
export function fewEdges(
  { registers: { operations }, each }: Sessions,
  readsFrom: ReadsFrom,
  chosen: ReadonlySet<Guarantee>,
  meter: Meter,
): VersionEdge[] {
  const edges: VersionEdge[] = []
  let gates = operations.length
  const add = (from: number, to: number, first: number, second: number): void => {
    edges.push({
      from,
      to,
      guarantee: guaranteeOf(isRead(operations[first]!), isRead(operations[second]!)),
      first,
      second,
    })
  }
  for (const session of each) {
    let readGate = OPEN
    let lastRead = OPEN
    const writes: number[] = []
    const placeOf = new Map<number, number>()
    const gateAfter: number[] = []
    for (const at of session) {
      if (!meter.step()) return edges
      if (isRead(operations[at]!)) {
        const version = readsFrom[at]!
        const lastWrite = writes.at(-1)
        if (version === OPEN) continue
        if (chosen.has('monotonic-reads') && lastRead !== OPEN && readsFrom[lastRead] !== version)
          add(readsFrom[lastRead]!, version, lastRead, at)
        if (chosen.has('read-your-writes') && lastWrite !== undefined) {
          // The latest write suffices if writes are already ordered, or if the initial value was read, which precedes
          // all writes.
          if (chosen.has('monotonic-writes') || version === INITIAL) {
            if (lastWrite !== version) add(lastWrite, version, lastWrite, at)
          } else {
            const own = placeOf.get(version)
            const gate = own === undefined ? gateAfter.length - 1 : own - 1
            if (gate >= 0) add(gateAfter[gate]!, version, writes[gate]!, at)
            for (
              let later = own === undefined ? writes.length : own + 1;
              later < writes.length && meter.step();
              later++
            )
              add(writes[later]!, version, writes[later]!, at)
          }
        }
        if (chosen.has('writes-follow-reads') && !chosen.has('monotonic-reads')) {
          if (readGate !== OPEN) add(readGate, gates, lastRead, at)
          readGate = gates++
          add(version, readGate, at, at)
        }
        lastRead = at
      } else {
        const lastWrite = writes.at(-1)
        if (chosen.has('writes-follow-reads') && lastRead !== OPEN)
          add(readGate === OPEN ? readsFrom[lastRead]! : readGate, at, lastRead, at)
        if (chosen.has('monotonic-writes') && lastWrite !== undefined) add(lastWrite, at, lastWrite, at)
        if (operations[at]!.status !== 'ok') continue
        placeOf.set(at, writes.length)
        writes.push(at)
        if (!chosen.has('read-your-writes') || chosen.has('monotonic-writes')) continue
        if (gateAfter.length > 0) add(gateAfter.at(-1)!, gates, at, at)
        gateAfter.push(gates)
        add(at, gates++, at, at)
      }
    }
  }
  return edges
}

/** Removes the auxiliary gate vertices from a cycle, merging each path through gates into one edge between versions. */
export function withoutGates({ registers: { operations } }: Sessions, circle: readonly VersionEdge[]): VersionEdge[] {
  const start = circle.findIndex(({ from }) => from < operations.length)
  const edges: VersionEdge[] = []
  for (const edge of [...circle.slice(start), ...circle.slice(0, start)]) {
    const { to, second } = edge
    const last = edges.at(-1)
    if (edge.from < operations.length || last === undefined) edges.push(edge)
    else
      edges[edges.length - 1] = {
        ...last,
        to,
        second,
        guarantee: guaranteeOf(isRead(operations[last.first]!), isRead(operations[second]!)),
      }
  }
  return edges
}

/**
 * Returns the subgraph of versions that lie on a cycle or between two cycles, as outgoing edges by version. It is empty
 * if the graph is acyclic. Takes linear time.
 */
function circling(edges: readonly VersionEdge[]): Map<number, VersionEdge[]> {
  const out = grouped(edges, ({ from }) => from)
  const into = grouped(edges, ({ to }) => to)
  const gone = new Set<number>()
  // Repeatedly remove vertices without predecessors, then those without successors: neither can be on a cycle.
  for (const [next, back, end] of [
    [out, into, 'to'],
    [into, out, 'from'],
  ] as const) {
    const left = new Map(
      [...back].map(([version, own]) => [
        version,
        own.filter(({ from, to }) => !gone.has(from) && !gone.has(to)).length,
      ]),
    )
    const free = [...new Set([...out.keys(), ...into.keys()])].filter(
      version => !gone.has(version) && (left.get(version) ?? 0) === 0,
    )
    for (let version = free.pop(); version !== undefined; version = free.pop()) {
      gone.add(version)
      for (const edge of next.get(version) ?? []) {
        if (gone.has(edge[end])) continue
        const still = left.get(edge[end])! - 1
        left.set(edge[end], still)
        if (still === 0) free.push(edge[end])
      }
    }
  }
  return grouped(
    edges.filter(({ from, to }) => !gone.has(from) && !gone.has(to)),
    ({ from }) => from,
  )
}

const alone = (edges: readonly VersionEdge[]): VersionEdge | undefined =>
  edges.find(({ from, to }) => to === INITIAL && from !== INITIAL) ?? edges.find(({ from, to }) => from === to)

/**
 * Returns whether the edges contain a cycle. An edge to the initial version counts as one, because that version
 * precedes all others. Takes linear time.
 */
export const hasCircle = (edges: readonly VersionEdge[]): boolean =>
  alone(edges) !== undefined || circling(edges).size > 0

/** Returns the shortest cycle, or null if there is none. If the budget runs out, returns the shortest found so far. */
export function shortestCircle(edges: readonly VersionEdge[], meter: Meter): VersionEdge[] | null {
  const self = alone(edges)
  if (self !== undefined) return [self]
  const out = circling(edges)
  const [first] = out.keys()
  if (first === undefined) return null
  // Every remaining version has an outgoing edge, so following edges must eventually close a cycle.
  const way: VersionEdge[] = []
  const placeOf = new Map<number, number>()
  let version = first
  for (; !placeOf.has(version); version = way.at(-1)!.to) {
    placeOf.set(version, way.length)
    way.push(out.get(version)![0]!)
  }
  let best = way.slice(placeOf.get(version))
  for (const start of out.keys()) {
    best = circleThrough(start, out, best.length - 1, meter) ?? best
    if (best.length === 2 || !meter.step()) break
  }
  return best
}

/** Returns the shortest cycle through `start` with at most `maxLength` edges, or null. */
function circleThrough(
  start: number,
  out: ReadonlyMap<number, readonly VersionEdge[]>,
  maxLength: number,
  meter: Meter,
): VersionEdge[] | null {
  const by = new Map<number, VersionEdge>()
  let level = [start]
  for (let length = 1; length <= maxLength && level.length > 0; length++) {
    const next: number[] = []
    for (const version of level) {
      for (const edge of out.get(version) ?? []) {
        if (by.has(edge.to) || !meter.step()) continue
        by.set(edge.to, edge)
        if (edge.to === start) {
          const circle = [edge]
          for (let at = edge.from; at !== start; at = by.get(at)!.from) circle.unshift(by.get(at)!)
          return circle
        }
        next.push(edge.to)
      }
    }
    level = next
  }
  return null
}
