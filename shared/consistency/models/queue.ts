import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import { hashOf, identityOf, sameJson, valueText } from '../json.ts'
import type { Model, ModelKind, Span } from '../model.ts'
import { otherF, saysNothing, takesNothing } from './refusals.ts'

/** Returns a label for an enqueue or a dequeue. */
export function describeQueued({ f, arg, result }: Operation): string {
  if (f === 'enqueue') return `enqueue ${valueText(arg)}`
  return result === undefined
    ? 'dequeue'
    : result === null
      ? 'dequeue from an empty queue'
      : `dequeue ${valueText(result)}`
}

const NEVER: Span = { begin: Infinity, end: Infinity }

/**
 * Returns, for each enqueue of a unique value, the interval of the dequeue that returned the value. If there is no such
 * dequeue, the value never left the queue, unless a dequeue without a result may have removed it.
 */
function spans(operations: readonly Operation[], from: readonly (readonly Json[])[]): (Span | null)[] {
  const put = new Map<Json, number>()
  const left = new Map<Json, Span>()
  const first = new Set(from.flat().map(identityOf))
  let unknown = false
  for (const { f, arg, status, call, ret, result } of operations) {
    if (status === 'fail') continue
    if (f === 'enqueue') put.set(identityOf(arg), (put.get(identityOf(arg)) ?? 0) + 1)
    else if (result === undefined) unknown = true
    else left.set(identityOf(result), { begin: call, end: ret ?? Infinity })
  }
  return operations.map(({ f, arg }) => {
    const item = identityOf(arg)
    if (f !== 'enqueue' || put.get(item) !== 1 || first.has(item)) return null
    return left.get(item) ?? (unknown ? null : NEVER)
  })
}

/** The state lists the queued items, head first. */
const make: ModelKind['make'] = (init): Model<readonly Json[]> => ({
  init: init as readonly Json[],
  step(waiting, { f, arg, result }) {
    if (f === 'enqueue') return [...waiting, arg]
    const next = waiting[0] ?? null
    if (result !== undefined && !sameJson(next, result)) return undefined
    return waiting.length === 0 ? waiting : waiting.slice(1)
  },
  equal: sameJson,
  hash: hashOf,
  describe: describeQueued,
  partition: ({ key }) => key ?? '',
  pure: () => false,
  still: ({ f, result }) => f === 'dequeue' && result === null,
  // Treat a lost item as dequeued.
  amend: (waiting, { f, result }) =>
    f === 'dequeue' && waiting.some(one => sameJson(one, result ?? null)) ? { f: 'dequeue', arg: null } : null,
  spans,
})

const refuse: ModelKind['refuse'] = ({ f, arg, result }) => {
  if (f === 'dequeue') return takesNothing('dequeue', arg)
  if (f !== 'enqueue') return otherF('enqueue', 'dequeue')
  return arg === null
    ? 'enqueue needs an arg: a value, not null, which stands for an empty queue'
    : saysNothing('enqueue', result)
}

const refuseInit: ModelKind['refuseInit'] = init =>
  Array.isArray(init) && init.every((value: Json) => value !== null)
    ? null
    : 'init must be an array of values, none of them null: what waits at the start'

/**
 * A FIFO queue, as in Herlihy and Wing, "Linearizability" (1990). A dequeue from an empty queue returns null and
 * changes nothing.
 */
export const queue: ModelKind = { title: 'Queue', defaultInit: [], make, refuseInit, refuse }
