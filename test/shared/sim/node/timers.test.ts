import { expect, test } from 'vitest'
import { clockAt, trueTimeAt, createClock } from '#shared/sim/engine/clock.ts'
import { TIMER_HISTORY_MAX } from '#shared/sim/model/limits.ts'
import { createHarness } from '../probe.ts'

test('converts between true time and an offset clock in both directions', () => {
  for (const offsetMs of [-5_000, 0, 1, 5_000]) {
    for (const atMs of [0, 1, 299_999]) {
      expect(trueTimeAt(createClock(offsetMs), clockAt(createClock(offsetMs), atMs))).toBe(atMs)
      expect(clockAt(createClock(offsetMs), atMs)).toBeGreaterThanOrEqual(0)
    }
  }
  expect(clockAt(createClock(250), 1_000) - clockAt(createClock(-250), 1_000)).toBe(500)
})

test("a timer follows the node's clock, so it fires earlier on a clock that is ahead", () => {
  const { sim, act, factsOfKind } = createHarness({ clockOffsetsMs: [3_000, 0, -3_000] })
  for (const seat of [0, 1, 2]) act(1_000, seat, { kind: 'aim', atMs: 20_000 })
  sim.runUntil(60_000)
  expect(factsOfKind('timer').map(fact => [fact.node, fact.atMs, fact.dueMs])).toEqual([
    ['A', 7_000, 20_000],
    ['B', 10_000, 20_000],
    ['C', 13_000, 20_000],
  ])
})

test('a timer fires once, whether or not an action responds to it', () => {
  const { sim, act, factsOfKind } = createHarness()
  act(1_000, 0, { kind: 'wind', inMs: 2_000 })
  sim.runUntil(60_000)
  act(60_000, 0, { kind: 'say', to: 'B', text: 'x' })
  sim.runUntil(120_000)
  expect(factsOfKind('timer').map(fact => fact.atMs)).toEqual([3_000])
})

test('a timer that is set for the past fires at once', () => {
  const { sim, act, factsOfKind } = createHarness()
  act(50_000, 0, { kind: 'aim', atMs: 20_000 })
  sim.runUntil(50_000)
  expect(factsOfKind('timer')).toMatchObject([{ atMs: 50_000, dueMs: 20_000 }])
})

test('a message that arrives in the same millisecond is handled before the timer', () => {
  const { sim, act, factKindsAt } = createHarness()
  act(1_000, 0, { kind: 'wind', inMs: 1_000 })
  act(1_900, 1, { kind: 'say', to: 'A', text: 'x' })
  sim.runUntil(3_000)
  expect(factKindsAt('A', 2_000)).toEqual(['delivered', 'timer'])
})

test('a timer that is overdue on resume fires after all messages of that millisecond', () => {
  const { sim, act, fault, factKindsAt } = createHarness()
  act(1_000, 0, { kind: 'wind', inMs: 1_000 })
  fault(1_500, 'p', 'pause', { nodes: ['A'] }, 3_000)
  act(4_400, 1, { kind: 'say', to: 'A', text: 'x' })
  sim.runUntil(5_000)
  expect(factKindsAt('A', 4_500)).toEqual(['resumed', 'delivered', 'timer'])
})

test('after a restart, a timer fires again for the same due time', () => {
  const { sim, act, fault, factsOfKind } = createHarness()
  act(1_000, 0, { kind: 'aim', atMs: 12_000 })
  fault(3_000, 'c', 'crash', { nodes: ['A'] }, 100)
  act(4_000, 0, { kind: 'aim', atMs: 12_000 })
  sim.runUntil(5_000)
  expect(factsOfKind('timer').map(fact => fact.atMs)).toEqual([2_000, 4_000])
})

test('rules enabled by a level change run once on fired timers and unhandled messages', () => {
  const { sim, act, factsOfKind } = createHarness()
  act(1_000, 0, { kind: 'wind', inMs: 1_000 })
  act(1_500, 1, { kind: 'say', to: 'A', text: 'x' })
  sim.submit({ kind: 'level', atMs: 5_000, seat: 0, level: 'L2' })
  expect(
    factsOfKind('acted')
      .filter(fact => fact.node === 'A')
      .map(fact => [fact.rule, fact.atMs]),
  ).toEqual([
    [null, 1_000],
    ['answer', 5_000],
    ['mark', 5_000],
  ])
  sim.submit({ kind: 'level', atMs: 6_000, seat: 0, level: 'L0' })
  sim.submit({ kind: 'level', atMs: 7_000, seat: 0, level: 'L2' })
  expect(factsOfKind('acted').filter(fact => fact.node === 'A' && fact.rule === 'answer')).toHaveLength(1)
})

test('a bot that takes over a seat handles pending messages, and stops when the student returns', () => {
  const { sim, act, factsOfKind } = createHarness({ hasClients: true })
  act(1_500, 1, { kind: 'say', to: 'A', text: 'x' })
  sim.submit({ kind: 'seat', atMs: 3_000, seat: 0, playedBy: 'bot' })
  sim.submit({ kind: 'seat', atMs: 3_000, seat: 0, playedBy: 'bot' })
  expect(factsOfKind('seat-changed')).toHaveLength(1)
  expect(
    factsOfKind('acted')
      .filter(fact => fact.node === 'A' && fact.rule !== null)
      .map(fact => fact.rule),
  ).toContain('answer')
  sim.submit({ kind: 'seat', atMs: 10_000, seat: 0, playedBy: 'student' })
  const before = factsOfKind('acted').filter(fact => fact.node === 'A').length
  act(11_000, 1, { kind: 'say', to: 'A', text: 'y' })
  sim.runUntil(20_000)
  expect(factsOfKind('acted').filter(fact => fact.node === 'A')).toHaveLength(before)
})

