import { expect, test } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import { realTimeOrder, programOrder } from '#shared/consistency/linearizable/order.ts'
import type { Precedes } from '#shared/consistency/linearizable/order.ts'
import type { Json } from '#shared/util/json.ts'
import { sampleSize, seedsUpTo } from '../../helpers/sample-sizes.ts'
import { largeHistory } from './large.ts'
import { randomHistory, referenceObjects } from './random.ts'
import type { ReferenceObject } from './random.ts'
import { checkHistory } from './check-history.ts'

const COUNT = sampleSize({ test: 250, soak: 50_000 })

/**
 * Returns every possible content of a collection after an operation, computed from the definition rather than the
 * model.
 */
function outcomes(contents: readonly Json[], { f, arg, result }: Operation): (readonly Json[])[] {
  if (f === 'enqueue' || f === 'add') return [[...contents, arg]]
  if (f === 'read') {
    const read = (result ?? contents) as readonly Json[]
    return read.every(item => contents.includes(item)) && contents.every(item => read.includes(item)) ? [contents] : []
  }
  if (contents.length === 0) return (result ?? null) === null ? [contents] : []
  return contents.flatMap((item, index) =>
    result === undefined || result === item ? [contents.toSpliced(index, 1)] : [],
  )
}

const hasValidOrder = (contents: readonly Json[], remaining: readonly Operation[], before: Precedes): boolean =>
  remaining.every(({ status }) => status !== 'ok') ||
  remaining.some(
    (next, index) =>
      next.status !== 'fail' &&
      !remaining.some(other => before(other, next)) &&
      outcomes(contents, next).some(after => hasValidOrder(after, remaining.toSpliced(index, 1), before)),
  )

/** Returns an unordered queue with distinct items, whose only wrong response is to report that it is empty. */
function distinctItemQueue(): ReferenceObject {
  let next = 10
  return {
    ...referenceObjects['unordered-queue']!,
    randomRequest: random => (random(5) < 3 ? { f: 'dequeue', arg: null } : { f: 'enqueue', arg: next++ }),
    randomResult: (_, { f }) => (f === 'dequeue' ? null : undefined),
  }
}

test.each([
  ['set', 'linearizable', realTimeOrder],
  ['set', 'sequential', programOrder],
  ['unordered-queue', 'linearizable', realTimeOrder],
  ['unordered-queue', 'sequential', programOrder],
])(
  '%s, %s: agrees with exhaustive search, and each witness is a violation on its own',
  { tags: 'slow' },
  (type, check, before) => {
    let violated = 0
    for (const seed of seedsUpTo(COUNT, [1440])) {
      const history = randomHistory(
        type,
        seed,
        { clientsMax: 3, operationsMin: 4, operationsMax: 9, keysMax: 1 },
        type === 'set' || seed % 2 === 0 ? referenceObjects[type] : distinctItemQueue(),
      )
      const init = history.model.init as readonly Json[]
      const result = checkHistory(history, check, { steps: 1_000_000 })
      expect(result.verdict, `seed ${seed}`).toBe(hasValidOrder(init, history.operations, before) ? 'fine' : 'violated')
      if (result.verdict !== 'violated') continue
      violated++
      expect(hasValidOrder(init, result.witness.operations, before), `seed ${seed}`).toBe(false)
      const mustBeNamed = type === 'set' && check === 'linearizable'
      expect(mustBeNamed && result.witness.anomaly === 'no-order', `seed ${seed}`).toBe(false)
    }
    expect(violated).toBeGreaterThan(COUNT / 10)
  },
)

/** Generates a long history in which many responses are lost, as in a Jepsen test. */
function longHistory(type: string, values: number): History {
  const { init, operations } = largeHistory(
    { type, clients: 10, operations: 1_000, keys: 0, values, lostPerMille: 100 },
    1,
  )
  return {
    model: { type, init },
    operations,
  }
}

test.each([
  ['set', 100, 'lost-element'],
  ['unordered-queue', 1e9, 'double-dequeue'],
])('decides a long %s history without a search, even if its last response is stale', (type, values, anomaly) => {
  const history = longHistory(type, values)
  const completed = history.operations.filter(({ status, result }) => status === 'ok' && (result ?? null) !== null)
  expect(checkHistory(history, 'linearizable', { steps: 1 })).toEqual({ verdict: 'fine' })
  const operations = history.operations.map(item =>
    item === completed.at(-1) ? { ...item, result: completed.at(-4)!.result } : item,
  )
  expect(checkHistory({ ...history, operations }, 'linearizable', { steps: 1 })).toMatchObject({ witness: { anomaly } })
})
