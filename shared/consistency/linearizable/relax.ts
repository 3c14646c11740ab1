import type { Operation } from '../history.ts'

/** Returns the operation as an indeterminate one, which may take effect at any time after its call, or never. */
export function toIndeterminate(operation: Operation): Operation {
  if (operation.status === 'info') return operation
  const { atMs, ...rest } = operation
  const indeterminate: Operation = { ...rest, status: 'info', ret: null, result: undefined }
  return atMs === undefined ? indeterminate : { ...indeterminate, atMs: [atMs[0], null] }
}

/** Rules for dropping operations such that any order that explains a history also explains what remains. */
export interface RelaxationRules {
  /** Returns whether the operation certainly changed nothing, like a read or a rejected compare-and-set. */
  isReadOnly(operation: Operation): boolean
  /** Drops the indeterminate operations that cannot help to explain any response. Keeps all completed ones. */
  dropUseless(operations: readonly Operation[]): readonly Operation[]
}

/**
 * Whether operations violate a check. `unknown`: this query is too expensive to decide. `stopped`: the budget is used
 * up, so no later query can be decided either.
 */
export type ViolationOutcome = boolean | 'unknown' | 'stopped'

/** A deterministic test of whether the operations violate the check. */
export type ViolationCheck = (operations: readonly Operation[]) => ViolationOutcome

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
  violates: ViolationCheck,
  rules: RelaxationRules,
  attempts = orders.length,
): readonly Operation[] {
  const start = rules.dropUseless(operations.filter(({ status }) => status !== 'fail'))
  return orders
    .slice(0, attempts)
    .map(order => shrink(start, violates, rules, order(start.filter(isCompleted), rules)))
    .reduce((best, result) => (weight(result) < weight(best) ? result : best))
}

type RelaxationOrder = (completed: readonly Operation[], rules: RelaxationRules) => readonly Operation[]
const earliestFirst: RelaxationOrder = completed => completed
const latestFirst: RelaxationOrder = completed => completed.toReversed()
const readOnlyLast: RelaxationOrder = (completed, { isReadOnly }) => [
  ...completed.filter(op => !isReadOnly(op)),
  ...completed.filter(isReadOnly),
]
const orders: readonly RelaxationOrder[] = [earliestFirst, latestFirst, readOnlyLast]

/** Ranks a result by its number of operations, then by its number of completed ones. Lower is better. */
const weight = (operations: readonly Operation[]): number =>
  operations.length * 1_000_000 + operations.filter(isCompleted).length

const isCompleted = ({ status }: Operation): boolean => status === 'ok'

/**
 * Relaxes chunks of completed operations, starting with half of them and halving the chunk size (Zeller and
 * Hildebrandt's delta debugging, 2002).
 */
function shrink(
  start: readonly Operation[],
  violates: ViolationCheck,
  rules: RelaxationRules,
  ordered: readonly Operation[],
): readonly Operation[] {
  let current = start
  let remainingIds = ordered.map(({ id }) => id)
  for (let size = Math.ceil(remainingIds.length / 2); remainingIds.length > 0;) {
    let changed = false
    for (let index = 0; index < remainingIds.length;) {
      const chunk = new Set(remainingIds.slice(index, index + size))
      const reduced = relaxSelected(current, ({ id }) => chunk.has(id), rules)
      const outcome = violates(reduced)
      if (outcome === 'stopped') return current
      if (outcome === true) {
        current = reduced
        remainingIds = remainingIds.filter(id => !chunk.has(id))
        changed = true
      } else index += size
    }
    if (size === 1 && !changed) break
    size = Math.max(1, size >> 1)
  }
  return current
}

/**
 * Relaxes the operations that `isSelected` selects: drops the read-only ones and makes the others indeterminate. Then
 * drops all indeterminate operations that cannot help to explain a response.
 */
export function relaxSelected(
  operations: readonly Operation[],
  isSelected: (operation: Operation) => boolean,
  { isReadOnly, dropUseless }: RelaxationRules,
): readonly Operation[] {
  return dropUseless(operations.flatMap(op => (!isSelected(op) ? [op] : isReadOnly(op) ? [] : [toIndeterminate(op)])))
}

/**
 * Returns the history as it was known at the first response that violates linearizability. Operations called later are
 * dropped. Those still pending become indeterminate, or are dropped if they are read-only.
 *
 * A linearization of the history, truncated after the last operation that had returned by then, contains no later call
 * and so explains this prefix. All longer prefixes are therefore violations too, and a binary search finds the first
 * with O(log n) calls to `violates`.
 */
export function firstViolatingPrefix(
  operations: readonly Operation[],
  violates: ViolationCheck,
  rules: RelaxationRules,
): readonly Operation[] {
  const ends = operations
    .filter(isCompleted)
    .map(({ ret }) => ret!)
    .sort((a, b) => a - b)
  let prefix = prefixAt(operations, ends.at(-1) ?? Infinity, rules)
  for (let low = 0, high = ends.length - 1; low < high;) {
    const middle = (low + high) >> 1
    const part = prefixAt(operations, ends[middle]!, rules)
    if (violates(part) === true) {
      prefix = part
      high = middle
    } else low = middle + 1
  }
  return prefix
}

function prefixAt(operations: readonly Operation[], end: number, rules: RelaxationRules): readonly Operation[] {
  return relaxSelected(
    operations.filter(({ status, call }) => status !== 'fail' && call <= end),
    ({ status, ret }) => status !== 'ok' || ret! > end,
    rules,
  )
}
