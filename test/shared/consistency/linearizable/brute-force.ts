import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import type { Json } from '#shared/util/json.ts'

/**
 * Decides linearizability by trying every order of all partitions together, without memoisation or pruning. An
 * indeterminate operation may take effect at any point after its call, or never. Each partition starts in one of the
 * states in `from`. A test oracle, practical for up to about ten operations.
 */
export function bruteLinearizable(
  model: Model,
  operations: readonly Operation[],
  from: readonly Json[] = [model.init],
): boolean {
  const names = [...new Set(operations.map(operation => model.partition(operation)))]
  const partitionIndexes = operations.map(operation => names.indexOf(model.partition(operation)))
  const has = (set: number, i: number): boolean => (set & (1 << i)) !== 0

  function canComplete(states: readonly Json[], placed: number): boolean {
    let done = true
    for (const [i, operation] of operations.entries()) {
      if (operation.status === 'fail' || has(placed, i)) continue
      if (operation.status === 'ok') done = false
      const tooEarly = operations.some(
        (other, j) => other.status === 'ok' && !has(placed, j) && (other.ret ?? Infinity) < operation.call,
      )
      if (tooEarly) continue
      const partition = partitionIndexes[i] as number
      const after = model.step(states[partition] as Json, operation)
      if (after !== undefined && canComplete(states.with(partition, after), placed | (1 << i))) return true
    }
    return done
  }
  const starts = names.reduce<Json[][]>(all => all.flatMap(states => from.map(state => [...states, state])), [[]])
  return starts.some(states => canComplete(states, 0))
}
