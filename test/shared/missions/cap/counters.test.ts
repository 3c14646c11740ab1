import { describe, expect, test } from 'vitest'
import { balanceOf, ownPart } from '#shared/missions/cap/account.ts'
import { cap } from '#shared/missions/cap/index.ts'
import { stepOf } from '#shared/missions/cap/steps.ts'
import type { Post } from '#shared/missions/cap/types.ts'
import { branch, tellsNews } from './branch.ts'
import type { Branch } from './branch.ts'

describe('the bank', () => {
  test('a loan leaves the lender before it is told, and a second copy of the question borrows nothing', () => {
    const [a, b] = [branch('A'), branch('B')]
    const request = a.isAsked({ kind: 'withdraw', amount: 25 })
    a.does({ kind: 'borrow', request: request.n, from: 'B' })
    b.does({ kind: 'lend', letter: b.hears(a) })
    b.does({ kind: 'lend', letter: b.hears(a) })
    expect([ownPart(a.self), ownPart(b.self), stepOf(a.self, request)]).toEqual([20, 15, null])
    expect(b.sent.map(({ isAfterSync }) => isAfterSync)).toEqual([true, true])
    a.does({ kind: 'merge', letter: a.hears(b) })
    expect([ownPart(a.self), balanceOf(a.self.disk.lists), stepOf(a.self, request)]).toEqual([25, 60, 'pay'])
  })

  test('a lender keeps what its own client can be paid', () => {
    const [a, b] = [branch('A'), branch('B')]
    b.isAsked({ kind: 'withdraw', amount: 15 })
    a.does({ kind: 'borrow', request: a.isAsked({ kind: 'withdraw', amount: 35 }).n, from: 'B' })
    b.does({ kind: 'lend', letter: b.hears(a) })
    expect(ownPart(b.self)).toBe(15)
  })

  test('a node that hears nobody pays from its part and refuses more, unless it has set a credit', () => {
    const { self, isAsked, does } = branch('A')
    self.clockMs = 60_000
    const steps = () => [20, 30, 35].map(amount => stepOf(self, isAsked({ kind: 'withdraw', amount })))
    expect(steps()).toEqual(['pay', 'refuse', 'refuse'])
    does({ kind: 'set-policy', patienceMs: 15_000, credit: 10 })
    expect(steps()).toEqual(['pay', 'pay', 'refuse'])
  })

  test('news is no answer to a question: it may have left before it', () => {
    const [a, b, c] = [branch('A'), branch('B'), branch('C')]
    const request = a.isAsked({ kind: 'balance' })
    const answers = (peer: Branch): void => {
      peer.does({ kind: 'tell', letter: peer.hears(a) })
      a.does({ kind: 'merge', letter: a.hears(peer) })
    }
    a.does({ kind: 'ask-all', request: request.n })
    answers(b)
    tellsNews(c, a)
    expect(stepOf(a.self, request)).toBeNull()
    answers(c)
    expect(stepOf(a.self, request)).toBe('say-sure')
  })

  test.each([
    [{}, 'say-so-far', ['−60 if wrong', 'earns 0', 'costs 2']],
    [{ markedCosts: 6, refusedCosts: 1, wrongCosts: 3 }, 'refuse', ['−3 if wrong', 'costs 5', 'costs 1']],
  ] as const)('with the prices %o, good play in a cut is %s, and the keys say why', (chosen, best, said) => {
    const { self, isAsked, does } = branch('A', chosen)
    const request = isAsked({ kind: 'balance' })
    const keys = ['say-sure', 'say-so-far', 'refuse'] as const
    does({ kind: 'ask-all', request: request.n })
    self.clockMs = 15_000
    expect(keys.filter(kind => cap.allows(self, { on: 'request', request }, { kind, request: request.n }))).toEqual([
      best,
    ])
    expect(keys.map(kind => cap.actions[kind].consequence?.(self, request))).toEqual(said)
  })

  test('an older list that comes late takes nothing back', () => {
    const [a, b] = [branch('A'), branch('B')]
    b.does({ kind: 'news' })
    const late = a.hears(b)
    b.does({ kind: 'pay', request: b.isAsked({ kind: 'withdraw', amount: 15 }).n })
    tellsNews(b, a)
    a.does({ kind: 'merge', letter: late })
    expect(balanceOf(a.self.disk.lists)).toBe(45)
  })
})

describe('the chat', () => {
  const question: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 0, depth: 0 }
  const reply: Post = { ...question, id: '2-2', author: 1, parent: '1-1', depth: 1 }
  const posts = (at: Branch, post: Post): void =>
    at.does({ kind: 'post', request: at.isAsked({ kind: 'post', post }).n })
  const panelOf = ({ self }: Branch) => cap.view(self).panels?.[0]

  test('a reply waits below the place of its post, until that has come', () => {
    const [a, b] = [branch('A'), branch('B')]
    posts(a, question)
    posts(b, reply)
    expect(panelOf(b)).toMatchObject({
      posts: [
        { author: null, depth: 0 },
        { author: 'Leo', isHeld: true },
      ],
    })
    b.does({ kind: 'hold-back', request: b.isAsked({ kind: 'read' }).n })
    expect(b.replies.at(-1)).toEqual({ kind: 'thread', posts: [], held: 1 })
    tellsNews(a, b)
    expect(panelOf(b)).toMatchObject({ note: null, posts: [{ author: 'Mia' }, { author: 'Leo', isHeld: false }] })
    b.does({ kind: 'show', request: b.isAsked({ kind: 'read' }).n })
    expect(b.replies.at(-1)).toEqual({ kind: 'thread', posts: [question, reply], held: 0 })
  })

  test('a post is sent until the peer is known to have it, and is kept once', () => {
    const [a, b] = [branch('A'), branch('B')]
    posts(a, question)
    tellsNews(a, b)
    tellsNews(a, b)
    expect(b.self.disk.posts).toHaveLength(1)
    tellsNews(b, a)
    a.does({ kind: 'news' })
    expect(a.sent.slice(-2)).toMatchObject([
      { to: 'B', message: { posts: [] } },
      { to: 'C', message: { posts: [question] } },
    ])
  })
})
