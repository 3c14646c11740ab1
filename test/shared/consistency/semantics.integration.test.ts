// Compares features that occur only in external histories with brute force.
import { describe, expect, test } from 'vitest'
import { withFailedOperations } from '#server/cli/checker/failed-operations.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { checks } from '#server/cli/checker/index.ts'
import { realTimeOrder } from '#shared/consistency/linearizable/order.ts'
import { toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import type { Model } from '#shared/consistency/model.ts'
import { models } from '#shared/consistency/models/index.ts'
import { parseHistory } from '#server/cli/checker/parse/index.ts'
import type { Json } from '#shared/util/json.ts'
import { sampleSize, seedsUpTo } from '../../helpers/sample-sizes.ts'
import { bruteLinearizable } from './linearizable/brute-force.ts'
import { causalByEnumeration } from './oracles/causal.ts'
import { sequentialByEnumeration } from './oracles/sequential.ts'
import { sessionsByEnumeration } from './oracles/sessions.ts'
import { smallHistory } from './oracles/small.ts'
import { compareWithOracle } from './oracles/witness.ts'
import { hasOrder } from '../../server/cli/checker/orders/has-order.ts'
import { randomHistory, SMALL_SIZES, referenceObjects } from './random.ts'
import type { ReferenceObject } from './random.ts'
import { checkHistory } from './check-history.ts'

const COUNT = sampleSize({ test: 150, soak: 30_000 })
const SEEDS = seedsUpTo(COUNT)
const budget = { steps: 1_000_000 }
const modelOf = ({ model }: History): Model => models[model.type]!.create(model.init)
const small = (seed: number): History => smallHistory(seed, { operations: 5, clients: 3, keys: 2 })
const verdictOf = (fine: boolean): string => (fine ? 'fine' : 'violated')

const definitions = Object.entries<(history: History) => boolean>({
  linearizable: history => bruteLinearizable(modelOf(history), history.operations),
  sequential: history => sequentialByEnumeration(modelOf(history), history.operations),
  'weak-causal': history => causalByEnumeration(history, 'weak'),
  causal: history => causalByEnumeration(history, 'memory'),
  'causal-convergence': history => causalByEnumeration(history, 'convergence'),
  sessions: history =>
    sessionsByEnumeration(history, ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads']),
})

/** Serialises a history as `history/1` and parses it again. */
function roundTrip({ model, operations }: History): History {
  const read = parseHistory(JSON.stringify({ format: 'history/1', model, ops: operations }), {
    model: null,
    init: undefined,
    keyed: false,
    nil: 'unknown',
  })
  if (!read.ok) throw new Error(read.error)
  return read.history
}

describe.each(definitions)('%s', (name, fine) => {
  test('treats null as an ordinary value, including as the initial state', () => {
    const withDeletes = (seed: number): History => {
      const { model, operations } = small(seed)
      const nulled = <T extends Json | undefined>(value: T): T | null => (value === seed % 2 ? null : value)
      return roundTrip({
        model: { ...model, init: nulled(model.init) },
        operations: operations.map(op => ({ ...op, arg: nulled(op.arg), result: nulled(op.result) })),
      })
    }
    const { disagreement, counts } = compareWithOracle(checks[name]!, fine, withDeletes, SEEDS, name !== 'linearizable')
    expect(disagreement).toBeNull()
    expect(Object.keys(counts).length).toBeGreaterThan(2)
  })

  test('treats operations with equal timestamps as concurrent, but keeps program order', () => {
    for (const seed of SEEDS) {
      const exact = small(seed)
      const coarse = {
        ...exact,
        operations: exact.operations.map(op => ({
          ...op,
          call: op.call >> 2,
          ret: op.ret === null ? null : op.ret >> 2,
        })),
      }
      const result = checkHistory(roundTrip(coarse), name, budget)
      expect(result.verdict, `seed ${seed}`).toBe(verdictOf(fine(name === 'linearizable' ? coarse : exact)))
    }
  })
})

describe.each(['register', 'cas-register', 'kv'])('a %s whose updates return the previous value', type => {
  const plain = referenceObjects[type]!
  const swapping: ReferenceObject = {
    ...plain,
    apply: (state, request) => ({ result: state, ...plain.apply(state, request)! }),
    randomResult: (random, request) =>
      plain.randomResult(random, request.f === 'cas' ? request : { f: type === 'kv' ? 'get' : 'read', arg: null }),
  }
  const step: Model['step'] = (state, op) => {
    const real = swapping.apply(state, op)!
    return op.result === undefined || op.result === real.result ? real.state : undefined
  }

  test.each([
    ['linearizable', bruteLinearizable],
    ['sequential', sequentialByEnumeration],
  ])('%s: agrees with brute force, and each witness is a violation on its own', (check, fine) => {
    for (const seed of SEEDS) {
      const history = randomHistory(type, seed, SMALL_SIZES, swapping)
      const model = { ...modelOf(history), step }
      const result = checkHistory(history, check, budget)
      expect(result.verdict, `seed ${seed}`).toBe(verdictOf(fine(model, history.operations)))
      if (result.verdict !== 'violated') continue
      const { operations, from } = result.witness
      expect(fine(model, operations, from), `seed ${seed}`).toBe(false)
      // The witness is still a violation with the omitted indeterminate updates added back.
      const others = history.operations.filter(op => op.status === 'info' && !operations.includes(op))
      expect(fine(model, [...operations, ...others], from), `seed ${seed}`).toBe(false)
    }
  })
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
      const result = checkHistory(history, 'linearizable', budget)
      if (result.verdict !== 'violated') continue
      const { operations, from } = withFailedOperations(result.witness, history)
      const failed = operations.filter(({ status }) => status === 'fail')
      const explains = (subset: readonly Operation[]): boolean =>
        hasOrder(modelOf(history), [...operations, ...subset.map(toIndeterminate)], from, realTimeOrder)
      expect(explains(failed), `seed ${seed}`).toBe(failed.length > 0)
      for (const index of failed.keys()) expect(explains(failed.toSpliced(index, 1)), `seed ${seed}`).toBe(false)
      reportedCount += failed.length
    }
    expect(reportedCount).toBeGreaterThan(COUNT / 50)
  },
)
