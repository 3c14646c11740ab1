// Anomalies of a register with read, write and compare-and-set. An operation *observes* a value if its result proves
// that the register held that value. A *writer* of a value is any operation that may have left it in the register.

import type { Json } from '../../../util/json.ts'
import { precedes } from '../../history.ts'
import type { Operation } from '../../history.ts'
import { sameJson } from '../../../util/json.ts'
import { ValueNumbering } from '../numbering.ts'
import { observedValue, writtenValue, writtenValues } from '../relaxation-rules.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector } from './detector.ts'
import {
  describeAsNoun,
  describeOperation,
  formatCallTime,
  formatClient,
  formatClients,
  formatReturnTime,
  formatTimes,
  formatValue,
} from './format.ts'

/** Returns the completed operations that observed a value, each with that value. */
const observations = (history: Subhistory): { op: Operation; value: Json }[] =>
  completedOperations(history).flatMap(op => {
    const value = observedValue(op)
    return value === undefined ? [] : [{ op, value }]
  })

/** Returns the distinct values observed. */
function observedValues(history: Subhistory): Json[] {
  const values = new ValueNumbering()
  return observations(history).flatMap(({ value }) => (values.add(value) ? [value] : []))
}

/** Cache of the writers of each value, per operation list. Detectors query it for every pair of operations. */
const writersCache = new WeakMap<readonly Operation[], { values: ValueNumbering; writers: Operation[][] }>()

function writersOf({ operations }: Subhistory, value: Json): readonly Operation[] {
  let cached = writersCache.get(operations)
  if (cached === undefined) {
    const values = new ValueNumbering()
    const writers: Operation[][] = []
    for (const op of operations) {
      const written = writtenValue(op)
      if (written === undefined) continue
      if (values.add(written)) writers.push([op])
      else writers[values.numberOf(written)!]!.push(op)
    }
    writersCache.set(operations, (cached = { values, writers }))
  }
  const number = cached.values.numberOf(value)
  return number === undefined ? [] : cached.writers[number]!
}

const isInitialValue = ({ from }: Subhistory, value: Json): boolean => from.some(state => sameJson(state, value))

/** Returns the register's value just after a completed operation, or undefined if it is not certain. */
function valueAfter(op: Operation): Json | undefined {
  const written = writtenValue(op)
  return written === undefined ? observedValue(op) : op.f === 'cas' && op.result !== true ? undefined : written
}

/**
 * Returns whether the register can hold `value` when `until` takes effect, given that it held one of `start` at some
 * point after all the operations that `isPast` selects. Either `value` is in `start`, or a chain of updates leads to
 * it. No update in the chain may be selected by `isPast` or follow `until`. A compare-and-set in the chain needs its
 * expected value to be reachable in the same way, through an update that does not follow it.
 */
function canHoldValue(
  history: Subhistory,
  value: Json,
  start: readonly Json[],
  isPast: (writer: Operation) => boolean,
  until: Operation,
): boolean {
  if (start.some(op => sameJson(op, value))) return true
  const isBetween = (op: Operation): boolean => op !== until && !isPast(op) && !precedes(until, op)
  // Usually there is a plain write or no writer at all. Only compare-and-sets need the slower search below.
  const candidates = writersOf(history, value).filter(isBetween)
  if (candidates.length === 0 || candidates.some(({ f }) => f !== 'cas')) return candidates.length > 0
  // Search backwards from the value to a write or a start value. The loop also visits entries added while it runs.
  const chainOps = new Set(candidates)
  for (const update of chainOps) {
    if (update.f !== 'cas') return true
    const [needed] = update.arg as readonly [Json, Json]
    if (start.some(op => sameJson(op, needed))) return true
    for (const op of writersOf(history, needed)) if (isBetween(op) && !precedes(update, op)) chainOps.add(op)
  }
  return false
}

const rejections = (history: Subhistory): Operation[] =>
  completedOperations(history).filter(({ f, result }) => f === 'cas' && result === false)

