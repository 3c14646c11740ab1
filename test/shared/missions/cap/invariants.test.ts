import { describe, expect, test } from 'vitest'
import { newList } from '#shared/missions/cap/account.ts'
import { cap } from '#shared/missions/cap/index.ts'
import type { List, Operation, Post, Reply } from '#shared/missions/cap/types.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { court } from '../court.ts'
import type { Court } from '../court.ts'

const causes = { before: [], because: [] }
/** The request that a court's answers are to. */
const asking = { ...causes, request: 'c0/1', customer: 0, deadlineAtMs: 90_000 }
const post: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 0, depth: 0 }

const before = (invariant: string): Court => court(cap as unknown as Mission, invariant, 3)
const said = ({ verdicts }: Court): string[] => verdicts.map(({ sentence }) => sentence)
const answers = (one: Court, atMs: number, node: NodeId, reply: Reply): number => one.answers(atMs, node, reply)
const asks = (one: Court, atMs: number, node: NodeId, operation: Operation): number =>
  one.lay(atMs, { ...asking, kind: 'requested', node, local: 1, hop: 0, operation })

function stores(one: Court, atMs: number, node: NodeId, lists: { [node: NodeId]: Partial<List> }): void {
  const whole = Object.entries(lists).map(([of, list]) => [of, { ...newList(), ...list }])
  one.lay(atMs, { ...causes, kind: 'stored', node, disk: { lists: Object.fromEntries(whole) } })
}

describe('no-overdraft', () => {
  test('the account may be emptied, from any part, and a deposit counts from its own disk on', () => {
    const one = before('no-overdraft')
    stores(one, 1_000, 'A', { A: { paid: 60 } })
    stores(one, 2_000, 'B', { B: { deposited: 10 } })
    stores(one, 3_000, 'A', { A: { paid: 70 } })
    expect(said(one)).toEqual([])
    stores(one, 4_000, 'A', { A: { paid: 71 } })
    expect(one.verdicts).toHaveLength(1)
  })

  test('who pays last from its own part is not the debtor; an overdraft is told once a payment', () => {
    const one = before('no-overdraft')
    stores(one, 1_000, 'A', { A: { paid: 50 } })
    stores(one, 2_000, 'B', { B: { paid: 15 } })
    stores(one, 3_000, 'B', { B: { paid: 15, deposited: 1 } })
    expect(said(one)).toEqual([
      'B paid at 2 s. By then 65 had left the account, and only 60 had come in. A was 30 beyond its part.',
    ])
  })
})

describe('fresh-or-marked', () => {
  const paid: Reply = { kind: 'paid', amount: 10, entry: 2 }
  const balance = (isSure: boolean, ofB: number): Reply => ({ kind: 'balance', amount: 60, isSure, counts: { B: ofB } })

  test.each([
    ['sure, without it', balance(true, 1), 1],
    ['sure, with it', balance(true, 2), 0],
    ['marked, without it', balance(false, 1), 0],
  ])('a balance after a payment: %s', (_what, reply, violations) => {
    const one = before('fresh-or-marked')
    answers(one, 1_000, 'B', paid)
    asks(one, 2_000, 'A', { kind: 'balance' })
    answers(one, 3_000, 'A', reply)
    expect(one.verdicts).toHaveLength(violations)
  })

  test('a sure balance may miss a post, and what was paid after it was asked of a node that stood still', () => {
    const one = before('fresh-or-marked')
    answers(one, 500, 'B', { kind: 'posted', entry: 1 })
    one.lay(1_000, { ...asking, kind: 'asked', node: null, to: 'A', operation: { kind: 'balance' } })
    answers(one, 2_000, 'B', paid)
    asks(one, 3_000, 'A', { kind: 'balance' })
    answers(one, 4_000, 'A', balance(true, 0))
    expect(said(one)).toEqual([])
  })
})

test('reply-after-parent: a thread may be cut short, and may have no gap', () => {
  const one = before('reply-after-parent')
  const second = { ...post, id: '2-2', parent: '1-1', depth: 1 }
  const third = { ...post, id: '1-3', parent: '2-2', depth: 2 }
  answers(one, 1_000, 'A', { kind: 'thread', posts: [post, second], held: 1 })
  expect(said(one)).toEqual([])
  answers(one, 2_000, 'A', { kind: 'thread', posts: [post, third], held: 0 })
  expect(said(one)).toEqual(['A showed a reply at 2 s, without the post that it answers.'])
})

test.each<[string, (one: Court) => unknown, number]>([
  [
    'takes it at the last moment',
    one =>
      one.lay(19_999, {
        ...causes,
        kind: 'acted',
        node: 'A',
        action: { kind: 'post' },
        rule: null,
        message: null,
        request: 'c0/1',
      }),
    0,
  ],
  ['crashes', one => one.crashes(5_000, 'A'), 0],
  ['stands still', one => one.pauses(5_000, 'A'), 0],
  ['refuses', one => answers(one, 1_000, 'A', { kind: 'refused' }), 1],
  ['waits while another one crashes', one => one.crashes(5_000, 'B'), 1],
])('chat-open: a node is given a post and %s', (_what, then, violations) => {
  const one = before('chat-open')
  asks(one, 0, 'A', { kind: 'post', post })
  then(one)
  one.wait(30_000)
  expect(one.verdicts).toHaveLength(violations)
})

test.each<[string, (one: Court) => unknown, number]>([
  ['reaches the last disk in time', one => stores(one, 69_000, 'C', { A: { entries: 2 } }), 0],
  ['does not', one => stores(one, 69_000, 'C', { A: { entries: 1 } }), 1],
  ['meets the next fault', one => one.faultStarts(69_000, 'next'), 0],
])('same-lists: what was answered in a cut %s', (_what, then, violations) => {
  const one = before('same-lists')
  one.faultStarts(0, 'cut')
  answers(one, 1_000, 'A', { kind: 'posted', entry: 2 })
  one.faultEnds(10_000, 'cut')
  stores(one, 20_000, 'B', { A: { entries: 2 } })
  // What is answered after the heal is not owed.
  answers(one, 30_000, 'A', { kind: 'posted', entry: 3 })
  then(one)
  one.wait(200_000)
  expect(one.verdicts).toHaveLength(violations)
})
