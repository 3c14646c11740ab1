import { sameJson } from '../consistency/json.ts'
import { models } from '../consistency/models/index.ts'
import type { HistorySpec } from '../sim/model/scenario.ts'
import type { Json, MissionTypes } from '../sim/model/types.ts'
import { asksIn } from './calls.ts'
import { edn, ednFields, keyword } from './edn.ts'
import { ednLines } from './edn-history.ts'
import type { EdnAnswer, EdnCall, EdnReading } from './edn-history.ts'
import { partsOf } from './format.ts'
import type { Choice, Format, Round } from './format.ts'

/**
 * Exports Jepsen EDN with the names and values that Knossos's models expect. If there are several objects, values are
 * `[key value]`, as in `jepsen.independent`. Knossos itself does not support keys, so one key must be selected for it.
 *
 * Knossos treats a nil read as an unknown result, which would hide every stale read of null. Null is therefore exported
 * as `:null`, and each register's initial value is written first. Knossos also ignores a failed compare-and-set, so one
 * that failed incorrectly can be detected only in `history/1`.
 */
export const jepsen: Format = {
  title: "Jepsen's history in EDN, for Knossos",
  byKey: true,
  write(round, choice) {
    const { history } = round.mission
    if (history !== undefined) {
      const keys = keysOf(round, history)
      if (choice.key !== null && !keys.includes(choice.key))
        return { ok: false, error: `Nobody asked for ${JSON.stringify(choice.key)}; ${describeKeys(keys)}.` }
      const reading = objectReading(history, keys, choice)
      return reading === null
        ? {
            ok: false,
            error: `Jepsen's checkers know no ${history.model} that begins with ${JSON.stringify(history.init)}.`,
          }
        : { ok: true, parts: partsOf(ednLines(round, reading)) }
    }
    if (choice.key !== null)
      return {
        ok: false,
        error: `The customers of ${round.mission.id} act on no object, so there is no key to choose.`,
      }
    return { ok: true, parts: partsOf(ednLines(round, plainReading)) }
  },
}

/**
 * The mapping for a mission without a history model. It exports the mission's own operations and replies with their
 * fields.
 */
const plainReading: EdnReading = {
  setUp: [],
  call({ operation: { kind, ...fields } }) {
    return { f: keyword(kind), value: ednFields(fields) }
  },
  answer(_invocation, { reply: { kind, ...fields } }) {
    return { type: 'ok', value: ednFields(fields), more: { reply: keyword(kind) } }
  },
}

/**
 * Returns the mapping for a mission with a history model, or null if no Jepsen operations can establish its initial
 * state.
 */
function objectReading(
  spec: HistorySpec<MissionTypes>,
  keys: readonly (string | null)[],
  { key: chosen }: Choice,
): EdnReading | null {
  const start = startOf(spec)
  if (start === null) return null
  const valueOf = (key: string | null, value: string): string =>
    key === null || chosen !== null ? value : `[${edn(key)} ${value}]`
  return {
    setUp: keys
      .filter(key => chosen === null || key === chosen)
      .flatMap(key => start.map(({ f, value }) => ({ f: keyword(f), value: valueOf(key, value) }))),
    call({ operation }): EdnCall | null {
      const { f, key, arg } = spec.call(operation)
      if (chosen !== null && key !== chosen) return null
      const jepsenOp = namedOf(f, arg)
      return { f: keyword(jepsenOp.f), value: valueOf(key, jepsenOp.value) }
    },
    answer({ operation }, { reply }): EdnAnswer {
      const { f, key, arg } = spec.call(operation)
      const { status, result } = spec.response(operation, reply)
      const type = status === 'ok' ? typeOf(f, result) : status
      const jepsenOp = namedOf(f, arg)
      return type === 'ok'
        ? { type, value: valueOf(key, jepsenOp.answers && result !== undefined ? dataOf(result) : jepsenOp.value) }
        : { type }
    },
  }
}

/**
 * Translates an operation to the name and value that Jepsen's models expect. `returnsValue` is true if it is invoked
 * with nil and its completion carries the value.
 */
function namedOf(f: string, arg: Json): { f: string; value: string; answers: boolean } {
  switch (f) {
    case 'read':
    case 'get':
    case 'dequeue':
      return { f, value: UNKNOWN, answers: true }
    case 'increment':
      return { f: 'add', value: edn(arg ?? 1), answers: false }
    case 'decrement':
      return { f: 'add', value: edn(-Number(arg ?? 1)), answers: false }
    case 'acquire':
    case 'release':
      return { f, value: UNKNOWN, answers: false }
    case 'cas':
      return { f, value: `[${(arg as readonly Json[]).map(dataOf).join(' ')}]`, answers: false }
    default:
      return { f, value: dataOf(arg), answers: false }
  }
}

/** The placeholder for a value that is unknown or absent. */
const UNKNOWN = 'nil'

/** Formats a stored value. Null becomes `:null`, because nil means unknown. */
const dataOf = (value: Json): string => (value === null ? ':null' : edn(value))

/**
 * Returns the completion type of an operation that received a response. In Jepsen, `:ok` means that the operation took
 * effect, so a compare-and-set that did not match and a dequeue from an empty queue are `fail`. If their result is
 * unspecified, they are `info`.
 */
function typeOf(f: string, result: Json | undefined): EdnAnswer['type'] {
  if (f === 'cas') return result === true ? 'ok' : result === false ? 'fail' : 'info'
  if (f === 'dequeue') return result === undefined ? 'info' : result === null ? 'fail' : 'ok'
  return 'ok'
}

/**
 * Returns the operations that establish the initial state, because Jepsen's checkers assume the model's default. Values
 * are EDN text. Returns null if there are no such operations for this model.
 */
function startOf({ model, init }: HistorySpec<MissionTypes>): { f: string; value: string }[] | null {
  if (model === 'register' || model === 'cas-register') return [{ f: 'write', value: dataOf(init) }]
  if (sameJson(init, models[model]?.defaultInit)) return []
  switch (model) {
    case 'kv':
      return [{ f: 'put', value: edn(init) }]
    case 'counter':
      return [{ f: 'add', value: edn(init) }]
    case 'mutex':
      return [{ f: 'acquire', value: UNKNOWN }]
    case 'queue':
      return (init as readonly Json[]).map(value => ({ f: 'enqueue', value: edn(value) }))
    default:
      return null
  }
}

/** Returns the keys of all objects that clients accessed. An unnamed object has the key null. */
function keysOf({ facts }: Round, spec: HistorySpec<MissionTypes>): (string | null)[] {
  const keys = new Set<string | null>()
  for (const { operation } of asksIn(facts)) keys.add(spec.call(operation).key)
  return [...keys]
}

/** Maximum number of keys listed in an error message. */
const KEYS_NAMED_MAX = 20

function describeKeys(keys: readonly (string | null)[]): string {
  const named = keys.filter(key => key !== null)
  if (named.length === 0) return 'there are no keys in this round'
  const more = named.length - KEYS_NAMED_MAX
  return `there is ${named
    .slice(0, KEYS_NAMED_MAX)
    .map(key => JSON.stringify(key))
    .join(', ')}${more > 0 ? ` and ${more} more` : ''}`
}
