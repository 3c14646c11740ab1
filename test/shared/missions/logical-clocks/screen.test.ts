import { expect, test } from 'vitest'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import { compare, entry, node, place } from './fixtures.ts'

const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [4, 0, 4, 0], { verb: 'pay' })

test('describes a request by its command, or by the pair to compare', () => {
  const { describeRequest } = logicalClocks.view
  expect(describeRequest(node(), place(1))).toBe('pay cart 2')
  expect(describeRequest(node({ log: [A1, B1] }), compare(1))).toBe('A1 or B1 first?')
  expect(describeRequest(node(), compare(1))).toBe('which came first?')
})
