import { INITIAL, UNASSIGNED, isRead } from '../registers.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { comesBefore, forEachSuccessor, mergeClock, clockStepCost, latestPrecedingWrites } from './graph.ts'
import type { BadPattern, CausalOrder, InferredEdge } from './graph.ts'

/**
 * Checks causal memory: each client must be able to order the writes in its causal past so that all its reads are
 * explained. If a client reads write w after seeing another write to the same object, that write precedes w in its
 * view, which may imply further edges. The fixed point must have no cycle (CyclicHB) and no write before a read of the
 * initial value (WriteHBInitRead). A view only grows, so it is enough to check it at the client's last access.
 *
 * The causal order must be acyclic. Returns null if there is no bad pattern or the budget runs out.
 */
export function checkClientViews(order: CausalOrder, meter: StepMeter): BadPattern | null {
  const { operations, lanes } = order.accessIndex.registers
  for (const lane of lanes) {
    const reads = lane.filter(access => isRead(operations[access]!) && order.readsFrom[access] !== UNASSIGNED)
    const last = lane.at(-1)!
    if (reads.length === 0 || !meter.consume(reads.length)) continue
    const view = new View(order, meter, access => access === last || comesBefore(order, access, last))
    const pattern = view.runToFixedPoint(reads, read => view.inferOverwrites(read))
    if (pattern !== null) return pattern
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
export function checkSingleView(order: CausalOrder, meter: StepMeter): BadPattern | null {
  const { accessIndex, readsFrom } = order
  const { reads, writesTo, registers } = accessIndex
  const { keys, lanes, operations } = registers
  const view = new View(order, meter, () => true)
  for (const read of reads) {
    if (readsFrom[read] !== INITIAL) continue
    for (const { lane, positions } of writesTo[keys[read]!] ?? []) {
      const pattern = view.infer(
        { from: read, to: lanes[lane]![positions[0]!]!, reader: read, reason: 'missed' },
        'cyclic-view',
      )
      if (pattern !== null) return pattern
    }
  }
  return view.runToFixedPoint(
    [...operations.keys()].filter(access => !isRead(operations[access]!) || readsFrom[access] !== UNASSIGNED),
    access => (isRead(operations[access]!) ? view.inferOverwrites(access) : view.inferMissedWrites(access)),
  )
}

/** The causal order extended with inferred edges, which a worklist computes up to a fixed point. */
class View implements CausalOrder {
  readonly accessIndex: CausalOrder['accessIndex']
  /** The vector clocks. Shared with the causal order until the first new edge is inferred, which is rare. */
  clocks: Int32Array
  readonly readsFrom: CausalOrder['readsFrom']
  readonly readers: CausalOrder['readers']
  private readonly order: CausalOrder
  private readonly meter: StepMeter
  /** Whether an access belongs to this view. */
  private readonly includes: (access: number) => boolean
  private readonly inferred: InferredEdge[] = []
  private readonly inferredSuccessors = new Map<number, number[]>()
  /** The worklist. An access is queued again whenever it gains a predecessor. */
  private worklist: number[] = []
  private readonly queued = new Set<number>()
  private watched: ReadonlySet<number> = new Set()

  constructor(order: CausalOrder, meter: StepMeter, includes: (access: number) => boolean) {
    this.order = order
    this.accessIndex = order.accessIndex
    this.readsFrom = order.readsFrom
    this.readers = order.readers
    this.clocks = order.clocks
    this.meter = meter
    this.includes = includes
  }

  /**
   * Calls `inferAt` to infer edges at each access, and again whenever the access gains a predecessor. Stops at a fixed
   * point, at the first bad pattern, or when the budget runs out.
   */
  runToFixedPoint(accesses: readonly number[], inferAt: (access: number) => BadPattern | null): BadPattern | null {
    this.watched = new Set(accesses)
    this.worklist = [...accesses]
    for (const access of accesses) this.queued.add(access)
    for (let next = 0; next < this.worklist.length; next++) {
      const access = this.worklist[next]!
      this.queued.delete(access)
      const pattern = inferAt(access)
      if (pattern !== null) return pattern
      if (!this.meter.consume(clockStepCost(this.accessIndex))) return null
    }
    return null
  }

  /** Infers that the writes to the same object that precede `reader` also precede the write that it returned. */
  inferOverwrites(reader: number): BadPattern | null {
    const { order } = this
    const to = order.readsFrom[reader]!
    for (const from of latestPrecedingWrites(this, reader)) {
      if (to === INITIAL)
        return { kind: 'write-hb-init-read', order, inferred: this.inferred, newer: from, read: reader }
      const pattern = from === to ? null : this.infer({ from, to, reader, reason: 'overwritten' }, 'cyclic-hb')
      if (pattern !== null) return pattern
    }
    return null
  }

  /** Infers that the readers of earlier writes to the same object precede `write`. */
  inferMissedWrites(write: number): BadPattern | null {
    for (const earlier of latestPrecedingWrites(this, write)) {
      for (const reader of this.readers.get(earlier) ?? []) {
        const pattern = this.infer({ from: reader, to: write, reader, reason: 'missed' }, 'cyclic-view')
        if (pattern !== null) return pattern
      }
    }
    return null
  }

  /**
   * Adds an edge, unless it is already implied, and propagates the clocks. Returns a bad pattern of `kind` if the edge
   * closes a cycle.
   */
  infer(edge: InferredEdge, kind: 'cyclic-hb' | 'cyclic-view'): BadPattern | null {
    const { from, to } = edge
    if (comesBefore(this, from, to)) return null
    if (this.clocks === this.order.clocks) {
      this.meter.consume(this.clocks.length >> 4)
      this.clocks = this.clocks.slice()
    }
    this.inferred.push(edge)
    if (comesBefore(this, to, from)) return { kind, order: this.order, inferred: this.inferred }
    getOrInsert(this.inferredSuccessors, from, () => []).push(to)
    mergeClock(this, from, to)
    this.propagate(to)
    return null
  }

  private propagate(start: number): void {
    const stack = [start]
    for (
      let access = stack.pop();
      access !== undefined && this.meter.consume(clockStepCost(this.accessIndex));
      access = stack.pop()
    ) {
      const from = access
      if (this.watched.has(from) && !this.queued.has(from)) {
        this.queued.add(from)
        this.worklist.push(from)
      }
      const visit = (next: number): void => {
        if (this.includes(next) && mergeClock(this, from, next)) stack.push(next)
      }
      forEachSuccessor(this, from, visit)
      for (const next of this.inferredSuccessors.get(from) ?? []) visit(next)
    }
  }
}
