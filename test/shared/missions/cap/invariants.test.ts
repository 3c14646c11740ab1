import { describe, expect, test } from 'vitest'
import { cap } from '#shared/missions/cap/index.ts'
import { emptyLedger } from '#shared/missions/cap/state.ts'
import type { Ledger, Operation, Post, Reply } from '#shared/missions/cap/state.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'

const causes = { before: [], because: [] }
/** The request to which all replies in these histories belong. */
const requestFields = { ...causes, request: 'c0/1', client: 0, deadlineAtMs: 90_000 }
const post: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 0, depth: 0 }

const historyFor = (invariant: string): InvariantHarness =>
  createInvariantHarness(cap as unknown as Mission, invariant, 3)
const reportedValues = ({ verdicts: violations }: InvariantHarness) => violations.map(({ values }) => values)
const answers = (history: InvariantHarness, atMs: number, node: NodeId, reply: Reply): number =>
  history.reply(atMs, node, reply)
const requests = (history: InvariantHarness, atMs: number, node: NodeId, operation: Operation): number =>
  history.emit(atMs, { ...requestFields, kind: 'requested', node, local: 1, hop: 0, operation })

function persists(
  history: InvariantHarness,
  atMs: number,
  node: NodeId,
  ledgers: { [node: NodeId]: Partial<Ledger> },
): void {
  const entries = Object.entries(ledgers).map(([owner, ledger]) => [owner, { ...emptyLedger(), ...ledger }])
  history.emit(atMs, { ...causes, kind: 'stored', node, disk: { ledgers: Object.fromEntries(entries) } })
}

describe('no-overdraft', () => {
  test('allows any node to empty the account, and counts a deposit once it is persisted', () => {
    const history = historyFor('no-overdraft')
    persists(history, 1_000, 'A', { A: { paid: 60 } })
    persists(history, 2_000, 'B', { B: { deposited: 10 } })
    persists(history, 3_000, 'A', { A: { paid: 70 } })
    expect(reportedValues(history)).toEqual([])
    persists(history, 4_000, 'A', { A: { paid: 71 } })
    expect(history.verdicts).toHaveLength(1)
  })

  test('blames the node beyond its share rather than the last payer, once per payment', () => {
    const history = historyFor('no-overdraft')
    persists(history, 1_000, 'A', { A: { paid: 50 } })
    persists(history, 2_000, 'B', { B: { paid: 15 } })
    persists(history, 3_000, 'B', { B: { paid: 15, deposited: 1 } })
    expect(reportedValues(history)).toEqual([
      { node: 'B', atMs: 2_000, paidOut: 65, paidIn: 60, debtor: 'A', debt: 30, overspentAtMs: null },
    ])
  })
})

describe('fresh-or-marked', () => {
  const balance = (amount: number, isConsistent = true): Reply => ({
    kind: 'balance',
    ledgers: {},
    amount,
    netChange: amount - 60,
    isConsistent,
  })

  test.each([
    ['sure, without it', balance(60), 1],
    ['sure, with it', balance(50), 0],
    ['marked, without it', balance(60, false), 0],
  ])('a balance after a payment: %s', (_what, reply, violations) => {
    const history = historyFor('fresh-or-marked')
    persists(history, 1_000, 'B', { B: { paid: 10 } })
    requests(history, 2_000, 'A', { kind: 'balance' })
    answers(history, 3_000, 'A', reply)
    expect(history.verdicts).toHaveLength(violations)
  })

  test.each([
    [30, []],
    [65, []],
    [55, []],
    [20, [{ node: 'A', atMs: 5_000, amount: 20, balances: [30, 65, 55] }]],
  ])('a confirmed balance of %i during a deposit and a later payment', (amount, expected) => {
    const history = historyFor('fresh-or-marked')
    persists(history, 1_000, 'B', { B: { paid: 30 } })
    requests(history, 2_000, 'A', { kind: 'balance' })
    persists(history, 3_000, 'B', { B: { paid: 30, deposited: 35 } })
    persists(history, 4_000, 'C', { C: { paid: 10 } })
    answers(history, 5_000, 'A', balance(amount))
    expect(reportedValues(history)).toEqual(expected)
  })

  test('allows a confirmed balance to miss a payment made after the read reached a paused node', () => {
    const history = historyFor('fresh-or-marked')
    history.emit(1_000, { ...requestFields, kind: 'asked', node: null, to: 'A', operation: { kind: 'balance' } })
    persists(history, 2_000, 'B', { B: { paid: 10 } })
    requests(history, 3_000, 'A', { kind: 'balance' })
    answers(history, 4_000, 'A', balance(60))
    expect(reportedValues(history)).toEqual([])
  })
})

test('reply-after-parent: allows a truncated thread, but not one with a gap', () => {
  const history = historyFor('reply-after-parent')
  const second = { ...post, id: '2-2', parent: '1-1', depth: 1 }
  const third = { ...post, id: '1-3', parent: '2-2', depth: 2 }
  answers(history, 1_000, 'A', { kind: 'thread', posts: [post, second], heldCount: 1 })
  expect(reportedValues(history)).toEqual([])
  answers(history, 2_000, 'A', { kind: 'thread', posts: [post, third], heldCount: 0 })
  expect(reportedValues(history)).toEqual([{ node: 'A', atMs: 2_000 }])
})

test.each<[string, (history: InvariantHarness) => unknown, number]>([
  [
    'accepts it at the last moment',
    history =>
      history.emit(19_999, {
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
  ['crashes', history => history.crash(5_000, 'A'), 0],
  ['is paused', history => history.pause(5_000, 'A'), 0],
  ['refuses', history => answers(history, 1_000, 'A', { kind: 'refused' }), 1],
  ['waits while another node crashes', history => history.crash(5_000, 'B'), 1],
])('chat-open: a node receives a post and %s', (_what, then, violations) => {
  const history = historyFor('chat-open')
  requests(history, 0, 'A', { kind: 'post', post })
  then(history)
  history.advanceTo(30_000)
  expect(history.verdicts).toHaveLength(violations)
})

test.each<[string, (history: InvariantHarness) => unknown, number]>([
  ['reaches the last disk in time', history => persists(history, 69_000, 'C', { A: { version: 2 } }), 0],
  ['misses one disk', history => persists(history, 69_000, 'C', { A: { version: 1 } }), 1],
  ['is interrupted by the next fault', history => history.startFault(69_000, 'next'), 0],
])('same-lists: an update acknowledged during a partition %s', (_what, then, violations) => {
  const history = historyFor('same-lists')
  history.startFault(0, 'partition')
  answers(history, 1_000, 'A', { kind: 'posted', entry: 2 })
  history.endFault(10_000, 'partition')
  persists(history, 20_000, 'B', { A: { version: 2 } })
  // Updates acknowledged after the heal need not have been replicated.
  answers(history, 30_000, 'A', { kind: 'posted', entry: 3 })
  then(history)
  history.advanceTo(200_000)
  expect(history.verdicts).toHaveLength(violations)
})