/** Returns the completed operations that certainly wrote a value. */
const certainWrites = (history: Subhistory): readonly Operation[] =>
  completedOperations(history).filter(op => writtenValue(op) !== undefined && (op.f !== 'cas' || op.result === true))

export const thinAirRead: AnomalyDetector = history => {
  return firstNonNull(observations(history), ({ op, value }) =>
    isInitialValue(history, value) || writersOf(history, value).length > 0
      ? null
      : {
          mentioned: [op],
          sentence: `${describeOperation(op)}${formatCallTime(op)}, but nobody had written ${formatValue(value)}.`,
        },
  )
}

export const readBeforeWrite: AnomalyDetector = history => {
  return firstNonNull(observations(history), ({ op, value }) => {
    const all = writersOf(history, value)
    const first = all[0]
    if (first === undefined || isInitialValue(history, value) || !all.every(writer => precedes(op, writer))) return null
    return {
      mentioned: [op, first],
      sentence: `${describeOperation(op)}${formatReturnTime(op)} before anybody began to write ${formatValue(value)}: the first to do so was ${formatClient(first)}${formatCallTime(first)}.`,
    }
  })
}

/**
 * Returns the writer of `value` that returned last, if all its writers precede every operation in `later`. Otherwise
 * returns null.
 */
function lastWriter(history: Subhistory, value: Json, ...later: readonly Operation[]): Operation | null {
  const all = writersOf(history, value)
  return all.length === 0 || !all.every(op => later.every(other => precedes(op, other)))
    ? null
    : all.reduce((last, op) => (op.ret! > last.ret! ? op : last))
}

/** A value was observed after a completed write of another value, and cannot have been rewritten in between. */
export const staleRead: AnomalyDetector = history => {
  return firstNonNull(observations(history), ({ op, value }) =>
    firstNonNull(certainWrites(history), newer => {
      if (
        !precedes(newer, op) ||
        canHoldValue(history, value, [writtenValue(newer)!], writer => writer === newer || precedes(writer, newer), op)
      )
        return null
      const older = lastWriter(history, value, newer)
      return {
        mentioned: older === null ? [newer, op] : [older, newer, op],
        sentence: `${describeOperation(op)}${formatCallTime(op)}, but ${describeAsNoun(newer)} had completed by then${formatReturnTime(newer)}, and ${
          older === null
            ? `nobody can have written ${formatValue(value)} after it`
            : `${formatValue(value)} had last been written before it, by ${formatClient(older)}`
        }.`,
      }
    }),
  )
}

/** A value was observed after another value had been observed, and cannot have been rewritten in between. */
export const newOldInversion: AnomalyDetector = history => {
  const all = observations(history)
  return firstNonNull(all, ({ op, value }) =>
    firstNonNull(all, ({ op: earlier, value: newer }) => {
      if (sameJson(newer, value) || !precedes(earlier, op)) return null
      // An operation that precedes all writers of the newer value also precedes its observation.
      const newerWriters = isInitialValue(history, newer) ? [] : writersOf(history, newer)
      const isPast = (writer: Operation): boolean =>
        writer === earlier ||
        precedes(writer, earlier) ||
        (newerWriters.length > 0 && newerWriters.every(other => precedes(writer, other)))
      if (canHoldValue(history, value, [valueAfter(earlier)!], isPast, op)) return null
      const older = lastWriter(history, value, earlier)
      const olderStill =
        older !== null || newerWriters.length === 0 ? null : lastWriter(history, value, ...newerWriters)
      const ending =
        older !== null
          ? `${formatValue(value)} had last been written before ${formatClient(earlier)} asked, by ${formatClient(older)}`
          : olderStill !== null
            ? `${formatValue(value)} had last been written before anybody began to write ${formatValue(newer)}, by ${formatClient(olderStill)}`
            : `nobody can have written ${formatValue(value)} in between`
      return {
        mentioned: [
          ...(older !== null ? [older] : olderStill !== null ? [olderStill, ...newerWriters] : []),
          earlier,
          op,
        ],
        sentence: `${describeOperation(earlier)}${formatReturnTime(earlier)}, and after that ${describeOperation(op)}${formatCallTime(op)}, but ${ending}.`,
      }
    }),
  )
}

