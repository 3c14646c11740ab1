import type { Json } from '#shared/util/json.ts'
import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { returnsPrevious } from '#shared/consistency/models/previous-value.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import type { SearchOutcome } from '#shared/consistency/linearizable/search.ts'
import { decideByZones } from '../zones.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { jsonKey } from '#shared/consistency/json.ts'
import { elementsOf, hasElement, distinctCount } from '#shared/consistency/models/set.ts'

/** One value: its count in the initial queue, its enqueues, and the completed dequeues that returned it. */
interface Item {
  initialCount: number
  enqueues: readonly Operation[]
  dequeues: readonly Operation[]
}

/** An interval in which an item was certainly in the queue, and the operations that prove it. */
interface Residence {
  begin: number
  end: number
  operations: readonly Operation[]
}

function itemsOf(operations: readonly Operation[], init: readonly Json[]): Item[] {
  const initialCount = groupBy(init, jsonKey)
  const enqueues = groupBy(
    operations.filter(({ f }) => f === 'enqueue'),
    ({ arg }) => jsonKey(arg),
  )
  const dequeues = groupBy(
    operations.filter(({ status, result = null }) => status === 'ok' && result !== null),
    ({ result }) => jsonKey(result),
  )
  return [...new Set([...initialCount.keys(), ...enqueues.keys(), ...dequeues.keys()])].map(item => ({
    initialCount: initialCount.get(item)?.length ?? 0,
    enqueues: enqueues.get(item) ?? [],
    dequeues: dequeues.get(item) ?? [],
  }))
}

/** Returns whether the value was at some point dequeued more often than it can have been enqueued. */
const isOverdrawn = ({ initialCount, enqueues, dequeues }: Item): boolean =>
  dequeues
    .toSorted((a, b) => a.ret! - b.ret!)
    .slice(initialCount)
    .some(({ ret }, index) => ret! < (enqueues[index]?.call ?? Infinity))

/**
 * Returns the interval of each item, from the return of its enqueue to the call of its dequeue, sorted by start. The
 * items must be distinct. Items that no dequeue returned are matched in order with the indeterminate dequeues.
 */
function computeResidences(items: readonly Item[], indeterminate: readonly Operation[]): Residence[] {
  const spareDequeues = indeterminate.values()
  return items
    .map(item => ({ ...item, begin: item.initialCount > 0 ? -Infinity : (item.enqueues[0]?.ret ?? Infinity) }))
    .sort((a, b) => Number(a.begin > b.begin) - Number(a.begin < b.begin))
    .map(({ begin, enqueues, dequeues }) => ({
      begin,
      end: (dequeues[0] ?? spareDequeues.next().value)?.call ?? Infinity,
      operations: [...enqueues, ...dequeues],
    }))
}

/**
 * Returns the first operation whose duration is entirely covered by the intervals. `operations` must be in call order.
 */
function firstCovered(operations: readonly Operation[], residences: readonly Residence[]): Operation | undefined {
  let next = 0
  let emptyAt = -Infinity
  return operations.find(({ call, ret }) => {
    emptyAt = Math.max(emptyAt, call)
    for (; next < residences.length && residences[next]!.begin < emptyAt; next++)
      emptyAt = Math.max(emptyAt, residences[next]!.end)
    return ret! < emptyAt
  })
}

/**
 * Returns operations on an unordered queue that no order explains, or null if the history is linearizable. Returns
 * `unknown` if that requires a search: a completed dequeue has no result, an indeterminate one has a result, or the
 * queue was found empty and values repeat. Takes O(n log n).
 *
 * Correctness: items do not block each other, so a value that is never dequeued more often than enqueued can be
 * linearized on its own. A unique item can be linearized so that it is queued only during its `Residence` interval. The
 * only remaining constraint is that each dequeue that found the queue empty needs a point outside all those intervals.
 * The conflict may omit a dequeued item together with both its operations, because an order that explains the history
 * stays valid without them.
 */
function findQueueConflict(
  operations: readonly Operation[],
  init: readonly Json[],
): readonly Operation[] | null | 'unknown' {
  const byCall = operations.filter(({ status }) => status !== 'fail').sort((a, b) => a.call - b.call)
  const items = itemsOf(byCall, init)
  const overdrawn = items.find(isOverdrawn)
  if (overdrawn !== undefined) return [...overdrawn.enqueues, ...overdrawn.dequeues]

  const dequeues = byCall.filter(({ f }) => f === 'dequeue')
  const empties = dequeues.filter(({ result }) => result === null)
  if (dequeues.some(({ status, result }) => (status === 'ok') === (result === undefined))) return 'unknown'
  if (empties.length === 0) return null
  if (items.some(({ initialCount, enqueues }) => initialCount + enqueues.length > 1)) return 'unknown'

  const indeterminate = dequeues.filter(({ status }) => status === 'info')
  const residences = computeResidences(items, indeterminate)
  const empty = firstCovered(empties, residences)
  if (empty === undefined) return null
  const isDequeuedEarlier = ({ end, operations: itemOps }: Residence): boolean =>
    itemOps.length === 2 && end < empty.call
  const waiting = residences.filter(residence => residence.begin < empty.ret! && !isDequeuedEarlier(residence))
  return [empty, ...indeterminate, ...waiting.flatMap(residence => residence.operations)]
}

