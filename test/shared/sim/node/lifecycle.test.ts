import { describe, expect, test } from 'vitest'
import { FactsDigest } from '#shared/sim/engine/digest.ts'
import { BACKLOG_MAX } from '#shared/sim/model/limits.ts'
import { faults } from '#shared/faults/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { resumeSimulation, startSimulation } from '#shared/sim/simulation.ts'
import { createHarness, probe } from '../probe.ts'
import type { Harness } from '../probe.ts'

describe('a power failure', () => {
  test('loses unsynced writes and memory, and keeps synced writes', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    act(2_000, 0, { kind: 'write', value: 8, to: 'B', durable: false })
    act(2_100, 1, { kind: 'say', to: 'A', text: 'x' })
    sim.runUntil(2_500)
    expect(sim.self(0)).toMatchObject({ disk: { value: 8 }, memory: { notes: ['B:x'] } })
    fault(3_000, 'c', 'power-cut', { nodes: ['A'] }, 1_000)
    expect(sim.self(0)).toMatchObject({ disk: { value: 7 }, memory: {}, inbox: [], requests: [] })
    sim.runUntil(4_000)
    expect(sim.self(0)).toMatchObject({ disk: { value: 7 }, memory: { notes: [], ringAtMs: null }, inbox: [] })
    expect(factsOfKind('stored').map(fact => fact.disk)).toEqual([{ value: 7 }])
  })

  test('during an fsync loses the write and the output that waited for it', () => {
    const { sim, act, fault, factsOfKind } = createHarness({ syncMs: 500 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    fault(1_499, 'c', 'power-cut', { nodes: ['A'] }, 1)
    sim.runUntil(10_000)
    expect(sim.self(0).disk).toEqual({ value: 0 })
    expect(factsOfKind('stored')).toEqual([])
    expect(factsOfKind('sent')).toEqual([])
  })

  test('cancels a pending fsync, whose completion does not count for a later one', () => {
    const { sim, act, fault, factsOfKind } = createHarness({ syncMs: 500 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    fault(1_100, 'c', 'power-cut', { nodes: ['A'] }, 100)
    act(1_300, 0, { kind: 'write', value: 8, to: 'B', durable: true })
    sim.runUntil(10_000)
    expect(factsOfKind('stored').map(fact => [fact.atMs, fact.disk])).toEqual([[1_800, { value: 8 }]])
  })

  test('differs from a process crash, which keeps unsynced writes', () => {
    const { sim, act, fault, factsOfKind } = createHarness({ syncMs: 500 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    act(1_100, 0, { kind: 'write', value: 8, to: 'B', durable: false })
    fault(1_200, 'c', 'crash', { nodes: ['A'] }, 1_000)
    expect(sim.self(0)).toMatchObject({ disk: { value: 8 }, memory: {} })
    sim.runUntil(10_000)
    expect(sim.self(0)).toMatchObject({ disk: { value: 8 }, memory: { notes: [] } })
    // The output that waited for the fsync was lost with the process.
    expect([factsOfKind('stored'), factsOfKind('sent')]).toEqual([[], []])
    fault(11_000, 'p', 'power-cut', { nodes: ['A'] }, 1_000)
    sim.runUntil(20_000)
    expect(sim.self(0).disk).toEqual({ value: 8 })
    expect(factsOfKind('crashed').map(fact => fact.lostWrite)).toEqual([false, true])
  })

  test('differs from a process crash, after which the digest still follows from the facts alone', () => {
    const { sim, act, fault, facts } = createHarness({ syncMs: 500 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    act(2_000, 0, { kind: 'write', value: 8, to: 'B', durable: false })
    fault(3_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
    act(5_000, 0, { kind: 'say', to: 'B', text: 'x' })
    act(6_000, 0, { kind: 'write', value: 8, to: 'B', durable: true })
    act(7_000, 0, { kind: 'write', value: 9, to: 'B', durable: true })
    sim.runUntil(10_000)
    const digest = new FactsDigest()
    for (const fact of facts) digest.observe(fact)
    expect(digest.hex).toBe(sim.digest())
  })
})

describe('a crash', () => {
  test('loses arriving messages and the running timer', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    act(1_000, 0, { kind: 'wind', inMs: 2_000 })
    act(1_950, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(2_000, 'c', 'crash', { nodes: ['A'] }, 500)
    sim.runUntil(10_000)
    expect(factsOfKind('lost')).toMatchObject([{ message: 'B>A note x #1', reason: 'crashed', atMs: 2_050 }])
    expect(factsOfKind('timer')).toEqual([])
  })

  test('refuses actions with the code `crashed`', () => {
    const { act, fault, factsOfKind } = createHarness()
    fault(1_000, 'c', 'crash', { nodes: ['A'] }, 500)
    act(1_100, 0, { kind: 'mark' })
    expect(factsOfKind('refused')).toMatchObject([{ node: 'A', reason: { code: 'crashed' } }])
    expect(factsOfKind('acted')).toEqual([])
  })

  test('ends when the last of two overlapping ones ends', () => {
    const { sim, fault, factsOfKind } = createHarness()
    fault(1_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
    fault(1_500, 'd', 'crash', { nodes: ['A', 'B'] }, 2_000)
    sim.runUntil(5_000)
    expect(factsOfKind('crashed').map(fact => [fact.node, fact.atMs])).toEqual([
      ['A', 1_000],
      ['B', 1_500],
    ])
    expect(factsOfKind('restarted').map(fact => [fact.node, fact.atMs])).toEqual([
      ['A', 3_500],
      ['B', 3_500],
    ])
  })

  test('that outlasts a pause leaves the node running after its restart', () => {
    const { act, fault, factKindsAt } = createHarness()
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 2_000)
    fault(2_000, 'c', 'crash', { nodes: ['A'] }, 3_000)
    act(6_000, 0, { kind: 'mark' })
    expect(factKindsAt('A')).toEqual(['paused', 'crashed', 'restarted', 'acted'])
  })

  test('is recorded as the cause of losing the messages in the backlog', () => {
    const { act, fault, factsOfKind } = createHarness()
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 5_000)
    act(1_200, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(2_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
    const because = [factsOfKind('fault-started')[1]?.n]
    expect(factsOfKind('lost')).toMatchObject([{ message: 'B>A note x #1', reason: 'crashed', because }])
  })

  test('does not let an answer to a lost message go to a new one', () => {
    const { act, fault, factsOfKind } = createHarness()
    act(1_000, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(2_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
    act(4_000, 2, { kind: 'say', to: 'A', text: 'y' })
    act(5_000, 0, { kind: 'answer', message: 'B>A note x #1' })
    expect(factsOfKind('refused')).toMatchObject([{ reason: { code: 'message-gone' } }])
  })

  test('during a pause restarts the node paused, and it starts when the pause ends', () => {
    const { sim, act, fault, factKindsAt } = createHarness({ level: 'L1' })
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 5_000)
    act(1_200, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(2_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
    sim.runUntil(7_000)
    expect(factKindsAt('A', 1)).toEqual(['paused', 'crashed', 'restarted', 'paused', 'resumed', 'acted'])
    expect(sim.self(0).memory).toMatchObject({ started: 1, notes: [] })
  })
})

describe('a pause', () => {
  test('queues everything in order, and fires timers last', () => {
    const { sim, act, fault, factKindsAt, factsOfKind } = createHarness({ level: 'L1' })
    act(500, 0, { kind: 'wind', inMs: 1_000 })
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 3_000)
    act(1_500, 1, { kind: 'say', to: 'A', text: 'x' })
    act(2_000, 0, { kind: 'say', to: 'B', text: 'y' })
    act(2_500, 2, { kind: 'say', to: 'A', text: 'z' })
    sim.runUntil(3_999)
    expect(factKindsAt('A', 1_001)).toEqual([])
    sim.runUntil(4_000)
    expect(factKindsAt('A', 4_000)).toEqual(['resumed', 'delivered', 'acted', 'sent', 'delivered', 'timer', 'acted'])
    expect(factsOfKind('resumed')).toMatchObject([{ pausedMs: 3_000, heldCount: 3 }])
    // On the node's own clock, all messages arrived at once.
    expect(sim.self(0).inbox.map(message => message.atMs)).toEqual([14_000, 14_000])
  })

  test('delays a pending fsync until the node resumes', () => {
    const { sim, act, fault, factsOfKind } = createHarness({ syncMs: 500 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    fault(1_200, 'p', 'pause', { nodes: ['A'] }, 3_000)
    sim.runUntil(4_199)
    expect([factsOfKind('stored'), factsOfKind('sent')]).toEqual([[], []])
    sim.runUntil(4_200)
    expect([factsOfKind('stored').length, factsOfKind('sent').length]).toEqual([1, 1])
  })

  test('keeps messages that reached the node before a partition began', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 3_000)
    act(1_100, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(1_500, 'cut', 'partition', { side: ['A'] }, 10_000)
    act(2_000, 1, { kind: 'say', to: 'A', text: 'y' })
    sim.runUntil(5_000)
    expect(factsOfKind('delivered').map(fact => [fact.body, fact.atMs])).toEqual([[{ kind: 'note', text: 'x' }, 4_000]])
    expect(factsOfKind('lost').map(fact => fact.reason)).toEqual(['cut'])
  })

  test('drops messages when the backlog is full', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 45_000)
    for (let n = 0; n < BACKLOG_MAX + 5; n++) act(2_000 + n, 1, { kind: 'say', to: 'A', text: 'x' })
    sim.runUntil(60_000)
    expect(factsOfKind('lost').filter(fact => fact.reason === 'overflow')).toHaveLength(5)
    expect(factsOfKind('delivered')).toHaveLength(BACKLOG_MAX)
  })
})

describe('a durable write', () => {
  test('holds output until the fsync completes, and preserves its order', () => {
    const { sim, act, factsOfKind, factKindsAt } = createHarness({ syncMs: 400 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    act(1_100, 0, { kind: 'say', to: 'C', text: 'y' })
    act(1_200, 0, { kind: 'write', value: 9, to: 'C', durable: true })
    sim.runUntil(1_399)
    expect(factsOfKind('sent')).toEqual([])
    sim.runUntil(2_000)
    expect(factKindsAt('A', 1_400)).toEqual(['stored', 'sent', 'sent', 'stored', 'sent'])
    expect(factsOfKind('stored').map(fact => [fact.atMs, fact.disk])).toEqual([
      [1_400, { value: 7 }],
      [1_600, { value: 9 }],
    ])
    expect(factsOfKind('sent').map(fact => [fact.atMs, fact.to])).toEqual([
      [1_400, 'B'],
      [1_400, 'C'],
      [1_600, 'C'],
    ])
  })

  test('persists the disk as of the sync call, without later writes', () => {
    const { sim, act, fault } = createHarness({ syncMs: 400 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    act(1_100, 0, { kind: 'write', value: 8, to: 'B', durable: false })
    fault(1_500, 'c', 'power-cut', { nodes: ['A'] }, 100)
    sim.runUntil(2_000)
    expect(sim.self(0).disk).toEqual({ value: 7 })
  })

  test('completes even if the backlog is full of actions', () => {
    const { sim, act, fault, factsOfKind } = createHarness({ syncMs: 5_000 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    fault(2_000, 'p', 'pause', { nodes: ['A'] }, 8_000)
    for (let n = 0; n < BACKLOG_MAX + 5; n++) act(3_000 + n, 0, { kind: 'mark' })
    sim.runUntil(11_000)
    expect(factsOfKind('acted').filter(fact => fact.action.kind === 'mark')).toHaveLength(BACKLOG_MAX)
    expect(factsOfKind('stored').map(fact => [fact.atMs, fact.disk])).toEqual([[10_000, { value: 7 }]])
    expect(factsOfKind('sent').map(fact => [fact.node, fact.to])).toEqual([['A', 'B']])
  })

  test('is asynchronous even if the fsync takes no time', () => {
    const { sim, act, factKindsAt } = createHarness({ syncMs: 0 })
    act(1_000, 0, { kind: 'write', value: 7, to: 'B', durable: true })
    expect(factKindsAt('A', 1_000)).toEqual(['acted'])
    sim.runUntil(1_000)
    expect(factKindsAt('A', 1_000)).toEqual(['acted', 'stored', 'sent'])
  })
})

describe('a seat change during a pause', () => {
  test('lets the bot handle pending messages, then the backlog, then timers on resume', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    act(1_000, 0, { kind: 'wind', inMs: 500 })
    act(1_200, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(2_000, 'p', 'pause', { nodes: ['A'] }, 3_000)
    act(2_500, 1, { kind: 'say', to: 'A', text: 'y' })
    sim.submit({ kind: 'seat', atMs: 3_000, seat: 0, playedBy: 'bot' })
    sim.runUntil(4_999)
    expect(factsOfKind('acted').filter(fact => fact.rule !== null)).toEqual([])
    sim.runUntil(6_000)
    expect(
      factsOfKind('acted')
        .filter(fact => fact.rule !== null)
        .map(fact => [fact.node, fact.rule, fact.message]),
    ).toEqual([
      ['A', 'answer', 'B>A note x #1'],
      ['A', 'answer', 'B>A note y #1'],
      ['A', 'mark', null],
    ])
  })

  test.each([
    ['the pause ends', null, [2_000, 3_500]],
    ['the node crashes', 1_000, [2_500, 3_500]],
  ])('is not applied again after a later pause if %s', (_, crashMs, expectedMs) => {
    const { sim, act, fault, factsOfKind } = createHarness()
    act(100, 0, { kind: 'wind', inMs: 100 })
    fault(1_000, 'p', 'pause', { nodes: ['A'] }, 1_000)
    sim.submit({ kind: 'level', atMs: 1_200, seat: 0, level: 'L1' })
    if (crashMs !== null) fault(1_500, 'c', 'crash', { nodes: ['A'] }, crashMs)
    act(3_000, 0, { kind: 'wind', inMs: 500 })
    fault(4_000, 'q', 'pause', { nodes: ['A'] }, 1_000)
    sim.runUntil(6_000)
    expect(factsOfKind('acted').flatMap(({ rule, atMs }) => (rule === 'mark' ? atMs : []))).toEqual(expectedMs)
  })

  test('has no effect if it is reverted before the node resumes', () => {
    const { sim, act, fault, factsOfKind } = createHarness()
    act(1_200, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(2_000, 'p', 'pause', { nodes: ['A'] }, 3_000)
    sim.submit({ kind: 'seat', atMs: 3_000, seat: 0, playedBy: 'bot' })
    sim.submit({ kind: 'seat', atMs: 4_000, seat: 0, playedBy: 'student' })
    sim.runUntil(6_000)
    expect(factsOfKind('acted').filter(fact => fact.node === 'A')).toEqual([])
  })
})

test('queued actions are refused when the node crashes', () => {
  const { sim, act, fault, factsOfKind } = createHarness()
  fault(1_000, 'p', 'pause', { nodes: ['A'] }, 5_000)
  act(1_500, 0, { kind: 'say', to: 'B', text: 'x' })
  fault(2_000, 'c', 'crash', { nodes: ['A'] }, 1_000)
  sim.runUntil(10_000)
  expect(factsOfKind('acted')).toEqual([])
  expect(factsOfKind('refused')).toMatchObject([
    { node: 'A', atMs: 2_000, action: { kind: 'say' }, reason: { code: 'crashed' } },
  ])
})

describe('a slow node that is given three actions at 1 s', () => {
  const nodes = ['A']

  function actionTimesMs(disturb: (harness: Harness) => void): number[] {
    const harness = createHarness()
    harness.fault(500, 's', 'slow-node', { nodes, workMs: 1_000 }, null)
    for (let n = 0; n < 3; n++) harness.act(1_000, 0, { kind: 'mark' })
    disturb(harness)
    harness.sim.runUntil(20_000)
    return harness.factsOfKind('acted').map(({ atMs }) => atMs)
  }

  test.each<[string, (harness: Harness) => void, number[]]>([
    ['performs them one at a time', () => {}, [2_000, 3_000, 4_000]],
    [
      'performs the rest at once when it is healed',
      ({ sim }) => sim.submit({ kind: 'heal', atMs: 2_500, id: 's' }),
      [2_000, 2_500, 2_500],
    ],
    [
      'works at the pace of the slower of two faults',
      ({ fault }) => fault(1_500, 't', 'slow-node', { nodes, workMs: 3_000 }, null),
      [2_000, 5_000, 8_000],
    ],
    [
      'begins an action anew after a pause',
      ({ fault }) => fault(1_200, 'p', 'pause', { nodes }, 300),
      [2_500, 3_500, 4_500],
    ],
    [
      'stays paused when it is healed during a pause',
      ({ sim, fault }) => {
        fault(1_200, 'p', 'pause', { nodes }, 5_000)
        sim.submit({ kind: 'heal', atMs: 2_500, id: 's' })
      },
      [6_200, 6_200, 6_200],
    ],
    [
      'takes its full time for the start event and a new action after a short crash',
      ({ act, fault }) => {
        fault(1_200, 'c', 'crash', { nodes }, 300)
        act(1_600, 0, { kind: 'mark' })
      },
      [3_500],
    ],
  ])('%s', (_, disturb, expectedMs) => expect(actionTimesMs(disturb)).toEqual(expectedMs))
})

test('a slow node that resumes handles its first backlog item before a missed timer', () => {
  const { sim, act, fault, factKindsAt, factsOfKind } = createHarness()
  fault(500, 's', 'slow-node', { nodes: ['A'], workMs: 1_000 }, null)
  act(1_000, 0, { kind: 'wind', inMs: 1_500 })
  fault(2_500, 'p', 'pause', { nodes: ['A'] }, 10_000)
  for (const seat of [1, 2]) act(5_000, seat, { kind: 'say', to: 'A', text: 'x' })
  sim.runUntil(20_000)
  expect(factKindsAt('A', 12_500)).toEqual(['resumed', 'delivered', 'timer', 'delivered'])
  expect(factsOfKind('timer').map(fact => fact.atMs)).toEqual([13_500])
})

test('a slow node fires no timer before its start event, also in a clone', () => {
  const mission = {
    ...(probe as unknown as Mission),
    protocol: {
      ...(probe as unknown as Mission).protocol,
      initialState: () => ({ disk: { value: 0 }, memory: { notes: [], ringAtMs: 1, started: 0 } }),
    },
  }
  const facts: Fact[] = []
  const cloned: Fact[] = []
  const sim = startSimulation(
    { mission, faults, sink: fact => facts.push(fact) },
    1,
    createHarness().sim.world.settings,
  )
  sim.submit({
    kind: 'fault',
    atMs: 1_000,
    id: 's',
    type: 'slow-node',
    params: { nodes: ['A'], workMs: 3_000 },
    durationMs: 60_000,
  })
  sim.submit({ kind: 'fault', atMs: 2_000, id: 'c', type: 'crash', params: { nodes: ['A'] }, durationMs: 1_000 })
  sim.runUntil(3_000)
  const clone = resumeSimulation({ mission, faults, sink: fact => cloned.push(fact) }, cloneJson(sim.world))
  facts.length = 0
  for (const simulation of [sim, clone]) simulation.runUntil(10_000)
  expect(facts).toMatchObject([{ kind: 'timer', node: 'A', atMs: 6_000, dueMs: 1 }])
  expect(cloned).toEqual(facts)
})
