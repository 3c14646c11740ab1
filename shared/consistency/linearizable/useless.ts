// Model-specific rules for dropping the indeterminate operations that cannot help to explain any response.
//
// All rules rest on the same argument. Take any order of all completed operations and some indeterminate ones that
// satisfies the model and `before`. Removing the useless operations, possibly with some other indeterminate ones,
// leaves an order that still satisfies both. So a history can be explained with the useless operations exactly when it
// can without them. Removal never violates `before`, so each proof only has to consider the model. An operation cannot
// help one that must precede it.

import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import { sameJson } from '../json.ts'
import type { Model } from '../model.ts'
import { mayAnswerOld } from '../models/replaced.ts'
import { has } from '../models/set.ts'
import { Numbering } from './numbering.ts'
import type { Before } from './order.ts'
import type { Rules } from './relax.ts'

/** The rules for one model. */
interface Use {
  /** Returns whether a completed operation that `model.isReadOnly` does not cover was read-only given its result. */
  idle?(operation: Operation): boolean
  /** Returns the indeterminate operations of one partition that may help to explain a response. */
  help(unanswered: readonly Operation[], answered: readonly Operation[], before: Before): ReadonlySet<Operation>
}

/**
 * Returns the value that an update leaves in the register, or undefined if the operation changes nothing. A
 * compare-and-set from a value to itself changes nothing.
 */
export function leaves({ f, arg, result }: Operation): Json | undefined {
  if (f === 'write' || f === 'put') return arg
  if (f !== 'cas' || result === false) return undefined
  const [from, to] = arg as readonly [Json, Json]
  return sameJson(from, to) ? undefined : to
}

/** Returns the value that the operation observed in the register, or undefined if its result does not reveal one. */
export function found({ f, arg, result }: Operation): Json | undefined {
  if (f === 'read' || f === 'get' || mayAnswerOld({ f })) return result
  return f === 'cas' && result === true ? (arg as readonly [Json, Json])[0] : undefined
}

/**
 * A write helps the operations that may observe its value: a read of that value, a compare-and-set from it, a rejected
 * compare-and-set from another value, and any completed compare-and-set with an unknown result. An indeterminate
 * compare-and-set counts as an observer only if it is helpful itself.
 *
 * Proof: remove the other writes, and every indeterminate compare-and-set that failed its comparison. At each remaining
 * operation, either the register holds the same value as in the original order, or the original value came from a
 * removed operation. This follows by induction along the order: a remaining write makes both runs agree again, and they
 * keep agreeing, because a compare-and-set that remains succeeded on a value that both runs held. If a remaining
 * operation observed a value left by `p`, it does not precede `p`, so `p` helps it and was not removed.
 */
const register: Use = {
  idle: ({ f, result }) => f === 'cas' && result === false,
  help(unanswered, answered, before) {
    const values = new Numbering()
    const meeting: Operation[][] = []
    /** Operations that are consistent with many values. */
    const choosy: Operation[] = []
    const meets = (operation: Operation): void => {
      const value =
        operation.status === 'info' && operation.f === 'cas'
          ? (operation.arg as readonly [Json, Json])[0]
          : found(operation)
      if (value === undefined) {
        if (operation.f === 'cas') choosy.push(operation)
        return
      }
      if (values.add(value)) meeting.push([operation])
      else meeting[values.of(value)!]!.push(operation)
    }
    answered.forEach(meets)
    const helping = new Set<Operation>()
    for (let known = -1; helping.size > known;) {
      known = helping.size
      for (const one of unanswered) {
        const left = leaves(one)
        if (left === undefined || helping.has(one)) continue
        const number = values.of(left)
        const meetings = number === undefined ? [] : meeting[number]!
        const helps =
          meetings.some(other => other !== one && !before(other, one)) ||
          choosy.some(
            other =>
              !before(other, one) &&
              !(other.result === false && sameJson((other.arg as readonly [Json, Json])[0], left)),
          )
        if (!helps) continue
        helping.add(one)
        meets(one)
      }
    }
    return helping
  },
}

/**
 * Until the next put, the string starts with the value of the last put and contains every later append. If no get can
 * have observed an update's text, then no get lies between that update and the next put, so it can be removed. A put or
 * append that returns the previous value also counts as a get.
 */
const keyValue: Use = {
  help: (unanswered, answered, before) =>
    new Set(
      unanswered
        .filter(one => one.arg !== '' || one.f === 'put')
        .filter(one =>
          answered.some(
            get =>
              typeof get.result === 'string' &&
              !before(get, one) &&
              (one.f === 'put' ? get.result.startsWith(one.arg as string) : get.result.includes(one.arg as string)),
          ),
        ),
    ),
}

/**
 * Acquires and releases alternate, so an acquire helps only the release that directly follows it, and vice versa. If
 * both are indeterminate, both can be removed.
 */
const mutex: Use = {
  help: (unanswered, answered, before) =>
    new Set(unanswered.filter(one => answered.some(other => other.f !== one.f && !before(other, one)))),
}

/**
 * An acquire helps only a completed release for the same owner. Otherwise it can be removed together with the release
 * that follows it. A release helps only an acquire that remains: if none follows, no completed operation follows. A
 * release also remains if an acquire for its owner does, or the explanation would claim that this owner still held the
 * lock.
 */
