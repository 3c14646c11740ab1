import { expect, test } from 'vitest'
import { cap } from '#shared/missions/cap/index.ts'
import { balanceOf, localShare } from '#shared/missions/cap/protocol.ts'
import type { CapTypes, Post } from '#shared/missions/cap/state.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { findLayoutErrors } from '../layout-errors.ts'
import { createNode, gossip } from './test-node.ts'
import type { TestNode } from './test-node.ts'

const cardsOf = ({ self }: TestNode): string[] =>
  self.inbox.map(message => cap.view.describeMessage(self, message).text)
const drawingOf = ({ self }: TestNode): string => JSON.stringify(cap.view.drawing?.(self, CANVASES[0], null).marks)

function borrow(requester: TestNode, lender: TestNode, amount: number): void {
  requester.perform({
    kind: 'borrow',
    request: requester.addRequest({ kind: 'withdraw', amount }).n,
    lender: lender.self.id,
  })
  lender.perform({ kind: 'lend', message: lender.receiveFrom(requester) })
  lender.self.inbox.at(-1)!.handled = true
  requester.perform({ kind: 'merge', message: requester.receiveFrom(lender) })
}

test('shows a lender what it lent, and quotes no share of a peer on a card', () => {
  const [a, b, c] = [createNode('A'), createNode('B'), createNode('C')]
  borrow(b, a, 35)
  borrow(c, a, 30)
  expect(cardsOf(a)).toEqual(['B asked for 15: you lent 15', 'C asked for 10: you lent 5'])
  expect(drawingOf(a)).toContain('you just lent 20')
  a.self.clockMs = 15_000
  borrow(b, a, 45)
  expect(cardsOf(a)).toEqual([
    'B asked for a loan of 15',
    'C asked for 10: you lent 5',
    'B asked for 10: none to spare',
  ])
  expect(drawingOf(a)).not.toContain('lent')
  gossip(a, b)
  expect(cardsOf(b).join(' ')).not.toMatch(/\d/)
})

test('advises waiting for a balance while all peers can answer, but not during a partition', () => {
  const all = [createNode('A'), createNode('B'), createNode('C')] as const
  const [a, b, c] = all
  for (const peer of [b, c]) gossip(peer, a)
  const request = a.addRequest({ kind: 'balance' })
  const screenTexts = (link: ReturnType<GlobalState['link']>) => {
    const global: GlobalState<CapTypes> = { nodes: all.map(({ self }) => ({ self, state: 'ok' })), link: () => link }
    return [
      cap.view.describeRequest(a.self, request).waitReason,
      cap.view.student(a.self).prompt,
      cap.debrief.reviewer?.review(a.self, { kind: 'reply-marked', request: request.n }, global)?.actual,
    ]
  }
  a.perform({ kind: 'query-peers', request: request.n })
  expect(screenTexts('open')).toEqual([
    'You count 60. Wait: B and C may still answer.',
    'No peer is silent: “sure” costs only time',
    'You could reach every node, and had time to wait.',
  ])
  a.self.clockMs = 19_000
  expect(screenTexts('cut')).toEqual([
    'You count 60. No answer from B and C.',
    'B and C are silent',
    'You could reach 1 of 3 nodes.',
  ])
})

test('tells a node on the majority side that reading all replicas, not CAP, kept it from a sure balance', () => {
  const all = [createNode('A'), createNode('B'), createNode('C')] as const
  const [a] = all
  const request = a.addRequest({ kind: 'balance' })
  const global: GlobalState<CapTypes> = {
    nodes: all.map(({ self }) => ({ self, state: 'ok' })),
    link: (from, to) => (from !== to && [from, to].includes('C') ? 'cut' : 'open'),
  }
  expect(cap.debrief.reviewer?.review(a.self, { kind: 'reply-marked', request: request.n }, global)?.actual).toBe(
    'You could reach 2 of 3 nodes: a quorum, but this bank reads all.',
  )
})

test('spells out CAP in the briefing, and names the alternatives to its own design', () => {
  const { brief, runbook } = cap.lesson
  for (const term of ['consistency', 'availability', 'partition tolerance', 'quorums', 'majority', 'escrow'])
    expect(brief).toContain(term)
  expect(runbook[0]?.cue).toContain('PACELC')
})

test('suggests the richest lender, unless its gossip is late and that of another is not', () => {
  const [a, b, c] = [createNode('A'), createNode('B'), createNode('C')]
  c.perform({ kind: 'deposit', request: c.addRequest({ kind: 'deposit', amount: 10 }).n })
  for (const peer of [b, c]) gossip(peer, a)
  a.addRequest({ kind: 'withdraw', amount: 25 })
  expect(cap.view.student(a.self).defaultTarget).toBe('C')
  a.self.clockMs = 15_000
  gossip(b, a)
  expect(cap.view.student(a.self).defaultTarget).toBe('B')
})

test('shows a held reply below its parent, even if a newer thread arrives with the parent', () => {
  const [a, b] = [createNode('A'), createNode('B')]
  const first: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 1, depth: 0 }
  const publish = (at: TestNode, post: Post): void =>
    at.perform({ kind: 'post', request: at.addRequest({ kind: 'post', post }).n })
  publish(a, { ...first, id: '2-2', parent: '1-1', depth: 1 })
  publish(b, first)
  publish(b, { ...first, id: '1-3', thread: '1-3', topic: 4 })
  gossip(b, a)
  expect(cap.view.student(a.self).panels?.[0]).toMatchObject({
    posts: [{ text: 'I lost my cat.' }, { text: 'Found her!', depth: 1, isHeld: false }, { text: 'The build is red.' }],
  })
})

test('fits the label of a withdrawal inside the drawing, whatever the share of the node', () => {
  const missions = [cap, spanishMissions['cap'] as unknown as Mission<CapTypes>]
  const [a, ...lenders] = [createNode('A'), createNode('B'), createNode('C')]
  for (let loans = 0; loans < 8; loans++) {
    for (let amount = 10; amount <= 95; amount += 5) {
      const request = a.addRequest({ kind: 'withdraw', amount })
      for (const mission of missions)
        for (const canvas of CANVASES) {
          const { marks } = mission.view.drawing!(a.self, canvas, request)
          expect(findLayoutErrors(marks, canvas)).toEqual([])
          expect(JSON.stringify(marks)).toMatch(new RegExp(`(wants|pide) ${amount}"`))
        }
    }
    borrow(a, lenders[loans % 2]!, localShare(a.self) + 5)
  }
  expect(localShare(a.self)).toBe(balanceOf(a.self.disk.ledgers))
})
