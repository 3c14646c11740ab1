import { expect, test } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import { checkHistory } from '#shared/consistency/index.ts'
import { realTimeOrder, programOrder } from '#shared/consistency/linearizable/order.ts'
import type { Precedes } from '#shared/consistency/linearizable/order.ts'
import type { Json } from '#shared/sim/model/json.ts'
import { draws, seedsTo } from '../../draws.ts'
import { largeHistory } from './large.ts'
import { randomHistory, toys } from './random.ts'
import type { Toy } from './random.ts'

const COUNT = draws({ test: 250, soak: 50_000 })

/**
 * Returns every possible content of a collection after an operation, computed from the definition rather than the
 * model.
 */
function outcomes(held: readonly Json[], { f, arg, result }: Operation): (readonly Json[])[] {
  if (f === 'enqueue' || f === 'add') return [[...held, arg]]
  if (f === 'read') {
    const read = (result ?? held) as readonly Json[]
    return read.every(one => held.includes(one)) && held.every(one => read.includes(one)) ? [held] : []
  }
  if (held.length === 0) return (result ?? null) === null ? [held] : []
  return held.flatMap((item, at) => (result === undefined || result === item ? [held.toSpliced(at, 1)] : []))
}

const canEnd = (held: readonly Json[], left: readonly Operation[], before: Precedes): boolean =>
  left.every(({ status }) => status !== 'ok') ||
  left.some(
    (next, at) =>
      next.status !== 'fail' &&
      !left.some(other => before(other, next)) &&
      outcomes(held, next).some(after => canEnd(after, left.toSpliced(at, 1), before)),
  )

/** Returns an unordered queue with distinct items, whose only wrong response is to report that it is empty. */
function numbering(): Toy {
  let next = 10
  return {
    ...toys['unordered-queue']!,
    randomRequest: random => (random(5) < 3 ? { f: 'dequeue', arg: null } : { f: 'enqueue', arg: next++ }),
    lie: (_, { f }) => (f === 'dequeue' ? null : undefined),
  }
}

test.each([
  ['set', 'linearizable', realTimeOrder],
  ['set', 'sequential', programOrder],
  ['unordered-queue', 'linearizable', realTimeOrder],
  ['unordered-queue', 'sequential', programOrder],
])('%s, %s: agrees with exhaustive search, and each witness is a violation on its own', (type, check, before) => {
  let violated = 0
  for (const seed of seedsTo(COUNT, [1440])) {
    const history = randomHistory(
      type,
      seed,
      { clientsMax: 3, operationsMin: 4, operationsMax: 9, keysMax: 1 },
      type === 'set' || seed % 2 === 0 ? toys[type] : numbering(),
    )
    const init = history.model.init as readonly Json[]
    const judged = checkHistory(history, check, { steps: 1_000_000 })
    expect(judged.verdict, `seed ${seed}`).toBe(canEnd(init, history.operations, before) ? 'fine' : 'violated')
    if (judged.verdict !== 'violated') continue
    violated++
    expect(canEnd(init, judged.witness.operations, before), `seed ${seed}`).toBe(false)
    const mustBeNamed = type === 'set' && check === 'linearizable'
    expect(mustBeNamed && judged.witness.anomaly === 'no-order', `seed ${seed}`).toBe(false)
  }
  expect(violated).toBeGreaterThan(COUNT / 10)
})

/** Generates a long history in which many responses are lost, as in a Jepsen test. */
function long(type: string, values: number): History {
  const { init, operations } = largeHistory(
    { type, clients: 10, operations: 1_000, keys: 0, values, lostIn1000: 100 },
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
])('decides a long %s history without a search, even if its last response is stale', (type, values, shape) => {
  const history = long(type, values)
  const answers = history.operations.filter(({ status, result }) => status === 'ok' && (result ?? null) !== null)
  expect(checkHistory(history, 'linearizable', { steps: 1 })).toEqual({ verdict: 'fine' })
  const operations = history.operations.map(one =>
    one === answers.at(-1) ? { ...one, result: answers.at(-4)!.result } : one,
  )
  expect(checkHistory({ ...history, operations }, 'linearizable', { steps: 1 })).toMatchObject({
    witness: { anomaly: shape },
  })
})
