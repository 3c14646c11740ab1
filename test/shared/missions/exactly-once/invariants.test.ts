import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Charge, Message, Reply } from '#shared/missions/exactly-once/types.ts'
import { court } from '../court.ts'
import type { Court } from '../court.ts'

/** A is the bank. */
const before = (invariant: string): Court => court(missions['exactly-once']!, invariant)
const charge = (purchase: string, key = purchase, till = 'B'): Charge => ({
  key,
  till,
  customer: 1,
  amount: 4,
  purchase,
})
const sends = (one: Court, atMs: number, sent: Charge): number =>
  one.says(atMs, sent.till, 'A', { kind: 'charge', ...sent })
const stores = (one: Court, atMs: number, book: Charge[], node = 'A'): number =>
  one.lay(atMs, { kind: 'stored', node, disk: { book }, before: [], because: [] })
const reply = (kind: Reply['kind'], booked: string | null = null): Reply => ({ kind, customer: 1, number: 1, booked })
const said = ({ verdicts }: Court) => verdicts.map(({ witness, sentence }) => ({ witness, sentence }))

describe('no-double-charge', () => {
  test('holds for two purchases that look alike, for a book that is written again, and for a till’s disk', () => {
    const one = before('no-double-charge')
    stores(one, 1_000, [charge('c1-1')])
    stores(one, 2_000, [], 'B')
    stores(one, 3_000, [charge('c1-1')])
    stores(one, 4_000, [charge('c1-1'), charge('c1-2')])
    expect(said(one)).toEqual([])
  })

  test('one key twice is the bank’s doing, and every further booking is one more violation', () => {
    const one = before('no-double-charge')
    const same = charge('c1-1')
    const [first, second, third] = [1, 2, 3].map(count => stores(one, 1_000 * count, Array<Charge>(count).fill(same)))
    expect(said(one)).toEqual([
      { witness: [first, second], sentence: 'A booked c1-1 at 1 s and again at 2 s. The key was the same.' },
      { witness: [first, third], sentence: 'A booked c1-1 at 1 s and again at 3 s. The key was the same.' },
    ])
  })

  test.each([
    ['first', 0],
    ['second', 1],
  ])('two keys are the doing of the till that made one up, if that is booked %s', (_, place) => {
    const one = before('no-double-charge')
    const madeUp = charge('c1-1', 'k1C2', 'C')
    const book = [charge('c1-1')].toSpliced(place, 0, madeUp)
    const witness = [sends(one, 500, madeUp), stores(one, 1_000, book.slice(0, 1)), stores(one, 2_000, book)]
    expect(said(one)).toEqual([
      { witness, sentence: 'A booked c1-1 at 1 s and again at 2 s. C had sent it with a new key, k1C2.' },
    ])
  })

  test('a made-up key that is booked twice is the bank’s doing all the same', () => {
    const one = before('no-double-charge')
    const madeUp = charge('c1-1', 'k1C1', 'C')
    sends(one, 500, madeUp)
    const both = stores(one, 1_000, [madeUp, madeUp])
    expect(said(one)).toEqual([{ witness: [both], sentence: expect.stringContaining('The key was the same.') }])
  })
})

describe('no-lost-payment', () => {
  test('holds once the purchase is on disk, under whatever key, and even for a till that guessed', () => {
    const one = before('no-lost-payment')
    stores(one, 1_000, [charge('c1-1', 'k1C1')])
    one.answers(2_000, 'B', reply('paid'))
    expect(said(one)).toEqual([])
  })

  test('breaks for a till that says it first, though the booking follows', () => {
    const one = before('no-lost-payment')
    stores(one, 500, [charge('c1-2')])
    const answer = one.answers(1_000, 'B', reply('paid'))
    stores(one, 1_001, [charge('c1-2'), charge('c1-1')])
    expect(said(one)).toEqual([{ witness: [answer], sentence: 'B said "paid" at 1 s, but c1-1 was not booked.' }])
  })

  test('names the bank whose word the till passed on', () => {
    const one = before('no-lost-payment')
    const word: Message = { kind: 'booked', key: 'c1-1' }
    const witness = [one.says(1_000, 'A', 'B', word), one.answers(4_000, 'B', reply('paid', 'c1-1'))]
    expect(said(one)).toEqual([{ witness, sentence: expect.stringMatching(/A had said that it was\.$/) }])
  })
})

describe('no-hidden-charge', () => {
  test('holds where the charge was lost indeed', () => {
    const one = before('no-hidden-charge')
    sends(one, 0, charge('c1-1'))
    one.answers(12_000, 'B', reply('unpaid'))
    stores(one, 40_000, [charge('c1-2')])
    expect(said(one)).toEqual([])
  })

  test('breaks whether the money moved before the answer, or moves long after it', () => {
    const [early, late] = [before('no-hidden-charge'), before('no-hidden-charge')]
    stores(early, 5_000, [charge('c1-1')])
    for (const one of [early, late]) one.answers(12_000, 'B', reply('unpaid'))
    stores(late, 90_000, [charge('c1-1')])
    expect([...said(early), ...said(late)].map(({ sentence }) => sentence)).toEqual([
      'B said "not charged" at 12 s. A booked c1-1 at 5 s.',
      'B said "not charged" at 12 s. A booked c1-1 at 90 s.',
    ])
  })
})

describe('short-line', () => {
  const takes = (one: Court, count: number): number[] =>
    Array.from({ length: count }, () => one.does(0, 'A', { kind: 'take' }))

  test('six may wait behind the desk; the seventh breaks it, and the eighth is the same violation', () => {
    const one = before('short-line')
    const taken = takes(one, 7)
    expect(said(one)).toEqual([])
    const [seventh] = takes(one, 2)
    expect(said(one).map(({ witness }) => witness)).toEqual([[...taken, seventh]])
  })

  test('the desk and a crash of the bank make room; “busy” and a crash of a till do not', () => {
    const breaksAfter = (between: (one: Court) => void): boolean => {
      const one = before('short-line')
      takes(one, 7)
      between(one)
      takes(one, 1)
      return one.verdicts.length > 0
    }
    expect(['book', 'repeat', 'busy'].map(kind => breaksAfter(one => one.does(0, 'A', { kind })))).toEqual([
      false,
      false,
      true,
    ])
    expect(['A', 'B'].map(node => breaksAfter(one => one.crashes(0, node)))).toEqual([false, true])
  })
})
