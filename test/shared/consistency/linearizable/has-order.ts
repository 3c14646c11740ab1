import { precedes } from '#shared/consistency/history.ts'
import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import type { Json } from '#shared/util/json.ts'

/**
 * Returns whether some order of a partition's completed operations, and any of its indeterminate ones, satisfies the
 * model and real-time order from one of the states in `from`. Tries every order.
 */
export function hasOrder(model: Model, operations: readonly Operation[], from: readonly Json[]): boolean {
  const canComplete = (state: Json, remaining: readonly Operation[]): boolean =>
    !remaining.some(({ status }) => status === 'ok') ||
    remaining.some(next => {
      if (remaining.some(other => precedes(other, next))) return false
      const after = model.step(state, next)
      return (
        after !== undefined &&
        canComplete(
          after,
          remaining.filter(other => other !== next),
        )
      )
    })
  const candidates = operations.filter(({ status }) => status !== 'fail')
  return from.some(state => canComplete(state, candidates))
}
