import { describe, expect, test } from 'vitest'
import { comingFaults } from '#client/model/faults/coming-faults.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'

const crash = (id: string, atMs: number, more = {}): PlanStep => ({
  do: 'fault',
  id,
  atMs,
  type: 'crash',
  params: { nodes: ['leader'] },
  durationMs: 5_000,
  ...more,
})
const listed = (steps: PlanStep[], nowMs: number, faults: Parameters<typeof comingFaults>[1] = [], more = {}) =>
  comingFaults([{ name: 'own', fromMs: 0, seed: null, steps, ...more }], faults, nowMs, 100_000).map(
    ({ id, atMs }) => `${id} ${atMs / 1_000}`,
  )

describe('comingFaults', () => {
  test('lists the faults between now and the end of the round, in order', () => {
    const steps = [crash('b', 30_000), crash('past', 1_000), crash('a', 20_000), crash('late', 100_000)]
    expect(listed([...steps, { do: 'halt', atMs: 50_000 }], 10_000)).toEqual(['own.a 20', 'own.b 30'])
  })

  test('keeps an overdue fault that waits for a condition, until it starts', () => {
    const steps = [crash('a', 1_000, { when: { kind: 'leader', forMs: 0 } })]
    expect(listed(steps, 10_000)).toEqual(['own.a 1'])
    expect(listed(steps, 10_000, [{ id: 'own.a', type: 'crash', endedMs: null }])).toEqual([])
  })

  test('omits a cancelled fault', () =>
    expect(listed([crash('a', 20_000)], 0, [], { cancelledIds: ['own.a'] })).toEqual([]))

  test("puts a partition 20 s after the end of the instructor's", () => {
    const steps = [crash('a', 39_000, { type: 'partition', params: { side: ['A'] } })]
    expect(listed(steps, 35_000, [{ id: 'h1', type: 'partition', endedMs: 30_000 }])).toEqual(['own.a 50'])
  })
})
