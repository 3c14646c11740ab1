import type { Json } from '#shared/util/json.ts'
import type { OperationStatus, Operation } from '#shared/consistency/history.ts'
import { isObject } from '#shared/consistency/json.ts'
import { returnsPrevious, mayReturnPrevious } from '#shared/consistency/models/previous-value.ts'
import { assertNotTransaction, defaultInitNote, quoteValue, requireModel, validateHistory } from './validate.ts'
import type { ParseNote, ParsedHistory, LocatedOperation, HistoryParseOptions } from './validate.ts'
import { parseInit } from './initial-state.ts'
import { digitsOf } from './json-text.ts'
import type { ParsedJson } from './json-text.ts'
import { HistoryParseError } from './scanner.ts'
import { HISTORY_FORMAT } from '#shared/consistency/history.ts'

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

const isNonNegativeInteger = (value: Json | undefined): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0
const isStatus = (value: Json | undefined): value is OperationStatus =>
  value === 'ok' || value === 'fail' || value === 'info'

/**
 * An operation with the file's timestamps, in any unit. They are bigints because nanoseconds since 1970 exceed the
 * precision of a double.
 */
interface TimedOperation {
  operation: Omit<Operation, 'call' | 'ret'>
  call: bigint
  ret: bigint | null
  offset: number
}

const compareTimes = (a: bigint, b: bigint): number => Number(a - b)

/**
 * Throws if a client has overlapping operations. A client may continue after an indeterminate operation, although that
 * operation can still take effect.
 */
function assertNoClientOverlap(byCall: readonly TimedOperation[]): void {
  const running = new Map<number, TimedOperation>()
  for (const timedOp of byCall) {
    const { client, id } = timedOp.operation
    const previous = running.get(client)
    if (previous !== undefined && previous.ret !== null && previous.ret > timedOp.call)
      throw new HistoryParseError(
        `client ${client} calls operation ${id} at ${timedOp.call}, before its operation ${previous.operation.id} is answered at ${previous.ret}: expected one at a time`,
        timedOp.offset,
      )
    running.set(client, timedOp)
  }
}

/**
 * Assigns each invocation and response a unique position, and sorts the operations by invocation. Intervals are closed,
 * as in Porcupine: [10, 20] and [20, 30] overlap, so invocations precede responses with the same timestamp. `hasTies`
 * reports whether any timestamp repeats. Timestamps are kept as positions where possible. Throws `HistoryParseError` if
 * a client invokes an operation before its previous response.
 */
function assignPositions(timed: readonly TimedOperation[]): { located: LocatedOperation[]; hasTies: boolean } {
  // Break ties by response time: of a client's simultaneous invocations, only the last can return later. Remaining ties
  // keep the file's order.
  const byCall = timed.toSorted(
    (a, b) => compareTimes(a.call, b.call) || compareTimes(a.ret ?? a.call, b.ret ?? b.call),
  )
  assertNoClientOverlap(byCall)
  const spans = byCall.map(timedOp => ({
    timedOp,
    call: { time: timedOp.call, position: Number(timedOp.call) },
    ret: timedOp.ret === null ? null : { time: timedOp.ret, position: Number(timedOp.ret) },
  }))
  // The sort is stable, so invocations stay before responses with the same timestamp.
  const events = [...spans.map(({ call }) => call), ...spans.flatMap(({ ret }) => ret ?? [])].sort((a, b) =>
    compareTimes(a.time, b.time),
  )
  // Renumber if timestamps repeat or are too large. The linearizability checker splits a history halfway between two
  // positions, so halves must be exact too.
  const hasTies = events.some(({ time }, at) => time === events[at + 1]?.time)
  const renumbered = hasTies || events.some(({ position }) => !Number.isSafeInteger(2 * position))
  if (renumbered) for (const [position, event] of events.entries()) event.position = position
  const located = spans.map(({ timedOp, call, ret }): LocatedOperation => {
    const operation: Operation = { ...timedOp.operation, call: call.position, ret: ret?.position ?? null }
    if (renumbered) operation.timestamps = [String(call.time), ret === null ? null : String(ret.time)]
    return { operation, offset: timedOp.offset }
  })
  return { located, hasTies }
}

