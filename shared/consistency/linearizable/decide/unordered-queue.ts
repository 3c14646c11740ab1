import type { Json } from '../../../sim/model/json.ts'
import { grouped } from '../../grouped.ts'
import type { Operation } from '../../history.ts'
import { identityOf } from '../../json.ts'

/** All equal items: how many waited at the start, their enqueues, and the answered dequeues that name them. */
interface Item {
  atStart: number
  enqueues: readonly Operation[]
  dequeues: readonly Operation[]
}

/** A time in which an item waited for certain, and the operations that show it. */
interface Stay {
  begin: number
  end: number
  operations: readonly Operation[]
}

function itemsOf(operations: readonly Operation[], init: readonly Json[]): Item[] {
  const atStart = grouped(init, identityOf)
  const enqueues = grouped(
    operations.filter(({ f }) => f === 'enqueue'),
    ({ arg }) => identityOf(arg),
  )
  const dequeues = grouped(
    operations.filter(({ status, result = null }) => status === 'ok' && result !== null),
    ({ result }) => identityOf(result),
  )
  return [...new Set([...atStart.keys(), ...enqueues.keys(), ...dequeues.keys()])].map(item => ({
    atStart: atStart.get(item)?.length ?? 0,
    enqueues: enqueues.get(item) ?? [],
    dequeues: dequeues.get(item) ?? [],
  }))
}

/** Whether at some moment it had left more often than it can have been put in. */
const isOverdrawn = ({ atStart, enqueues, dequeues }: Item): boolean =>
  dequeues
    .toSorted((a, b) => a.ret! - b.ret!)
    .slice(atStart)
    .some(({ ret }, at) => ret! < (enqueues[at]?.call ?? Infinity))

/**
 * The stays of items that all differ, in the order of their beginnings: from the answer of the enqueue to the call of
 * the dequeue. Items that no dequeue names leave by the `unanswered` dequeues, the first by the first.
 */
function staysOf(items: readonly Item[], unanswered: readonly Operation[]): Stay[] {
  const takers = unanswered.values()
  return items
    .map(item => ({ ...item, begin: item.atStart > 0 ? -Infinity : (item.enqueues[0]?.ret ?? Infinity) }))
    .sort((a, b) => Number(a.begin > b.begin) - Number(a.begin < b.begin))
    .map(({ begin, enqueues, dequeues }) => ({
      begin,
      end: (dequeues[0] ?? takers.next().value)?.call ?? Infinity,
      operations: [...enqueues, ...dequeues],
    }))
}

/** The first of the operations, which come in the order of their calls, that lies wholly within stays. */
function firstCovered(operations: readonly Operation[], stays: readonly Stay[]): Operation | undefined {
  let next = 0
  let emptyAt = -Infinity
  return operations.find(({ call, ret }) => {
    emptyAt = Math.max(emptyAt, call)
    for (; next < stays.length && stays[next]!.begin < emptyAt; next++) emptyAt = Math.max(emptyAt, stays[next]!.end)
    return ret! < emptyAt
  })
}

/**
 * Operations of an unordered queue that no order explains; null if the history is linearizable; `unknown` where that
 * takes a search: an answer was left out, or the queue was found empty and items repeat. O(n log n).
 *
 * Why it is exact. No item is in another's way, so one that is not overdrawn can be put in and taken out by itself. If
 * it is there once, that can be done so that it waits no longer than its stay. What is left is that each dequeue that
 * found nothing needs a moment outside all stays. An item that was named is left out of the conflict with both of its
 * operations: an order that explains the history explains it without them.
 */
export function queueConflict(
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
  if (items.some(({ atStart, enqueues }) => atStart + enqueues.length > 1)) return 'unknown'

  const unanswered = dequeues.filter(({ status }) => status === 'info')
  const stays = staysOf(items, unanswered)
  const empty = firstCovered(empties, stays)
  if (empty === undefined) return null
  const cameAndWent = ({ end, operations: own }: Stay): boolean => own.length === 2 && end < empty.call
  const waiting = stays.filter(stay => stay.begin < empty.ret! && !cameAndWent(stay))
  return [empty, ...unanswered, ...waiting.flatMap(stay => stay.operations)]
}
