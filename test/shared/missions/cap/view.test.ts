import { expect, test } from 'vitest'
import { cap } from '#shared/missions/cap/index.ts'
import { texts } from '#text/missions/cap'
import { createNode, gossip } from './test-node.ts'
import type { TestNode } from './test-node.ts'

const cardsOf = ({ self }: TestNode): string[] => self.inbox.map(message => cap.view.describeMessage(self, message))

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

test('describes a request for a loan by its amount, and quotes no share of a peer on a card', () => {
  const [a, b, c] = [createNode('A'), createNode('B'), createNode('C')]
  borrow(b, a, 35)
  borrow(c, a, 30)
  expect(cardsOf(a)).toEqual([
    texts.view.message['request-loan']({ peer: 'B', amount: 15 }),
    texts.view.message['request-loan']({ peer: 'C', amount: 10 }),
  ])
  gossip(a, b)
  expect(cardsOf(b).join(' ')).not.toMatch(/\d/)
})

test('spells out CAP in the glossary, and names the alternatives to its own design', () => {
  const { glossary, cues } = cap.lesson
  expect(glossary['CAP']).toContain('Consistency, availability, partition tolerance')
  expect(
    Object.values(cues)
      .map(({ question }) => question)
      .join(),
  ).toContain('majority quorums')
  expect(cues['opening']?.text).toContain('PACELC')
})
