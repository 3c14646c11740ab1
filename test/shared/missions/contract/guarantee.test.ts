import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'

test.each(Object.values(missions).filter(({ workload }) => workload.guarantee !== 'linearizable'))(
  '$id checks its weaker guarantee on the replies to clients, with invariants that a misconception violates',
  ({ workload: { guarantee }, scoring: { invariants }, protocol: { misconceptions } }) => {
    const ids = typeof guarantee === 'object' ? guarantee.invariants : []
    const violated = Object.values(misconceptions).flatMap(({ violates }) => violates)
    expect(ids.filter(id => invariants[id]?.folds.replied !== undefined)).not.toEqual([])
    expect(ids.filter(id => invariants[id] === undefined || !violated.includes(id))).toEqual([])
  },
)

test.each([
  ['exactly-once', 'no-double-charge'],
  ['logical-clocks', 'causal-delivery'],
])('the guarantee of %s includes %s', (id, invariant) =>
  expect(missions[id]?.workload.guarantee).toMatchObject({ invariants: expect.arrayContaining([invariant]) }),
)
