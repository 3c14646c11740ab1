import { texts } from '#text/export-errors'
import { sameJson } from '../util/json.ts'
import type { Json, MissionTypes } from '../sim/model/types.ts'
import type { HistorySpec } from '../sim/model/workload.ts'
import { invocationsIn } from './history.ts'
import { toEdn } from './edn.ts'
import { ednLines } from './edn-history.ts'
import type { EdnCompletion, EdnCall, JepsenMapping } from './edn-history.ts'
import { toChunks } from './format.ts'
import type { ExportFormat, RoundToExport } from './format.ts'

/**
 * Exports each register operation as its own transaction, such as `[[:w key value]]` or `[[:r key value]]`, for Elle's
 * `rw-register` (Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations", 2020).
 * Elle assumes that registers start as nil and identifies writes by their values, so the export fails if two writes to
 * a key have the same value.
 */
export const elleFormat: ExportFormat = {
  title: "Jepsen's history in EDN, with a transaction for each operation, for Elle's rw-register",
  supportsKey: false,
  write(round) {
    const { history } = round.mission.workload
    if (history === undefined)
      return {
        ok: false,
        error: texts.noObject({ mission: round.mission.id }),
      }
    const error = validateForElle(round, history)
    return error === null
      ? { ok: true, chunks: toChunks(ednLines(round, createMapping(history))) }
      : { ok: false, error }
  },
}

/** The effect of an operation on its register: whether it reads, and the value that it writes (undefined if none). */
interface Transaction {
  reads: boolean
  writes: Json | undefined
}

/** Returns null if the operation is not a read, a write or a compare-and-set. */
function transactionOf(f: string, arg: Json): Transaction | null {
  switch (f) {
    case 'read':
      return { reads: true, writes: undefined }
    case 'write':
      return { reads: false, writes: arg }
    case 'cas':
      return Array.isArray(arg) ? { reads: true, writes: arg[1] as Json } : null
    default:
      return null
  }
}

/** Formats a key. An unnamed register uses the empty string. */
const formatKey = (key: string | null): string => toEdn(key ?? '')

function formatTransaction(key: string | null, { reads, writes }: Transaction, read: Json): string {
  const microOps = [
    ...(reads ? [`[:r ${formatKey(key)} ${toEdn(read)}]`] : []),
    ...(writes === undefined ? [] : [`[:w ${formatKey(key)} ${toEdn(writes)}]`]),
  ]
  return `[${microOps.join(' ')}]`
}

const EMPTY_TRANSACTION: Transaction = { reads: false, writes: undefined }

function createMapping(spec: HistorySpec<MissionTypes>): JepsenMapping {
  return {
    setup: [],
    call({ operation }): EdnCall {
      const { f, key, arg } = spec.call(operation)
      return { f: ':txn', value: formatTransaction(key, transactionOf(f, arg) ?? EMPTY_TRANSACTION, null) }
    },
    completion({ operation }, { reply }): EdnCompletion {
      const { f, key, arg } = spec.call(operation)
      const { status, result } = spec.response(operation, reply)
      const transaction = transactionOf(f, arg) ?? EMPTY_TRANSACTION
      if (status !== 'ok') return { type: status }
      if (f === 'cas')
        return result === true
          ? {
              type: 'ok',
              value: formatTransaction(key, transaction, initialAsNil(spec, (arg as readonly Json[])[0] as Json)),
            }
          : { type: result === false ? 'fail' : 'info' }
      // A read with an unspecified result is indeterminate.
      if (transaction.reads && result === undefined) return { type: 'info' }
      return { type: 'ok', value: formatTransaction(key, transaction, initialAsNil(spec, result ?? null)) }
    },
  }
}

/** Maps the register's initial value to nil. This is unambiguous because rounds that write that value are rejected. */
const initialAsNil = (spec: HistorySpec<MissionTypes>, value: Json): Json => (sameJson(value, spec.init) ? null : value)

/** Returns the reason why a round cannot be exported for Elle, or null if it can. */
function validateForElle({ facts }: RoundToExport, spec: HistorySpec<MissionTypes>): string | null {
  const written = new Map<string, string>()
  for (const fact of invocationsIn(facts)) {
    const { f, key, arg } = spec.call(fact.operation)
    const transaction = transactionOf(f, arg)
    if (transaction === null) return texts.unsupportedOperation({ operation: JSON.stringify(f) })
    const { writes } = transaction
    if (writes === undefined) continue
    const write = {
      request: fact.request,
      value: JSON.stringify(writes),
      key: key === null ? null : JSON.stringify(key),
    }
    if (writes === null || sameJson(writes, spec.init)) return texts.writesInitialValue(write)
    const name = `${formatKey(key)} ${toEdn(writes)}`
    const other = written.get(name)
    if (other !== undefined) return texts.writesSameValue({ ...write, other })
    written.set(name, fact.request)
  }
  return null
}
