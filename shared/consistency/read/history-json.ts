import type { Json } from '../../sim/model/json.ts'
import type { Status } from '../history.ts'
import { isObject } from '../json.ts'
import { answersOld, mayAnswerOld } from '../models/replaced.ts'
import { fit, modelNamed, quoteValue, startNote } from './fit.ts'
import type { Note, Parsed, Placed, ReadOptions } from './fit.ts'
import { initOf } from './init.ts'
import { positioned } from './intervals.ts'
import type { Timed } from './intervals.ts'
import { digitsOf } from './json-text.ts'
import type { JsonText } from './json-text.ts'
import { Unreadable } from './text.ts'
import { refuseTransaction } from './transactions.ts'

/** The value of a history file's `format` member. */
export const HISTORY_FORMAT = 'history/1'

const MEMBERS: ReadonlySet<string> = new Set([
  'id',
  'client',
  'f',
  'key',
  'arg',
  'status',
  'call',
  'ret',
  'result',
  'callTime',
  'retTime',
])

const isWhole = (value: Json | undefined): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0
const isStatus = (value: Json | undefined): value is Status => value === 'ok' || value === 'fail' || value === 'info'

/** Parses the `history/1` format, which `index.ts` describes. Throws `HistoryParseError` at the first error. */
export function historyOfJson({ value: file, placeOf }: JsonText, options: ReadOptions): Parsed {
  if (!isObject(file))
    throw new Unreadable(
      `expected an object of format ${HISTORY_FORMAT}, or Jepsen's operations, each with its "type"; found ${quoteValue(file)}`,
      placeOf(file) ?? 0,
    )
  if (file['format'] !== HISTORY_FORMAT)
    throw new Unreadable(`expected "format": "${HISTORY_FORMAT}", found ${quoteValue(file['format'])}`, placeOf(file))
  const { model, ops } = file
  if (!isObject(model) || typeof model['type'] !== 'string')
    throw new Unreadable(`expected "model" with its "type", a text; found ${quoteValue(model)}`, placeOf(file))
  if (!Array.isArray(ops))
    throw new Unreadable(`expected "ops", an array of operations; found ${quoteValue(ops)}`, placeOf(file))
  for (const one of ops as readonly Json[]) if (isObject(one)) refuseTransaction(one['f'], one['arg'], placeOf(one))
  const type = options.model ?? model['type']
  modelNamed(type, placeOf(model))
  const ids = new Set<number>()
  const timed = ops.map((one: Json, n): Timed => {
    const read = operationOf(one, n, placeOf(one) ?? placeOf(ops) ?? 0)
    const { id } = read.operation
    if (ids.has(id)) throw new Unreadable(`expected every id once, found ${id} twice`, read.at)
    ids.add(id)
    return read
  })
  const { placed: given, touching } = positioned(timed)
  const placed = withoutEmptyAnswers(given)
  // The file's initial state applies only to the file's own model.
  const init =
    options.init !== undefined ? initOf(options.init, type, 'json') : type === model['type'] ? model['init'] : undefined
  const history = fit(type, init, placed, placeOf(model))

  const notes: Note[] = []
  const swap = placed.find(({ operation }) => answersOld(operation))
  if (type !== model['type']) notes.push({ text: `Taken for the model ${type}; the file says ${model['type']}.` })
  if (init === undefined && placed.length > 0) notes.push(startNote(history))
  if (touching)
    notes.push({ text: 'Some times stand twice. Operations that touch were taken to overlap, as in Porcupine.' })
  if (swap !== undefined)
    notes.push({
      text: `The result of each ${swap.operation.f} was taken as the value just before it; leave it out if it means something else.`,
      at: swap.at,
    })
  return { history, placed, notes }
}

/**
 * Drops the results of updates that returned nothing, for which some files write null. A null result counts as the
 * previous value only if some successful `write` in the file returns a non-null result.
 */
function withoutEmptyAnswers(placed: readonly Placed[]): readonly Placed[] {
  const swaps = placed.some(
    ({ operation: { f, status, result = null } }) => f === 'write' && status === 'ok' && result !== null,
  )
  return placed.map(({ operation, at }) => {
    const empty = mayAnswerOld(operation) && (operation.status !== 'ok' || (operation.result === null && !swaps))
    return { operation: empty ? { ...operation, result: undefined } : operation, at }
  })
}

/** Parses a non-negative integer of up to 20 digits, enough for 64 bits. Returns null for any other value. */
function timeOf(value: Json | undefined): bigint | null {
  const digits = digitsOf(value) ?? ''
  return /^\d{1,20}$/.test(digits) ? BigInt(digits) : null
}

function operationOf(one: Json, n: number, at: number): Timed {
  if (!isObject(one))
    throw new Unreadable(`expected an operation, an object; found ${quoteValue(one)} as number ${n + 1} of "ops"`, at)
  const wrong = (name: string, expected: string): never => {
    const whose = isWhole(one['id']) && name !== 'id' ? `operation ${one['id']}` : `number ${n + 1} of "ops"`
    throw new Unreadable(`${whose}: expected "${name}" to be ${expected}, found ${quoteValue(one[name])}`, at)
  }
  const { id, client, f, key = null, arg = null, status, result, callTime, retTime = null } = one
  if (!isWhole(id)) return wrong('id', 'a whole number from 0')
  // Reject unknown members: a misspelt `result` would count as absent, and an absent result matches anything.
  for (const name of Object.keys(one))
    if (!MEMBERS.has(name))
      throw new Unreadable(`operation ${id}: expected only ${[...MEMBERS].join(', ')}; found ${quoteValue(name)}`, at)
  if (!isWhole(client)) return wrong('client', 'a whole number from 0')
  if (typeof f !== 'string') return wrong('f', 'the name of what is done')
  if (key !== null && typeof key !== 'string') return wrong('key', 'a text, null or absent')
  if (!isStatus(status)) return wrong('status', '"ok", "fail" or "info"')
  // Otherwise a write whose value was omitted by mistake would be checked as a delete.
  if (f === 'write' && one['arg'] === undefined) return wrong('arg', 'the value written, null for a delete')
  const call = timeOf(one['call'])
  const ret = timeOf(one['ret'])
  if (call === null) return wrong('call', 'a whole number from 0')
  if (status === 'info') {
    if (one['ret'] !== null) return wrong('ret', 'null, since its status is info')
  } else {
    if (ret === null) return wrong('ret', `a whole number, since its status is ${status}`)
    if (ret < call) return wrong('ret', `no earlier than its call at ${call}`)
  }
  const msOf = (name: string): number => {
    const ns = Number(digitsOf(one[name]) ?? NaN)
    return Number.isFinite(ns) ? Math.floor(ns / 1e6) : wrong(name, 'a number of ns')
  }
  const retMs = retTime === null ? null : msOf('retTime')
  const times = callTime === undefined ? {} : { atMs: [msOf('callTime'), retMs] as const }
  // In the key-value model a deleted key holds the empty string, like a key that was never written.
  const value = f === 'put' && one['arg'] === null ? '' : arg
  return { operation: { id, client, f, key, arg: value, status, result, ...times }, call, ret, at }
}