/**
 * Returns one or two completed operations on a set that no order explains, whenever the other adds take effect after
 * their calls. Returns null exactly when the history is linearizable. Apart from sorting, takes time linear in the
 * total size of the results.
 *
 * Correctness: the set only grows, so reads are ordered by size and each contains the previous one. Equal reads can be
 * taken in call order. All adds of an element follow the last read that lacks it, and one of them (ideally the first
 * called) precedes the next read. There are no other constraints. Each read therefore gets the earliest linearization
 * point that they allow. If that point is too late for some response, so is every other.
 */
function findSetConflict(operations: readonly Operation[], init: Json): readonly Operation[] | null {
  const byCall = operations.filter(({ status }) => status !== 'fail').sort((a, b) => a.call - b.call)
  const reads = byCall
    .filter(({ f, status, result }) => f === 'read' && status === 'ok' && result !== undefined)
    .sort((a, b) => distinctCount(a.result) - distinctCount(b.result))
  const adds = byCall.filter(({ f }) => f === 'add')
  const addsOf = groupBy(adds, ({ arg }) => jsonKey(arg))

  let previous: Operation | undefined
  /** The read with the latest linearization point so far. */
  let latest: { read: Operation; point: number } | undefined
  /** Returns a conflict if an operation in `later`, which must follow all reads so far, returned too early for that. */
  const findEarlyReturn = (later: readonly Operation[]): readonly Operation[] | null => {
    if (latest === undefined) return null
    const { read, point } = latest
    const early = later.find(({ ret }) => ret !== null && ret < point)
    return early === undefined ? null : [early, read]
  }

  for (const read of reads) {
    const previousElements = previous?.result ?? init
    if (elementsOf(previousElements).some(element => !hasElement(read.result, element)))
      return previous === undefined ? [read] : [previous, read]
    const newElementAdds = elementsOf(read.result)
      .filter(element => !hasElement(previousElements, element))
      .map(element => addsOf.get(jsonKey(element)) ?? [])
    const point = newElementAdds.reduce((last, [first]) => Math.max(last, first?.call ?? Infinity), read.call)
    const conflict = point > read.ret! ? [read] : findEarlyReturn([...newElementAdds.flat(), read])
    if (conflict !== null) return conflict
    if (latest === undefined || point > latest.point) latest = { read, point }
    previous = read
  }
  return findEarlyReturn(adds.filter(({ arg }) => !hasElement(previous?.result, arg)))
}

/**
 * On a violation, `violating` holds operations that show it, already narrowed down if a specialised algorithm found it.
 */
interface Decision {
  outcome: SearchOutcome
  violating: readonly Operation[]
}

const FINE: Decision = { outcome: 'fine', violating: [] }

/**
 * Decides whether one partition (the operations on one independent object) is linearizable from the state `init`. Uses
 * a specialised algorithm if one applies, which consumes no steps from `meter`, and the general search otherwise.
 * `type` is the model's registry name.
 */
export function decidePartition(
  type: string,
  model: Model,
  operations: readonly Operation[],
  meter: StepMeter,
  init: Json = model.init,
): Decision {
  if (type === 'register' && !operations.some(returnsPrevious)) {
    const zones = decideByZones(operations, init)
    if (zones !== null) return zones.verdict === 'fine' ? FINE : { outcome: 'violated', violating: zones.operations }
  }
  if (type === 'set') {
    const conflict = findSetConflict(operations, init)
    if (conflict === null) return FINE
    const adds = operations.filter(op => op.f === 'add' && op.status !== 'fail' && !conflict.includes(op))
    return { outcome: 'violated', violating: [...conflict, ...adds.map(toIndeterminate)] }
  }
  if (type === 'unordered-queue') {
    const conflict = findQueueConflict(operations, init as readonly Json[])
    if (conflict !== 'unknown') return conflict === null ? FINE : { outcome: 'violated', violating: conflict }
  }
  return { outcome: checkLinearizability(model, operations, meter, [init]), violating: operations }
}