/** Two operations observed different values, and in neither order can the second value have been written in between. */
export const readsDisagree: AnomalyDetector = history => {
  const all = observations(history)
  return firstNonNull(all, ({ op, value }) =>
    firstNonNull(all, ({ op: other, value: otherValue }) => {
      const after = (first: Operation, until: Operation, wanted: Json): boolean =>
        !precedes(until, first) &&
        canHoldValue(
          history,
          wanted,
          [valueAfter(first)!],
          writer => writer === first || precedes(writer, first),
          until,
        )
      if (
        op.call >= other.call ||
        sameJson(value, otherValue) ||
        after(op, other, otherValue) ||
        after(other, op, value)
      )
        return null
      return {
        mentioned: [op, other],
        sentence: `${describeOperation(op)}${formatCallTime(op)} and ${describeOperation(other)}${formatCallTime(other)}, but no write can have changed the value between the two.`,
      }
    }),
  )
}

/**
 * A compare-and-set was rejected, but its expected value was observed afterwards and cannot have been written in
 * between.
 */
export const rejectedThenObserved: AnomalyDetector = history => {
  return firstNonNull(rejections(history), rejected =>
    firstNonNull(observations(history), ({ op, value }) => {
      if (!sameJson((rejected.arg as readonly [Json, Json])[0], value) || !precedes(rejected, op)) return null
      // The values that the register may have held at the rejection.
      const earlier = history.operations.filter(other => !precedes(rejected, other))
      const others = [...history.from, ...writtenValues(earlier)].filter(other => !sameJson(other, value))
      if (canHoldValue(history, value, others, writer => precedes(writer, rejected), op)) return null
      return {
        mentioned: [rejected, op],
        sentence: `${describeOperation(rejected)}${formatReturnTime(rejected)}, so it did not hold ${formatValue(value)}; and after that ${describeOperation(op)}${formatCallTime(op)}, but nobody can have written ${formatValue(value)} in between.`,
      }
    }),
  )
}

/**
 * A chain of successive operations at which the register alternately did and did not hold a value. `writeCount` is the
 * number of writes of that value that the chain requires.
 */
interface Alternation {
  writeCount: number
  chain: readonly Operation[]
}

/** Returns the chain that requires the most writes of `value`. Takes quadratic time. */
function longestAlternation(history: Subhistory, value: Json): Alternation | null {
  const present = new Map<Operation, Alternation>()
  const absent = new Map<Operation, Alternation>()
  let longest: Alternation | null = null
  const better = (a: Alternation | undefined, b: Alternation): Alternation =>
    a === undefined || b.writeCount > a.writeCount ? b : a
  /** Returns the best extension to `op` of a preceding chain in `others`, or `start` if none is better. */
  const extendTo = (
    op: Operation,
    others: ReadonlyMap<Operation, Alternation>,
    start: Alternation,
    addedWrites: number,
  ): Alternation => {
    let best = start
    for (const [other, { writeCount, chain }] of others) {
      if (writeCount + addedWrites <= best.writeCount) continue
      if (other === op) best = { writeCount: writeCount + addedWrites, chain }
      else if (precedes(other, op)) best = { writeCount: writeCount + addedWrites, chain: [...chain, op] }
    }
    return best
  }
  for (const op of completedOperations(history)) {
    for (const held of [observedValue(op), valueAfter(op)]) {
      if (held === undefined) continue
      if (sameJson(held, value))
        present.set(
          op,
          better(
            present.get(op),
            extendTo(op, absent, { writeCount: isInitialValue(history, value) ? 0 : 1, chain: [op] }, 1),
          ),
        )
      else absent.set(op, better(absent.get(op), extendTo(op, present, { writeCount: 0, chain: [op] }, 0)))
    }
    const alternation = present.get(op)
    if (alternation !== undefined) longest = better(longest ?? undefined, alternation)
  }
  return longest
}

