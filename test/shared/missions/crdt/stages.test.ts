import { expect, test } from 'vitest'
import { crdt } from '#shared/missions/crdt/index.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { answerCorrectly, runDecisionCards } from '../card-students.ts'
import type { DecisionCardRoundOptions } from '../card-students.ts'

/** Returns the nodes whose students answer a card from `fromMs` on. */
function answeringNodes(fromMs: SimMs, options: DecisionCardRoundOptions): Set<string> {
  const nodes = new Set<string>()
  runDecisionCards(crdt, {
    ...options,
    strategy(turn) {
      if (turn.atMs >= fromMs) nodes.add(turn.self.id)
      return answerCorrectly(turn)
    },
  })
  return nodes
}

test.each([3, 5])('all %i students have a card late in a long partition', tierOf('crdt'), nodes => {
  expect(answeringNodes(80_000, { seed: 3, stage: 'unguided', nodes, untilMs: 115_000 }).size).toBe(nodes)
})

test('all students who merge the five lists early have another card in the last minute', tierOf('crdt'), () => {
  expect(answeringNodes(120_000, { seed: 1, stage: 'unguided', position: 'five-lists' }).size).toBe(5)
})

test('no client changes one of the five lists while they differ', tierOf('crdt'), () => {
  const replies = new Set<string>()
  runDecisionCards(crdt, {
    seed: 1,
    stage: 'unguided',
    position: 'five-lists',
    untilMs: 60_000,
    strategy: () => null,
    onFact: fact => void (fact.kind === 'replied' && replies.add(fact.reply.kind)),
  })
  expect([...replies]).toEqual(['value'])
})
