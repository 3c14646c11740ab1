import type { Operation } from '../../history.ts'
import { sameJson } from '../../json.ts'
import type { Edn } from '../edn-json.ts'
import { ednElements, ednJson, ednText, keywordOf, untagged } from '../edn-json.ts'
import type { ReadOptions } from '../fit.ts'
import { readingOf } from './dialects.ts'
import type { Dialect } from './dialects.ts'
import { quoted, Unreadable } from '../text.ts'

/** One line of a Jepsen history. `value` undefined: it says none. */
export interface JepsenEvent {
  type: 'invoke' | 'ok' | 'fail' | 'info'
  process: number
  f: string
  key: Edn | undefined
  value: Edn | undefined
  timeMs: number | null
  at: number
}

/** An invocation with what came of it. */
export interface Pair {
  invoke: JepsenEvent
  end: JepsenEvent | null
  call: number
  ret: number | null
}

/** The parts of `[a b]`, or null for another value. */
function two(value: Edn | undefined): readonly [Edn, Edn] | null {
  const vector = untagged(value ?? null)
  if (typeof vector !== 'object' || vector === null || vector.kind !== 'vector') return null
  const [first, second, ...more] = vector.items
  return first === undefined || second === undefined || more.length > 0 ? null : [first, second]
}

export type Call = Pick<Operation, 'f' | 'key' | 'arg' | 'result'>

/**
 * Whether values show that they are `[key value]`, as `jepsen.independent` writes them: every invocation's is a vector
 * of two, what takes no value is invoked with `[key nil]`, and a compare-and-set with `[key [from to]]`. Writes or
 * enqueues alone show nothing, since their values may be pairs; nor can they be wrong.
 */
export function showsKeys(pairs: readonly Pair[], dialect: Dialect): boolean {
  const isValueless = ({ invoke }: Pair): boolean => readingOf(dialect, invoke.f).kind !== 'sets'
  if (!pairs.every(({ invoke }) => two(invoke.value) !== null)) return false
  if (pairs.some(isValueless)) return pairs.filter(isValueless).every(({ invoke }) => two(invoke.value)?.[1] === null)
  const changes = pairs.filter(({ invoke }) => invoke.f === 'cas').map(({ invoke }) => two(invoke.value)!)
  if (changes.length === 0) return pairs.some(({ invoke: { f } }) => f !== 'write' && f !== 'enqueue')
  // A register of pairs is set from nil, or from a pair.
  return changes.every(([key, change]) => key !== null && two(key) === null && two(change) !== null)
}

/**
 * What each pair of events did, in the model's words. The key is `:key` where there is one; else values are `[key
 * value]` if `keyed` says so. `revisedAt`: the first `:ok` that says another value than was invoked. Throws
 * `Unreadable`.
 */
export function callsOf(
  pairs: readonly Pair[],
  dialect: Dialect,
  { keyed, nil }: Pick<ReadOptions, 'keyed' | 'nil'>,
): { calls: Call[]; revisedAt: number | undefined } {
  let revisedAt: number | undefined
  const names = new Map<string, string>()
  const calls = pairs.map(({ invoke, end }): Call => {
    const asked = partsOf(invoke, keyed)
    const answered = end === null ? null : partsOf(end, keyed)
    const key = asked.key === undefined ? null : keyName(asked.key, names, invoke)
    if (answered?.key !== undefined && asked.key !== undefined && ednText(answered.key) !== ednText(asked.key)) {
      throw new Unreadable(
        `expected the key ${quoted(ednText(asked.key))} that was invoked, found ${quoted(ednText(answered.key))}`,
        end?.at ?? invoke.at,
      )
    }
    const { kind, f = invoke.f, nil: nothing = null, result } = readingOf(dialect, invoke.f)
    const done = end?.type === 'ok',
      answer = answered?.value ?? null
    switch (kind) {
      case 'plain':
        // Its value may be meant as a key, or as an element.
        if (invoke.f === 'delete' && asked.value !== null)
          throw new Unreadable(
            `expected a :delete with nil or [key nil], found ${quoted(ednText(asked.value))}`,
            invoke.at,
          )
        return { f, key, arg: nothing, result: undefined }
      case 'reads':
      case 'takes': {
        const known = done && (answer !== null || kind === 'takes' || nil === 'absent'),
          value = dialect.model === 'set' ? ednElements(answer) : ednJson(answer)
        return { f, key, arg: null, result: known ? (value ?? nothing) : undefined }
      }
      case 'sets': {
        // A file that forgot the value would otherwise be judged as if it had deleted.
        if ((f === 'write' || f === 'put') && invoke.value === undefined && end?.value === undefined)
          throw new Unreadable('expected :value to be the value written, nil for a delete; found nothing', invoke.at)
        const arg = ednJson(argOf(asked.value, answer, done))
        if (asked.value !== null && !sameJson(arg, ednJson(asked.value))) revisedAt ??= end?.at
        return { f, key, arg: arg ?? nothing, result: done ? result : undefined }
      }
    }
  })
  return { calls, revisedAt }
}

function partsOf(event: JepsenEvent, keyed: boolean): { key: Edn | undefined; value: Edn } {
  if (event.key !== undefined && event.key !== null) return { key: event.key, value: event.value ?? null }
  if (!keyed) return { key: undefined, value: event.value ?? null }
  const tuple = two(event.value)
  if (tuple !== null) return { key: tuple[0], value: tuple[1] }
  // What failed or got lost may say nothing more.
  if (event.type === 'invoke' || event.type === 'ok')
    throw new Unreadable(
      `expected a value [key value], found ${event.value === undefined ? 'nothing' : quoted(ednText(event.value))}`,
      event.at,
    )
  return { key: undefined, value: null }
}

/**
 * What was done. An `:ok` says it best, e.g. with the version that the store gave it (`knossos.history/complete`).
 * Another completion counts only where the invocation left it open, and not if it gives a reason such as `:timed-out`.
 */
function argOf(asked: Edn, answer: Edn, done: boolean): Edn {
  if (done) return answer ?? asked
  return asked ?? (keywordOf(answer) === null ? answer : null)
}

/**
 * Texts are their own names, other keys are named as EDN writes them. Two keys of one name would be judged as one
 * object.
 */
function keyName(key: Edn, names: Map<string, string>, event: JepsenEvent): string {
  const text = ednText(key),
    name = typeof key === 'string' ? key : text
  const other = names.get(name)
  if (other !== undefined && other !== text)
    throw new Unreadable(
      `expected keys that differ in more than their quotes, found ${quoted(other)} and ${quoted(text)}`,
      event.at,
    )
  names.set(name, text)
  return name
}