/** Parses the `history/1` format, which `index.ts` describes. Throws `HistoryParseError` at the first error. */
export function parseJsonHistory({ value: file, offsetOf }: ParsedJson, options: HistoryParseOptions): ParsedHistory {
  if (!isObject(file))
    throw new HistoryParseError(
      `expected an object of format ${HISTORY_FORMAT}, or Jepsen's operations, each with its "type"; found ${quoteValue(file)}`,
      offsetOf(file) ?? 0,
    )
  if (file['format'] !== HISTORY_FORMAT)
    throw new HistoryParseError(
      `expected "format": "${HISTORY_FORMAT}", found ${quoteValue(file['format'])}`,
      offsetOf(file),
    )
  const { model, ops } = file
  if (!isObject(model) || typeof model['type'] !== 'string')
    throw new HistoryParseError(
      `expected "model" with its "type", a string; found ${quoteValue(model)}`,
      offsetOf(file),
    )
  if (!Array.isArray(ops))
    throw new HistoryParseError(`expected "ops", an array of operations; found ${quoteValue(ops)}`, offsetOf(file))
  for (const item of ops as readonly Json[])
    if (isObject(item)) assertNotTransaction(item['f'], item['arg'], offsetOf(item))
  const type = options.model ?? model['type']
  requireModel(type, offsetOf(model))
  const ids = new Set<number>()
  const timed = ops.map((item: Json, n): TimedOperation => {
    const timedOperation = parseOperation(item, n, offsetOf(item) ?? offsetOf(ops) ?? 0)
    const { id } = timedOperation.operation
    if (ids.has(id)) throw new HistoryParseError(`expected every id once, found ${id} twice`, timedOperation.offset)
    ids.add(id)
    return timedOperation
  })
  const { located: withPositions, hasTies } = assignPositions(timed)
  const located = withoutEmptyResults(withPositions)
  // The file's initial state applies only to the file's own model.
  const init =
    options.init !== undefined
      ? parseInit(options.init, type, 'json')
      : type === model['type']
        ? model['init']
        : undefined
  const history = validateHistory(type, init, located, offsetOf(model))

  const notes: ParseNote[] = []
  const swap = located.find(({ operation }) => returnsPrevious(operation))
  if (type !== model['type']) notes.push({ text: `Checked with the model ${type}; the file says ${model['type']}.` })
  if (init === undefined && located.length > 0) notes.push(defaultInitNote(history))
  if (hasTies)
    notes.push({
      text: 'Some timestamps are equal. Operations that touch are treated as overlapping, as in Porcupine.',
    })
  if (swap !== undefined)
    notes.push({
      text: `The result of each ${swap.operation.f} was taken as the value just before it; leave it out if it means something else.`,
      offset: swap.offset,
    })
  return { history, located, notes }
}

/**
 * Drops the results of updates that returned nothing, for which some files write null. A null result counts as the
 * previous value only if some successful `write` in the file returns a non-null result.
 */
function withoutEmptyResults(located: readonly LocatedOperation[]): readonly LocatedOperation[] {
  const swaps = located.some(
    ({ operation: { f, status, result = null } }) => f === 'write' && status === 'ok' && result !== null,
  )
  return located.map(({ operation, offset }) => {
    const empty = mayReturnPrevious(operation) && (operation.status !== 'ok' || (operation.result === null && !swaps))
    return { operation: empty ? { ...operation, result: undefined } : operation, offset }
  })
}

/** Parses a non-negative integer of up to 20 digits, enough for 64 bits. Returns null for any other value. */
function parseTimestamp(value: Json | undefined): bigint | null {
  const digits = digitsOf(value) ?? ''
  return /^\d{1,20}$/.test(digits) ? BigInt(digits) : null
}

function parseOperation(item: Json, n: number, offset: number): TimedOperation {
  if (!isObject(item))
    throw new HistoryParseError(
      `expected an operation, an object; found ${quoteValue(item)} as number ${n + 1} of "ops"`,
      offset,
    )
  const failField = (name: string, expected: string): never => {
    const subject =
      isNonNegativeInteger(item['id']) && name !== 'id' ? `operation ${item['id']}` : `number ${n + 1} of "ops"`
    throw new HistoryParseError(
      `${subject}: expected "${name}" to be ${expected}, found ${quoteValue(item[name])}`,
      offset,
    )
  }
  const { id, client, f, key = null, arg = null, status, result, callTime, retTime = null } = item
  if (!isNonNegativeInteger(id)) return failField('id', 'a whole number from 0')
  // Reject unknown members: a misspelt `result` would count as absent, and an absent result matches anything.
  for (const name of Object.keys(item))
    if (!MEMBERS.has(name))
      throw new HistoryParseError(
        `operation ${id}: expected only ${[...MEMBERS].join(', ')}; found ${quoteValue(name)}`,
        offset,
      )
  if (!isNonNegativeInteger(client)) return failField('client', 'a whole number from 0')
  if (typeof f !== 'string') return failField('f', 'the name of the operation')
  if (key !== null && typeof key !== 'string') return failField('key', 'a string, null or absent')
  if (!isStatus(status)) return failField('status', '"ok", "fail" or "info"')
  // Otherwise a write whose value was omitted by mistake would be checked as a delete.
  if (f === 'write' && item['arg'] === undefined) return failField('arg', 'the value written, null for a delete')
  const call = parseTimestamp(item['call'])
  const ret = parseTimestamp(item['ret'])
  if (call === null) return failField('call', 'a whole number from 0')
  if (status === 'info') {
    if (item['ret'] !== null) return failField('ret', 'null, since its status is info')
  } else {
    if (ret === null) return failField('ret', `a whole number, since its status is ${status}`)
    if (ret < call) return failField('ret', `no earlier than its call at ${call}`)
  }
  const msOf = (name: string): number => {
    const ns = Number(digitsOf(item[name]) ?? NaN)
    return Number.isFinite(ns) ? Math.floor(ns / 1e6) : failField(name, 'a number of ns')
  }
  const retMs = retTime === null ? null : msOf('retTime')
  const times = callTime === undefined ? {} : { atMs: [msOf('callTime'), retMs] as const }
  // In the key-value model a deleted key holds the empty string, like a key that was never written.
  const value = f === 'put' && item['arg'] === null ? '' : arg
  return { operation: { id, client, f, key, arg: value, status, result, ...times }, call, ret, offset }
}
