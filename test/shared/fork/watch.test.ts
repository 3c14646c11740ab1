import { expect, test } from 'vitest'
import { Watch } from '#shared/fork/watch.ts'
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
  const watch = new Watch(life, 'A', 1)
  expect(watch.hasParted(200)).toBe(false)
  watch.see(timer(400, 200))
  expect(watch.hasParted(300)).toBe(false)
  watch.see(timer(999, 300))
  expect(watch.hasParted(10_000)).toBe(false)
})

test('diverges on a different fact, an extra fact or an overdue fact', () => {
  const other = new Watch(life, 'A', 1)
  const more = new Watch(life, 'A', 9)
  const absent = new Watch(life, 'A', 1)
  other.see(timer(4, 200, 'stand'))
  expect(other.hasParted(200)).toBe(true)
  more.see(timer(9, 300))
  expect(more.hasParted(300)).toBe(false)
  more.see(timer(10, 300))
  expect(more.hasParted(300)).toBe(true)
  expect([199, 200, 201].map(ms => absent.hasParted(ms))).toEqual([false, false, true])
})
