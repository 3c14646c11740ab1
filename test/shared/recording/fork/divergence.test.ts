import { expect, test } from 'vitest'
import { DivergenceDetector } from '#shared/recording/fork/run.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

const timer = (n: number, atMs: number, name = 'heartbeat'): Fact => ({
  kind: 'timer',
  n,
  atMs,
  node: 'A',
  name,
  dueMs: atMs,
  before: [n - 1],
  because: [],
})
const original = [timer(0, 100), timer(4, 200), { ...timer(5, 210), node: 'B' }, timer(9, 300)] as Fact[]

test("does not diverge if the node's facts match, whatever their numbers", () => {
  const detector = new DivergenceDetector(original, 'A', 1)
  expect(detector.hasDiverged(200)).toBe(false)
  detector.observe(timer(400, 200))
  expect(detector.hasDiverged(300)).toBe(false)
  detector.observe(timer(999, 300))
  expect(detector.hasDiverged(10_000)).toBe(false)
})

test('diverges on a different fact, an extra fact or an overdue fact', () => {
  const differentFact = new DivergenceDetector(original, 'A', 1)
  const extraFact = new DivergenceDetector(original, 'A', 9)
  const missingFact = new DivergenceDetector(original, 'A', 1)
  differentFact.observe(timer(4, 200, 'election'))
  expect(differentFact.hasDiverged(200)).toBe(true)
  extraFact.observe(timer(9, 300))
  expect(extraFact.hasDiverged(300)).toBe(false)
  extraFact.observe(timer(10, 300))
  expect(extraFact.hasDiverged(300)).toBe(true)
  expect([199, 200, 201].map(ms => missingFact.hasDiverged(ms))).toEqual([false, false, true])
})
