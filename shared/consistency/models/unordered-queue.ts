import type { Json } from '../../util/json.ts'
import { compareJson } from '../json.ts'
import { sameJson } from '../../util/json.ts'
import type { Model, ModelKind } from '../model.ts'
import { jsonStatePerKey } from '../model.ts'
import { describeQueueOperation, queue } from './queue.ts'

/**
 * A marker in a state for a dequeue with an unknown result: one of the items before the marker is gone. Later results
 * determine which one, so a single state represents all the choices and `step` stays deterministic.
 */
const TAKEN = null

/**
 * Returns the canonical form of a state: without any fully consumed prefix, and with the items between `TAKEN` markers
 * sorted. Returns undefined if some marker has no item of its own before it.
 */
function canonicalize(entries: readonly Json[]): readonly Json[] | undefined {
  let runs: Json[][] = [[]]
  let queuedCount = 0
  for (const entry of entries) {
    queuedCount += entry === TAKEN ? -1 : 1
    if (queuedCount < 0) return undefined
    if (queuedCount === 0) runs = [[]]
    else if (entry === TAKEN) runs.push([])
    else runs.at(-1)!.push(entry)
  }
  return runs.flatMap(run => [TAKEN, ...run.sort(compareJson)]).slice(1)
}

const create: ModelKind['create'] = (init): Model<readonly Json[]> => ({
  ...jsonStatePerKey,
  init: (init as readonly Json[]).toSorted(compareJson),
  step(entries, { f, arg, result }) {
    if (f === 'enqueue') return canonicalize([...entries, arg])
    if (entries.length === 0) return result === undefined || result === null ? entries : undefined
    if (result === undefined) return canonicalize([...entries, TAKEN])
    // Remove the last of equal items: an earlier one can match any `TAKEN` that the last one can.
    const index = result === null ? -1 : entries.findLastIndex(entry => sameJson(entry, result))
    return index < 0 ? undefined : canonicalize(entries.toSpliced(index, 1))
  },
  describe: describeQueueOperation,
  isReadOnly: () => false,
  isReadOnlyGivenResult: ({ f, result }) => f === 'dequeue' && result === null,
})

/**
 * A queue whose items may leave in any order (a multiset), like the `unordered-queue` of Knossos. A dequeue returns
 * null only if the queue is empty. A dequeue without a result removed an arbitrary item, if there was one.
 */
export const unorderedQueue: ModelKind = { ...queue, create }
