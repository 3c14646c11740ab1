import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Charge, Message, Reply } from '#shared/missions/exactly-once/state.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'

/** Returns a checker for a single invariant. In all these tests, A is the bank. */
const checkerFor = (invariant: string): InvariantHarness => createInvariantHarness(missions['exactly-once']!, invariant)
const charge = (purchase: string, key = purchase, till = 'B'): Charge => ({
  key,
  till,
  client: 1,
  amount: 4,
  purchase,
})
const sendCharge = (check: InvariantHarness, atMs: number, sent: Charge): number =>
  check.send(atMs, sent.till, 'A', { kind: 'charge', ...sent })
const persist = (check: InvariantHarness, atMs: number, ledger: Charge[], node = 'A'): number =>
  check.emit(atMs, { kind: 'stored', node, disk: { ledger }, before: [], because: [] })
const reply = (kind: Reply['kind'], confirmedKey: string | null = null): Reply => ({
  kind,
  client: 1,
  purchaseNumber: 1,
  keys: [],
  confirmedKey,
})
const violations = ({ verdicts: violations }: InvariantHarness) =>
  violations.map(({ witness, values }) => ({ witness, values }))

describe('no-double-charge', () => {
  test('holds for two similar purchases, a ledger that is persisted again, and a till’s disk', () => {
    const check = checkerFor('no-double-charge')
    persist(check, 1_000, [charge('c1-1')])
    persist(check, 2_000, [], 'B')
    persist(check, 3_000, [charge('c1-1')])
    persist(check, 4_000, [charge('c1-1'), charge('c1-2')])
    expect(violations(check)).toEqual([])
  })

  test('blames the bank for each repeated booking of a key', () => {
    const check = checkerFor('no-double-charge')
    const same = charge('c1-1')
    const [first, second, third] = [1, 2, 3].map(count =>
      persist(check, 1_000 * count, Array<Charge>(count).fill(same)),
    )
    expect(violations(check)).toEqual([
      {
        witness: [first, second],
        values: {
          purchase: 'c1-1',
          bank: 'A',
          firstBookedAtMs: 1_000,
          atMs: 2_000,
          newKey: null,
          hadCrashed: false,
          atFault: 'A',
        },
      },
      {
        witness: [first, third],
        values: {
          purchase: 'c1-1',
          bank: 'A',
          firstBookedAtMs: 1_000,
          atMs: 3_000,
          newKey: null,
          hadCrashed: false,
          atFault: 'A',
        },
      },
    ])
  })

  test.each([
    ['first', 0],
    ['second', 1],
  ])('blames the till that used a fresh key, if that key is booked %s', (_, index) => {
    const check = checkerFor('no-double-charge')
    const freshKeyCharge = charge('c1-1', 'k1C2', 'C')
    const ledger = [charge('c1-1')].toSpliced(index, 0, freshKeyCharge)
    const witness = [
      sendCharge(check, 500, freshKeyCharge),
      persist(check, 1_000, ledger.slice(0, 1)),
      persist(check, 2_000, ledger),
    ]
    expect(violations(check)).toEqual([
      {
        witness,
        values: {
          purchase: 'c1-1',
          bank: 'A',
          firstBookedAtMs: 1_000,
          atMs: 2_000,
          newKey: 'k1C2',
          hadCrashed: false,
          atFault: 'C',
        },
      },
    ])
  })

  test('blames the bank if it books the same fresh key twice', () => {
    const check = checkerFor('no-double-charge')
    const freshKeyCharge = charge('c1-1', 'k1C1', 'C')
    sendCharge(check, 500, freshKeyCharge)
    const both = persist(check, 1_000, [freshKeyCharge, freshKeyCharge])
    expect(violations(check)).toEqual([
      {
        witness: [both],
        values: {
          purchase: 'c1-1',
          bank: 'A',
          firstBookedAtMs: 1_000,
          atMs: 1_000,
          newKey: null,
          hadCrashed: false,
          atFault: 'A',
        },
      },
    ])
  })
})

