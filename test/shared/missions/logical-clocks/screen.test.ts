import { describe, expect, test } from 'vitest'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import { compare, entry, ackMessage, node, place } from './fixtures.ts'

const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [4, 0, 4, 0], { verb: 'pay' })

describe('the student view', () => {
  test('shows the clock, the orders and the outbox size, all as persisted state', () => {
    const { statePanel } = logicalClocks.view.student(
      node({ timestamp: [5, 2, 4, 0], log: [A1, B1], outbox: [{ id: 'A1', acks: ['B'] }] }),
    )
    expect(statePanel.map(({ label, value }) => `${label}: ${value}`)).toEqual([
      'Lamport clock: 5',
      'Order 1: paid',
      'Order 2: none',
      'Order 3: none',
      'Unacknowledged: 1',
    ])
    expect(statePanel.every(({ where }) => where === 'disk')).toBe(true)
  })

  test('shows what each peer has not acknowledged', () => {
    const { peers } = logicalClocks.view.student(
      node({
        log: [A1],
        outbox: [
          { id: 'A1', acks: ['B'] },
          { id: 'A2', acks: [] },
        ],
        inbox: [ackMessage(1, 'B', 'A1')],
      }),
    )
    expect([peers['B'], peers['C']]).toMatchObject([
      { note: 'may lack 1', belief: 'alive', lastHeardAtMs: 90_000 },
      { note: 'may lack 2', belief: 'silent', lastHeardAtMs: null },
    ])
  })
})

test('describes a request by its command, or by the pair to compare', () => {
  const { describeRequest } = logicalClocks.view
  expect(describeRequest(node(), place(1))).toBe('pay order 2')
  expect(describeRequest(node({ log: [A1, B1] }), compare(1))).toBe('A1 or B1 first?')
  expect(describeRequest(node(), compare(1))).toBe('which came first?')
})
