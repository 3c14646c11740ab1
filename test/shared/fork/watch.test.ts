import { expect, test } from 'vitest'
import { DivergenceDetector } from '#shared/fork/watch.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

const timer = (n: number, atMs: number, name = 'beat'): Fact => ({
  kind: 'timer',
  n,
  atMs,
  node: 'A',
  name,
  dueMs: atMs,
  before: [n - 1],
  because: [],
})
const life = [timer(0, 100), timer(4, 200), { ...timer(5, 210), node: 'B' }, timer(9, 300)] as Fact[]

test("does not diverge if the node's facts match, whatever their numbers", () => {
  const watch = new DivergenceDetector(life, 'A', 1)
  expect(watch.hasDiverged(200)).toBe(false)
  watch.observe(timer(400, 200))
  expect(watch.hasDiverged(300)).toBe(false)
  watch.observe(timer(999, 300))
  expect(watch.hasDiverged(10_000)).toBe(false)
})

test('diverges on a different fact, an extra fact or an overdue fact', () => {
  const other = new DivergenceDetector(life, 'A', 1)
  const more = new DivergenceDetector(life, 'A', 9)
  const absent = new DivergenceDetector(life, 'A', 1)
  other.observe(timer(4, 200, 'stand'))
  expect(other.hasDiverged(200)).toBe(true)
  more.observe(timer(9, 300))
  expect(more.hasDiverged(300)).toBe(false)
  more.observe(timer(10, 300))
  expect(more.hasDiverged(300)).toBe(true)
  expect([199, 200, 201].map(ms => absent.hasDiverged(ms))).toEqual([false, false, true])
})
