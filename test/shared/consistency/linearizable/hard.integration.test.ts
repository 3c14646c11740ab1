import { describe, expect, test } from 'vitest'
import type { History, Operation } from '#shared/consistency/history.ts'
import { relax } from '#shared/consistency/linearizable/relax.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import type { Json } from '#shared/util/json.ts'
import type { Mutation } from './mutation.ts'
import { withMutations } from './mutation.ts'
import { largeHistory } from '../large.ts'
import type { LargeHistorySpec } from '../large.ts'
import { defaultInit, randomHistory, MEDIUM_SIZES } from '../random.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'

/** Builds operations from rows of [f, arg, result, call, ret]. A row without a return is indeterminate. */
const operationsOf = (
  ...rows: readonly (readonly [f: string, arg: Json, result: Json | undefined, call: number, ret: number | null])[]
): Operation[] =>
  rows.map(([f, arg, result, call, ret], id) => ({
    id,
    client: id,
    f,
    key: null,
    arg,
    status: ret === null ? 'info' : 'ok',
    call,
    ret,
    result,
  }))

function search(type: string, operations: readonly Operation[], steps: number): { outcome: string; used: number } {
  const meter = new StepMeter(steps)
  return { outcome: checkLinearizability(createModel(type, defaultInit(type)), operations, meter), used: meter.used }
}

const upTo = (count: number): number[] => [...Array(count).keys()]

describe('decides hard histories in few steps', () => {
  test('300 indeterminate writes and 100 reads of their values', () => {
    const writes = upTo(300).map(i => ['write', i, undefined, i, null] as const)
    const reads = upTo(100).map(i => ['read', null, 3 * i, 1000 + 2 * i, 1001 + 2 * i] as const)
    expect(search('register', operationsOf(...writes, ...reads), 40_000).outcome).toBe('fine')
    const again = ['read', null, 3, 2000, 2001] as const
    expect(search('register', operationsOf(...writes, ...reads, again), 40_000).outcome).toBe('violated')
  })

  test('200 indeterminate compare-and-sets over 5 values, and a read of a value that none writes', () => {
    const sets = upTo(200).map(i => ['cas', [i % 5, Math.floor(i / 5) % 5], undefined, i, null] as const)
    const reads = upTo(40).map(i => ['read', null, i % 5, 1000 + 2 * i, 1001 + 2 * i] as const)
    expect(
      search('cas-register', operationsOf(['write', 0, undefined, 500, 501], ...sets, ...reads), 10_000).outcome,
    ).toBe('fine')
    expect(
      search(
        'cas-register',
        operationsOf(['write', 0, undefined, 500, 501], ...sets, ...reads, ['read', null, 9, 2000, 2001]),
        100_000,
      ).outcome,
    ).toBe('violated')
  })

  test('600 nested increments', () => {
    const nested = upTo(600).map(i => ['increment', null, undefined, i, 2000 - i] as const)
    expect(search('counter', operationsOf(...nested, ['read', null, 600, 3000, 3001]), 10_000).outcome).toBe('fine')
    expect(search('counter', operationsOf(...nested, ['read', null, 599, 3000, 3001]), 10_000).outcome).toBe('violated')
  })

  test('20 concurrent writes, followed by two successive reads', () => {
    const writes = upTo(20).map(i => ['write', i, undefined, i, 100 + i] as const)
    expect(
      search('register', operationsOf(...writes, ['read', null, 7, 200, 201], ['read', null, 8, 202, 203]), 1_000_000)
        .outcome,
    ).toBe('violated')
    expect(
      search('register', operationsOf(...writes, ['read', null, 7, 200, 201], ['read', null, 7, 202, 203]), 1_000)
        .outcome,
    ).toBe('fine')
  })

  const largeCases: [string, LargeHistorySpec, number][] = [
    [
      '2,000 operations of 50 clients on 10 keys',
      { type: 'cas-register', clients: 50, operations: 2000, keys: 10, values: 5, lostPerMille: 0 },
      10_000,
    ],
    [
      '2,000 operations of 50 clients on 10 keys, some lost',
      { type: 'cas-register', clients: 50, operations: 2000, keys: 10, values: 5, lostPerMille: 4 },
      20_000,
    ],
    [
      '1,000 compare-and-sets, reads and writes of 10 clients, of which over 100 were lost',
      { type: 'cas-register', clients: 10, operations: 1000, keys: 0, values: 5, lostPerMille: 150 },
      20_000,
    ],
    [
      '1,000 compare-and-sets, reads and writes of 20 clients',
      { type: 'cas-register', clients: 20, operations: 1000, keys: 0, values: 5, lostPerMille: 5 },
      20_000,
    ],
    [
      '1,000 reads and writes of 20 clients',
      { type: 'register', clients: 20, operations: 1000, keys: 0, values: 100, lostPerMille: 5 },
      200_000,
    ],
    [
      '1,000 turns of a counter',
      { type: 'counter', clients: 10, operations: 1000, keys: 0, values: 0, lostPerMille: 5 },
      200_000,
    ],
  ]
  test.each(largeCases)('%s', (_, large, steps) => {
    for (let seed = 1; seed <= sampleSize({ test: 2, soak: 8 }); seed++) {
      const { init, operations } = largeHistory(large, seed)
      expect(
        checkCompleteHistory({ model: { type: large.type, init }, operations }, steps).verdict,
        `seed ${seed}`,
      ).toBe('fine')
      // Make the last read return a value that was never written.
      const read = operations.findLast(({ f, status }) => status === 'ok' && f === 'read')
      if (read === undefined) continue
      const corrupted = operations.map(operation => (operation === read ? { ...operation, result: -1000 } : operation))
      expect(
        checkCompleteHistory({ model: { type: large.type, init }, operations: corrupted }, 20 * steps).verdict,
        `seed ${seed}`,
      ).toBe('violated')
    }
  })
})