/** A value disappeared and reappeared more often than it can have been written. */
export const valueReappeared: AnomalyDetector = history => {
  return firstNonNull(observedValues(history), value => {
    const alternation = longestAlternation(history, value)
    if (alternation === null) return null
    const { writeCount, chain } = alternation
    const first = chain[0]!
    const last = chain.at(-1)!
    const fromStart = sameJson(observedValue(first), value) || sameJson(valueAfter(first), value)
    // A value held at the start of the chain may have been written before it. All other writes lie within it.
    const includesEarlierWrites = fromStart && !isInitialValue(history, value)
    const candidates = writersOf(history, value)
      .filter(op => op === last || !precedes(last, op))
      .filter(op => includesEarlierWrites || op === first || !precedes(op, first))
    if (writeCount <= candidates.length) return null
    return {
      mentioned: [...chain, ...candidates],
      sentence: `${chain.map(op => describeOperation(op)).join(', then ')}${formatCallTime(last)}, but ${
        candidates.length === 0
          ? `nobody can have written ${formatValue(value)} in that time`
          : `${formatValue(value)} can have been written only ${formatTimes(candidates.length)} ${includesEarlierWrites ? 'by then' : 'in that time'}`
      }.`,
    }
  })
}

/** More compare-and-sets from a value succeeded than the writes of that value allow. */
export const casTwice: AnomalyDetector = history => {
  return firstNonNull(observedValues(history), value => {
    const successes = certainWrites(history).filter(op => op.f === 'cas' && sameJson(observedValue(op), value))
    // The first compare-and-set may find the initial value.
    const start = isInitialValue(history, value)
    const writes = writersOf(history, value).filter(op => !start || !successes.every(other => precedes(op, other)))
    if (successes.length <= writes.length + (start ? 1 : 0)) return null
    return {
      mentioned: [...successes, ...writes],
      sentence: `${successes.length} compare-and-sets from ${formatValue(value)}${successes[0]!.key === null ? '' : ` of ${successes[0]!.key}`} were done, by ${formatClients(successes)}, but ${
        start && writes.length === 0
          ? `nobody can have written ${formatValue(value)} in between`
          : `${formatValue(value)} was written only ${formatTimes(writes.length)} ${start ? 'in between' : 'by then'}`
      }.`,
    }
  })
}

/** A compare-and-set was rejected although the register held its expected value throughout. */
export const casRejected: AnomalyDetector = history => {
  return firstNonNull(rejections(history), rejected => {
    const value = (rejected.arg as readonly [Json, Json])[0]
    const others = history.operations.filter(op => {
      const written = writtenValue(op)
      return written !== undefined && !sameJson(written, value)
    })
    const ending = (held: string): string => `, though it held ${held} all the time`
    if (history.from.every(state => sameJson(state, value)) && others.every(other => precedes(rejected, other))) {
      return {
        mentioned: [rejected],
        sentence: `${describeOperation(rejected)}${formatCallTime(rejected)}${ending(`${formatValue(value)}, the initial value,`)}.`,
      }
    }
    return firstNonNull(completedOperations(history), evidence => {
      if (!sameJson(valueAfter(evidence), value) || !precedes(evidence, rejected)) return null
      if (!others.every(other => precedes(other, evidence) || precedes(rejected, other))) return null
      return {
        mentioned: [evidence, rejected],
        sentence: `${describeOperation(evidence)}${formatReturnTime(evidence)}, and after that ${describeOperation(rejected)}${formatCallTime(rejected)}${ending(formatValue(value))}: nobody can have changed it in between.`,
      }
    })
  })
}

/** Two operations on a write-once register returned different values. No order can explain that. */
export const twoValues: AnomalyDetector = history => {
  const [first, ...others] = completedOperations(history).filter(({ result = null }) => result !== null)
  const second = others.find(({ result }) => !sameJson(result, first?.result))
  if (first === undefined || second === undefined) return null
  const [a, b] = [first, second].map(op => `${describeOperation(op)}${formatReturnTime(op)}`)
  return { mentioned: [first, second], sentence: `${a}, but ${b}. The value can be set only once.` }
}
