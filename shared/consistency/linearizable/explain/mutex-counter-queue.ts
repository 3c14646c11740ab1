// Anomalies of mutexes, counters and queues.

import { formatList } from '../../../i18n/format.ts'
import type { Json } from '../../../util/json.ts'
import { groupBy } from '../../../util/group-by.ts'
import type { Operation } from '../../history.ts'
import { sameJson } from '../../../util/json.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector } from './detector.ts'
import { counterBounds } from '../relaxation-rules.ts'
import {
  describeAsNoun,
  describeOperation,
  formatCallTime,
  formatClient,
  formatClients,
  formatLock,
  formatReturnTime,
  formatTimes,
  formatValue,
} from './format.ts'

/** Creates a detector for two acquires, or two releases, between which the opposite operation cannot lie. */
function createDoubleDetector(f: 'acquire' | 'release', verb: string, oppositeVerb: string): AnomalyDetector {
  return history => {
    const same = completedOperations(history).filter(op => op.f === f)
    const others = history.operations.filter(op => op.f !== f)
    return firstNonNull(same, op =>
      firstNonNull(same, other => {
        if (op.call >= other.call) return null
        const isOutside = (between: Operation): boolean =>
          (history.before(between, op) && history.before(between, other)) ||
          (history.before(op, between) && history.before(other, between))
        if (!others.every(isOutside)) return null
        return {
          mentioned: [op, other],
          sentence: history.before(op, other)
            ? `${describeOperation(op)}${formatReturnTime(op)}, and after that ${formatClient(other)} ${verb} it${formatReturnTime(other)} ${op.client === other.client ? 'again' : 'too'}, but nobody can have ${oppositeVerb} it in between.`
            : `${formatClients([op, other])} ${op.client === other.client ? 'twice' : 'both'} ${verb} ${formatLock(op)}, but nobody can have ${oppositeVerb} it in between.`,
        }
      }),
    )
  }
}

export const doubleAcquire = createDoubleDetector('acquire', 'acquired', 'released')
export const doubleRelease = createDoubleDetector('release', 'released', 'acquired')

/**
 * Detects an acquire of an initially held lock that no release can precede, or a release of an initially free lock that
 * no acquire can precede.
 */
export const lockStateFromStart: AnomalyDetector = history => {
  return firstNonNull(completedOperations(history), op => {
    const locked = op.f === 'acquire'
    if (
      !history.from.every(state => state === locked) ||
      !history.operations.every(other => other.f === op.f || history.before(op, other))
    )
      return null
    return {
      mentioned: [op],
      sentence: `${describeOperation(op)}${formatReturnTime(op)}, but it was ${locked ? 'locked' : 'free'} at the start and nobody had ${locked ? 'released' : 'acquired'} it yet.`,
    }
  })
}

/**
 * Evidence that acquires and releases cannot alternate. `excess` is a group of acquires (or of releases), and
 * `opposites` lists the too few releases (or acquires) that can lie between them. If the violation depends on the
 * initial state (`fromStart`), `opposites` lists all those that can precede the last operation in `excess`.
 */
interface ExcessGroup {
  excess: readonly Operation[]
  opposites: readonly Operation[]
  fromStart: boolean
}

/** Returns the smallest group of `f` operations that cannot alternate with the opposite ones. Takes cubic time. */
function findSmallestExcess(history: Subhistory, f: 'acquire' | 'release'): ExcessGroup | null {
  const completed = completedOperations(history).filter(op => op.f === f)
  const byReturn = completed.toSorted((a, b) => a.ret! - b.ret!)
  const others = history.operations.filter(op => op.f !== f)
  // The first operation needs an opposite one before it only if the initial state does not allow it.
  const needsFirst = history.from.every(state => state === (f === 'acquire'))
  let best: ExcessGroup | null = null
  for (const fromStart of needsFirst ? [true, false] : [false]) {
    for (const first of fromStart ? completed.slice(0, 1) : completed) {
      const excess: Operation[] = []
      for (const op of byReturn) {
        if (op.call < first.call) continue
        excess.push(op)
        if (best !== null && excess.length >= best.excess.length) break
        const opposites = others.filter(
          other =>
            !excess.every(each => history.before(each, other)) &&
            (fromStart || !excess.every(each => history.before(other, each))),
        )
        if (excess.length > opposites.length + (fromStart ? 0 : 1)) best = { excess: [...excess], opposites, fromStart }
      }
    }
  }
  return best
}

