import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import { unanswered } from '../linearizable/relax.ts'
import { isLinearizable } from '../linearizable/search.ts'
import type { Model } from '../model.ts'
import { Meter } from '../verdict.ts'
import { isStill, retainedHistory } from './kept.ts'
import type { ObjectState } from './state.ts'

/**
 * The part of an object's history that is searched for a witness: the latest operations and the possible states before
 * them. Almost always, these operations are linearizable without `response` but not with it. Exceptions are possible
 * because the evidence summarises the earlier history less precisely than the checker does.
 */
export interface Evidence {
  partition: string
  from: Json[]
  operations: Operation[]
  answer: Operation
}

/** Step budget for one search. A search that exceeds it counts as finding no violation. */
const STEPS_QUESTION = 5_000

/**
 * Returns the evidence for the violation caused by `response`: the retained history without synthetic operations
 * (`Model.synthesize`). Responses that only a synthetic operation explains belong to an earlier violation, so they are
 * discarded if the new violation holds without them. Each is found once, with O(log n) searches, and recorded in
 * `excused`.
 */
export function evidenceOf(object: ObjectState, model: Model, answer: Operation): Evidence {
  const { partition, retained } = object
  const { from } = retained.since
  const all = retainedHistory(object, model).filter(({ id }) => id >= 0)
  const evidence = { partition, answer, from, operations: all }
  if (object.amended === 0) return evidence
  const there = new Set(all.map(({ id }) => id))
  retained.excused = retained.excused.filter(id => there.has(id))
  const breaksBy = (end: number): boolean =>
    isLinearizable(model, asKnownBy(all, end, retained.excused, model), new Meter({ steps: STEPS_QUESTION }), from) ===
    'violated'
  const before = all
    .filter(({ id, status }) => status === 'ok' && id !== answer.id && !retained.excused.includes(id))
    .sort((a, b) => (a.ret as number) - (b.ret as number))
  const endOf = (at: number): number => (before[at] as Operation).ret as number
  for (let from = 0, last = before.length - 1; from <= last && breaksBy(endOf(last)); from++) {
    for (let high = last; from < high;) {
      const middle = (from + high) >> 1
      if (breaksBy(endOf(middle))) high = middle
      else from = middle + 1
    }
    retained.excused.push((before[from] as Operation).id)
  }
  const rest = asKnownBy(all, Infinity, retained.excused, model)
  return isLinearizable(model, rest, new Meter({ steps: STEPS_QUESTION }), from) === 'violated'
    ? { ...evidence, operations: rest }
    : evidence
}

/**
 * Returns the history as it was known at position `end`, treating the `excused` operations as if they had not returned.
 */
function asKnownBy(
  operations: readonly Operation[],
  end: number,
  excused: readonly number[],
  model: Model,
): Operation[] {
  return operations.flatMap(one => {
    if (one.call > end) return []
    if (one.status !== 'ok' || ((one.ret as number) <= end && !excused.includes(one.id))) return [one]
    return isStill(model, one) ? [] : [unanswered(one)]
  })
}
