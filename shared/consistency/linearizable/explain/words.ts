import type { Json } from '../../../sim/model/json.ts'
import type { Operation } from '../../history.ts'
import { and, clockText } from '../../../i18n/format.ts'
import { valueText } from '../../json.ts'
import { answersOld } from '../../models/replaced.ts'
import { leaves, rise } from '../useless.ts'

/** The naming of clients in explanations. The default is `client 3`. */
export interface ClientNaming {
  client(client: number): string
}
export const defaultNaming: ClientNaming = { client: client => `client ${client}` }

const SHOWN_MAX = 40

/**
 * Formats a value for display. A long string keeps only its end, because the latest appends are the most informative.
 */
export function formatValue(value: Json | undefined): string {
  if (typeof value === 'string' && value.length > SHOWN_MAX)
    return `"…${JSON.stringify(value.slice(-SHOWN_MAX)).slice(1)}`
  const text = valueText(value)
  return text.length > 2 * SHOWN_MAX ? `${text.slice(0, 2 * SHOWN_MAX)}…` : text
}

/** Formats the call time as ` (at 02:14)`, or returns an empty string if it is unknown. */
export const formatCallTime = ({ atMs }: Operation): string =>
  atMs === undefined ? '' : ` (at ${clockText(atMs[0], 'mm:ss')})`

/** Formats the return time as ` (at 02:14)`, or returns an empty string if it is unknown. */
export const formatReturnTime = ({ atMs }: Operation): string =>
  atMs === undefined || atMs[1] === null ? '' : ` (at ${clockText(atMs[1], 'mm:ss')})`

/** Formats a count as `once`, `twice` or `3 times`. */
export const formatTimes = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)

/** Lists the distinct clients, such as `client 1, client 2 and client 3`. */
export function formatClients(operations: readonly Operation[], naming: ClientNaming): string {
  return and([...new Set(operations.map(({ client }) => naming.client(client)))])
}

/** Formats the key after a preposition, such as ` from x`. Returns an empty string in a single-object history. */
export const place = (word: string, { key }: Operation): string => (key === null ? '' : ` ${word} ${key}`)

/** Names the lock, such as `the lock of x`. */
export const formatLock = (one: Operation): string => `the lock${place('of', one)}`

/** Formats a lock's owner, such as ` for "a"`, unless the owner is the client itself. */
const formatOwner = ({ arg, client }: Operation): string =>
  arg === null || arg === client ? '' : ` for ${formatValue(arg)}`

/** Verb phrases for each operation name: the past tense for a completed operation, and the infinitive for a request. */
const deeds: { readonly [f: string]: (operation: Operation) => readonly [did: string, toDo: string] } = {
  read: one => [
    one.result === undefined ? `read${place('from', one)}` : `read ${formatValue(one.result)}${place('from', one)}`,
    `read${place('from', one)}`,
  ],
  get: one => [
    one.result === undefined ? `got${place('what is at', one)}` : `got ${formatValue(one.result)}${place('from', one)}`,
    `get${place('what is at', one)}`,
  ],
  write: one => [
    `wrote ${formatValue(one.arg)}${place('to', one)}`,
    `write ${formatValue(one.arg)}${place('to', one)}`,
  ],
  put: one => [`put ${formatValue(one.arg)}${place('at', one)}`, `put ${formatValue(one.arg)}${place('at', one)}`],
  append: one => [
    `appended ${formatValue(one.arg)}${place('to', one)}`,
    `append ${formatValue(one.arg)}${place('to', one)}`,
  ],
  cas(one) {
    const [from, to] = one.arg as readonly [Json, Json]
    const change = `${place('of', one)} from ${formatValue(from)} to ${formatValue(to)}`
    return [
      `${one.result === true ? 'did' : one.result === false ? 'was refused' : 'made'} a compare-and-set${change}`,
      `compare-and-set${change}`,
    ]
  },
  acquire: one => [`acquired ${formatLock(one)}${formatOwner(one)}`, `acquire ${formatLock(one)}${formatOwner(one)}`],
  release: one => [`released ${formatLock(one)}${formatOwner(one)}`, `release ${formatLock(one)}${formatOwner(one)}`],
  add: one => [`added ${formatValue(one.arg)}${place('to', one)}`, `add ${formatValue(one.arg)}${place('to', one)}`],
  increment: one => [`added ${rise(one)}${place('to', one)}`, `add ${rise(one)}${place('to', one)}`],
  decrement: one => [`took ${-rise(one)}${place('from', one)}`, `take ${-rise(one)}${place('from', one)}`],
  enqueue: one => [
    `enqueued ${formatValue(one.arg)}${place('in', one)}`,
    `enqueue ${formatValue(one.arg)}${place('in', one)}`,
  ],
  dequeue: one => [
    one.result === null
      ? `found the queue empty${place('at', one)}`
      : one.result === undefined
        ? `dequeued${place('from', one)}`
        : `dequeued ${formatValue(one.result)}${place('from', one)}`,
    `dequeue${place('from', one)}`,
  ],
}

/** Describes an operation, such as `client 3 read 4`, or `client 3 asked to write 4` if it did not complete. */
export function describeOperation(operation: Operation, naming: ClientNaming): string {
  const deed = deeds[operation.f]?.(operation) ?? [
    `did ${operation.f} ${formatValue(operation.arg)}`,
    `do ${operation.f} ${formatValue(operation.arg)}`,
  ]
  const old = answersOld(operation) ? ` where it found ${formatValue(operation.result)}` : ''
  return `${naming.client(operation.client)} ${operation.status === 'ok' ? deed[0] + old : `asked to ${deed[1]}`}`
}

/** Describes the request as an infinitive, such as `write 4`. */
export const describeRequest = (operation: Operation): string =>
  deeds[operation.f]?.(operation)[1] ?? `do ${operation.f} ${formatValue(operation.arg)}`

const nouns: { readonly [f: string]: string } = {
  read: 'read',
  get: 'get',
  write: 'write of',
  put: 'put of',
  append: 'append of',
  cas: 'compare-and-set to',
  add: 'add of',
  enqueue: 'enqueue of',
  dequeue: 'dequeue',
}

/** Describes an operation as a noun phrase, such as `client 3's write of 4`. */
export function describeAsNoun(operation: Operation, naming: ClientNaming): string {
  const noun = nouns[operation.f] ?? operation.f
  const what =
    operation.f === 'cas' ? (leaves(operation) ?? (operation.arg as readonly [Json, Json])[1]) : operation.arg
  return `${naming.client(operation.client)}'s ${noun}${noun.endsWith(' of') || noun.endsWith(' to') ? ` ${formatValue(what)}` : ''}`
}