/** Creates a detector for more acquires, or releases, in some interval than strict alternation allows. */
export const createExcessDetector =
  (...operationNames: readonly ('acquire' | 'release')[]): AnomalyDetector =>
  history => {
    return firstNonNull(operationNames, f => {
      const group = findSmallestExcess(history, f)
      if (group === null) return null
      const { excess, opposites, fromStart } = group
      const other = f === 'acquire' ? 'released' : 'acquired'
      return {
        mentioned: [...excess, ...opposites],
        sentence: `${formatLock(excess[0]!)} was ${fromStart ? `${f === 'acquire' ? 'locked' : 'free'} at the start and ` : ''}${f}d ${formatTimes(excess.length)}, by ${formatClients(excess)}, but ${
          opposites.length === 0
            ? `nobody can have ${other} it`
            : `can have been ${other} only ${formatTimes(opposites.length)}`
        } ${fromStart ? 'by then' : 'in between'}.`,
      }
    })
  }

const reads = (history: Subhistory): readonly Operation[] =>
  completedOperations(history).filter(({ f, result }) => f === 'read' && typeof result === 'number')

export const countTooLow: AnomalyDetector = history => {
  return firstNonNull(reads(history), read => {
    const { min } = counterBounds(read, history.operations, history.before, history.from)
    if (Number(read.result) >= min) return null
    return {
      mentioned: [read],
      sentence: `${describeOperation(read)}${formatCallTime(read)}, but given the operations completed by then, the value was at least ${min}.`,
    }
  })
}

export const countTooHigh: AnomalyDetector = history => {
  return firstNonNull(reads(history), read => {
    const { max } = counterBounds(read, history.operations, history.before, history.from)
    if (Number(read.result) <= max) return null
    return {
      mentioned: [read],
      sentence: `${describeOperation(read)}${formatCallTime(read)}, but given the operations begun by then, the value was at most ${max}.`,
    }
  })
}

/** Two reads differ by an amount that the updates between them cannot explain. */
export const countJump: AnomalyDetector = history => {
  return firstNonNull(reads(history), earlier =>
    firstNonNull(reads(history), later => {
      if (!history.before(earlier, later)) return null
      const between = history.operations.filter(op => !history.before(op, earlier) && !history.before(later, op))
      const { min, max } = counterBounds(
        later,
        between.map(op => (history.before(earlier, op) ? op : { ...op, status: 'info' as const })),
        history.before,
        [Number(earlier.result)],
      )
      const count = Number(later.result)
      if (count >= min && count <= max) return null
      return {
        mentioned: [earlier, later],
        sentence: `${describeOperation(earlier)}${formatReturnTime(earlier)}, and after that ${describeOperation(later)}${formatCallTime(later)}, but given the operations in between, the value was ${count < min ? `at least ${min}` : `at most ${max}`}.`,
      }
    }),
  )
}

const dequeues = (history: Subhistory): readonly Operation[] =>
  completedOperations(history).filter(({ f, result }) => f === 'dequeue' && result !== undefined)
const enqueues = ({ operations }: Subhistory, value: Json): readonly Operation[] =>
  operations.filter(({ f, arg }) => f === 'enqueue' && sameJson(arg, value))
/** Returns the largest count of `value` in any initial state. */
const initialCount = ({ from }: Subhistory, value: Json): number =>
  from.reduce<number>(
    (max, state) => Math.max(max, (state as readonly Json[]).filter(op => sameJson(op, value)).length),
    0,
  )

