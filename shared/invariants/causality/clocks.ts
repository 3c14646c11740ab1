// The invariants that relate logical timestamps to happened-before.

import type { InvariantCheck, InvariantReporter } from '../../sim/model/invariant.ts'
import type { FactNo, NodeId, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers, defineCoverage } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getEntry, getOrCreate, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'

// Lamport clocks

/**
 * An event with the Lamport timestamp that its node assigned.
 *
 * - `name`: identifies the event within the run. If a name repeats, it refers to the first event.
 * - `after`: the direct predecessors other than the previous event at the same node, such as the creation of the
 *   operation being applied, or a reply that the client has seen. Unknown names are ignored.
 */
export interface LamportEvent {
  name: string
  node: NodeId
  after: readonly string[]
  clock: number
}

interface LamportRecord {
  name: string
  node: NodeId
  clock: number
  fact: FactNo
  atMs: SimMs
}
interface LamportState {
  latest: JsonMap<LamportRecord>
  named: JsonMap<LamportRecord>
}

function checkEdge(first: LamportRecord, second: LamportRecord, checker: InvariantReporter): void {
  if (first.clock < second.clock) return
  checker.reportViolation(`${first.name} before ${second.name}`, [first.fact, second.fact], {
    first: first.name,
    firstNode: first.node,
    firstClock: first.clock,
    firstMs: first.atMs,
    second: second.name,
    secondNode: second.node,
    secondClock: second.clock,
    secondMs: second.atMs,
  })
}

/**
 * Checks Lamport's Clock Condition: if e happened before f, then L(e) < L(f) ("Time, clocks, and the ordering of
 * events", 1978). Comparing direct edges is sufficient: happened-before is their transitive closure and `<` is
 * transitive, so every path between a violating pair contains a violating edge, which is detected no later than the
 * pair would be. O(1) per edge; stores one record per event.
 */
export const clockCondition = (events: Extractor<LamportEvent>): InvariantCheck<LamportState> => ({
  severity: 'severe',
  init: () => ({ latest: {}, named: {} }),
  folds: createEventHandlers(events, (state, { name, node, after, clock }, fact, checker) => {
    const record: LamportRecord = { name, node, clock, fact: fact.n, atMs: fact.atMs }
    const previous = getEntry(state.latest, node)
    if (previous !== undefined) checkEdge(previous, record, checker)
    for (const causeName of after) {
      const cause = getEntry(state.named, causeName)
      if (cause !== undefined) checkEdge(cause, record, checker)
    }
    state.latest[node] = record
    if (!Object.hasOwn(state.named, name)) setEntry(state.named, name, record)
  }),
  // Exercised when an event has a predecessor, at its own node or in `after`.
  coverage: defineCoverage<{ nodes: JsonMap<true>; named: JsonMap<true> }>({
    init: () => ({ nodes: {}, named: {} }),
    folds: createEventHandlers(events, (state, { name, node, after }) => {
      if (Object.hasOwn(state.nodes, node) || after.some(causeName => Object.hasOwn(state.named, causeName)))
        state.exercisedCount++
      state.nodes[node] = true
      setEntry(state.named, name, true)
    }),
  }),
})

// Vector clocks

/** Like `LamportEvent`, but with a vector timestamp: one entry per node, in cluster order. Missing entries are 0. */
export interface VectorEvent {
  name: string
  node: NodeId
  after: readonly string[]
  vector: readonly number[]
}

/**
 * A recorded event. `past` is its true vector timestamp (Fidge, Mattern): the number of events of each node in its
 * causal past, including the event itself.
 */
interface VectorRecord {
  name: string
  fact: FactNo
  atMs: SimMs
  vector: readonly number[]
  past: number[]
}
interface VectorState {
  /** The events of each node, in order. */
  logs: JsonMap<VectorRecord[]>
  /** The position in `logs` of the first event with each name. */
  named: JsonMap<{ node: NodeId; index: number }>
}

/** Returns whether `a` < `b` in vector order: no entry is greater, and at least one is less. */
function vectorLessThan(a: readonly number[], b: readonly number[]): boolean {
  let below = false
  for (let index = 0; index < a.length || index < b.length; index++) {
    const left = a[index] ?? 0
    const right = b[index] ?? 0
    if (left > right) return false
    if (left < right) below = true
  }
  return below
}

