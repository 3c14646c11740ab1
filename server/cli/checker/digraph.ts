// Algorithms on directed graphs whose vertices are numbers.
import type { StepMeter } from '#shared/consistency/verdict.ts'

/**
 * Sorts the vertices 0 to `count - 1` topologically, by Kahn's algorithm. `blocked` has those on or after a cycle, in
 * ascending order, and `sorted` all others.
 */
export function sortTopologically(
  count: number,
  forEachSuccessor: (vertex: number, visit: (next: number) => void) => void,
): { sorted: number[]; blocked: number[] } {
  const inDegree = new Int32Array(count)
  const vertices = [...inDegree.keys()]
  for (const vertex of vertices) forEachSuccessor(vertex, next => inDegree[next]!++)
  const sorted = vertices.filter(vertex => inDegree[vertex] === 0)
  for (const vertex of sorted) {
    forEachSuccessor(vertex, next => {
      inDegree[next]!--
      if (inDegree[next] === 0) sorted.push(next)
    })
  }
  return { sorted, blocked: vertices.filter(vertex => inDegree[vertex]! > 0) }
}

/**
 * Returns the shortest path of at most `maxLength` edges, by breadth-first search, or null if there is none or the
 * budget runs out. If `from` equals `to`, the path is a cycle.
 */
export function shortestPath<Edge extends { from: number; to: number }>(
  edgesFrom: (vertex: number) => readonly Edge[],
  from: number,
  to: number,
  maxLength: number,
  meter?: StepMeter,
): Edge[] | null {
  const reachedBy = new Map<number, Edge>()
  let frontier = [from]
  for (let length = 1; length <= maxLength && frontier.length > 0; length++) {
    const next: number[] = []
    for (const edge of frontier.flatMap(edgesFrom)) {
      if (reachedBy.has(edge.to) || meter?.step() === false) continue
      if (edge.to === to) {
        const path = [edge]
        while (path[0]!.from !== from) path.unshift(reachedBy.get(path[0]!.from)!)
        return path
      }
      reachedBy.set(edge.to, edge)
      next.push(edge.to)
    }
    frontier = next
  }
  return null
}