/**
 * Enqueues (`remaining`) that outnumber the dequeues that may have removed their items (`removers`), so that at least
 * one item was certainly still queued.
 */
interface Surplus {
  remaining: readonly Operation[]
  removers: readonly Operation[]
}

/**
 * Returns evidence that an item enqueued by `enqueued` was still queued when `op` took effect, or null if all of them
 * may have been dequeued by then.
 */
function findSurplus(history: Subhistory, op: Operation, enqueued: readonly Operation[]): Surplus | null {
  const others = history.operations.filter(other => other !== op && other.f === 'dequeue' && !history.before(op, other))
  // A dequeue without a result may have removed any item.
  const removers = others.filter(({ result }) => result === undefined)
  const remaining: Operation[] = []
  for (const [, sameValue] of groupBy(enqueued, ({ arg }) => JSON.stringify(arg))) {
    const dequeuesOfValue = others.filter(({ result }) => sameJson(result, sameValue[0]!.arg))
    if (dequeuesOfValue.length >= sameValue.length) continue
    remaining.push(...sameValue)
    removers.push(...dequeuesOfValue)
    if (remaining.length > removers.length) return { remaining: remaining.slice(0, removers.length + 1), removers }
  }
  return null
}

const describeRemovals = ({ removers }: Surplus, what: string): string =>
  removers.length === 0
    ? `nobody had taken ${what} out`
    : `at most ${removers.length === 1 ? 'one' : removers.length} of them can have been taken out`

/** The maximum number of enqueues that a sentence names. */
const LISTED_MAX = 4

/** Formats a subject and verb, such as `client 1's enqueue of 5 and client 2's enqueue of 6 were`. */
const describeEnqueues = ({ remaining }: Surplus): string => {
  const names = remaining.map(op => describeAsNoun(op))
  return names.length === 1
    ? `${names[0]} was`
    : names.length > LISTED_MAX
      ? `${names.length} enqueues, of which ${names[0]} is one, were`
      : `${formatList(names)} were`
}

export const itemFromThinAir: AnomalyDetector = history => {
  return firstNonNull(dequeues(history), op => {
    const value = op.result!
    if (value === null || initialCount(history, value) > 0 || enqueues(history, value).length > 0) return null
    return {
      mentioned: [op],
      sentence: `${describeOperation(op)}${formatCallTime(op)}, but nobody had enqueued ${formatValue(value)}.`,
    }
  })
}

export const itemBeforeEnqueue: AnomalyDetector = history => {
  return firstNonNull(dequeues(history), op => {
    const value = op.result!
    const all = value === null ? [] : enqueues(history, value)
    const first = all[0]
    if (first === undefined || initialCount(history, value) > 0 || !all.every(other => history.before(op, other)))
      return null
    return {
      mentioned: [op, first],
      sentence: `${describeOperation(op)}${formatReturnTime(op)} before anybody began to enqueue it: the first to do so was ${formatClient(first)}${formatCallTime(first)}.`,
    }
  })
}

export const doubleDequeue: AnomalyDetector = history => {
  return firstNonNull(dequeues(history), ({ result }) => {
    const value = result!
    if (value === null) return null
    const dequeuesOfValue = dequeues(history).filter(op => sameJson(op.result, value))
    const enqueueCount = enqueues(history, value).length + initialCount(history, value)
    if (dequeuesOfValue.length <= enqueueCount) return null
    return {
      mentioned: [...dequeuesOfValue, ...enqueues(history, value)],
      startsWithValue: true,
      sentence: `${formatValue(value)} was dequeued ${formatTimes(dequeuesOfValue.length)}, by ${formatClients(dequeuesOfValue)}, but was in the queue only ${formatTimes(enqueueCount)} by then.`,
    }
  })
}

