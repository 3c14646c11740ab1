import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import { findViolatingSuffix } from '#shared/consistency/linearizable/suffix.ts'
import { firstViolatingPrefix, toIndeterminate } from '#shared/consistency/linearizable/relax.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/relaxation-rules.ts'
import { buildExplainedWitness } from '#shared/consistency/linearizable/explain/witness.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import { largeHistory } from '../large.ts'
import { hasOrder } from './has-order.ts'
import { returningCounter } from '../random.ts'
import { randomPartition } from './partitions.ts'
import type { Mutation } from './mutation.ts'
import { withMutations } from './mutation.ts'
import { showsAnomaly } from './shows-anomaly.ts'
import { isSentenceTrue } from '../sentence-oracle.ts'
import {
  corruptedHistory,
  compareSuffixes,
  compareRelaxation,
  validateWitness,
  bruteForceWitness,
} from './witnesses.ts'
import type { SuffixModule, RulesModule } from './witnesses.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'

const types = Object.keys(models)
const COUNT = sampleSize({ test: 500, soak: 3_000 })
/** The numbers of histories whose witness is found by brute force, and of long histories. */
const WITNESSES = sampleSize({ test: 150, soak: 1_000 })
const LONG = sampleSize({ test: 60, soak: 400 })

describe('operations dropped from a witness explain no response', () => {
  test.each(types)('dropping useless operations does not change the brute-force verdict: %s', type => {
    const compared = compareRelaxation(relaxationRulesFor, type, COUNT)
    expect(compared).toMatchObject({ seed: null })
    expect(Math.min(compared.dropped, compared.violated)).toBeGreaterThan(COUNT / 30)
  })

  const file = 'linearizable/relaxation-rules.ts'
  const mutations: [string, string, Mutation[]][] = [
    [
      'cas-register',
      'only reads can observe a write',
      [
        { file, from: `  return f === 'cas' && result === true ?`, to: `  return f === 'cas' && result === null ?` },
        { file, from: `if (operation.f === 'cas') wildcards.push(operation)`, to: '' },
      ],
    ],
    [
      'cas-register',
      'a rejected compare-and-set observes no write',
      [{ file, from: `if (operation.f === 'cas') wildcards.push(operation)`, to: '' }],
    ],
    [
      'cas-register',
      'an indeterminate compare-and-set observes no write',
      [{ file, from: `        addObserver(op)\n`, to: '' }],
    ],
    [
      'register',
      'only operations called after a write can observe it',
      [
        {
          file,
          from: 'observers.some(other => other !== op && !before(other, op))',
          to: 'observers.some(other => other !== op && other.call > op.call)',
        },
      ],
    ],
    [
      'counter',
      'only reads called after an increment can observe it',
      [
        {
          file,
          from: `typeof other.result === 'number' && !before(other, op)`,
          to: `typeof other.result === 'number' && op.call < other.call`,
        },
      ],
    ],
  ]
  test.each(mutations)('the comparison detects a mutation: %s: %s', async (type, _, changes) => {
    expect(
      await withMutations(
        file,
        changes,
        (mutant: RulesModule) => compareRelaxation(mutant.relaxationRulesFor, type, COUNT).seed,
      ),
    ).not.toBeNull()
  })
})

describe('a suffix is a violation only if the whole history is', () => {
  const suffixModels = types.filter(type => type !== 'write-once')
  test.each(suffixModels)('according to brute force: %s', type => {
    const compared = compareSuffixes(findViolatingSuffix, type, COUNT)
    expect(compared).toMatchObject({ seed: null })
    expect(Math.min(compared.suffixes, compared.fine)).toBeGreaterThan(COUNT / 30)
  })

  const file = 'linearizable/suffix.ts'
  const mutations: [string, string, Mutation[]][] = [
    [
      'register',
      'a suffix starts only from the initial states',
      [{ file, from: 'distinct([...from, ...states])', to: 'distinct([...from])' }],
    ],
    [
      'cas-register',
      'ignores values written by a compare-and-set',
      [
        {
          file,
          from: 'writtenValues(operations',
          to: `writtenValues(operations.filter(op => op.f !== 'cas')`,
        },
      ],
    ],
    [
      'counter',
      'counts operations pending at the split as completed',
      [
        {
          file,
          from: 'const counted = operations.filter(op => returnedBefore(op, splitAt))',
          to: 'const counted = operations.filter(op => op.call < splitAt)',
        },
      ],
    ],
    [
      'register',
      'an operation pending at the split must take effect in the suffix',
      [{ file, from: '({ call }) => call < splitAt,', to: '() => false,' }],
    ],
  ]
  test.each(mutations)('the comparison detects a mutation: %s: %s', async (type, _, changes) => {
    expect(
      await withMutations(
        file,
        changes,
        (mutant: SuffixModule) => compareSuffixes(mutant.findViolatingSuffix, type, COUNT).seed,
      ),
    ).not.toBeNull()
  })
})

