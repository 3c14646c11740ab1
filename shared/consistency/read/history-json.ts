import type { Json } from '../../sim/model/json.ts'
import type { Status } from '../history.ts'
import { isObject } from '../json.ts'
import { answersOld, mayAnswerOld } from '../models/replaced.ts'
import { fit, modelNamed, said, startNote } from './fit.ts'
import type { Note, Parsed, Placed, ReadOptions } from './fit.ts'
import { initOf } from './init.ts'
import { positioned } from './intervals.ts'
import type { Timed } from './intervals.ts'
import { digitsOf } from './json-text.ts'
import type { JsonText } from './json-text.ts'
import { Unreadable } from './text.ts'
import { refuseTransaction } from './transactions.ts'

/** What a file says in `format`. */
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

/** Reads `history/1`. Throws `Unreadable` at the first thing that is not as it should be; see `readHistory`. */
export function historyOfJson({ value: file, placeOf }: JsonText, options: ReadOptions): Parsed {
  if (!isObject(file))
    throw new Unreadable(
      `expected an object of format ${HISTORY_FORMAT}, or Jepsen's operations, each with its "type"; found ${said(file)}`,
      placeOf(file) ?? 0,
    )
  if (file['format'] !== HISTORY_FORMAT)
    throw new Unreadable(`expected "format": "${HISTORY_FORMAT}", found ${said(file['format'])}`, placeOf(file))
  const { model, ops } = file
  if (!isObject(model) || typeof model['type'] !== 'string')
    throw new Unreadable(`expected "model" with its "type", a text; found ${said(model)}`, placeOf(file))
  if (!Array.isArray(ops))
    throw new Unreadable(`expected "ops", an array of operations; found ${said(ops)}`, placeOf(file))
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
  // The state that a file says belongs to the model that it says.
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
 * Drops the results of changes that answered nothing. Some files write null for that. It is the old value only of a
 * register, and only in a file in which another write answers more.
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

/** A whole number from 0 of up to 64 bits or so; null for any other value. */
function timeOf(value: Json | undefined): bigint | null {
  const digits = digitsOf(value) ?? ''
  return /^\d{1,20}$/.test(digits) ? BigInt(digits) : null
}

function operationOf(one: Json, n: number, at: number): Timed {
  if (!isObject(one))
    throw new Unreadable(`expected an operation, an object; found ${said(one)} as number ${n + 1} of "ops"`, at)
  const wrong = (name: string, expected: string): never => {
    const whose = isWhole(one['id']) && name !== 'id' ? `operation ${one['id']}` : `number ${n + 1} of "ops"`
    throw new Unreadable(`${whose}: expected "${name}" to be ${expected}, found ${said(one[name])}`, at)
  }
  const { id, client, f, key = null, arg = null, status, result, callTime, retTime = null } = one
  if (!isWhole(id)) return wrong('id', 'a whole number from 0')
  // A misspelt result would be no result, which any answer fits.
  for (const name of Object.keys(one))
    if (!MEMBERS.has(name))
      throw new Unreadable(`operation ${id}: expected only ${[...MEMBERS].join(', ')}; found ${said(name)}`, at)
  if (!isWhole(client)) return wrong('client', 'a whole number from 0')
  if (typeof f !== 'string') return wrong('f', 'the name of what is done')
  if (key !== null && typeof key !== 'string') return wrong('key', 'a text, null or absent')
  if (!isStatus(status)) return wrong('status', '"ok", "fail" or "info"')
  // A file that forgot the value would otherwise be judged as if it had deleted.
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
  // A key of the store that was deleted holds the empty text, as one does that was never put.
  const value = f === 'put' && one['arg'] === null ? '' : arg
  return { operation: { id, client, f, key, arg: value, status, result, ...times }, call, ret, at }
}
