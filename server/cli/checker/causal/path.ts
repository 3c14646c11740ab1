// Reconstructs the path of ordering edges that demonstrates a bad pattern. The checks only compute vector clocks, so
// the path is recovered afterwards by breadth-first search over program order, reads-from edges and inferred edges.

import { groupBy } from '#shared/util/group-by.ts'
import { shortestPath } from '../digraph.ts'
import { forEachSuccessor } from './graph.ts'
import type { BadPattern, CausalOrder, InferredEdge } from './graph.ts'
import { INITIAL } from '../registers.ts'

/** One edge of a path: program order within a session, reads-from, or inferred. */
export interface PathEdge {
  from: number
  to: number
  reason: 'session' | 'reads-from' | InferredEdge['reason']
  inferred: InferredEdge | null
}

/**
 * Returns the shortest path of at most `maxLength` edges between two accesses, or null. If `from` equals `to`, the path
 * is a cycle.
 */
type FindPath = (from: number, to: number, maxLength?: number) => PathEdge[] | null

const toPathEdge = (inferred: InferredEdge): PathEdge => ({ ...inferred, inferred })

/** Returns a path finder over the causal edges and the given inferred edges. */
function createPathFinder(order: CausalOrder, inferred: readonly InferredEdge[]): FindPath {
  const inferredByStart = groupBy(inferred.map(toPathEdge), ({ from }) => from)
  const edgesFrom = (from: number): PathEdge[] => {
    const edges: PathEdge[] = []
    forEachSuccessor(order, from, (to, isReadsFrom) =>
      edges.push({ from, to, reason: isReadsFrom ? 'reads-from' : 'session', inferred: null }),
    )
    return [...edges, ...(inferredByStart.get(from) ?? [])]
  }
  return (from, to, maxLength = Infinity) => {
    const path = shortestPath(edgesFrom, from, to, maxLength)
    return path && mergeSessionEdges(path)
  }
}

/** Merges consecutive program-order edges into one. */
function mergeSessionEdges(path: readonly PathEdge[]): PathEdge[] {
  const steps: PathEdge[] = []
  for (const step of path) {
    const previous = steps.at(-1)
    if (previous?.reason === 'session' && step.reason === 'session')
      steps[steps.length - 1] = { ...previous, to: step.to }
    else steps.push(step)
  }
  return steps
}

/**
 * Returns the path that demonstrates a bad pattern. For cyclic patterns it is the cycle. For a stale read it ends at
 * the read, and starts at the write that was read or, if the initial value was read, at the write that was missed.
 */
export function patternPath(pattern: BadPattern): PathEdge[] {
  const { order } = pattern
  const inferred = 'inferred' in pattern ? pattern.inferred : []
  const find = createPathFinder(order, inferred)
  switch (pattern.kind) {
    case 'cyclic-co':
      return shortestCycle(find, pattern.blocked)
    case 'cyclic-cf':
      return shortestCycle(
        find,
        inferred.map(({ from }) => from),
      )
    case 'write-co-init-read':
    case 'write-hb-init-read':
      return find(pattern.newer, pattern.read) ?? []
    case 'write-co-read':
      return [
        ...(find(order.readsFrom[pattern.read]!, pattern.newer) ?? []),
        ...(find(pattern.newer, pattern.read) ?? []),
      ]
    case 'cyclic-hb':
    case 'cyclic-view': {
      const closing = inferred.at(-1)!
      return [toPathEdge(closing), ...(createPathFinder(order, inferred.slice(0, -1))(closing.to, closing.from) ?? [])]
    }
  }
}

/**
 * Returns the shortest cycle through any of `starts`. At least one of them must be on a cycle, or this never returns.
 */
function shortestCycle(find: FindPath, starts: readonly number[]): PathEdge[] {
  const uniqueStarts = new Set(starts)
  // Iterative deepening: from a start that is on no cycle, an unbounded search would visit all its successors.
  for (let maxLength = 4; ; maxLength *= 2) {
    let best: PathEdge[] | null = null
    for (const start of uniqueStarts) {
      const cycle = find(start, start, maxLength)
      if (cycle !== null && (best === null || cycle.length < best.length)) best = cycle
    }
    if (best !== null) return best
  }
}

/**
 * Returns the path that justifies an inferred edge. For `overwritten` it leads from the earlier write to the reader.
 * For `missed` it leads from the write that was read to the later write, and is empty if the initial value was read.
 */
export function justifyingPath(pattern: BadPattern, inferredEdge: InferredEdge): PathEdge[] {
  const { from, to, reader, reason } = inferredEdge
  const start = reason === 'overwritten' ? from : pattern.order.readsFrom[reader]!
  if (start === INITIAL) return []
  const find = createPathFinder(pattern.order, priorInferences(pattern, inferredEdge))
  return find(start, reason === 'overwritten' ? reader : to) ?? []
}

/**
 * Returns the inferred edges that `inferredEdge` may depend on. Conflict edges (`cyclic-cf`) depend only on the causal
 * order.
 */
function priorInferences(pattern: BadPattern, inferredEdge: InferredEdge): InferredEdge[] {
  if (pattern.kind === 'cyclic-cf' || !('inferred' in pattern)) return []
  return pattern.inferred.slice(0, pattern.inferred.indexOf(inferredEdge))
}

/**
 * Returns all accesses that a pattern depends on: those on its path and, recursively for each inferred edge, the
 * reader, the write that it read and the justifying path. These accesses alone form a violating history.
 */
export function accessesOf(pattern: BadPattern): Set<number> {
  const all = new Set<number>()
  const explained = new Set<InferredEdge>()
  const addPath = (steps: readonly PathEdge[]): void => {
    for (const { from, to, inferred } of steps) {
      all.add(from).add(to)
      if (inferred === null || explained.has(inferred)) continue
      explained.add(inferred)
      all.add(inferred.reader)
      if (pattern.order.readsFrom[inferred.reader]! >= 0) all.add(pattern.order.readsFrom[inferred.reader]!)
      addPath(justifyingPath(pattern, inferred))
    }
  }
  addPath(patternPath(pattern))
  return all
}
