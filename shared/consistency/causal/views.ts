import { INITIAL, OPEN, isRead } from '../registers.ts'
import type { Meter } from '../verdict.ts'
import { comesBefore, forEachNext, join, stepsFor, writesKnown } from './graph.ts'
import type { Order } from './graph.ts'
import type { BadPattern, Inferred } from './bad-pattern.ts'

/**
 * Checks causal memory: each client must be able to order the writes in its causal past so that all its reads are
 * explained. If a client reads write w after seeing another write to the same object, that write precedes w in its
 * view, which may imply further edges. The fixed point must have no cycle (CyclicHB) and no write before a read of the
 * initial value (WriteHBInitRead). A view only grows, so it is enough to check it at the client's last access.
 *
 * The causal order must be acyclic. Returns null if there is no bad pattern or the budget runs out.
 */
export function clientViews(order: Order, meter: Meter): BadPattern | null {
  const { operations, lanes } = order.layout.registers
  for (const lane of lanes) {
    const reads = lane.filter(at => isRead(operations[at]!) && order.readsFrom[at] !== OPEN)
    const last = lane.at(-1)!
    if (reads.length === 0 || !meter.take(reads.length)) continue
    const view = new View(order, meter, at => at === last || comesBefore(order, at, last))
    const bad = view.grow(reads, read => view.seenBefore(read))
    if (bad !== null) return bad
  }
  return null
}

/**
 * Tests a necessary condition for sequential consistency, using one view for all clients. Writes that precede a read
 * must precede the write that it returned, and writes that follow that write must follow the read. A cycle proves a
 * violation. Its absence proves nothing, since the problem is NP-complete, but almost all violating histories have one.
 *
 * The causal order must be acyclic. Returns null if there is no bad pattern or the budget runs out.
 */
export function oneView(order: Order, meter: Meter): BadPattern | null {
  const {
    layout: {
      reads,
      writesTo,
      registers: { keys, lanes, operations },
    },
    readsFrom,
  } = order
  const view = new View(order, meter, () => true)
  for (const read of reads) {
    if (readsFrom[read] !== INITIAL) continue
    for (const { lane, places } of writesTo[keys[read]!] ?? []) {
      const bad = view.infer({ from: read, to: lanes[lane]![places[0]!]!, reader: read, why: 'missed' }, 'cyclic-view')
      if (bad !== null) return bad
    }
  }
  return view.grow(
    [...operations.keys()].filter(at => !isRead(operations[at]!) || readsFrom[at] !== OPEN),
    at => (isRead(operations[at]!) ? view.seenBefore(at) : view.missedBy(at)),
  )
}

/** The causal order extended with inferred edges, which a worklist computes up to a fixed point. */
class View implements Pick<Order, 'layout' | 'past' | 'readers'> {
  readonly layout: Order['layout']
  /** The vector clocks. Shared with the causal order until the first new edge is inferred, which is rare. */
  past: Int32Array
  readonly readers: Order['readers']
  private readonly order: Order
  private readonly meter: Meter
  /** Whether an access belongs to this view. */
  private readonly knows: (at: number) => boolean
  private readonly inferred: Inferred[] = []
  private readonly later = new Map<number, number[]>()
  /** The worklist. An access is queued again whenever it gains a predecessor. */
  private due: number[] = []
  private readonly waits = new Set<number>()
  private looksAt: ReadonlySet<number> = new Set()

  constructor(order: Order, meter: Meter, knows: (at: number) => boolean) {
    this.order = order
    this.layout = order.layout
    this.readers = order.readers
    this.past = order.past
    this.meter = meter
    this.knows = knows
  }

  /**
   * Calls `inferAt` to infer edges at each access, and again whenever the access gains a predecessor. Stops at a fixed
   * point, at the first bad pattern, or when the budget runs out.
   */
  grow(accesses: readonly number[], look: (at: number) => BadPattern | null): BadPattern | null {
    this.looksAt = new Set(accesses)
    this.due = [...accesses]
    for (const at of accesses) this.waits.add(at)
    for (let next = 0; next < this.due.length; next++) {
      const at = this.due[next]!
      this.waits.delete(at)
      const bad = look(at)
      if (bad !== null) return bad
      if (!this.meter.take(stepsFor(this.layout))) return null
    }
    return null
  }

  /** Infers that the writes to the same object that precede `reader` also precede the write that it returned. */
  seenBefore(reader: number): BadPattern | null {
    const { order } = this
    const to = order.readsFrom[reader]!
    for (const from of writesKnown(this, reader)) {
      if (to === INITIAL)
        return { kind: 'write-hb-init-read', order, inferred: this.inferred, newer: from, read: reader }
      const bad = from === to ? null : this.infer({ from, to, reader, why: 'overwritten' }, 'cyclic-hb')
      if (bad !== null) return bad
    }
    return null
  }

  /** Infers that the readers of earlier writes to the same object precede `write`. */
  missedBy(write: number): BadPattern | null {
    for (const earlier of writesKnown(this, write)) {
      for (const reader of this.readers.get(earlier) ?? []) {
        const bad = this.infer({ from: reader, to: write, reader, why: 'missed' }, 'cyclic-view')
        if (bad !== null) return bad
      }
    }
    return null
  }

  /**
   * Adds an edge, unless it is already implied, and propagates the clocks. Returns a bad pattern of `kind` if the edge
   * closes a cycle.
   */
  infer(news: Inferred, kind: 'cyclic-hb' | 'cyclic-view'): BadPattern | null {
    const { from, to } = news
    if (comesBefore(this, from, to)) return null
    if (this.past === this.order.past) {
      this.meter.take(this.past.length >> 4)
      this.past = this.past.slice()
    }
    this.inferred.push(news)
    if (comesBefore(this, to, from)) return { kind, order: this.order, inferred: this.inferred }
    const others = this.later.get(from)
    if (others === undefined) this.later.set(from, [to])
    else others.push(to)
    join(this, from, to)
    this.spread(to)
    return null
  }

  private spread(start: number): void {
    const open = [start]
    for (let at = open.pop(); at !== undefined && this.meter.take(stepsFor(this.layout)); at = open.pop()) {
      const from = at
      if (this.looksAt.has(from) && !this.waits.has(from)) {
        this.waits.add(from)
        this.due.push(from)
      }
      const visit = (next: number): void => {
        if (this.knows(next) && join(this, from, next)) open.push(next)
      }
      forEachNext(this, from, visit)
      for (const next of this.later.get(from) ?? []) visit(next)
    }
  }
}
