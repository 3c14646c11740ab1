import { describe, expect, test } from 'vitest'
import { cap } from '#shared/missions/cap/index.ts'
import { nextRequestStep } from '#shared/missions/cap/protocol.ts'
import { balanceOf, localShare } from '#shared/missions/cap/state.ts'
import type { Post } from '#shared/missions/cap/state.ts'
import { createNode, gossip } from './test-node.ts'
import type { TestNode } from './test-node.ts'

describe('the bank', () => {
  test('persists a loan before it replies, and lends nothing more on a duplicate request', () => {
    const [a, b] = [createNode('A'), createNode('B')]
    const request = a.addRequest({ kind: 'withdraw', amount: 25 })
    a.perform({ kind: 'borrow', request: request.n, lender: 'B' })
    b.perform({ kind: 'lend', message: b.receiveFrom(a) })
    b.perform({ kind: 'lend', message: b.receiveFrom(a) })
    expect([localShare(a.self), localShare(b.self), nextRequestStep(a.self, request)]).toEqual([20, 15, null])
    expect(b.sent.map(({ isAfterSync }) => isAfterSync)).toEqual([true, true])
    a.perform({ kind: 'merge', message: a.receiveFrom(b) })
    expect([localShare(a.self), balanceOf(a.self.disk.ledgers), nextRequestStep(a.self, request)]).toEqual([
      25,
      60,
      'pay',
    ])
  })

  test('reserves money for its own pending withdrawal before it lends', () => {
    const [a, b] = [createNode('A'), createNode('B')]
    b.addRequest({ kind: 'withdraw', amount: 15 })
    a.perform({ kind: 'borrow', request: a.addRequest({ kind: 'withdraw', amount: 35 }).n, lender: 'B' })
    b.perform({ kind: 'lend', message: b.receiveFrom(a) })
    expect(localShare(b.self)).toBe(15)
  })

  test('pays from its share when isolated, and refuses more unless it has a credit', () => {
    const { self, addRequest, perform } = createNode('A')
    self.clockMs = 60_000
    const steps = () => [20, 30, 35].map(amount => nextRequestStep(self, addRequest({ kind: 'withdraw', amount })))
    expect(steps()).toEqual(['pay', 'refuse', 'refuse'])
    perform({ kind: 'set-policy', balanceTimeoutMs: 15_000, credit: 10 })
    expect(steps()).toEqual(['pay', 'pay', 'refuse'])
  })

  test('gives a stale balance only to a buyer whose price is within its limit', () => {
    const { self, addRequest, perform } = createNode('A')
    perform({ kind: 'set-price-limit', priceLimit: 30 })
    const requests = [30, 35].map(price => addRequest({ kind: 'balance', price }))
    for (const { n } of requests) perform({ kind: 'query-peers', request: n })
    self.clockMs = 20_000
    expect(requests.map(request => nextRequestStep(self, request))).toEqual(['reply-marked', 'refuse'])
  })

  test('does not count gossip as an answer to a balance query, because it may be older', () => {
    const [a, b, c] = [createNode('A'), createNode('B'), createNode('C')]
    const request = a.addRequest({ kind: 'balance' })
    const answerQuery = (peer: TestNode): void => {
      peer.perform({ kind: 'send-ledgers', message: peer.receiveFrom(a) })
      a.perform({ kind: 'merge', message: a.receiveFrom(peer) })
    }
    a.perform({ kind: 'query-peers', request: request.n })
    answerQuery(b)
    gossip(c, a)
    expect(nextRequestStep(a.self, request)).toBeNull()
    answerQuery(c)
    expect(nextRequestStep(a.self, request)).toBe('reply-consistent')
  })

  test('asks again if an answer has a new payment, and reports the snapshot that all peers then confirm', () => {
    const [a, b, c] = [createNode('A'), createNode('B'), createNode('C')]
    const request = a.addRequest({ kind: 'balance' })
    const pay = (node: TestNode): void =>
      node.perform({ kind: 'pay', request: node.addRequest({ kind: 'withdraw', amount: 5 }).n })
    const collect = (): void => {
      a.perform({ kind: 'query-peers', request: request.n })
      for (const peer of [b, c]) {
        peer.perform({ kind: 'send-ledgers', message: peer.receiveFrom(a) })
        a.perform({ kind: 'merge', message: a.receiveFrom(peer) })
      }
    }
    pay(b)
    collect()
    expect(nextRequestStep(a.self, request)).toBe('query-peers')
    // Duplicates of the first answers match the new snapshot, but were sent before it was taken.
    a.perform({ kind: 'query-peers', request: request.n })
    for (const peer of [b, c]) a.perform({ kind: 'merge', message: a.receiveFrom(peer) })
    expect(nextRequestStep(a.self, request)).toBeNull()
    collect()
    pay(c)
    gossip(c, a)
    expect(nextRequestStep(a.self, request)).toBe('reply-consistent')
    a.perform({ kind: 'reply-consistent', request: request.n })
    expect(a.replies).toMatchObject([{ kind: 'balance', amount: 55, netChange: -5, isConsistent: true }])
  })

  test.each([
    [{}, 'reply-marked'],
    [{ markedBalancePrice: 6, refusalPrice: 1 }, 'refuse'],
  ] as const)('at the prices %o, allows only %s during a partition', (chosen, best) => {
    const { self, addRequest, perform } = createNode('A', chosen)
    const request = addRequest({ kind: 'balance' })
    const buttons = ['reply-consistent', 'reply-marked', 'refuse'] as const
    perform({ kind: 'query-peers', request: request.n })
    self.clockMs = 15_000
    expect(
      buttons.filter(
        kind => cap.protocol.judge(self, { on: 'request', request }, { kind, request: request.n }) === null,
      ),
    ).toEqual([best])
  })

  test('ignores an older ledger that arrives late', () => {
    const [a, b] = [createNode('A'), createNode('B')]
    b.perform({ kind: 'gossip' })
    const late = a.receiveFrom(b)
    b.perform({ kind: 'pay', request: b.addRequest({ kind: 'withdraw', amount: 15 }).n })
    gossip(b, a)
    a.perform({ kind: 'merge', message: late })
    expect(balanceOf(a.self.disk.ledgers)).toBe(45)
  })
})