describe('no-lost-payment', () => {
  test('holds once the purchase is durable under any key, even if the till guessed', () => {
    const check = checkerFor('no-lost-payment')
    persist(check, 1_000, [charge('c1-1', 'k1C1')])
    check.reply(2_000, 'B', reply('paid'))
    expect(violations(check)).toEqual([])
  })

  test('is violated if a till replies "paid" before the booking', () => {
    const check = checkerFor('no-lost-payment')
    persist(check, 500, [charge('c1-2')])
    const answer = check.reply(1_000, 'B', reply('paid'))
    persist(check, 1_001, [charge('c1-2'), charge('c1-1')])
    expect(violations(check)).toEqual([
      { witness: [answer], values: { purchase: 'c1-1', till: 'B', atMs: 1_000, atFault: 'B' } },
    ])
  })

  test('blames the bank if the till relied on its confirmation', () => {
    const check = checkerFor('no-lost-payment')
    const confirmation: Message = { kind: 'booked', key: 'c1-1' }
    const witness = [check.send(1_000, 'A', 'B', confirmation), check.reply(4_000, 'B', reply('paid', 'c1-1'))]
    expect(violations(check)).toEqual([{ witness, values: { purchase: 'c1-1', till: 'B', atMs: 4_000, atFault: 'A' } }])
    expect(check.verdicts[0]?.sentence).toMatch(/A had confirmed it\.$/)
  })
})

describe('no-hidden-charge', () => {
  test('holds if the charge was really lost', () => {
    const check = checkerFor('no-hidden-charge')
    sendCharge(check, 0, charge('c1-1'))
    check.reply(12_000, 'B', reply('not-charged'))
    persist(check, 40_000, [charge('c1-2')])
    expect(violations(check)).toEqual([])
  })

  test('is violated whether the booking comes before the reply or long after it', () => {
    const [early, late] = [checkerFor('no-hidden-charge'), checkerFor('no-hidden-charge')]
    persist(early, 5_000, [charge('c1-1')])
    for (const check of [early, late]) check.reply(12_000, 'B', reply('not-charged'))
    persist(late, 90_000, [charge('c1-1')])
    expect([...violations(early), ...violations(late)].map(({ values }) => values)).toEqual([
      { purchase: 'c1-1', bank: 'A', bookedAtMs: 5_000, repliedAtMs: 12_000, atFault: 'B' },
      { purchase: 'c1-1', bank: 'A', bookedAtMs: 90_000, repliedAtMs: 12_000, atFault: 'B' },
    ])
  })
})

describe('short-line', () => {
  const enqueue = (check: InvariantHarness, count: number): number[] =>
    Array.from({ length: count }, () => check.act(0, 'A', { kind: 'enqueue' }))

  test('allows six waiting charges, and reports the seventh and eighth as a single violation', () => {
    const check = checkerFor('short-line')
    const enqueued = enqueue(check, 7)
    expect(violations(check)).toEqual([])
    const [seventh] = enqueue(check, 2)
    expect(violations(check).map(({ witness }) => witness)).toEqual([[...enqueued, seventh]])
  })

  test('frees slots when the bank finishes a charge or crashes, but not on BUSY or a till’s crash', () => {
    const isViolatedAfter = (between: (check: InvariantHarness) => void): boolean => {
      const check = checkerFor('short-line')
      enqueue(check, 7)
      between(check)
      enqueue(check, 1)
      return check.verdicts.length > 0
    }
    expect(
      ['book', 'ack-duplicate', 'reject'].map(kind => isViolatedAfter(check => check.act(0, 'A', { kind }))),
    ).toEqual([false, false, true])
    expect(['A', 'B'].map(node => isViolatedAfter(check => check.crash(0, node)))).toEqual([false, true])
  })
})
