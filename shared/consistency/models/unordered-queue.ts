import type { Json } from '../../sim/model/json.ts'
import { compareJson, hashOf, sameJson } from '../json.ts'
import type { Model, ModelKind } from '../model.ts'
import { describeQueued, queue } from './queue.ts'

/**
 * Stands in a state for a dequeue of which nobody knows what it took: one of the items before it is gone. Which one is
 * left open until later answers settle it, so one state stands for all choices, and a step needs no guess.
 */
const TAKEN = null

/**
 * The one way to write a state: without a beginning of which all is gone, and sorted between two `TAKEN`. Undefined if
 * some `TAKEN` has no item of its own before it.
 */
function settled(entries: readonly Json[]): readonly Json[] | undefined {
  let runs: Json[][] = [[]]
  let waiting = 0
  for (const entry of entries) {
    waiting += entry === TAKEN ? -1 : 1
    if (waiting < 0) return undefined
    if (waiting === 0) runs = [[]]
    else if (entry === TAKEN) runs.push([])
    else runs.at(-1)!.push(entry)
  }
  return runs.flatMap(run => [TAKEN, ...run.sort(compareJson)]).slice(1)
}

const make: ModelKind['make'] = (init): Model<readonly Json[]> => ({
  init: (init as readonly Json[]).toSorted(compareJson),
  step(entries, { f, arg, result }) {
    if (f === 'enqueue') return settled([...entries, arg])
    if (entries.length === 0) return result === undefined || result === null ? entries : undefined
    if (result === undefined) return settled([...entries, TAKEN])
    // Of equal items the last leaves: an earlier one can stand for any `TAKEN` that the last can.
    const at = result === null ? -1 : entries.findLastIndex(entry => sameJson(entry, result))
    return at < 0 ? undefined : settled(entries.toSpliced(at, 1))
  },
  equal: sameJson,
  hash: hashOf,
  describe: describeQueued,
  partition: ({ key }) => key ?? '',
  pure: () => false,
  still: ({ f, result }) => f === 'dequeue' && result === null,
})

/**
 * A queue from which any waiting item may leave next, as Knossos's `unordered-queue`: a multiset. A dequeue answers
 * null only when nothing waits; one without a result took any item, if there was one.
 */
export const unorderedQueue: ModelKind = { ...queue, title: 'Unordered queue', make }
