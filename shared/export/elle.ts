import { sameJson } from '../consistency/json.ts'
import type { HistorySpec } from '../sim/model/scenario.ts'
import type { Json, MissionTypes } from '../sim/model/types.ts'
import { asksIn } from './calls.ts'
import { edn } from './edn.ts'
import { ednLines } from './edn-history.ts'
import type { EdnAnswer, EdnCall, EdnReading } from './edn-history.ts'
import { partsOf } from './format.ts'
import type { Format, Round } from './format.ts'

/**
 * Exports each register operation as its own transaction, such as `[[:w key value]]` or `[[:r key value]]`, for Elle's
 * `rw-register` (Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations", 2020).
 * Elle assumes that registers start as nil and identifies writes by their values, so the export fails if two writes to
 * a key have the same value.
 */
export const elle: Format = {
  title: "Jepsen's history in EDN, with a transaction for each operation, for Elle's rw-register",
  byKey: false,
  write(round) {
    const { history } = round.mission
    if (history === undefined)
      return {
        ok: false,
        error: `The customers of ${round.mission.id} act on no object, so Elle has nothing to judge.`,
      }
    const error = wrongFor(round, history)
    return error === null ? { ok: true, parts: partsOf(ednLines(round, readingOf(history))) } : { ok: false, error }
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
    case 'get':
      return { reads: true, writes: undefined }
    case 'write':
    case 'put':
      return { reads: false, writes: arg }
    case 'cas':
      return Array.isArray(arg) ? { reads: true, writes: arg[1] as Json } : null
    default:
      return null
  }
}

/** Formats a key. An unnamed register uses the empty string. */
const nameOf = (key: string | null): string => edn(key ?? '')

function valueOf(key: string | null, { reads, writes }: Transaction, read: Json): string {
  const steps = [
    ...(reads ? [`[:r ${nameOf(key)} ${edn(read)}]`] : []),
    ...(writes === undefined ? [] : [`[:w ${nameOf(key)} ${edn(writes)}]`]),
  ]
  return `[${steps.join(' ')}]`
}

const ABSENT: Transaction = { reads: false, writes: undefined }

function readingOf(spec: HistorySpec<MissionTypes>): EdnReading {
  return {
    setUp: [],
    call({ operation }): EdnCall {
      const { f, key, arg } = spec.call(operation)
      return { f: ':txn', value: valueOf(key, transactionOf(f, arg) ?? ABSENT, null) }
    },
    answer({ operation }, { reply }): EdnAnswer {
      const { f, key, arg } = spec.call(operation)
      const { status, result } = spec.response(operation, reply)
      const transaction = transactionOf(f, arg) ?? ABSENT
      if (status !== 'ok') return { type: status }
      if (f === 'cas')
        return result === true
          ? { type: 'ok', value: valueOf(key, transaction, startsAsNil(spec, (arg as readonly Json[])[0] as Json)) }
          : { type: result === false ? 'fail' : 'info' }
      // A read with an unspecified result is indeterminate.
      if (transaction.reads && result === undefined) return { type: 'info' }
      return { type: 'ok', value: valueOf(key, transaction, startsAsNil(spec, result ?? null)) }
    },
  }
}

/** Maps the register's initial value to nil. This is unambiguous because rounds that write that value are rejected. */
const startsAsNil = (spec: HistorySpec<MissionTypes>, value: Json): Json => (sameJson(value, spec.init) ? null : value)

/** Returns the reason why a round cannot be exported for Elle, or null if it can. */
function wrongFor({ facts }: Round, spec: HistorySpec<MissionTypes>): string | null {
  const written = new Map<string, string>()
  for (const fact of asksIn(facts)) {
    const { f, key, arg } = spec.call(fact.operation)
    const transaction = transactionOf(f, arg)
    if (transaction === null)
      return `Elle's rw-register knows reads and writes; the customers of this round do ${JSON.stringify(f)}.`
    const { writes } = transaction
    if (writes === undefined) continue
    const of = key === null ? '' : ` to ${JSON.stringify(key)}`
    if (writes === null || sameJson(writes, spec.init))
      return `Elle takes it that nobody writes what a register begins with; ${fact.request} writes ${JSON.stringify(writes)}${of}.`
    const name = `${nameOf(key)} ${edn(writes)}`
    const other = written.get(name)
    if (other !== undefined)
      return `Elle tells writes apart by their values; ${other} and ${fact.request} both write ${JSON.stringify(writes)}${of}.`
    written.set(name, fact.request)
  }
  return null
}
