import { expect, test } from 'vitest'
import { selectKeyMoments } from '#shared/debrief/key-moments.ts'
import type { Moment } from '#shared/debrief/moments.ts'
import { balanceOf, ownPart } from '#shared/missions/cap/account.ts'
import { cap } from '#shared/missions/cap/index.ts'
import type { Cap, Post } from '#shared/missions/cap/types.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import { inSpanish } from '../in-spanish.ts'
import { misfitsIn } from '../misfits.ts'
import { branch, tellsNews } from './branch.ts'
import type { Branch } from './branch.ts'

const cardsOf = ({ self }: Branch): string[] => self.inbox.map(message => cap.describeMessage(self, message).text)
const drawn = ({ self }: Branch): string => JSON.stringify(cap.drawing?.(self, CANVASES[0], null).marks)

function borrows(requester: Branch, lender: Branch, amount: number): void {
  requester.does({ kind: 'borrow', request: requester.isAsked({ kind: 'withdraw', amount }).n, from: lender.self.id })
  lender.does({ kind: 'lend', letter: lender.hears(requester) })
  lender.self.inbox.at(-1)!.handled = true
  requester.does({ kind: 'merge', letter: requester.hears(lender) })
}

test('a lender reads what it lent, and no card has a part that the drawing could contradict', () => {
  const [a, b, c] = [branch('A'), branch('B'), branch('C')]
  borrows(b, a, 35)
  borrows(c, a, 30)
  expect(cardsOf(a)).toEqual(['B asked for 15: you lent 15', 'C asked for 10: you lent 5'])
  expect(drawn(a)).toContain('you just lent 20')
  a.self.clockMs = 15_000
  borrows(b, a, 45)
  expect(cardsOf(a)).toEqual([
    'B asked for a loan of 15',
    'C asked for 10: you lent 5',
    'B asked for 10: none to spare',
  ])
  expect(drawn(a)).not.toContain('lent')
  tellsNews(a, b)
  expect(cardsOf(b).join(' ')).not.toMatch(/\d/)
})

test('while all may answer, the ticket and the end say “wait”; in a cut neither does', () => {
  const all = [branch('A'), branch('B'), branch('C')] as const
  const [a, b, c] = all
  for (const peer of [b, c]) tellsNews(peer, a)
  const request = a.isAsked({ kind: 'balance' })
  const said = (link: ReturnType<GlobalState['link']>) => {
    const truth: GlobalState<Cap> = { nodes: all.map(({ self }) => ({ self, state: 'ok' })), link: () => link }
    return [
      cap.describeRequest(a.self, request).waitReason,
      cap.view(a.self).prompt,
      cap.debrief?.review(a.self, { kind: 'say-so-far', request: request.n }, truth)?.actual,
    ]
  }
  a.does({ kind: 'ask-all', request: request.n })
  expect(said('open')).toEqual([
    'You count 60. Wait: B and C may still answer.',
    'You hear all. With no cut, CAP makes you give up nothing',
    'Nothing was cut: you could wait, and be sure.',
  ])
  a.self.clockMs = 19_000
  expect(said('cut')).toEqual([
    'You count 60. No answer from B and C.',
    'B and C are silent',
    'You could reach 1 of 3 nodes.',
  ])
})

test('“Borrow” goes to the richest peer, unless its news is late and that of another is not', () => {
  const [a, b, c] = [branch('A'), branch('B'), branch('C')]
  c.does({ kind: 'deposit', request: c.isAsked({ kind: 'deposit', amount: 10 }).n })
  for (const peer of [b, c]) tellsNews(peer, a)
  a.isAsked({ kind: 'withdraw', amount: 25 })
  expect(cap.view(a.self).defaultTarget).toBe('C')
  a.self.clockMs = 15_000
  tellsNews(b, a)
  expect(cap.view(a.self).defaultTarget).toBe('B')
})

test('a reply that was held is seen below its post, though a newer thread comes with that', () => {
  const [a, b] = [branch('A'), branch('B')]
  const first: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 1, depth: 0 }
  const posts = (at: Branch, post: Post): void =>
    at.does({ kind: 'post', request: at.isAsked({ kind: 'post', post }).n })
  posts(a, { ...first, id: '2-2', parent: '1-1', depth: 1 })
  posts(b, first)
  posts(b, { ...first, id: '1-3', thread: '1-3', topic: 4 })
  tellsNews(b, a)
  expect(cap.view(a.self).panels?.[0]).toMatchObject({
    posts: [{ text: 'I lost my cat.' }, { text: 'Found her!', depth: 1, isHeld: false }, { text: 'The build is red.' }],
  })
})

test('a client who left is told before slow answers where that cost points, though no key was due', () => {
  const slow = ['Pay', 'Borrow', 'Refuse'].map((buttonLabel, at): Moment => ({
    kind: 'passed',
    atMs: at * 20_000,
    verdict: 'mistake',
    cost: 0,
    subject: 'withdraw',
    buttonLabel,
  }))
  const isTold = (price: number): boolean =>
    selectKeyMoments([
      ...slow,
      {
        kind: 'left',
        atMs: 90_000,
        verdict: null,
        cost: 0,
        price,
        command: 'withdraw',
        hold: '',
        buttonLabel: null,
        isByRule: false,
      },
    ]).some(({ kind }) => kind === 'left')
  expect([isTold(3), isTold(0)]).toEqual([true, false])
})

test('the wish of a client is written inside the drawing, however much of the bar the own part takes', () => {
  const missions = [cap, inSpanish['cap'] as unknown as Mission<Cap>]
  const [a, ...lenders] = [branch('A'), branch('B'), branch('C')]
  for (let loans = 0; loans < 8; loans++) {
    for (let amount = 10; amount <= 95; amount += 5) {
      const request = a.isAsked({ kind: 'withdraw', amount })
      for (const mission of missions)
        for (const canvas of CANVASES) {
          const { marks } = mission.drawing!(a.self, canvas, request)
          expect(misfitsIn(marks, canvas)).toEqual([])
          expect(JSON.stringify(marks)).toMatch(new RegExp(`(wants|pide) ${amount}"`))
        }
    }
    borrows(a, lenders[loans % 2]!, ownPart(a.self) + 5)
  }
  expect(ownPart(a.self)).toBe(balanceOf(a.self.disk.lists))
})
