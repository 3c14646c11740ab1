import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { compareEntries, insertEntry, compareVectors, orderBookOf } from '#shared/missions/logical-clocks/protocol.ts'
import { VERBS } from '#shared/missions/logical-clocks/state.ts'
import type { Entry, OrderStatus, Verb } from '#shared/missions/logical-clocks/state.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { entry, logIds, node } from './fixtures.ts'

const logOf = (...verbs: Verb[]): Entry[] => verbs.map((verb, i) => entry(`A${i + 1}`, [i + 1, i + 1, 0, 0], { verb }))

describe('statusOf', () => {
  const pathTo: { readonly [S in OrderStatus]: Verb[] } = {
    none: [],
    open: ['create'],
    paid: ['create', 'pay'],
    shipped: ['create', 'pay', 'ship'],
    cancelled: ['create', 'cancel'],
  }

  test.each<[OrderStatus, Verb, OrderStatus]>([
    ['none', 'create', 'open'],
    ['none', 'pay', 'none'],
    ['none', 'ship', 'none'],
    ['none', 'cancel', 'none'],
    ['open', 'create', 'open'],
    ['open', 'pay', 'paid'],
    ['open', 'ship', 'open'],
    ['open', 'cancel', 'cancelled'],
    ['paid', 'create', 'paid'],
    ['paid', 'pay', 'paid'],
    ['paid', 'ship', 'shipped'],
    ['paid', 'cancel', 'cancelled'],
    ['shipped', 'create', 'open'],
    ['shipped', 'pay', 'shipped'],
    ['shipped', 'ship', 'shipped'],
    ['shipped', 'cancel', 'shipped'],
    ['cancelled', 'create', 'open'],
    ['cancelled', 'pay', 'cancelled'],
    ['cancelled', 'ship', 'cancelled'],
    ['cancelled', 'cancel', 'cancelled'],
  ])('an order that is %s, after "%s", is %s', (status, verb, after) => {
    expect(orderBookOf(logOf(...pathTo[status])).get(1)).toBe(status)
    expect(orderBookOf(logOf(...pathTo[status], verb)).get(1)).toBe(after)
  })

  test('ignores operations on other orders', () => {
    const log = [
      entry('A1', [1, 1, 0, 0], { verb: 'create', order: 2 }),
      entry('A2', [2, 2, 0, 0], { verb: 'create', order: 1 }),
      entry('A3', [3, 3, 0, 0], { verb: 'pay', order: 2 }),
    ]
    expect([1, 2, 3].map(order => orderBookOf(log).get(order))).toEqual(['open', 'paid', 'none'])
  })

  test('depends on the order of the operations', () => {
    expect([
      orderBookOf(logOf('create', 'pay', 'cancel', 'ship')).get(1),
      orderBookOf(logOf('create', 'cancel', 'pay', 'ship')).get(1),
      orderBookOf(logOf('cancel', 'create', 'pay', 'ship')).get(1),
    ]).toEqual(['cancelled', 'cancelled', 'shipped'])
  })
})

describe('insertEntry', () => {
  /** Operations of three nodes, with consecutive sequence numbers and arbitrary clocks that often tie. */
  const operations = fc
    .array(
      fc.record({
        origin: fc.constantFrom('A', 'B', 'C'),
        clock: fc.integer({ min: 0, max: 4 }),
        verb: fc.constantFrom(...VERBS),
      }),
      { maxLength: 12 },
    )
    .map(all => {
      const counts = new Map<string, number>()
      return all.map(({ origin, clock, verb }) => {
        const seq = (counts.get(origin) ?? 0) + 1
        counts.set(origin, seq)
        return entry(`${origin}${seq}`, [clock, 0, 0, 0], { verb })
      })
    })

  test(
    'builds the same log from any arrival order, even with ties and wrong timestamps',
    tierOf('logical-clocks'),
    async () => {
      await fc.assert(
        fc.property(
          operations.chain(all => fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length }))),
          ([all, shuffled]) => {
            const [first, second] = [node(), node({ id: 'B' })]
            for (const logEntry of all) insertEntry(first, logEntry)
            for (const logEntry of shuffled) insertEntry(second, logEntry)
            expect(second.disk.log).toEqual(first.disk.log)
            expect(first.disk.log).toEqual(all.toSorted(compareEntries))
          },
        ),
        { seed: 1, numRuns: 1_000 },
      )
    },
  )

  test('sorts by Lamport clock, then by origin, then by sequence number', () => {
    const self = node()
    for (const logEntry of [
      entry('C1', [5, 0, 0, 1]),
      entry('B2', [5, 0, 2, 0]),
      entry('A1', [9, 1, 0, 0]),
      entry('B1', [5, 0, 1, 0]),
      entry('C2', [2, 0, 0, 2]),
    ])
      insertEntry(self, logEntry)
    expect(logIds(self)).toEqual(['C2', 'B1', 'B2', 'C1', 'A1'])
  })
})

describe('compareVectors', () => {
  test('returns before, after or concurrent', () => {
    expect(compareVectors([3, 1, 2, 0], [4, 2, 2, 0])).toBe('before')
    expect(compareVectors([4, 2, 2, 0], [3, 1, 2, 0])).toBe('after')
    expect(compareVectors([3, 1, 2, 0], [4, 0, 2, 1])).toBe('concurrent')
  })

  test('ignores the Lamport clock', () => {
    expect(compareVectors([1, 1, 0, 0], [9, 0, 5, 4])).toBe('concurrent')
    expect(compareVectors([9, 1, 0, 0], [1, 1, 1, 0])).toBe('before')
  })
})
