import { describe, expect, test } from 'vitest'
import { cap } from '#shared/missions/cap/index.ts'
import type { Action, Post } from '#shared/missions/cap/state.ts'
import { createNode } from './test-node.ts'
import type { TestNode } from './test-node.ts'

/** Judges a move in response to the node's first pending request. */
const judge = ({ self }: TestNode, action: Action | 'nothing') =>
  cap.protocol.judge(self, { on: 'request', request: self.requests[0]! }, action)

const pay: Action = { kind: 'pay', request: 1 }
const borrow: Action = { kind: 'borrow', request: 1, lender: 'B' }
const refuse: Action = { kind: 'refuse', request: 1 }
const sayConfirmed: Action = { kind: 'reply-consistent', request: 1 }
const sayStale: Action = { kind: 'reply-marked', request: 1 }

/** Returns a node with a share of 20 and a pending withdrawal, after the `earlier` moves. */
function withdrawing(amount: number, ...earlier: Action[]): TestNode {
  const node = createNode('A')
  node.addRequest({ kind: 'withdraw', amount })
  for (const action of earlier) node.perform(action)
  return node
}

/** Returns a node whose balance query the given peers have confirmed. */
function confirmedBy(peers: readonly string[], prices = {}): TestNode {
  const node = createNode('A', prices)
  node.perform({ kind: 'query-peers', request: node.addRequest({ kind: 'balance' }).n })
  for (const peer of peers.map(id => createNode(id))) {
    peer.perform({ kind: 'send-ledgers', message: peer.receiveFrom(node) })
    node.perform({ kind: 'merge', message: node.receiveFrom(peer) })
  }
  return node
}

const question: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 0, depth: 0 }
const reply: Post = { ...question, id: '2-2', parent: '1-1', depth: 1 }

function reading(...posts: Post[]): TestNode {
  const node = createNode('A')
  node.addRequest({ kind: 'read' })
  for (const post of posts) node.perform({ kind: 'post', request: node.addRequest({ kind: 'post', post }).n })
  return node
}

function afterSilence(node: TestNode): TestNode {
  node.self.clockMs += node.self.timings.silenceTimeoutMs + 1
  return node
}

describe('judge', () => {
  test.each([
    ['paying the whole share', withdrawing(20), pay],
    ['borrowing the rest', withdrawing(25), borrow],
    ['confirming what every peer has confirmed', confirmedBy(['B', 'C']), sayConfirmed],
    ['marking a balance when a peer is silent', afterSilence(confirmedBy(['B'])), sayStale],
  ])('finds no mistake in %s', (_move, node, action) => {
    expect(judge(node, action)).toBeNull()
  })

  test.each([
    ['overspending', withdrawing(25), pay, { amount: 25, share: 20, nextStep: 'borrow' }],
    ['creditBeyondShare', withdrawing(25), { kind: 'set-policy', balanceTimeoutMs: 0, credit: 5 }, { credit: 5 }],
    [
      'unconfirmedBalance',
      confirmedBy(['B']),
      sayConfirmed,
      { unconfirmed: ['C'], count: 1, peers: 2, nextStep: null },
    ],
    ['replyBeforePost', reading(reply), { kind: 'show-all', request: 1 }, {}],
  ] as const)('finds the unsafe mistake %s', (code, node, action, values) => {
    expect(judge(node, action)).toEqual({ code, severity: 'unsafe', values })
  })

  test('finds a loan unsafe if it stays in the share of the lender', () => {
    const { self, receiveFrom } = createNode('B')
    const action = { kind: 'lend-without-debit', message: receiveFrom(withdrawing(25, borrow)) } as const
    const mistake = cap.protocol.judge(self, { on: 'message', message: self.inbox[0]! }, action)
    expect(mistake).toEqual({ code: 'undebitedLoan', severity: 'unsafe', values: { borrower: 'A', amount: 5 } })
  })

  test.each([
    ['needlessLoan', withdrawing(20), borrow],
    ['silentLender', afterSilence(withdrawing(25)), borrow],
    ['exhaustedLender', withdrawing(25, borrow), borrow],
    ['earlyRefusal', withdrawing(25, borrow), refuse],
    ['needlessRefusal', withdrawing(20), refuse],
    ['needlessStaleRead', confirmedBy(['B', 'C']), sayStale],
    ['earlyStaleRead', confirmedBy(['B']), sayStale],
    ['costlyStaleRead', afterSilence(confirmedBy([], { markedBalancePrice: 6 })), sayStale],
    ['needlessHoldBack', reading(question, reply), { kind: 'hold-back', request: 1 }],
    ['delay', withdrawing(20), 'nothing'],
    ['needless', withdrawing(20), { kind: 'pay', request: 2 }],
  ] as const)('finds the wasteful mistake %s', (code, node, action) => {
    expect(judge(node, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})
