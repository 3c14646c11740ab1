import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import type { Json } from '#shared/util/json.ts'
import { precedesInSession } from './small.ts'

/**
 * Decides sequential consistency by trying every order of all completed and some indeterminate operations, without
 * memoisation.
 */
export function sequentialByEnumeration(model: Model, operations: readonly Operation[]): boolean {
  const names = [...new Set(operations.map(op => model.partition(op)))]
  const tryFrom = (states: readonly Json[], remaining: readonly Operation[]): boolean => {
    if (remaining.every(({ status }) => status === 'info')) return true
    return remaining.some(op => {
      if (remaining.some(other => precedesInSession(other, op))) return false
      const partition = names.indexOf(model.partition(op))
      const state = model.step(states[partition]!, op)
      return (
        state !== undefined &&
        tryFrom(
          states.with(partition, state),
          remaining.filter(other => other !== op),
        )
      )
    })
  }
  return tryFrom(
    names.map(() => model.init),
    operations.filter(({ status }) => status !== 'fail'),
  )
}
