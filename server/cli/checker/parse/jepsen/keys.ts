import { formatEdn, quoteEdn } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import type { ParseNote } from '../validate.ts'
import { HistoryParseError } from '../scanner.ts'
import { mappingFor } from './dialects.ts'
import type { Dialect, OperationMapping } from './dialects.ts'
import { asTuple, invokedValue, isAcknowledgement, responseValue } from './pair.ts'
import type { JepsenEvent, EventPair, RewriteResult } from './pair.ts'

/** Returns whether a value is nil or `[nil nil]`, the placeholder for a version and a value. */
const isBlank = (value: Edn): boolean => (asTuple(value) ?? [value]).every(part => part === null)

/**
 * Detects values of the form `[key value]`, as `jepsen.independent` writes them. Every invocation must have a
 * two-element vector: `[key nil]` for an operation without an argument, and `[key [from to]]` for a compare-and-set.
 * Writes or enqueues alone are no evidence, since their values may be pairs, but such a history cannot contain a
 * violation either.
 */
function detectKeys(pairs: readonly EventPair[], dialect: Dialect): boolean {
  const isValueless = ({ invoke }: EventPair): boolean => mappingFor(dialect, invoke.f).kind !== 'sets'
  if (!pairs.every(({ invoke }) => asTuple(invoke.value) !== null)) return false
  // A first element that appears only in the response is not a key. It may be a version.
  if (
    pairs.some(pair => asTuple(invokedValue(pair))![0] === null && (asTuple(responseValue(pair))?.[0] ?? null) !== null)
  )
    return false
  if (pairs.some(isValueless))
    return pairs.filter(isValueless).every(({ invoke }) => isBlank(asTuple(invoke.value)![1]))
  const casValues = pairs.filter(({ invoke }) => invoke.f === 'cas').map(({ invoke }) => asTuple(invoke.value)!)
  if (casValues.length === 0) return pairs.some(({ invoke: { f } }) => f !== 'write' && f !== 'enqueue')
  // In a register that holds pairs, the first element of a compare-and-set would be nil or a pair.
  return casValues.every(([key, change]) => key !== null && asTuple(key) === null && asTuple(change) !== null)
}

/**
 * Returns a note if the values might contain keys but are ambiguous: a lock's values may name its holders, and a
 * register may hold pairs. Wrongly assuming keys would hide a mutual exclusion violation or a stale read.
 */
function keyHints(pairs: readonly EventPair[], dialect: Dialect): ParseNote[] {
  const ofKind = (kind: OperationMapping['kind']): EventPair[] =>
    pairs.filter(({ invoke }) => invoke.key === undefined && mappingFor(dialect, invoke.f).kind === kind)
  const named = ofKind('plain').find(pair => invokedValue(pair) !== null)
  if (named !== undefined)
    return [
      {
        text: 'Treated as one lock, whatever its values say. If they name different locks, --keyed checks each separately.',
        offset: named.invoke.at,
      },
    ]
  const tuples = ofKind('sets').map(pair => asTuple(invokedValue(pair)))
  const allPairs = tuples.every(tuple => tuple !== null)
  if (!allPairs || ofKind('sets').every(({ invoke }) => invoke.f === 'cas')) return []
  return new Set(tuples.map(([first]) => formatEdn(first))).size > 1
    ? [
        {
          text: 'Treated as one object whose values are pairs. If they are [key value], --keyed checks each key separately.',
        },
      ]
    : []
}

/**
 * Splits an event's `[key value]` into its `key` and `value` fields. If the value is not a pair, returns `fallback`, or
 * throws `HistoryParseError` if that is null.
 */
function splitKey(event: JepsenEvent, fallback: JepsenEvent | null): JepsenEvent {
  if (event.key !== undefined) return event
  const tuple = asTuple(event.value)
  if (tuple !== null) return { ...event, key: tuple[0], value: tuple[1] }
  if (fallback !== null) return fallback
  throw new HistoryParseError(`expected a value [key value], found ${quoteEdn(event.value)}`, event.at)
}

function splitEnd(end: JepsenEvent, kind: OperationMapping['kind']): JepsenEvent {
  // A failed or indeterminate completion may omit the key and value.
  if (end.type !== 'ok') return splitKey(end, { ...end, value: null })
  const { value = null } = end
  const isReply = value === null || value === false || isAcknowledgement(value)
  return splitKey(end, kind === 'plain' || (kind === 'sets' && isReply) ? end : null)
}

/**
 * Splits the key from both events of an operation. Returns null for an unsuccessful read whose key is unknown, because
 * it constrains nothing.
 */
function splitPair(pair: EventPair, kind: OperationMapping['kind']): EventPair | null {
  const { invoke } = pair
  const invoked = invokedValue(pair)
  if (kind !== 'sets' && invoke.key === undefined && isBlank(invoked)) {
    if (kind === 'reads' && pair.end?.type !== 'ok') return null
    if (pair.end?.type === 'ok') {
      const end = splitKey(pair.end, null)
      return { ...pair, invoke: { ...invoke, key: end.key, value: null }, end }
    }
  }
  const named = kind === 'plain' && invoked !== null ? { ...invoke, key: invoked, value: null } : null
  return { ...pair, invoke: splitKey(invoke, named), end: pair.end && splitEnd(pair.end, kind) }
}

/**
 * Moves keys from the values into `key`, if `keyed` is set or keys are detected. A read may name its key only in the
 * response, and an operation without an argument may have the bare key as its value. Throws `HistoryParseError` if a
 * key is missing.
 */
export function extractKeys(pairs: readonly EventPair[], dialect: Dialect, keyed: boolean): RewriteResult {
  if (!keyed && !detectKeys(pairs, dialect)) return { pairs, notes: keyHints(pairs, dialect) }
  return {
    pairs: pairs.flatMap(pair => splitPair(pair, mappingFor(dialect, pair.invoke.f).kind) ?? []),
    notes: keyed ? [] : [{ text: 'Its values were taken as [key value].' }],
  }
}
