import { ednText } from '../edn-json.ts'
import type { Edn } from '../edn-json.ts'
import type { Note } from '../fit.ts'
import { quoted, Unreadable } from '../text.ts'
import { isAcknowledgement } from './answers.ts'
import { readingOf } from './dialects.ts'
import type { Dialect, Reading } from './dialects.ts'
import { answerOf, askedOf, two } from './pair.ts'
import type { JepsenEvent, Pair, Rewritten } from './pair.ts'

/** Nil, or `[nil nil]`, which asks for a version and a value. */
const isBlank = (value: Edn): boolean => (two(value) ?? [value]).every(part => part === null)

/**
 * Whether values show that they are `[key value]`, as `jepsen.independent` writes them: every invocation's is a vector
 * of two, what takes no value is invoked with `[key nil]`, and a compare-and-set with `[key [from to]]`. Writes or
 * enqueues alone show nothing, since their values may be pairs; nor can they be wrong.
 */
function showsKeys(pairs: readonly Pair[], dialect: Dialect): boolean {
  const isValueless = ({ invoke }: Pair): boolean => readingOf(dialect, invoke.f).kind !== 'sets'
  if (!pairs.every(({ invoke }) => two(invoke.value) !== null)) return false
  // What only the answer knows is no key, but e.g. a version.
  if (pairs.some(pair => two(askedOf(pair))![0] === null && (two(answerOf(pair))?.[0] ?? null) !== null)) return false
  if (pairs.some(isValueless)) return pairs.filter(isValueless).every(({ invoke }) => isBlank(two(invoke.value)![1]))
  const changes = pairs.filter(({ invoke }) => invoke.f === 'cas').map(({ invoke }) => two(invoke.value)!)
  if (changes.length === 0) return pairs.some(({ invoke: { f } }) => f !== 'write' && f !== 'enqueue')
  // A register of pairs is set from nil, or from a pair.
  return changes.every(([key, change]) => key !== null && two(key) === null && two(change) !== null)
}

/**
 * A note where values may name several objects, but need not: those of a lock may be its holders, and a register may
 * hold pairs. To guess keys there would hide two holders, or a stale read.
 */
function keyHints(pairs: readonly Pair[], dialect: Dialect): Note[] {
  const ofKind = (kind: Reading['kind']): Pair[] =>
    pairs.filter(({ invoke }) => invoke.key === undefined && readingOf(dialect, invoke.f).kind === kind)
  const named = ofKind('plain').find(pair => askedOf(pair) !== null)
  if (named !== undefined)
    return [
      {
        text: 'Taken as one lock, whatever its values say. If they name different locks, --keyed judges each alone.',
        at: named.invoke.at,
      },
    ]
  const tuples = ofKind('sets').map(pair => two(askedOf(pair)))
  const allPairs = tuples.every(tuple => tuple !== null)
  if (!allPairs || ofKind('sets').every(({ invoke }) => invoke.f === 'cas')) return []
  return new Set(tuples.map(([first]) => ednText(first))).size > 1
    ? [{ text: 'Taken as one object whose values are pairs. If they are [key value], --keyed judges each key alone.' }]
    : []
}

/** An event with its `[key value]` taken apart. `otherwise`: what it is without one; null if it must have one. */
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
  // What failed or got lost may say nothing more.
  if (end.type !== 'ok') return split(end, { ...end, value: null })
  const { value = null } = end
  const isReply = value === null || value === false || isAcknowledgement(value)
  return split(end, kind === 'plain' || (kind === 'sets' && isReply) ? end : null)
}

/** Null for a read that never learnt its key: it says nothing. */
function splitPair(pair: Pair, kind: Reading['kind']): Pair | null {
  const { invoke } = pair
  const asked = askedOf(pair)
  if (kind !== 'sets' && invoke.key === undefined && isBlank(asked)) {
    if (kind === 'reads' && pair.end?.type !== 'ok') return null
    if (pair.end?.type === 'ok') {
      const end = split(pair.end, null)
      return { ...pair, invoke: { ...invoke, key: end.key, value: null }, end }
    }
  }
  const named = kind === 'plain' && asked !== null ? { ...invoke, key: asked, value: null } : null
  return { ...pair, invoke: split(invoke, named), end: pair.end && splitEnd(pair.end, kind) }
}

/**
 * Moves keys from values into `key`, if `keyed` says that they are there or the values show it. A read may name its key
 * in its answer only, and what takes no value may have its key for one. Throws `Unreadable` where a key is missing.
 */
export function withKeys(pairs: readonly Pair[], dialect: Dialect, keyed: boolean): Rewritten {
  if (!keyed && !showsKeys(pairs, dialect)) return { pairs, notes: keyHints(pairs, dialect) }
  return {
    pairs: pairs.flatMap(pair => splitPair(pair, readingOf(dialect, pair.invoke.f).kind) ?? []),
    notes: keyed ? [] : [{ text: 'Its values were taken as [key value].' }],
  }
}
