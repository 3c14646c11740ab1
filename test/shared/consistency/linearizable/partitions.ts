import type { Operation } from '#shared/consistency/history.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import type { Model } from '#shared/consistency/model.ts'
import { createModel } from '#shared/consistency/models/index.ts'
import { randomHistory, MEDIUM_SIZES } from '../random.ts'
import type { Random, ReferenceObject } from '../random.ts'

/** Seeds of histories that exposed rare witness bugs. */
export const REGRESSION_SEEDS: readonly number[] = [362, 624, 2202]

/** Returns up to eight operations of one partition of a random history. */
export function randomPartition(
  type: string,
  seed: number,
  reference?: ReferenceObject,
): { model: Model; operations: Operation[] } {
  const {
    model: { init },
    operations,
  } = randomHistory(type, seed, seed % 4 === 0 ? MEDIUM_SIZES : undefined, reference)
  const model = createModel(type, init)
  return {
    model,
    operations: operations.filter(op => model.partition(op) === model.partition(operations[0]!)).slice(0, 8),
  }
}

/** Drops failed operations and relaxes each other one with probability `tenths` / 10, independently of `relax`. */
export const relaxRandomly = (
  operations: readonly Operation[],
  random: Random,
  isReadOnly: (operation: Operation) => boolean,
  tenths: number,
): Operation[] =>
  operations
    .filter(({ status }) => status !== 'fail')
    .flatMap(op => (random(10) >= tenths ? [op] : isReadOnly(op) ? [] : [toIndeterminate(op)]))