describe("a model's optional pruning hints change no verdict", () => {
  const COUNT = sampleSize({ test: 150, soak: 600 })
  test.each(Object.keys(models))(`%s: ${COUNT} histories too large for brute force`, type => {
    const count = { fine: 0, violated: 0, unknown: 0 }
    const disagreeing: number[] = []
    for (let seed = 1; seed <= COUNT; seed++) {
      const {
        model: { init },
        operations,
      } = randomHistory(type, seed, { clientsMax: 6, operationsMin: 14, operationsMax: 28, keysMax: 1 })
      const model = createModel(type, init)
      const { step, equal, hash, partition, isReadOnly } = model
      const partitionOps = operations.filter(
        operation => model.partition(operation) === model.partition(operations[0] as Operation),
      )
      const verdict = checkLinearizability(model, partitionOps, new StepMeter(1_000_000))
      const plain = checkLinearizability(
        { init, step, equal, hash, partition, isReadOnly },
        partitionOps,
        new StepMeter(1_000_000),
      )
      count[verdict]++
      if (plain !== verdict) disagreeing.push(seed)
    }
    expect(disagreeing, 'seeds').toEqual([])
    expect(count.unknown).toBe(0)
    expect(Math.min(count.fine, count.violated)).toBeGreaterThan(COUNT / 6)
  })
})

describe('an exhausted budget gives unknown, never a wrong verdict', () => {
  test.each(Object.keys(models))('%s: for every budget from 0 to 12 steps', type => {
    const COUNT = sampleSize({ test: 50, soak: 200 })
    let unknowns = 0
    const wrong: string[] = []
    for (let seed = 1; seed <= COUNT; seed++) {
      const history = randomHistory(type, seed, MEDIUM_SIZES)
      const verdict = checkCompleteHistory(history, 100_000).verdict
      expect(verdict, `seed ${seed}`).not.toBe('unknown')
      for (let steps = 0; steps <= 12; steps++) {
        const limited = checkCompleteHistory(history, steps).verdict
        if (limited === 'unknown') unknowns++
        else if (limited !== verdict) wrong.push(`seed ${seed}, ${steps} steps: ${limited}`)
      }
    }
    expect(wrong).toEqual([])
    expect(unknowns).toBeGreaterThan(COUNT)
  })

  test('stops at the memory limit, long before its steps run out', async () => {
    const operations = operationsOf(...upTo(20).map(i => ['increment', 2 ** i, undefined, i, 100 + i] as const), [
      'read',
      null,
      -1,
      200,
      201,
    ])
    const lowMemory: Mutation[] = [
      { file: 'linearizable/states.ts', from: 'BYTES_MAX = 1 << 28', to: 'BYTES_MAX = 1 << 16' },
    ]
    const [outcome, used] = await withMutations(
      'linearizable/search.ts',
      lowMemory,
      (mutant: { checkLinearizability: typeof checkLinearizability }) => {
        const meter = new StepMeter(1_000_000)
        return [mutant.checkLinearizability(createModel('counter', 0), operations, meter), meter.used] as const
      },
    )
    expect(outcome).toBe('unknown')
    expect(used).toBeLessThan(20_000)
  })

  /** Returns a register history of 8,000 operations with one stale read, 70% of the way through. */
  const staleHistory = (): History => {
    const { init, operations } = largeHistory(
      { type: 'register', clients: 10, operations: 8000, keys: 0, values: 50, lostPerMille: 0 },
      1,
    )
    const reads = operations.filter(({ f, status }) => f === 'read' && status === 'ok')
    const late = reads[Math.floor(reads.length * 0.7)]!
    return {
      model: { type: 'register', init },
      operations: operations.map(op => (op === late ? { ...op, result: reads[reads.indexOf(late) - 40]!.result } : op)),
    }
  }

  test('a violation among 8,000 operations of one object has a small witness', () => {
    const verdict = checkCompleteHistory(staleHistory(), 20_000)
    expect(verdict.verdict === 'violated' && verdict.witness.operations.length).toBeLessThanOrEqual(6)
  })

  test('minimisation ends when the violation test reports that it has stopped', () => {
    const operations = operationsOf(...upTo(400).map(i => ['write', i, undefined, 2 * i, 2 * i + 1] as const))
    let calls = 0
    const left = relax(
      operations,
      () => {
        calls++
        return 'stopped'
      },
      { isReadOnly: () => false, dropUseless: all => all },
    )
    expect(left).toEqual(operations)
    expect(calls).toBeLessThanOrEqual(3)
  })

  test('one hard key does not hide a violation of another', () => {
    const hard = operationsOf(...upTo(20).map(i => ['increment', 2 ** i, undefined, i, 100 + i] as const), [
      'read',
      null,
      -1,
      200,
      201,
    ])
    const second = operationsOf(['read', null, 1, 300, 301]).map(operation => ({
      ...operation,
      id: hard.length,
      key: 'second',
    }))
    const verdict = (operations: readonly Operation[]): string =>
      checkCompleteHistory({ model: { type: 'counter', init: 0 }, operations }, 50_000).verdict
    expect([verdict(hard), verdict([...hard, ...second])]).toEqual(['unknown', 'violated'])
  })
})

test('refuses an unknown model by name', () => {
  expect(() => checkCompleteHistory({ model: { type: 'constructor', init: null }, operations: [] }, 9)).toThrow(
    'there is no model constructor',
  )
})