describe('the chat', () => {
  const question: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 0, depth: 0 }
  const reply: Post = { ...question, id: '2-2', author: 1, parent: '1-1', depth: 1 }
  const publish = (at: TestNode, post: Post): void =>
    at.perform({ kind: 'post', request: at.addRequest({ kind: 'post', post }).n })

  test('holds a reply back until its parent arrives', () => {
    const [a, b] = [createNode('A'), createNode('B')]
    publish(a, question)
    publish(b, reply)
    b.perform({ kind: 'hold-back', request: b.addRequest({ kind: 'read' }).n })
    expect(b.replies.at(-1)).toEqual({ kind: 'thread', posts: [], heldCount: 1 })
    gossip(a, b)
    b.perform({ kind: 'show-thread', request: b.addRequest({ kind: 'read' }).n })
    expect(b.replies.at(-1)).toEqual({ kind: 'thread', posts: [question, reply], heldCount: 0 })
  })

  test('withholds the last reply of a complete thread on request, but does not allow it', () => {
    const a = createNode('A')
    for (const post of [question, reply]) publish(a, post)
    const request = a.addRequest({ kind: 'read' })
    const action = { kind: 'hold-back', request: request.n } as const
    expect(cap.protocol.judge(a.self, { on: 'request', request }, action)?.code).toBe('needlessHoldBack')
    a.perform(action)
    expect(a.replies.at(-1)).toEqual({ kind: 'thread', posts: [question], heldCount: 1 })
  })

  test('resends a post until the peer is known to have it, and stores it only once', () => {
    const [a, b] = [createNode('A'), createNode('B')]
    publish(a, question)
    gossip(a, b)
    gossip(a, b)
    expect(b.self.disk.posts).toHaveLength(1)
    gossip(b, a)
    a.perform({ kind: 'gossip' })
    expect(a.sent.slice(-2)).toMatchObject([
      { to: 'B', message: { posts: [] } },
      { to: 'C', message: { posts: [question] } },
    ])
  })
})