test('rules that were already active do not run again on a level change', () => {
  const { sim, act } = createHarness({ level: 'L1' })
  act(1_000, 0, { kind: 'wind', inMs: 1_000 })
  sim.runUntil(3_000)
  const { started } = sim.self(0).memory as { started: number }
  for (const level of ['L2', 'L3', 'L1'] as const) sim.submit({ kind: 'level', atMs: 4_000, seat: 0, level })
  expect(sim.self(0).memory).toMatchObject({ started })
  expect(started).toBe(2)
})

test('a bot that takes over a seat serves its pending requests', () => {
  const { sim, factsOfKind } = createHarness({ hasClients: true })
  sim.runUntil(2_000)
  const request = factsOfKind('requested')[0]
  sim.submit({ kind: 'seat', atMs: 2_000, seat: sim.ids.indexOf(request?.node ?? ''), playedBy: 'bot' })
  expect(factsOfKind('replied')).toMatchObject([{ request: request?.request, node: request?.node, atMs: 2_000 }])
})

test('a misconception that removes a rule removes it only from the bot that holds it', () => {
  const { sim, act, factsOfKind } = createHarness({ player: 'bot', beliefs: { 0: 'silent' } })
  act(1_000, 2, { kind: 'say', to: 'A', text: 'x' })
  act(1_000, 2, { kind: 'say', to: 'B', text: 'x' })
  sim.runUntil(5_000)
  expect(
    factsOfKind('acted')
      .filter(fact => fact.rule === 'answer')
      .map(fact => fact.node),
  ).toEqual(['B'])
})

test('a timer that is moved away and back does not fire again', () => {
  const { sim, act, factsOfKind } = createHarness()
  for (const [atMs, aimMs] of [
    [1_000, 12_000],
    [5_000, 11_000],
    [6_000, 12_000],
    [7_000, 11_000],
    [8_000, 20_000],
  ] as const)
    act(atMs, 0, { kind: 'aim', atMs: aimMs })
  sim.runUntil(60_000)
  expect(factsOfKind('timer').map(fact => [fact.atMs, fact.dueMs])).toEqual([
    [2_000, 12_000],
    [5_000, 11_000],
    [10_000, 20_000],
  ])
})

test('after a clock is set back, a timer fires again for the same time only if it is set anew', () => {
  const { sim, act, fault, factsOfKind } = createHarness()
  for (const seat of [0, 1]) act(1_000, seat, { kind: 'aim', atMs: 15_000 })
  // A moves its timer to another time, and B leaves it unchanged.
  act(6_000, 0, { kind: 'aim', atMs: 30_000 })
  fault(7_000, 'f', 'clock-bump', { nodes: ['A', 'B'], byMs: -5_000 }, null)
  act(8_000, 0, { kind: 'aim', atMs: 15_000 })
  sim.runUntil(60_000)
  expect(factsOfKind('timer').map(fact => [fact.node, fact.atMs])).toEqual([
    ['A', 5_000],
    ['B', 5_000],
    ['A', 10_000],
  ])
})

test('a timer set for a time before all remembered firings fires once', () => {
  const { sim, act, factsOfKind } = createHarness()
  for (let n = 0; n < TIMER_HISTORY_MAX + 3; n++) act(1_000 + n * 1_000, 0, { kind: 'wind', inMs: 500 })
  act(50_000, 0, { kind: 'aim', atMs: 5_000 })
  sim.runUntil(60_000)
  expect(
    factsOfKind('timer')
      .slice(TIMER_HISTORY_MAX + 3)
      .map(fact => [fact.atMs, fact.dueMs]),
  ).toEqual([[50_000, 5_000]])
})

test('a seat input keeps the misconception unless it names one or clears it', () => {
  const { sim, act, factsOfKind } = createHarness({ beliefs: { 0: 'silent' } })
  sim.submit({ kind: 'seat', atMs: 500, seat: 0, playedBy: 'bot' })
  act(1_000, 1, { kind: 'say', to: 'A', text: 'x' })
  sim.submit({ kind: 'seat', atMs: 2_000, seat: 0, playedBy: 'bot', belief: null })
  expect(factsOfKind('acted').filter(({ rule }) => rule === 'answer')).toMatchObject([{ atMs: 2_000 }])
})

test('a bot leaves reserved messages, reserved requests and fired timers to the recorded inputs', () => {
  const { sim, act, factsOfKind } = createHarness({ hasClients: true, mission: { workload: { homeSeat: () => 0 } } })
  act(500, 0, { kind: 'wind', inMs: 100 })
  for (const text of ['x', 'y']) act(1_000, 1, { kind: 'say', to: 'A', text })
  sim.submit({ kind: 'seat', atMs: 2_000, seat: 0, playedBy: 'bot', leaves: ['B>A note x #1', 'c0/1'] })
  expect(factsOfKind('acted').filter(({ rule }) => rule !== null)).toMatchObject([{ message: 'B>A note y #1' }])
})

test('timers that fire endlessly in one millisecond throw instead of hanging', () => {
  let dueMs = 0
  const timers = () => ({ ring: dueMs < 5_000 ? ++dueMs : null })
  expect(() => createHarness({ mission: { protocol: { timers } } }).sim.runUntil(1)).toThrow('fire endlessly')
})
