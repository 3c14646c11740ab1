import { texts } from '#text/export-errors'
import type { Json, MissionTypes } from '../sim/model/types.ts'
import type { HistorySpec, Workload } from '../sim/model/workload.ts'
import { invocationsIn } from './history.ts'
import { toEdn, ednFields, ednKeyword } from './edn.ts'
import { ednLines } from './edn-history.ts'
import type { EdnCompletion, EdnCall, JepsenMapping } from './edn-history.ts'
import { toChunks } from './format.ts'
import type { ExportOptions, ExportFormat, RoundToExport } from './format.ts'

/**
 * Exports Jepsen EDN with the names and values that Knossos's models expect. If there are several objects, values are
 * `[key value]`, as in `jepsenFormat.independent`. Knossos itself does not support keys, so one key must be selected
 * for it.
 *
 * Knossos treats a nil read as an unknown result, which would hide every stale read of null. Null is therefore exported
 * as `:null`, and each register's initial value is written first. Knossos also ignores a failed compare-and-set, so one
 * that failed incorrectly can be detected only in `history/1`.
 */
export const jepsenFormat: ExportFormat = {
  title: "Jepsen's history in EDN, for Knossos",
  supportsKey: true,
  write(round, options) {
    const { history } = round.mission.workload
    if (history !== undefined) {
      const keys = keysOf(round, history)
      if (options.key !== null && !keys.includes(options.key))
        return { ok: false, error: `No operation uses the key ${JSON.stringify(options.key)}; ${describeKeys(keys)}.` }
      const mapping = modelMapping(history, keys, options)
      return mapping === null
        ? {
            ok: false,
            error: texts.unsupportedModel({ model: history.model, value: JSON.stringify(history.init) }),
          }
        : { ok: true, chunks: toChunks(ednLines(round, mapping)) }
    }
    if (options.key !== null)
      return {
        ok: false,
        error: `The clients of ${round.mission.id} act on no object, so there is no key to choose.`,
      }
    return { ok: true, chunks: toChunks(ednLines(round, rawMapping(round.mission.workload))) }
  },
}

/**
 * Returns the mapping for a mission without a history model. It exports the mission's own operations and replies with
 * their fields. A refusal is `:fail`, because `:ok` means that the operation took effect.
 */
const rawMapping = (workload: Workload<MissionTypes>): JepsenMapping => ({
  setup: [],
  call({ operation: { kind, ...fields } }) {
    return { f: ednKeyword(kind), value: ednFields(fields) }
  },
  completion(_invocation, { reply }) {
    const outcome = workload.outcome?.(reply) ?? 'served'
    if (outcome !== 'served') return { type: outcome === 'refused' ? 'fail' : 'info' }
    const { kind, ...fields } = reply
    return { type: 'ok', value: ednFields(fields), extraFields: { reply: ednKeyword(kind) } }
  },
})

/** Returns the mapping for a mission with a history model, or null if the export does not support it. */
function modelMapping(
  spec: HistorySpec<MissionTypes>,
  keys: readonly (string | null)[],
  { key: selectedKey }: ExportOptions,
): JepsenMapping | null {
  const setupCalls = setupOperations(spec)
  if (setupCalls === null) return null
  const withKey = (key: string | null, value: string): string =>
    key === null || selectedKey !== null ? value : `[${toEdn(key)} ${value}]`
  return {
    setup: keys
      .filter(key => selectedKey === null || key === selectedKey)
      .flatMap(key => setupCalls.map(({ f, value }) => ({ f: ednKeyword(f), value: withKey(key, value) }))),
    call({ operation }): EdnCall | null {
      if (spec.includes?.(operation) === false) return null
      const { f, key, arg } = spec.call(operation)
      if (selectedKey !== null && key !== selectedKey) return null
      const jepsenOp = toJepsenOp(f, arg)
      return { f: ednKeyword(jepsenOp.f), value: withKey(key, jepsenOp.value) }
    },
    completion({ operation }, { reply }): EdnCompletion {
      const { f, key, arg } = spec.call(operation)
      const { status, result } = spec.response(operation, reply)
      const type = status === 'ok' ? completionType(f, result) : status
      const jepsenOp = toJepsenOp(f, arg)
      return type === 'ok'
        ? {
            type,
            value: withKey(key, jepsenOp.returnsValue && result !== undefined ? formatValue(result) : jepsenOp.value),
            // Jepsen's `add` returns nothing, so the counter's new value needs a field of its own.
            ...(jepsenOp.f === 'add' && typeof result === 'number' && { extraFields: { count: toEdn(result) } }),
          }
        : { type }
    },
  }
}

/**
 * Translates an operation to the name and value that Jepsen's models expect. `returnsValue` is true if its
 * completion carries the result.
 */
function toJepsenOp(f: string, arg: Json): { f: string; value: string; returnsValue: boolean } {
  switch (f) {
    case 'read':
      return { f, value: UNKNOWN, returnsValue: true }
    case 'propose':
      return { f, value: formatValue(arg), returnsValue: true }
    case 'increment':
      return { f: 'add', value: toEdn(arg ?? 1), returnsValue: false }
    case 'decrement':
      return { f: 'add', value: toEdn(-Number(arg ?? 1)), returnsValue: false }
    case 'cas':
      return { f, value: `[${(arg as readonly Json[]).map(formatValue).join(' ')}]`, returnsValue: false }
    default:
      return { f, value: formatValue(arg), returnsValue: false }
  }
}

/** The placeholder for a value that is unknown or absent. */
const UNKNOWN = 'nil'

/** Formats a stored value. Null becomes `:null`, because nil means unknown. */
const formatValue = (value: Json): string => (value === null ? ':null' : toEdn(value))

/**
 * Returns the completion type of an operation that received a response. In Jepsen, `:ok` means that the operation took
 * effect, so a compare-and-set that did not match is `fail`. If its result is unspecified, it is `info`.
 */
function completionType(f: string, result: Json | undefined): EdnCompletion['type'] {
  if (f === 'cas') return result === true ? 'ok' : result === false ? 'fail' : 'info'
  return 'ok'
}

/**
 * Returns the operations that establish the initial state, because Jepsen's checkers assume the model's default. Values
 * are EDN text. Returns null for a model that the export does not support.
 */
function setupOperations({ model, init }: HistorySpec<MissionTypes>): { f: string; value: string }[] | null {
  if (model === 'register' || model === 'cas-register') return [{ f: 'write', value: formatValue(init) }]
  if (model === 'counter') return init === 0 ? [] : [{ f: 'add', value: toEdn(init) }]
  return model === 'write-once' && init === null ? [] : null
}

/** Returns the keys of all objects that clients accessed. An unnamed object has the key null. */
function keysOf({ facts }: RoundToExport, spec: HistorySpec<MissionTypes>): (string | null)[] {
  const keys = new Set<string | null>()
  for (const { operation } of invocationsIn(facts))
    if (spec.includes?.(operation) !== false) keys.add(spec.call(operation).key)
  return [...keys]
}

/** Maximum number of keys listed in an error message. */
const KEYS_LISTED_MAX = 20

function describeKeys(keys: readonly (string | null)[]): string {
  const named = keys.filter(key => key !== null)
  if (named.length === 0) return 'there are no keys in this round'
  const more = named.length - KEYS_LISTED_MAX
  return `the keys are ${named
    .slice(0, KEYS_LISTED_MAX)
    .map(key => JSON.stringify(key))
    .join(', ')}${more > 0 ? ` and ${more} more` : ''}`
}
