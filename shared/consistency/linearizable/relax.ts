import type { Operation } from '../history.ts'

/** Returns the operation as an indeterminate one, which may take effect at any time after its call, or never. */
export function unanswered(operation: Operation): Operation {
  if (operation.status === 'info') return operation
  const { atMs, ...rest } = operation
  const relaxed: Operation = { ...rest, status: 'info', ret: null, result: undefined }
  return atMs === undefined ? relaxed : { ...relaxed, atMs: [atMs[0], null] }
}

/** Rules for dropping operations such that any order that explains a history also explains what remains. */
export interface Rules {
  /** Returns whether the operation certainly changed nothing, like a read or a rejected compare-and-set. */
  idle(operation: Operation): boolean
  /** Drops the indeterminate operations that cannot help to explain any response. Keeps all completed ones. */
  helpful(operations: readonly Operation[]): readonly Operation[]
}

/** Whether operations violate a check. `unknown`: too expensive to decide. `stopped`: so is every later query. */
export type Broken = boolean | 'unknown' | 'stopped'

/** A deterministic test of whether the operations violate the check. */
export type Breaks = (operations: readonly Operation[]) => Broken

/**
 * Minimises a list of operations that violates a check, preserving its order. There are three kinds of relaxation step:
 * - Drop a read-only operation. The remaining order passes through the same states.
 * - Make any other operation indeterminate. It can still take effect at the same point, since its effect does not
 *   depend on whether the response arrived.
 * - Drop an indeterminate operation that `rules.dropUseless` shows to be useless.
 *
 * Any order that explains the list before a step also explains it afterwards, so a violation in the result proves one
 * in the history. The result is 1-minimal: no single operation can be relaxed further. It is the smallest of up to
 * three attempts (`attempts`), which relax early operations first, late ones first, or read-only ones last.
 *
 * If `violates` returns `unknown`, the operations under test stay. If it returns `stopped`, all remaining ones stay.
 * Makes O(n) calls to `violates`, and few if the result is small.
 */
export function relax(
  operations: readonly Operation[],
  breaks: Breaks,
  rules: Rules,
  tries = orders.length,
): readonly Operation[] {
  const start = rules.helpful(operations.filter(({ status }) => status !== 'fail'))
  return orders
    .slice(0, tries)
    .map(order => shrink(start, breaks, rules, order(start.filter(isAnswered), rules)))
    .reduce((best, found) => (weight(found) < weight(best) ? found : best))
}

type Order = (answered: readonly Operation[], rules: Rules) => readonly Operation[]
const early: Order = answered => answered
const late: Order = answered => answered.toReversed()
const idleLast: Order = (answered, { idle }) => [...answered.filter(one => !idle(one)), ...answered.filter(idle)]
const orders: readonly Order[] = [early, late, idleLast]

/** Ranks a result by its number of operations, then by its number of completed ones. Lower is better. */
const weight = (operations: readonly Operation[]): number =>
  operations.length * 1_000_000 + operations.filter(isAnswered).length

const isAnswered = ({ status }: Operation): boolean => status === 'ok'

/**
 * Relaxes chunks of completed operations, starting with half of them and halving the chunk size (Zeller and
 * Hildebrandt's delta debugging, 2002).
 */
function shrink(
  start: readonly Operation[],
  breaks: Breaks,
  rules: Rules,
  inTurn: readonly Operation[],
): readonly Operation[] {
  let now = start
  let firm = inTurn.map(({ id }) => id)
  for (let size = Math.ceil(firm.length / 2); firm.length > 0;) {
    let changed = false
    for (let at = 0; at < firm.length;) {
      const run = new Set(firm.slice(at, at + size))
      const less = relaxed(now, ({ id }) => run.has(id), rules)
      const broken = breaks(less)
      if (broken === 'stopped') return now
      if (broken === true) {
        now = less
        firm = firm.filter(id => !run.has(id))
        changed = true
      } else at += size
    }
    if (size === 1 && !changed) break
    size = Math.max(1, size >> 1)
  }
  return now
}

/**
 * Relaxes the operations that `isSelected` selects: drops the read-only ones and makes the others indeterminate. Then
 * drops all indeterminate operations that cannot help to explain a response.
 */
export function relaxed(
  operations: readonly Operation[],
  which: (operation: Operation) => boolean,
  { idle, helpful }: Rules,
): readonly Operation[] {
  return helpful(operations.flatMap(one => (!which(one) ? [one] : idle(one) ? [] : [unanswered(one)])))
}

/**
 * Returns the history as it was known at the first response that violates linearizability. Operations called later are
 * dropped. Those still pending become indeterminate, or are dropped if they are read-only.
 *
 * A linearization of the history, truncated after the last operation that had returned by then, contains no later call
 * and so explains this prefix. All longer prefixes are therefore violations too, and a binary search finds the first
 * with O(log n) calls to `violates`. Not valid for checks that ignore real time, such as sequential consistency.
 */
export function firstBreak(operations: readonly Operation[], breaks: Breaks, rules: Rules): readonly Operation[] {
  const ends = operations
    .filter(isAnswered)
    .map(({ ret }) => ret!)
    .sort((a, b) => a - b)
  let known = asKnownAt(operations, ends.at(-1) ?? Infinity, rules)
  for (let low = 0, high = ends.length - 1; low < high;) {
    const middle = (low + high) >> 1
    const part = asKnownAt(operations, ends[middle]!, rules)
    if (breaks(part) === true) {
      known = part
      high = middle
    } else low = middle + 1
  }
  return known
}

function asKnownAt(operations: readonly Operation[], end: number, rules: Rules): readonly Operation[] {
  return relaxed(
    operations.filter(({ status, call }) => status !== 'fail' && call <= end),
    ({ status, ret }) => status !== 'ok' || ret! > end,
    rules,
  )
}
