import { ednText } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import type { Note } from '../fit.ts'
import { quoted, Unreadable } from '../text.ts'
import { isAcknowledgement } from './answers.ts'
import { readingOf } from './dialects.ts'
import type { Dialect, Reading } from './dialects.ts'
import { answerOf, invokedValue, two } from './pair.ts'
import type { JepsenEvent, Pair, Rewritten } from './pair.ts'

/** Returns whether a value is nil or `[nil nil]`, the placeholder for a version and a value. */
const isBlank = (value: Edn): boolean => (two(value) ?? [value]).every(part => part === null)

/**
 * Detects values of the form `[key value]`, as `jepsen.independent` writes them. Every invocation must have a
 * two-element vector: `[key nil]` for an operation without an argument, and `[key [from to]]` for a compare-and-set.
 * Writes or enqueues alone are no evidence, since their values may be pairs, but such a history cannot contain a
 * violation either.
 */
function showsKeys(pairs: readonly Pair[], dialect: Dialect): boolean {
  const isValueless = ({ invoke }: Pair): boolean => readingOf(dialect, invoke.f).kind !== 'sets'
  if (!pairs.every(({ invoke }) => two(invoke.value) !== null)) return false
  // A first element that appears only in the response is not a key. It may be a version.
  if (pairs.some(pair => two(invokedValue(pair))![0] === null && (two(answerOf(pair))?.[0] ?? null) !== null))
    return false
  if (pairs.some(isValueless)) return pairs.filter(isValueless).every(({ invoke }) => isBlank(two(invoke.value)![1]))
  const changes = pairs.filter(({ invoke }) => invoke.f === 'cas').map(({ invoke }) => two(invoke.value)!)
  if (changes.length === 0) return pairs.some(({ invoke: { f } }) => f !== 'write' && f !== 'enqueue')
  // In a register that holds pairs, the first element of a compare-and-set would be nil or a pair.
  return changes.every(([key, change]) => key !== null && two(key) === null && two(change) !== null)
}

/**
 * Returns a note if the values might contain keys but are ambiguous: a lock's values may name its holders, and a
 * register may hold pairs. Wrongly assuming keys would hide a mutual exclusion violation or a stale read.
 */
function keyHints(pairs: readonly Pair[], dialect: Dialect): Note[] {
  const ofKind = (kind: Reading['kind']): Pair[] =>
    pairs.filter(({ invoke }) => invoke.key === undefined && readingOf(dialect, invoke.f).kind === kind)
  const named = ofKind('plain').find(pair => invokedValue(pair) !== null)
  if (named !== undefined)
    return [
      {
        text: 'Taken as one lock, whatever its values say. If they name different locks, --keyed judges each alone.',
        at: named.invoke.at,
      },
    ]
  const tuples = ofKind('sets').map(pair => two(invokedValue(pair)))
  const allPairs = tuples.every(tuple => tuple !== null)
  if (!allPairs || ofKind('sets').every(({ invoke }) => invoke.f === 'cas')) return []
  return new Set(tuples.map(([first]) => ednText(first))).size > 1
    ? [{ text: 'Taken as one object whose values are pairs. If they are [key value], --keyed judges each key alone.' }]
    : []
}

/**
 * Splits an event's `[key value]` into its `key` and `value` fields. If the value is not a pair, returns `fallback`, or
 * throws `HistoryParseError` if that is null.
 */
function split(event: JepsenEvent, otherwise: JepsenEvent | null): JepsenEvent {
  if (event.key !== undefined) return event
  const tuple = two(event.value)
  if (tuple !== null) return { ...event, key: tuple[0], value: tuple[1] }
  if (otherwise !== null) return otherwise
  throw new Unreadable(
    `expected a value [key value], found ${event.value === undefined ? 'nothing' : quoted(ednText(event.value))}`,
    event.at,
  )
}

function splitEnd(end: JepsenEvent, kind: Reading['kind']): JepsenEvent {
  // A failed or indeterminate completion may omit the key and value.
  if (end.type !== 'ok') return split(end, { ...end, value: null })
  const { value = null } = end
  const isReply = value === null || value === false || isAcknowledgement(value)
  return split(end, kind === 'plain' || (kind === 'sets' && isReply) ? end : null)
}

/**
 * Splits the key from both events of an operation. Returns null for an unsuccessful read whose key is unknown, because
 * it constrains nothing.
 */
function splitPair(pair: Pair, kind: Reading['kind']): Pair | null {
  const { invoke } = pair
  const invoked = invokedValue(pair)
  if (kind !== 'sets' && invoke.key === undefined && isBlank(invoked)) {
    if (kind === 'reads' && pair.end?.type !== 'ok') return null
    if (pair.end?.type === 'ok') {
      const end = split(pair.end, null)
      return { ...pair, invoke: { ...invoke, key: end.key, value: null }, end }
    }
  }
  const named = kind === 'plain' && invoked !== null ? { ...invoke, key: invoked, value: null } : null
  return { ...pair, invoke: split(invoke, named), end: pair.end && splitEnd(pair.end, kind) }
}

/**
 * Moves keys from the values into `key`, if `keyed` is set or keys are detected. A read may name its key only in the
 * response, and an operation without an argument may have the bare key as its value. Throws `HistoryParseError` if a
 * key is missing.
 */
export function withKeys(pairs: readonly Pair[], dialect: Dialect, keyed: boolean): Rewritten {
  if (!keyed && !showsKeys(pairs, dialect)) return { pairs, notes: keyHints(pairs, dialect) }
  return {
    pairs: pairs.flatMap(pair => splitPair(pair, readingOf(dialect, pair.invoke.f).kind) ?? []),
    notes: keyed ? [] : [{ text: 'Its values were taken as [key value].' }],
  }
}
