// The causal order of a register history, represented by vector clocks (Mattern, 1989; Fidge, 1988). An access is a
// read or a write, identified by its index in `RegisterHistory.operations`. The clocks have one component per lane. A
// lane is either the completed accesses of one client in program order, or a single indeterminate (`info`) write.

import { INITIAL, OPEN, isRead } from '../registers.ts'
import type { Registers } from '../registers.ts'
import type { ReadsFrom } from '../reads-from.ts'

/** Indexes of a history that do not depend on the reads-from relation. */
export interface Layout {
  registers: Registers
  laneOf: Int32Array
  /** The position of each access in its lane, from 0. */
  placeOf: Int32Array
  /** For each object, the lanes that write it, with the positions of those writes in ascending order. */
  writesTo: readonly (readonly { lane: number; places: readonly number[] }[])[]
  /** For an access, the lanes of the indeterminate writes that directly follow it in program order. */
  branches: ReadonlyMap<number, readonly number[]>
  reads: readonly number[]
}

export function layoutOf(registers: Registers): Layout {
  const { operations, keys, lanes, after } = registers
  const laneOf = new Int32Array(operations.length)
  const placeOf = new Int32Array(operations.length)
  const writesTo: { lane: number; places: number[] }[][] = []
  const branches = new Map<number, number[]>()
  for (const [lane, accesses] of lanes.entries()) {
    const from = after[lane]!
    const others = branches.get(from)
    if (others !== undefined) others.push(lane)
    else if (from >= 0) branches.set(from, [lane])
    for (const [place, at] of accesses.entries()) {
      laneOf[at] = lane
      placeOf[at] = place
      if (isRead(operations[at]!)) continue
      const writes = (writesTo[keys[at]!] ??= [])
      if (writes.at(-1)?.lane === lane) writes.at(-1)!.places.push(place)
      else writes.push({ lane, places: [place] })
    }
  }
  return {
    registers,
    laneOf,
    placeOf,
    writesTo,
    branches,
    reads: [...operations.keys()].filter(at => isRead(operations[at]!)),
  }
}

/** Returns the budget cost, in steps, of processing one vector clock. */
export const stepsFor = ({ registers: { lanes } }: Layout): number => 1 + (lanes.length >> 2)

/** Returns the last of the ascending `positions` that is less than `end`, or -1. */
function lastBefore(places: readonly number[], end: number): number {
  let low = 0
  let high = places.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (places[middle]! < end) low = middle + 1
    else high = middle
  }
  return low === 0 ? -1 : places[low - 1]!
}

/**
 * A partial order of accesses: program order, reads-from edges and any inferred edges. The vector clock of an access
 * counts its predecessors in each lane, so an ordering query is a single comparison.
 */
export interface Order {
  layout: Layout
  readsFrom: ReadsFrom
  /** The vector clocks, as a flat matrix with one row per access and one column per lane. */
  past: Int32Array
  /** The reads of each write. */
  readers: ReadonlyMap<number, readonly number[]>
}

/**
 * Calls `visit` with each direct successor of `access`: the next access in its lane, the indeterminate writes that
 * branch off after it, and its readers. `isReadsFrom` is true for a reads-from edge.
 */
export function forEachNext(
  { layout, readers }: Pick<Order, 'layout' | 'readers'>,
  at: number,
  visit: (next: number, reads: boolean) => void,
): void {
  const { lanes } = layout.registers
  const next = lanes[layout.laneOf[at]!]![layout.placeOf[at]! + 1]
  if (next !== undefined) visit(next, false)
  for (const lane of layout.branches.get(at) ?? []) visit(lanes[lane]![0]!, false)
  for (const reader of readers.get(at) ?? []) visit(reader, true)
}

/** Merges `from` and its vector clock into the clock of `to`. Returns true if that clock changed. */
export function join({ layout, past }: Pick<Order, 'layout' | 'past'>, from: number, to: number): boolean {
  const width = layout.registers.lanes.length
  let news = false
  for (let lane = 0, a = from * width, b = to * width; lane < width; lane++, a++, b++) {
    if (past[a]! > past[b]!) {
      past[b] = past[a]!
      news = true
    }
  }
  const own = to * width + layout.laneOf[from]!
  if (layout.placeOf[from]! >= past[own]!) {
    past[own] = layout.placeOf[from]! + 1
    news = true
  }
  return news
}

export const comesBefore = ({ layout, past }: Pick<Order, 'layout' | 'past'>, a: number, b: number): boolean =>
  past[b * layout.registers.lanes.length + layout.laneOf[a]!]! > layout.placeOf[a]!

/**
 * Returns, for each lane, the last write to the object of `read` that precedes `read`. Earlier writes in the lane
 * precede that one by transitivity. `read` may be any access.
 */
export function writesKnown({ layout, past }: Pick<Order, 'layout' | 'past'>, read: number): number[] {
  const { lanes, keys } = layout.registers
  return (layout.writesTo[keys[read]!] ?? []).flatMap(({ lane, places }) => {
    const place = lastBefore(places, past[read * lanes.length + lane]!)
    return place < 0 ? [] : [lanes[lane]![place]!]
  })
}

/**
 * Computes the causal order, the transitive closure of program order and reads-from, by a topological sort. `blocked`
 * lists the accesses on or after a cycle; if there are any, the clocks are invalid. O(accesses × lanes).
 */
export function causalOrder(layout: Layout, readsFrom: ReadsFrom): { order: Order; stuck: number[] } {
  const { operations, lanes } = layout.registers
  const readers = new Map<number, number[]>()
  const waits = new Int32Array(operations.length)
  for (const read of layout.reads) {
    const write = readsFrom[read]!
    if (write === INITIAL || write === OPEN) continue
    const others = readers.get(write)
    if (others === undefined) readers.set(write, [read])
    else others.push(read)
  }
  const order: Order = { layout, readsFrom, past: new Int32Array(operations.length * lanes.length), readers }
  for (let at = 0; at < operations.length; at++)
    forEachNext(order, at, next => {
      waits[next]!++
    })
  const ready = [...operations.keys()].filter(at => waits[at] === 0)
  for (let at = ready.pop(); at !== undefined; at = ready.pop()) {
    const from = at
    forEachNext(order, from, next => {
      join(order, from, next)
      waits[next]!--
      if (waits[next] === 0) ready.push(next)
    })
  }
  return { order, stuck: [...operations.keys()].filter(at => waits[at]! > 0) }
}
