import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import { jsonKey, formatJson } from '../json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model, ModelKind, Span } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { unknownOperationError, validateNoResult, validateNoArg } from './validation.ts'

/** Returns a label for an enqueue or a dequeue. */
export function describeQueueOperation({ f, arg, result }: Operation): string {
  if (f === 'enqueue') return `enqueue ${formatJson(arg)}`
  return result === undefined
    ? 'dequeue'
    : result === null
      ? 'dequeue from an empty queue'
      : `dequeue ${formatJson(result)}`
}

const NEVER: Span = { begin: Infinity, end: Infinity }

/**
 * Returns, for each enqueue of a unique value, the interval of the dequeue that returned the value. If there is no such
 * dequeue, the value never left the queue, unless a dequeue without a result may have removed it.
 */
function spans(operations: readonly Operation[], from: readonly (readonly Json[])[]): (Span | null)[] {
  const enqueueCounts = new Map<Json, number>()
  const dequeueSpans = new Map<Json, Span>()
  const initialItems = new Set(from.flat().map(jsonKey))
  let hasUnknownDequeue = false
  for (const { f, arg, status, call, ret, result } of operations) {
    if (status === 'fail') continue
    if (f === 'enqueue') enqueueCounts.set(jsonKey(arg), (enqueueCounts.get(jsonKey(arg)) ?? 0) + 1)
    else if (result === undefined) hasUnknownDequeue = true
    else dequeueSpans.set(jsonKey(result), { begin: call, end: ret ?? Infinity })
  }
  return operations.map(({ f, arg }) => {
    const item = jsonKey(arg)
    if (f !== 'enqueue' || enqueueCounts.get(item) !== 1 || initialItems.has(item)) return null
    return dequeueSpans.get(item) ?? (hasUnknownDequeue ? null : NEVER)
  })
}

/** The state lists the queued items, head first. */
const create: ModelKind['create'] = (init): Model<readonly Json[]> => ({
  ...jsonStatePerKey,
  init: init as readonly Json[],
  step(items, { f, arg, result }) {
    if (f === 'enqueue') return [...items, arg]
    const next = items[0] ?? null
    if (result !== undefined && !sameJson(next, result)) return undefined
    return items.length === 0 ? items : items.slice(1)
  },
  describe: describeQueueOperation,
  isReadOnly: () => false,
  isReadOnlyGivenResult: ({ f, result }) => f === 'dequeue' && result === null,
  // If a dequeue skipped the item at the head of the queue, explain that by an unobserved dequeue of the item.
  synthesize: (items, { f, result }) =>
    f === 'dequeue' && items.some(entry => sameJson(entry, result ?? null)) ? { f: 'dequeue', arg: null } : null,
  spans,
})

const validate: ModelKind['validate'] = ({ f, arg, result }) => {
  if (f === 'dequeue') return validateNoArg('dequeue', arg)
  if (f !== 'enqueue') return unknownOperationError('enqueue', 'dequeue')
  return arg === null
    ? 'enqueue needs an arg: a value, not null, which stands for an empty queue'
    : validateNoResult('enqueue', result)
}

const validateInit: ModelKind['validateInit'] = init =>
  Array.isArray(init) && init.every((value: Json) => value !== null)
    ? null
    : 'init must be an array of values, none of them null: the initial contents'

/**
 * A FIFO queue, as in Herlihy and Wing, "Linearizability" (1990). A dequeue from an empty queue returns null and
 * changes nothing.
 */
export const queue: ModelKind = { defaultInit: [], create, validateInit, validate }