const formatVector = (vector: readonly number[]): string => `[${vector.join(', ')}]`

/**
 * Checks that vector clocks characterize causality: V(e) < V(f) if and only if e happened before f (Fidge, "Timestamps
 * in message-passing systems", 1988; Mattern, "Virtual time and global states", 1989). Only the order is checked, not
 * the values, so a node that increments by two is also correct.
 *
 * The checker maintains the true vectors to know each event's causal past. For each new event f, it requires:
 * 1. V(e) < V(f) for each direct predecessor e.
 * 2. Not V(e) < V(f), where e is another node's first event outside f's past.
 * 3. Not V(f) < V(e), where e is the last event of a node that has events outside f's past.
 *
 * These checks find a violating pair, if one exists, no later than its second event. By (1) and transitivity, all
 * events in f's past are less than f, and each node's vectors increase. So if any event outside f's past is less than
 * f, the first such event of its node is too; and if f is less than any event, it is less than that node's last. A
 * violation of (3) reports the earliest concurrent event that f is less than, because the later ones inherit its error.
 *
 * Time per fact depends only on the square of the cluster size and on the event's edges, plus a scan of one node's
 * events for a violation. Stores two vectors per event.
 */
export const vectorExactness = (events: Extractor<VectorEvent>): InvariantCheck<VectorState> => ({
  severity: 'severe',
  init: () => ({ logs: {}, named: {} }),
  folds: createEventHandlers(events, (state, { name, node, after, vector }, fact, checker, cluster) => {
    const nodeIndex = cluster.nodes.indexOf(node)
    if (nodeIndex < 0) return
    const log = getOrCreate(state.logs, node, () => [])
    const record: VectorRecord = { name, fact: fact.n, atMs: fact.atMs, vector, past: cluster.nodes.map(() => 0) }
    const violation = (
      first: VectorRecord,
      firstNode: NodeId,
      happened: 'before' | 'apart',
      below: 'first' | 'second' | 'neither',
    ): void =>
      checker.reportViolation(`${first.name}, ${name}`, [first.fact, record.fact], {
        first: first.name,
        firstNode,
        firstMs: first.atMs,
        firstVector: formatVector(first.vector),
        second: name,
        secondNode: node,
        secondMs: record.atMs,
        secondVector: formatVector(vector),
        happened,
        below,
      })
    const follow = (cause: VectorRecord, causeNode: NodeId): void => {
      cause.past.forEach((count, index) => {
        record.past[index] = Math.max(record.past[index] as number, count)
      })
      if (!vectorLessThan(cause.vector, vector)) violation(cause, causeNode, 'before', 'neither')
    }
    const previous = log[log.length - 1]
    if (previous !== undefined) follow(previous, node)
    for (const item of after) {
      const position = getEntry(state.named, item)
      const cause = position === undefined ? undefined : state.logs[position.node]?.[position.index]
      if (position !== undefined && cause !== undefined) follow(cause, position.node)
    }
    record.past[nodeIndex] = log.length + 1
    cluster.nodes.forEach((other, index) => {
      const otherLog = other === node ? [] : (getEntry(state.logs, other) ?? [])
      const first = otherLog[record.past[index] as number]
      const last = otherLog[otherLog.length - 1]
      if (first === undefined || last === undefined) return
      if (vectorLessThan(first.vector, vector)) violation(first, other, 'apart', 'first')
      if (vectorLessThan(vector, last.vector))
        violation(
          otherLog.find(
            (item, position) => position >= (record.past[index] as number) && vectorLessThan(vector, item.vector),
          ) ?? last,
          other,
          'apart',
          'second',
        )
    })
    if (!Object.hasOwn(state.named, name)) setEntry(state.named, name, { node, index: log.length })
    log.push(record)
  }),
  // Exercised by every event after the first, because there is then a pair to compare.
  coverage: defineCoverage<{ first: boolean }>({
    init: () => ({ first: true }),
    folds: createEventHandlers(events, state => {
      if (!state.first) state.exercisedCount++
      state.first = false
    }),
  }),
})
