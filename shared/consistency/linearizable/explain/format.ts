import type { Json } from '../../../util/json.ts'
import type { Operation } from '../../history.ts'
import { formatList, formatClock } from '../../../i18n/format.ts'
import { formatJson } from '../../json.ts'
import { returnsPrevious } from '../../models/previous-value.ts'
import { writtenValue, counterDelta } from '../relaxation-rules.ts'

const VALUE_CHARS_MAX = 40

/**
 * Formats a value for display. A long string keeps only its end, because the latest appends are the most informative.
 */
export function formatValue(value: Json | undefined): string {
  if (typeof value === 'string' && value.length > VALUE_CHARS_MAX)
    return `"…${JSON.stringify(value.slice(-VALUE_CHARS_MAX)).slice(1)}`
  const text = formatJson(value)
  return text.length > 2 * VALUE_CHARS_MAX ? `${text.slice(0, 2 * VALUE_CHARS_MAX)}…` : text
}

/** Formats the call time as ` (at 2:14)`, or returns an empty string if it is unknown. */
export const formatCallTime = ({ atMs }: Operation): string =>
  atMs === undefined ? '' : ` (at ${formatClock(atMs[0], 'm:ss')})`

/** Formats the return time as ` (at 2:14)`, or returns an empty string if it is unknown. */
export const formatReturnTime = ({ atMs }: Operation): string =>
  atMs === undefined || atMs[1] === null ? '' : ` (at ${formatClock(atMs[1], 'm:ss')})`

/** Formats a count as `once`, `twice` or `3 times`. */
export const formatTimes = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)

/** Names an operation's client, such as `client 3`. */
export const formatClient = ({ client }: Operation): string => `client ${client}`

/** Lists the distinct clients, such as `client 1, client 2 and client 3`. */
export function formatClients(operations: readonly Operation[]): string {
  return formatList([...new Set(operations.map(formatClient))])
}

/** Formats the key after a preposition, such as ` from x`. Returns an empty string in a single-object history. */
export const formatKey = (preposition: string, { key }: Operation): string =>
  key === null ? '' : ` ${preposition} ${key}`

/** Names the lock, such as `the lock of x`. */
export const formatLock = (op: Operation): string => `the lock${formatKey('of', op)}`

/** Formats a lock's owner, such as ` for "a"`, unless the owner is the client itself. */
const formatOwner = ({ arg, client }: Operation): string =>
  arg === null || arg === client ? '' : ` for ${formatValue(arg)}`

type VerbPhrases = readonly [did: string, toDo: string]

const withObject = (did: string, toDo: string, object: string): VerbPhrases => [`${did} ${object}`, `${toDo} ${object}`]

/** Verb phrases for each operation name: the past tense for a completed operation, and the infinitive for a request. */
const verbPhrases: { readonly [f: string]: (operation: Operation) => VerbPhrases } = {
  read: op => [
    op.result === undefined ? `read${formatKey('from', op)}` : `read ${formatValue(op.result)}${formatKey('from', op)}`,
    `read${formatKey('from', op)}`,
  ],
  get: op => [
    op.result === undefined
      ? `got${formatKey('what is at', op)}`
      : `got ${formatValue(op.result)}${formatKey('from', op)}`,
    `get${formatKey('what is at', op)}`,
  ],
  write: op => withObject('wrote', 'write', `${formatValue(op.arg)}${formatKey('to', op)}`),
  put: op => withObject('put', 'put', `${formatValue(op.arg)}${formatKey('at', op)}`),
  append: op => withObject('appended', 'append', `${formatValue(op.arg)}${formatKey('to', op)}`),
  cas(op) {
    const [from, to] = op.arg as readonly [Json, Json]
    const change = `${formatKey('of', op)} from ${formatValue(from)} to ${formatValue(to)}`
    return [
      `${op.result === true ? 'did' : op.result === false ? 'was refused' : 'made'} a compare-and-set${change}`,
      `compare-and-set${change}`,
    ]
  },
  propose: op => [
    `proposed ${formatValue(op.arg)}${formatKey('for', op)}${op.result === undefined ? '' : ` and got ${formatValue(op.result)}`}`,
    `propose ${formatValue(op.arg)}${formatKey('for', op)}`,
  ],
  acquire: op => withObject('acquired', 'acquire', `${formatLock(op)}${formatOwner(op)}`),
  release: op => withObject('released', 'release', `${formatLock(op)}${formatOwner(op)}`),
  add: op => withObject('added', 'add', `${formatValue(op.arg)}${formatKey('to', op)}`),
  increment: op => withObject('added', 'add', `${counterDelta(op)}${formatKey('to', op)}`),
  decrement: op => withObject('took', 'take', `${-counterDelta(op)}${formatKey('from', op)}`),
  enqueue: op => withObject('enqueued', 'enqueue', `${formatValue(op.arg)}${formatKey('in', op)}`),
  dequeue: op => [
    op.result === null
      ? `found the queue empty${formatKey('at', op)}`
      : op.result === undefined
        ? `dequeued${formatKey('from', op)}`
        : `dequeued ${formatValue(op.result)}${formatKey('from', op)}`,
    `dequeue${formatKey('from', op)}`,
  ],
}

const verbPhrasesOf = (op: Operation): VerbPhrases =>
  verbPhrases[op.f]?.(op) ?? withObject('did', 'do', `${op.f} ${formatValue(op.arg)}`)

/** Describes an operation, such as `client 3 read 4`, or `client 3 asked to write 4` if it did not complete. */
export const describeOperation = (operation: Operation): string =>
  `${formatClient(operation)} ${describeWithoutClient(operation)}`

/** Describes an operation without its client, such as `read 4 from x`. */
export function describeWithoutClient(operation: Operation): string {
  const [did, toDo] = verbPhrasesOf(operation)
  const { f, result } = operation
  const newValueText =
    (f === 'increment' || f === 'decrement') && typeof result === 'number' ? ` and got ${result}` : ''
  const resultText = returnsPrevious(operation) ? ` where it found ${formatValue(result)}` : newValueText
  return operation.status === 'ok' ? did + resultText : `asked to ${toDo}`
}

/** Describes the request as an infinitive, such as `write 4`. */
export const describeRequest = (operation: Operation): string => verbPhrasesOf(operation)[1]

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
export function describeAsNoun(operation: Operation): string {
  const noun = nouns[operation.f] ?? operation.f
  const what =
    operation.f === 'cas' ? (writtenValue(operation) ?? (operation.arg as readonly [Json, Json])[1]) : operation.arg
  return `${formatClient(operation)}'s ${noun}${noun.endsWith(' of') || noun.endsWith(' to') ? ` ${formatValue(what)}` : ''}`
}
