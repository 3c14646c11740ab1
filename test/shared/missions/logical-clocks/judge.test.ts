import { describe, expect, test } from 'vitest'
import { judgeUnprompted } from '#shared/analysis/decisions/judge-move.ts'
import { missions } from '#shared/missions/index.ts'
import type { Action, CausalRelation, Self } from '#shared/missions/logical-clocks/state.ts'
import { compare, entry, node, operationMessage, place } from './fixtures.ts'

const mission = missions['logical-clocks']!
const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [4, 0, 4, 0])
const C1 = entry('C1', [7, 0, 4, 3], { dependencies: [0, 1, 0] })

const concurrent = node({ log: [A1, B1], requests: [compare(1)] })
const ordered = node({ log: [B1, C1], requests: [compare(1)] })
const answer = (relation: CausalRelation): Action => ({ kind: 'answer', request: 1, relation })
const judge = (self: Self, action: Action) => judgeUnprompted(mission, self, action).mistake

describe('judge', () => {
  test.each<[string, string, Self, Action, object]>([
    [
      'wrongClock',
      'wrong-clock',
      node({ requests: [place(1)] }),
      { kind: 'create-operation', request: 1, timestamp: [9, 1, 0, 0] },
      { id: 'A1', clock: 9, correct: 1 },
    ],
    [
      'wrongVector',
      'wrong-vector',
      node({ inbox: [operationMessage(1, 'B', B1)] }),
      { kind: 'apply', message: 1, timestamp: [5, 1, 0, 0] },
      { id: 'B1', vector: [1, 0, 0], correct: [1, 4, 0] },
    ],
    [
      'earlyDelivery',
      'missing-dependency',
      node({ inbox: [operationMessage(1, 'C', C1)] }),
      { kind: 'apply', message: 1, timestamp: [8, 1, 4, 3] },
      { id: 'C1', missing: 1 },
    ],
    [
      'falseOrder',
      'wrong-answer',
      concurrent,
      answer('before'),
      {
        first: 'A1',
        second: 'B1',
        answer: 'before',
        vectors: [
          [1, 0, 0],
          [0, 4, 0],
        ],
      },
    ],
  ])('finds the unsafe mistake %s, which the fact records as %s', (code, recordedCode, self, action, values) => {
    expect(judge(self, action)).toMatchObject({ code, severity: 'unsafe', values })
    const fields = mission.protocol.actions[action.kind]?.extraFactFields?.(self, action)
    expect(fields).toHaveProperty('mistake', { code: recordedCode, ...values })
  })

  test.each([
    ['reversedOrder', 'after', { earlier: 'C1', later: 'B1' }],
    ['missedOrder', 'concurrent', { earlier: 'B1', later: 'C1' }],
  ] as const)('finds %s in the answer "%s" about a cause and its effect', (code, relation, values) => {
    expect(judge(ordered, answer(relation))).toMatchObject({ code, severity: 'unsafe', values })
  })

  test('finds it wasteful not to compare two operations that the node has', () => {
    expect(judge(ordered, { kind: 'answer-no-pair', request: 1 })).toMatchObject({
      code: 'withheldAnswer',
      severity: 'wasteful',
    })
  })
})
