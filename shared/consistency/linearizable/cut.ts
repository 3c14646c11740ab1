// Shortens a witness by replacing a prefix of the history with the states that the prefix may have led to. The *cut* is
// the position where the remaining suffix starts. Each supported model has a function that lists the possible states at
// a cut.

import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import { sameJson } from '../json.ts'
import type { Broken, Rules } from './relax.ts'
import { relaxed } from './relax.ts'
import { textsOnTheWay } from './explain/texts.ts'
import { leaves, rise } from './useless.ts'

/** The maximum number of initial states in a witness. More would not help a reader. */
const STATES_MAX = 64
/** The number of calls in the first suffix that is tried. */
const LENGTH_FIRST = 4

type Possible = (operations: readonly Operation[], from: readonly Json[], cut: number) => readonly Json[] | null

const distinct = (values: readonly Json[]): readonly Json[] =>
  values.filter((value, at) => values.findIndex(other => sameJson(other, value)) === at)

const isOver = ({ status, ret }: Operation, cut: number): boolean => status === 'ok' && ret! < cut

/**
 * Returns the initial states and the values left by operations that returned before the cut. Updates that span the cut
 * can take effect just after it instead, starting from one of these states: a write from any of them, and a
 * compare-and-set after the update whose value it found.
 */
const registerStates: Possible = (operations, from, cut) =>
  distinct([
    ...from,
    ...operations
      .filter(one => isOver(one, cut))
      .flatMap(one => {
        const left = leaves(one)
        return left === undefined ? [] : [left]
      }),
  ])

/**
 * Returns the initial states plus all updates that returned before the cut. Additions commute, so updates that span the
 * cut can be applied after it.
 */
const counterStates: Possible = (operations, from, cut) => {
  const counted = operations.filter(one => isOver(one, cut)).reduce((sum, one) => sum + rise(one), 0)
  return from.map(state => Number(state) + counted)
}

/**
 * Returns the prefixes of later results that can be built from the puts and appends. Updates after the cut are
 * included, so that an explanation that a string cannot be built holds for the whole history. Returns null if a put
 * ends after the cut: without one, no other string can lead to any of the results.
 */
const textStates: Possible = (operations, from, cut) => {
  const later = operations.filter(one => !isOver(one, cut))
  if (later.some(({ f }) => f === 'put')) return null
  const answers = later.flatMap(({ status, result }) => (status === 'ok' && typeof result === 'string' ? [result] : []))
  return answers.length === 0 ? null : [...new Set(answers)].flatMap(answer => textsOnTheWay(answer, operations, from))
}

/** Returns the free state, and every owner that may have acquired the lock more often than it released it. */
const holderStates: Possible = (operations, from, cut) => {
  const held = new Map(from.map(owner => [owner, 1]))
  for (const one of operations)
    if (one.f === 'acquire' ? one.call < cut : isOver(one, cut))
      held.set(one.arg, (held.get(one.arg) ?? 0) + (one.f === 'acquire' ? 1 : -1))
  return [null, ...[...held].flatMap(([owner, times]) => (times > 0 ? [owner] : []))]
}

const possible: { readonly [type: string]: Possible } = {
  register: registerStates,
  'cas-register': registerStates,
  mutex: () => [false, true],
  'owned-mutex': holderStates,
  counter: counterStates,
  kv: textStates,
}

/**
 * A deterministic test of whether the operations violate linearizability from every one of the given initial states.
 */
export type BreaksFrom = (operations: readonly Operation[], from: readonly Json[]) => Broken

/** A suffix of a history and its possible initial states. */
export interface Cut {
  operations: readonly Operation[]
  from: readonly Json[]
}

/**
 * Returns the shortest suffix found that violates linearizability regardless of what preceded it. Returns null if there
 * is none, if there are too many possible states, or if the model is not supported. Makes O(log n) calls to `violates`.
 *
 * Operations that returned before the cut are replaced by the states that they may have led to. Operations that span
 * the cut may or may not have taken effect already, so they become indeterminate.
 *
 * Soundness: split any linearization of the history after the last operation that returned before the cut. Everything
 * in the first part was called before the cut. It leads to a listed state, or to one that the spanning operations reach
 * from a listed state, so the suffix is linearizable too. The original initial states are also listed, so that the
 * suffix is still a violation when read from the history's own start. Extra states can only make a violation harder to
 * show.
 */
export function cutOff(
  type: string,
  operations: readonly Operation[],
  from: readonly Json[],
  breaks: BreaksFrom,
  rules: Rules,
): Cut | null {
  const statesAt = Object.hasOwn(possible, type) ? possible[type]! : null
  if (statesAt === null) return null
  const all = operations.filter(({ status }) => status !== 'fail')
  const calls = all.map(({ call }) => call).sort((a, b) => a - b)
  let best: Cut | null = null
  const breaksAt = (place: number): boolean | 'stopped' => {
    const cut = calls[place]! - 0.5
    const states = statesAt(all, from, cut)
    const wider = states === null ? null : distinct([...from, ...states])
    if (wider === null || wider.length > STATES_MAX) return false
    const end: Cut = {
      operations: relaxed(
        all.filter(one => !isOver(one, cut)),
        ({ call }) => call < cut,
        rules,
      ),
      from: wider,
    }
    const broken = breaks(end.operations, end.from)
    if (broken === true) best = end
    return broken === 'stopped' ? 'stopped' : broken === true
  }
  // Try short suffixes first, because long ones are slow. Double the length until one is a violation, then binary
  // search between that length and the previous one.
  let high = calls.length - 1
  let low = high + 1
  for (let length = LENGTH_FIRST; best === null; length *= 2) {
    if (low <= 1) return null
    const place = Math.max(1, calls.length - length)
    const broken = breaksAt(place)
    if (broken === 'stopped') return null
    low = broken ? place + 1 : place
    if (!broken) high = place - 1
  }
  while (low <= high) {
    const middle = (low + high) >> 1
    const broken = breaksAt(middle)
    if (broken === 'stopped') break
    if (broken) low = middle + 1
    else high = middle - 1
  }
  return best
}
