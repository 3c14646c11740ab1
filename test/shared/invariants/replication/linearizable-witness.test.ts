import { describe, expect, test } from 'vitest'
import type { Operation, OperationStatus } from '#shared/consistency/history.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { eventsOf } from '../../consistency/online/events.ts'
import type { HistoryEvent } from '../../consistency/online/events.ts'
import { classRound, generateRound } from '../../consistency/online/rounds.ts'
import { defaultInit, randomHistory, SMALL_SIZES } from '../../consistency/random.ts'
import { checkWitnesses, genericInvariant } from './linearizable-witness.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'

const SEEDS = seedsUpTo(300)

describe('every linearizability witness is minimal and reproduces its violation', () => {
  test.each(Object.keys(models))('in small random rounds: %s', { tags: 'slow' }, type => {
    const errors: string[] = []
    let violations = 0
    for (const seed of SEEDS) {
      const {
        model: { init },
        operations,
      } = randomHistory(type, seed, { ...SMALL_SIZES, operationsMin: 6, operationsMax: 9 })
      const { sizes, errors: complaints } = checkWitnesses(genericInvariant(type, init), eventsOf(operations, seed))
      violations += sizes.length
      errors.push(...complaints.map(text => `seed ${seed}: ${text}`))
    }
    expect(errors).toEqual([])
    expect(violations).toBeGreaterThan((SEEDS.length * 4) / 15)
  })

  test.each(['register', 'cas-register'])(
    'in class-sized rounds, where witnesses are small: %s',
    { tags: 'slow' },
    type => {
      const rounds = [1, 2, 3, 4].map(seed =>
        checkWitnesses(
          genericInvariant(type, defaultInit(type)),
          generateRound(type, seed, { ...classRound, lostPercent: 15 }, 8),
        ),
      )
      expect(rounds.flatMap(({ errors }) => errors)).toEqual([])
      const sizes = rounds.flatMap(item => item.sizes).sort((a, b) => a - b)
      expect(sizes.length).toBeGreaterThan(3)
      expect(sizes[sizes.length >> 1]).toBeLessThanOrEqual(3)
    },
  )

  test('detects an invariant that retains too little history', () => {
    const invariant = genericInvariant('register', null, {
      waiting: 512,
      configurations: 1_024,
      indeterminate: 256,
      steps: 50_000,
      retained: 2,
    })
    const events = generateRound('register', 1, { ...classRound, clients: 3, keys: 1, lostPercent: 0 }, 15)
    expect(checkWitnesses(invariant, events).errors).not.toEqual([])
  })
})

/** Builds the events of operations that run one after another. */
function sequentialEvents(
  steps: readonly (readonly [f: string, arg: Json, result?: Json, status?: OperationStatus])[],
): HistoryEvent[] {
  return steps.flatMap(([f, arg, result, status = 'ok'], id): HistoryEvent[] => {
    const operation: Operation = {
      id,
      client: id % 3,
      f,
      key: null,
      arg,
      status: 'info',
      call: 2 * id,
      ret: null,
      result: undefined,
      atMs: [0, null],
    }
    return [
      { kind: 'call', operation },
      { kind: 'end', operation, status, result, ret: 2 * id + 1 },
    ]
  })
}

describe('reports the effects of one fault once', () => {
  const repeated = <T>(item: T): T[] => Array.from({ length: 20 }, () => item)
  test.each<[string, Json, Parameters<typeof sequentialEvents>[0], number]>([
    ['register', 0, [['write', 1], ...repeated(['read', null, 0] as const)], 1],
    ['cas-register', 0, [['write', 1], ['cas', [0, 2], true], ...repeated(['read', null, 2] as const)], 1],
    [
      'counter',
      0,
      [
        ['increment', 5],
        ['increment', 1],
        ...repeated(['read', null, 1] as const),
        ['increment', 1],
        ...repeated(['read', null, 2] as const),
      ],
      1,
    ],
  ])('a lost update: %s', (type, init, steps, violations) => {
    expect(checkWitnesses(genericInvariant(type, init), sequentialEvents(steps)).sentences).toHaveLength(violations)
  })

  test('reports a second lost write, and a value that reappears, separately', () => {
    const { sentences, errors } = checkWitnesses(
      genericInvariant('register', 0),
      sequentialEvents([
        ['write', 1],
        ...repeated(['read', null, 0] as const),
        ['write', 2],
        ['read', null, 2],
        ['read', null, 1],
        ['write', 3],
        ['read', null, 3],
        ['read', null, 2],
      ]),
    )
    expect(errors).toEqual([])
    expect(sentences).toHaveLength(3)
  })
})
