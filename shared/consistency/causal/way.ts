// Reconstructs the path of ordering edges that demonstrates a bad pattern. The checks only compute vector clocks, so
// the path is recovered afterwards by breadth-first search over program order, reads-from edges and inferred edges.

import { grouped } from '../grouped.ts'
import { forEachNext } from './graph.ts'
import type { Order } from './graph.ts'
import { INITIAL } from '../registers.ts'
import type { BadPattern, Inferred } from './bad-pattern.ts'

/** One edge of a path: program order within a session, reads-from, or inferred. */
export interface Step {
  from: number
  to: number
  why: 'session' | 'reads-from' | Inferred['why']
  inferred: Inferred | null
}

/**
 * Returns the shortest path of at most `maxLength` edges between two accesses, or null. If `from` equals `to`, the path
 * is a cycle.
 */
type FindWay = (from: number, to: number, maxLength?: number) => Step[] | null

/** Returns a path finder over the causal edges and the first `count` inferred edges. */
function waysBy(order: Order, inferred: readonly Inferred[], count: number): FindWay {
  const later = grouped(inferred.slice(0, count), one => one.from)
  return (from, to, maxLength = Infinity) => {
    const by = new Map<number, Step>()
    let level = [from]
    for (let length = 0; length < maxLength && level.length > 0 && !by.has(to); length++) {
      const next: number[] = []
      const reach = (step: Step): void => {
        if (by.has(step.to)) return
        by.set(step.to, step)
        next.push(step.to)
      }
      for (const at of level) {
        forEachNext(order, at, (then, reads) =>
          reach({ from: at, to: then, why: reads ? 'reads-from' : 'session', inferred: null }),
        )
        for (const one of later.get(at) ?? []) reach({ from: at, to: one.to, why: one.why, inferred: one })
      }
      level = next
    }
    const last = by.get(to)
    if (last === undefined) return null
    const way = [last]
    for (let at = last.from; at !== from; at = way[0]!.from) way.unshift(by.get(at)!)
    return shortened(way)
  }
}

/** Merges consecutive program-order edges into one. */
function shortened(way: readonly Step[]): Step[] {
  const steps: Step[] = []
  for (const step of way) {
    const before = steps.at(-1)
    if (before?.why === 'session' && step.why === 'session') steps[steps.length - 1] = { ...before, to: step.to }
    else steps.push(step)
  }
  return steps
}

/**
 * Returns the path that demonstrates a bad pattern. For cyclic patterns it is the cycle. For a stale read it ends at
 * the read, and starts at the write that was read or, if the initial value was read, at the write that was missed.
 */
export function wayOf(bad: BadPattern): Step[] {
  const { order } = bad
  const inferred = 'inferred' in bad ? bad.inferred : []
  const closing = bad.kind === 'cyclic-hb' || bad.kind === 'cyclic-view' ? inferred.at(-1)! : null
  const find = waysBy(order, inferred, closing === null ? inferred.length : inferred.length - 1)
  if (closing !== null)
    return [
      { from: closing.from, to: closing.to, why: closing.why, inferred: closing },
      ...(find(closing.to, closing.from) ?? []),
    ]
  switch (bad.kind) {
    case 'cyclic-co':
      return shortestCircle(find, bad.stuck)
    case 'cyclic-cf':
      return shortestCircle(
        find,
        inferred.map(({ from }) => from),
      )
    case 'write-co-init-read':
    case 'write-hb-init-read':
      return find(bad.newer, bad.read) ?? []
    case 'write-co-read':
      return [...(find(order.readsFrom[bad.read]!, bad.newer) ?? []), ...(find(bad.newer, bad.read) ?? [])]
    case 'cyclic-hb':
    case 'cyclic-view':
      return []
  }
}

/**
 * Returns the shortest cycle through any of `starts`. At least one of them must be on a cycle, or this never returns.
 */
function shortestCircle(find: FindWay, starts: readonly number[]): Step[] {
  const each = new Set(starts)
  // Iterative deepening: from a start that is on no cycle, an unbounded search would visit all its successors.
  for (let maxLength = 4; ; maxLength *= 2) {
    let best: Step[] | null = null
    for (const start of each) {
      const found = find(start, start, maxLength)
      if (found !== null && (best === null || found.length < best.length)) best = found
    }
    if (best !== null) return best
  }
}

/**
 * Returns the path that justifies an inferred edge. For `overwritten` it leads from the earlier write to the reader.
 * For `missed` it leads from the write that was read to the later write, and is empty if the initial value was read.
 */
export function groundsOf(bad: BadPattern, one: Inferred): Step[] {
  const { from, to, reader, why } = one
  const start = why === 'overwritten' ? from : bad.order.readsFrom[reader]!
  if (start === INITIAL) return []
  return (
    waysBy(
      bad.order,
      'inferred' in bad ? bad.inferred : [],
      inferredBefore(bad, one),
    )(start, why === 'overwritten' ? reader : to) ?? []
  )
}

/**
 * Returns how many inferred edges `inferredEdge` may depend on. Conflict edges (`cyclic-cf`) depend only on the causal
 * order.
 */
const inferredBefore = (bad: BadPattern, one: Inferred): number =>
  bad.kind === 'cyclic-cf' || !('inferred' in bad) ? 0 : bad.inferred.indexOf(one)

/**
 * Returns all accesses that a pattern depends on: those on its path and, recursively for each inferred edge, the
 * reader, the write that it read and the justifying path. These accesses alone form a violating history.
 */
export function accessesOf(bad: BadPattern): Set<number> {
  const all = new Set<number>()
  const explained = new Set<Inferred>()
  const take = (steps: readonly Step[]): void => {
    for (const { from, to, inferred } of steps) {
      all.add(from).add(to)
      if (inferred === null || explained.has(inferred)) continue
      explained.add(inferred)
      all.add(inferred.reader)
      if (bad.order.readsFrom[inferred.reader]! >= 0) all.add(bad.order.readsFrom[inferred.reader]!)
      take(groundsOf(bad, inferred))
    }
  }
  take(wayOf(bad))
  return all
}