/** An item was dequeued ahead of items that were enqueued before it. */
export const outOfOrder: AnomalyDetector = history => {
  return firstNonNull(dequeues(history), dequeue => {
    const value = dequeue.result!
    if (value === null || initialCount(history, value) > 0) return null
    const all = enqueues(history, value)
    const surplus = findSurplus(
      history,
      dequeue,
      completedOperations(history).filter(
        op => op.f === 'enqueue' && !sameJson(op.arg, value) && all.every(later => history.before(op, later)),
      ),
    )
    if (surplus === null) return null
    return {
      mentioned: [...surplus.remaining, ...surplus.removers, dequeue],
      sentence: `${describeOperation(dequeue)}${formatCallTime(dequeue)}, but ${describeEnqueues(surplus)} over before anybody began to enqueue ${formatValue(value)}, and ${describeRemovals(surplus, formatValue(surplus.remaining[0]!.arg))}.`,
    }
  })
}

/** A dequeue found the queue empty although an item was certainly in it. */
export const lostItem: AnomalyDetector = history => {
  return firstNonNull(
    dequeues(history).filter(({ result }) => result === null),
    empty => {
      const surplus = findSurplus(
        history,
        empty,
        completedOperations(history).filter(op => op.f === 'enqueue' && history.before(op, empty)),
      )
      if (surplus === null) return null
      return {
        mentioned: [...surplus.remaining, ...surplus.removers, empty],
        sentence: `${describeOperation(empty)}${formatCallTime(empty)}, but ${describeEnqueues(surplus)} over by then${surplus.remaining.length === 1 ? formatReturnTime(surplus.remaining[0]!) : ''}, and ${describeRemovals(surplus, 'it')}.`,
      }
    },
  )
}

// Anomalies of a lock that only its holder can release.

const ownerName = (op: Operation): string => (op.arg === op.client ? formatClient(op) : formatValue(op.arg))

/**
 * Returns whether an operation that reverses `first` (a release for an acquire, or vice versa, for the same owner) can
 * lie between `first` and `last`.
 */
const canUndo = ({ operations, before }: Subhistory, first: Operation, last: Operation): boolean =>
  operations.some(op => op.f !== first.f && op.arg === first.arg && !before(op, first) && !before(last, op))

/**
 * Creates a detector for an `f` operation followed by one that requires its owner to have reversed it (`needsUndoing`),
 * where the owner cannot have done so.
 */
function createUnreversedDetector(
  f: 'acquire' | 'release',
  ending: string,
  needsUndoing: (first: Operation, last: Operation) => boolean,
): AnomalyDetector {
  return history => {
    const all = completedOperations(history)
    return firstNonNull(all, last =>
      firstNonNull(all, first =>
        first.f !== f || !history.before(first, last) || !needsUndoing(first, last) || canUndo(history, first, last)
          ? null
          : {
              mentioned: [first, last],
              sentence: `${describeOperation(first)}${formatReturnTime(first)}, and after that ${describeOperation(last)}${formatReturnTime(last)}, but ${ownerName(first)} ${ending}.`,
            },
      ),
    )
  }
}

export const lockStillHeld = createUnreversedDetector(
  'acquire',
  'still held it',
  (first, last) => last.f === 'acquire' || last.arg !== first.arg,
)

export const lockNoLongerHeld = createUnreversedDetector(
  'release',
  'no longer held it',
  (first, last) => last.f === 'release' && last.arg === first.arg,
)

export const lockNotHeld: AnomalyDetector = history =>
  firstNonNull(completedOperations(history), release =>
    release.f !== 'release' ||
    history.from.includes(release.arg) ||
    history.operations.some(op => op.f === 'acquire' && op.arg === release.arg && !history.before(release, op))
      ? null
      : {
          mentioned: [release],
          sentence: `${describeOperation(release)}${formatReturnTime(release)}, but ${ownerName(release)} did not hold it.`,
        },
  )
