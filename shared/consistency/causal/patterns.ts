import type { BadPattern, Inferred } from './bad-pattern.ts'
import { INITIAL, OPEN } from '../registers.ts'
import type { ReadsFrom } from '../reads-from.ts'
import type { Meter } from '../verdict.ts'
import { causalOrder, comesBefore, forEachNext, stepsFor, writesKnown } from './graph.ts'
import type { Layout, Order } from './graph.ts'
import { clientViews, oneView } from './views.ts'

/**
 * The consistency level to check. `weak`: weak causal consistency (CC). `memory`: causal memory (CM). `convergence`:
 * causal convergence (CCv). `one`: a necessary condition for sequential consistency, which implies the other three.
 */
export type Level = 'weak' | 'memory' | 'convergence' | 'one'

function stale(order: Order): BadPattern | null {
  for (const read of order.layout.reads) {
    const write = order.readsFrom[read]!
    if (write === OPEN) continue
    for (const newer of writesKnown(order, read)) {
      if (write === INITIAL) return { kind: 'write-co-init-read', order, newer, read }
      if (newer !== write && comesBefore(order, write, newer)) return { kind: 'write-co-read', order, newer, read }
    }
  }
  return null
}

/**
 * Checks causal convergence. A write that causally precedes a read of another write to the same object must precede
 * that write in the order on which all replicas converge. These conflict edges and the causal order must not form a
 * cycle.
 */
function unsettled(order: Order): BadPattern | null {
  const { layout, readsFrom } = order
  const inferred: Inferred[] = []
  const later = new Map<number, number[]>()
  for (const reader of layout.reads) {
    const to = readsFrom[reader]!
    if (to === OPEN || to === INITIAL) continue
    for (const from of writesKnown(order, reader)) {
      if (from === to || comesBefore(order, from, to)) continue
      inferred.push({ from, to, reader, why: 'overwritten' })
      const others = later.get(from)
      if (others === undefined) later.set(from, [to])
      else others.push(to)
    }
  }
  const waits = new Int32Array(layout.laneOf.length)
  const each = (at: number, visit: (next: number) => void): void => {
    forEachNext(order, at, visit)
    for (const next of later.get(at) ?? []) visit(next)
  }
  for (let at = 0; at < waits.length; at++)
    each(at, next => {
      waits[next]!++
    })
  const ready = [...waits.keys()].filter(at => waits[at] === 0)
  for (let at = ready.pop(); at !== undefined; at = ready.pop()) {
    each(at, next => {
      waits[next]!--
      if (waits[next] === 0) ready.push(next)
    })
  }
  const circling = inferred.filter(({ from, to }) => waits[from]! > 0 && waits[to]! > 0)
  return circling.length === 0 ? null : { kind: 'cyclic-cf', order, inferred: circling }
}

/**
 * Returns the first bad pattern for `level` under the given reads-from relation, or null. `UNASSIGNED` reads are
 * ignored. The patterns characterise the causal levels exactly (Bouajjani, Enea, Guerraoui and Hamza, "On verifying
 * causal consistency", POPL 2017); `INITIAL` represents the paper's initial writes. Also returns null if the budget
 * runs out, so the caller must check the meter.
 *
 * Takes O(accesses × lanes) for `weak` and `convergence`, and that much per client for `memory`. Long chains of
 * inferences make `memory` and `one` slower.
 */
export function badPattern(layout: Layout, readsFrom: ReadsFrom, level: Level, meter: Meter): BadPattern | null {
  if (!meter.take(layout.laneOf.length * stepsFor(layout))) return null
  const { order, stuck } = causalOrder(layout, readsFrom)
  if (stuck.length > 0) return { kind: 'cyclic-co', order, stuck }
  const old = stale(order)
  if (old !== null || level === 'weak') return old
  switch (level) {
    case 'memory':
      return clientViews(order, meter)
    case 'convergence':
      return unsettled(order)
    case 'one':
      return oneView(order, meter)
  }
}