describe('a counter whose updates return the new value', () => {
  test('dropping useless operations does not change the brute-force verdict', () => {
    const compared = compareRelaxation(relaxationRulesFor, 'counter', COUNT, returningCounter)
    expect(compared).toMatchObject({ seed: null })
    expect(Math.min(compared.dropped, compared.violated)).toBeGreaterThan(COUNT / 30)
  })

  test('the comparison detects a mutation: only reads can observe an update', async () => {
    const file = 'linearizable/relaxation-rules.ts'
    expect(
      await withMutations(
        file,
        [{ file, from: `typeof other.result === 'number'`, to: `other.f === 'read' && other.result !== undefined` }],
        (mutant: RulesModule) => compareRelaxation(mutant.relaxationRulesFor, 'counter', COUNT, returningCounter).seed,
      ),
    ).not.toBeNull()
  })

  test('a suffix is a violation only if the whole history is', () => {
    expect(compareSuffixes(findViolatingSuffix, 'counter', COUNT, returningCounter)).toMatchObject({ seed: null })
  })
})

describe('a witness is a minimal part of the history and a violation on its own', () => {
  test.each(types)('in random histories: %s', type => {
    const anomalyCounts = new Map<string, number>()
    for (const seed of seedsUpTo(WITNESSES, [5616])) {
      const { model, operations } = randomPartition(type, seed)
      if (hasOrder(model, operations, [model.init])) continue
      const witness = bruteForceWitness(type, model, operations)
      const fault = validateWitness(witness, type, model, operations)
      if (fault !== null) throw new Error(`${type} ${seed}: ${fault}: ${JSON.stringify(witness)}`)
      anomalyCounts.set(witness.anomaly, (anomalyCounts.get(witness.anomaly) ?? 0) + 1)
    }
    expect(anomalyCounts.size).toBeGreaterThan(1)
  })

  // Anomalies that count operations or refer to the initial state hold only for the suffix in the witness.
  const wholeHistoryAnomalies = [
    'thin-air',
    'read-before-write',
    'stale-read',
    'new-old-inversion',
    'reads-disagree',
    'cas-refused',
    'refused-then-met',
    'two-values',
  ]
  test.each(types)('its anomaly also holds for the whole history: %s', type => {
    let explained = 0
    for (const seed of seedsUpTo(COUNT, [9480, 13_241, 82_633])) {
      const { model, operations } = randomPartition(type, seed)
      if (hasOrder(model, operations, [model.init])) continue
      const { anomaly } = bruteForceWitness(type, model, operations)
      if (!wholeHistoryAnomalies.includes(anomaly)) continue
      explained++
      const history = {
        operations: operations.filter(({ status }) => status !== 'fail'),
        from: [model.init],
      }
      if (!showsAnomaly(anomaly, type, history))
        throw new Error(`${anomaly} of ${type} ${seed} does not hold in the history`)
    }
    expect(explained > 0).toBe(type !== 'counter')
  })

  test.each([9480, 13_241, 82_633])('a compare-and-set cannot observe a value written after its response: %i', seed => {
    const { model, operations } = randomPartition('cas-register', seed)
    const witness = bruteForceWitness('cas-register', model, operations)
    expect(isSentenceTrue(witness, model.init, operations)).toBe(true)
    const late = operations.map(op => (op.f === 'cas' && op.status === 'ok' ? { ...op, ret: 100 } : op))
    expect(isSentenceTrue(witness, model.init, late)).toBe(false)
  })

  const checkSentences = (
    type: string,
    count: number,
    change: (sentence: string) => string = same => same,
  ): { explained: number; suffixCount: number; wrong: string[] } => {
    const wrong: string[] = []
    let explained = 0
    let suffixCount = 0
    for (let seed = 1; seed <= count; seed++) {
      const { init, operations } = corruptedHistory(type, seed)
      const verdict = checkCompleteHistory({ model: { type, init }, operations }, 1_000_000)
      if (verdict.verdict !== 'violated' || verdict.witness.anomaly === 'no-order') continue
      const { witness } = verdict
      const sentence = change(witness.sentence)
      explained++
      if (witness.from.length > 1) suffixCount++
      if (isSentenceTrue({ ...witness, sentence }, init, operations) !== true)
        wrong.push(`${type} ${seed}: ${sentence}`)
    }
    return { explained, suffixCount, wrong }
  }
  test.each(types)('its sentence is true of the whole history, for up to 45 operations: %s', type => {
    const { explained, wrong } = checkSentences(type, LONG)
    expect(wrong).toEqual([])
    expect(explained).toBeGreaterThan(LONG / 20)
  })

  test('sentences about a suffix are true, and a wrong count is detected', () => {
    const { suffixCount, wrong: none } = checkSentences('cas-register', sampleSize({ test: 125, soak: 800 }))
    expect(none).toEqual([])
    expect(suffixCount).toBeGreaterThan(0)
    const { wrong } = checkSentences('counter', 100, sentence => sentence.replace(/at least -?\d+/, 'at least 1000'))
    expect(wrong.length).toBeGreaterThan(0)
  })

  test('the first violating prefix is the shortest one', () => {
    for (let seed = 1; seed <= WITNESSES; seed++) {
      const { model, operations } = randomPartition('register', seed)
      const violates = (subset: readonly Operation[]): boolean => !hasOrder(model, subset, [model.init])
      if (!violates(operations)) continue
      const ends = firstViolatingPrefix(operations, violates, relaxationRulesFor('register', model))
        .filter(({ status }) => status === 'ok')
        .map(({ ret }) => ret!)
      const shorter = operations
        .filter(({ call }) => call < Math.max(...ends))
        .map(op => (op.ret !== null && op.ret < Math.max(...ends) ? op : toIndeterminate(op)))
      expect(violates(shorter), `seed ${seed}`).toBe(false)
    }
  })

  test('the witness validator detects an extra operation, a missing one and a wrong anomaly', () => {
    const { model } = randomPartition('register', 1)
    const write = (id: number, arg: number, call: number): Operation => ({
      id,
      client: 1,
      f: 'write',
      key: null,
      arg,
      status: 'ok',
      call,
      ret: call + 1,
      result: undefined,
    })
    const read: Operation = { ...write(3, 0, 6), f: 'read', arg: null, result: 1 }
    const history = [write(1, 1, 0), write(2, 2, 2), read]
    const correct = bruteForceWitness('register', model, history)
    expect(validateWitness(correct, 'register', model, history)).toBeNull()
    expect(correct.operations).toEqual(history)
    expect(
      validateWitness({ ...correct, operations: [...history, write(4, 5, 8)] }, 'register', model, [
        ...history,
        write(4, 5, 8),
      ]),
    ).toBe('4 could be relaxed')
    expect(validateWitness({ ...correct, operations: history.slice(0, 2) }, 'register', model, history)).toBe(
      'an order explains it',
    )
    expect(validateWitness({ ...correct, anomaly: 'thin-air' }, 'register', model, history)).toBe(
      'thin-air does not hold',
    )
  })
})