const ownedMutex: Use = {
  help(unanswered, answered, before) {
    const acquires = unanswered.filter(
      one =>
        one.f === 'acquire' &&
        answered.some(next => next.f === 'release' && next.arg === one.arg && !before(next, one)),
    )
    const staying = [...acquires, ...answered.filter(({ f }) => f === 'acquire')]
    return new Set([
      ...acquires,
      ...unanswered.filter(
        one => one.f === 'release' && staying.some(acquire => acquire.arg === one.arg || !before(acquire, one)),
      ),
    ])
  },
}

/** Returns the signed amount by which an operation changes a counter. */
export const rise = ({ f, arg }: Operation): number =>
  f === 'read' ? 0 : (arg === null ? 1 : Number(arg)) * (f === 'decrement' ? -1 : 1)

/**
 * Returns lower and upper bounds on the counter's value at `read`. Operations that must precede the read count towards
 * both bounds. Each operation that may precede it counts towards the bound that it widens.
 */
export function reach(
  read: Operation,
  operations: readonly Operation[],
  before: Before,
  from: readonly Json[],
): { min: number; max: number } {
  let min = from.reduce<number>((low, state) => Math.min(low, Number(state)), Infinity)
  let max = from.reduce<number>((high, state) => Math.max(high, Number(state)), -Infinity)
  for (const one of operations) {
    const by = rise(one)
    const must = one.status === 'ok' && before(one, read)
    if (!must && before(read, one)) continue
    min += must ? by : Math.min(0, by)
    max += must ? by : Math.max(0, by)
  }
  return { min, max }
}

/**
 * A non-zero update helps every read that it can precede. Whether the amounts fit the values read is left to the
 * explanation, which adds them up.
 */
const counter: Use = {
  help: (unanswered, answered, before) =>
    new Set(
      unanswered.filter(
        one =>
          rise(one) !== 0 &&
          answered.some(read => read.f === 'read' && read.result !== undefined && !before(read, one)),
      ),
    ),
}

/**
 * An item that no completed dequeue returned either stays in the queue or is removed by an indeterminate dequeue.
 * Dropping its enqueue, along with that dequeue, changes no other result. Nor does dropping a dequeue that no completed
 * dequeue follows.
 */
const queue: Use = {
  idle: ({ f, result }) => f === 'dequeue' && result === null,
  help: (unanswered, answered, before) =>
    new Set(
      unanswered.filter(one =>
        answered.some(
          other =>
            other.f === 'dequeue' &&
            !before(other, one) &&
            (one.f === 'dequeue' || other.result === undefined || sameJson(other.result, one.arg)),
        ),
      ),
    ),
}

/**
 * As for a FIFO queue, except that items do not block each other, so a dequeue cannot help one that returns an item.
 */
const unorderedQueue: Use = {
  ...queue,
  help(unanswered, answered, before) {
    const nameless = answered.filter(({ f, result }) => f === 'dequeue' && (result ?? null) === null)
    return queue.help(
      unanswered.filter(one => one.f === 'enqueue' || nameless.some(next => !before(next, one))),
      answered,
      before,
    )
  },
}

/** Every read after an add contains its element. If no read that may follow the add contains it, no read follows. */
const set: Use = {
  help(unanswered, answered, before) {
    const reads = answered.filter(({ f }) => f === 'read')
    return new Set(unanswered.filter(add => reads.some(read => !before(read, add) && has(read.result, add.arg))))
  },
}

const uses: { readonly [type: string]: Use } = {
  register,
  'cas-register': register,
  kv: keyValue,
  mutex,
  'owned-mutex': ownedMutex,
  counter,
  queue,
  'unordered-queue': unorderedQueue,
  set,
}

/**
 * Returns the rules by which `relax` may drop operations. `type` is the model's registry name, and `before` is the
 * order that the check enforces. For a model without specific rules, only read-only operations are dropped.
 */
export function rulesFor(type: string, model: Model, before: Before): Rules {
  const use = Object.hasOwn(uses, type) ? uses[type]! : null
  const idle = (operation: Operation): boolean =>
    model.pure(operation) || (operation.status === 'ok' && use?.idle?.(operation) === true)
  return {
    idle,
    helpful(operations) {
      const open = operations.filter(one => one.status === 'info' && !idle(one))
      const answered = operations.filter(({ status }) => status === 'ok')
      if (open.length === 0) return answered
      if (use === null) return operations.filter(one => one.status === 'ok' || !idle(one))
      const partitions = new Map<string, { open: Operation[]; answered: Operation[] }>()
      for (const one of operations) {
        const name = model.partition(one)
        let partition = partitions.get(name)
        if (partition === undefined) partitions.set(name, (partition = { open: [], answered: [] }))
        if (one.status === 'ok') partition.answered.push(one)
        else if (!idle(one)) partition.open.push(one)
      }
      const helping = new Set(
        [...partitions.values()].flatMap(partition => [...use.help(partition.open, partition.answered, before)]),
      )
      return operations.filter(one => one.status === 'ok' || helping.has(one))
    },
  }
}
