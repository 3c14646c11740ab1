import { expect, test } from 'vitest'
import { withFailedOperations } from '#shared/consistency/linearizable/explain/failed-operations.ts'
import { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'
import type { Operation } from '#shared/consistency/history.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { randomHistory } from '../random.ts'
import { hasOrder } from './has-order.ts'

const COUNT = sampleSize({ test: 150, soak: 10_000 })
const SEEDS = seedsUpTo(COUNT)
const STEPS = 1_000_000

type Step = Pick<Operation, 'f' | 'arg' | 'status' | 'result'>
const done = (f: string, arg: Json): Step => ({ f, arg, status: 'ok', result: undefined })
const failed = (f: string, arg: Json): Step => ({ f, arg, status: 'fail', result: undefined })
const read = (result: Json): Step => ({ f: 'read', arg: null, status: 'ok', result })

test.each<[what: string, type: string, steps: Step[], sentence: string]>([
  [
    'a write',
    'register',
    [done('write', 4), failed('write', 5), failed('write', 6), read(5)],
    'Client 3 read 5, but only a failed operation can explain that: client 1 asked to write 5, and was told that it failed.',
  ],
  [
    'a compare-and-set',
    'cas-register',
    [done('write', 4), failed('cas', [4, 5]), read(5)],
    'Client 2 read 5, but only a failed operation can explain that: client 1 asked to compare-and-set from 4 to 5, and was told that it failed.',
  ],
  [
    'a write of an old value',
    'register',
    [done('write', 4), done('write', 5), failed('write', 4), read(4)],
    'by client 0. A failed operation would explain it: client 2 asked to write 4, and was told that it failed.',
  ],
  [
    'two increments',
    'counter',
    [failed('increment', 1), failed('increment', 1), read(2)],
    'A failed operation would explain it: client 0 asked to add 1, and was told that it failed; client 1 asked to add 1, and was told that it failed.',
  ],
])('names the failed operations that explain a read: %s', (_what, type, steps, sentence) => {
  const operations = steps.map((step, id) => ({ ...step, id, client: id, key: null, call: 2 * id, ret: 2 * id + 1 }))
  const history = { model: { type, init: 0 }, operations }
  const result = checkCompleteHistory(history, STEPS)
  if (result.verdict !== 'violated') throw new Error(`the history is ${result.verdict}`)
  expect(withFailedOperations(result.witness, history).sentence).toContain(sentence)
})

// A compare-and-set witness omits the value that the operation found, so that model is tested separately.
test.each(Object.keys(models).filter(type => type !== 'cas-register'))(
  '%s: adds only the failed operations that are needed to explain the witness',
  type => {
    let reportedCount = 0
    for (const seed of SEEDS) {
      const real = randomHistory(type, seed)
      const history = {
        ...real,
        operations: real.operations.map((op): Operation =>
          op.id === seed % 3 && op.status === 'ok' ? { ...op, status: 'fail', result: undefined } : op,
        ),
      }
      const result = checkCompleteHistory(history, STEPS)
      if (result.verdict !== 'violated') continue
      const { operations, from } = withFailedOperations(result.witness, history)
      const failed = operations.filter(({ status }) => status === 'fail')
      const explains = (subset: readonly Operation[]): boolean =>
        hasOrder(createModel(type, history.model.init), [...operations, ...subset.map(toIndeterminate)], from)
      expect(explains(failed), `seed ${seed}`).toBe(failed.length > 0)
      for (const index of failed.keys()) expect(explains(failed.toSpliced(index, 1)), `seed ${seed}`).toBe(false)
      reportedCount += failed.length
    }
    expect(reportedCount).toBeGreaterThan(COUNT / 50)
  },
)
