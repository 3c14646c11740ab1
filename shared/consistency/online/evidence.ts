import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import { toIndeterminate } from '../linearizable/relax.ts'
import { checkLinearizability } from '../linearizable/search.ts'
import type { Model } from '../model.ts'
import { StepMeter } from '../verdict.ts'
import { isKnownReadOnly, retainedHistory } from './retention.ts'
import type { ObjectState } from './state.ts'

/**
 * The part of an object's history that is searched for a witness: the latest operations and the possible states before
 * them. Almost always, these operations are linearizable without `response` but not with it. Exceptions are possible
 * because the evidence summarises the earlier history less precisely than the checker does.
 */
export interface ViolationEvidence {
  partition: string
  from: Json[]
  operations: Operation[]
  response: Operation
}

/** Step budget for one search. A search that exceeds it counts as finding no violation. */
const SEARCH_STEPS_MAX = 5_000

/**
 * Returns the evidence for the violation caused by `response`: the retained history without synthetic operations, which
 * the checker invents after a violation so that it can continue (`Model.synthesize`). Responses that only a synthetic
 * operation explains belong to an earlier violation, so they are discarded if the new violation holds without them.
 * Each such response is found once, with O(log n) searches, and recorded in `retained.excused`.
 */
export function collectEvidence(object: ObjectState, model: Model, response: Operation): ViolationEvidence {
  const { partition, retained } = object
  const { from } = retained.start
  const all = retainedHistory(object, model).filter(({ id }) => id >= 0)
  const evidence = { partition, response, from, operations: all }
  if (object.syntheticCount === 0) return evidence
  const retainedIds = new Set(all.map(({ id }) => id))
  retained.excused = retained.excused.filter(id => retainedIds.has(id))
  const violates = (operations: readonly Operation[]): boolean =>
    checkLinearizability(model, operations, new StepMeter(SEARCH_STEPS_MAX), from) === 'violated'
  const violatesBy = (end: number): boolean => violates(prefixAt(all, end, retained.excused, model))
  const earlier = all
    .filter(({ id, status }) => status === 'ok' && id !== response.id && !retained.excused.includes(id))
    .sort((a, b) => (a.ret as number) - (b.ret as number))
  const endOf = (index: number): number => (earlier[index] as Operation).ret as number
  for (let from = 0, last = earlier.length - 1; from <= last && violatesBy(endOf(last)); from++) {
    for (let high = last; from < high;) {
      const middle = (from + high) >> 1
      if (violatesBy(endOf(middle))) high = middle
      else from = middle + 1
    }
    retained.excused.push((earlier[from] as Operation).id)
  }
  const rest = prefixAt(all, Infinity, retained.excused, model)
  return violates(rest) ? { ...evidence, operations: rest } : evidence
}

/**
 * Returns the history as it was known at position `end`, treating the `excused` operations as if they had not returned.
 */
function prefixAt(
  operations: readonly Operation[],
  end: number,
  excused: readonly number[],
  model: Model,
): Operation[] {
  return operations.flatMap(op => {
    if (op.call > end) return []
    if (op.status !== 'ok' || ((op.ret as number) <= end && !excused.includes(op.id))) return [op]
    return isKnownReadOnly(model, op) ? [] : [toIndeterminate(op)]
  })
}
