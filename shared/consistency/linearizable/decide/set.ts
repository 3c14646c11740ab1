import type { Json } from '../../../sim/model/json.ts'
import { grouped } from '../../grouped.ts'
import type { Operation } from '../../history.ts'
import { identityOf } from '../../json.ts'
import { elementsOf, has, sizeOf } from '../../models/set.ts'

/**
 * One or two answered operations of a set that no order explains, whenever after their calls the other adds happen;
 * null exactly when the history is linearizable. Linear in the size of all answers, but for sorting.
 *
 * Why it is exact. A set only grows, so reads stand in the order of their sizes, each with all elements of the one
 * before; equal ones may as well stand in the order of their calls. All adds of an element stand after the last read
 * that lacks it, and one, best the first called, before the next read. Nothing else is asked for. So each read is given
 * the earliest moment that this allows, and if that is too late for an answer, every other moment is too.
 */
export function setConflict(operations: readonly Operation[], init: Json): readonly Operation[] | null {
  const byCall = operations.filter(({ status }) => status !== 'fail').sort((a, b) => a.call - b.call)
  const reads = byCall
    .filter(({ f, status, result }) => f === 'read' && status === 'ok' && result !== undefined)
    .sort((a, b) => sizeOf(a.result) - sizeOf(b.result))
  const adds = byCall.filter(({ f }) => f === 'add')
  const addsOf = grouped(adds, ({ arg }) => identityOf(arg))

  let previous: Operation | undefined
  /** Of the reads so far, the one whose earliest moment is the latest. */
  let latest: { read: Operation; moment: number } | undefined
  /** The conflict, if one of those that stand after all reads so far was over too soon for that. */
  const overTooSoon = (later: readonly Operation[]): readonly Operation[] | null => {
    if (latest === undefined) return null
    const { read, moment } = latest
    const early = later.find(({ ret }) => ret !== null && ret < moment)
    return early === undefined ? null : [early, read]
  }

  for (const read of reads) {
    const held = previous?.result ?? init
    if (elementsOf(held).some(element => !has(read.result, element)))
      return previous === undefined ? [read] : [previous, read]
    const bringing = elementsOf(read.result)
      .filter(element => !has(held, element))
      .map(element => addsOf.get(identityOf(element)) ?? [])
    const moment = bringing.reduce((last, [first]) => Math.max(last, first?.call ?? Infinity), read.call)
    const conflict = moment > read.ret! ? [read] : overTooSoon([...bringing.flat(), read])
    if (conflict !== null) return conflict
    if (latest === undefined || moment > latest.moment) latest = { read, moment }
    previous = read
  }
  return overTooSoon(adds.filter(({ arg }) => !has(previous?.result, arg)))
}