test('uses a shorter suffix if the search gives up on a long one', () => {
  for (let seed = 1; seed <= 4; seed++) {
    const { init, operations } = largeHistory(
      { type: 'counter', clients: 10, operations: 1000, keys: 0, values: 0, lostPerMille: 5 },
      seed,
    )
    const read = operations.findLast(({ f, status }) => status === 'ok' && f === 'read')
    const verdict = checkCompleteHistory(
      {
        model: { type: 'counter', init },
        operations: operations.map(op => (op === read ? { ...op, result: -1000 } : op)),
      },
      1_000_000,
    )
    // Operations concurrent with the read may or may not precede it, so they stay in the witness.
    expect(verdict.verdict === 'violated' ? verdict.witness.operations.length : verdict, `seed ${seed}`).toBeLessThan(
      20,
    )
  }
})

test('explains a violation of hundreds of operations with a bounded number of comparisons', () => {
  const model = createModel('counter', 0)
  // Sequential increments, each followed by a read. The last read returns far too little.
  const operations = Array.from({ length: 1_201 }, (_, id): Operation => {
    const isRead = id % 2 === 1 || id === 1_200
    return {
      id,
      client: 1,
      f: isRead ? 'read' : 'increment',
      key: null,
      arg: null,
      status: 'ok',
      call: 2 * id,
      ret: 2 * id + 1,
      result: id === 1_200 ? 3 : isRead ? (id + 1) / 2 : undefined,
    }
  }).slice(1_201 - 901)
  let compared = 0
  // Every comparison reads the return position of its first operation.
  const counting = operations.map((op): Operation => ({
    ...op,
    get ret() {
      compared++
      return op.ret
    },
  }))
  const { anomaly, operations: witnessOps } = buildExplainedWitness(
    { type: 'counter', model },
    { operations: counting, from: [300 / 2] },
  )
  expect(anomaly).toBe('count-too-low')
  expect(witnessOps.length).toBeLessThan(500)
  expect(compared).toBeLessThan(20_000_000)
})
