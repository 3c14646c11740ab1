import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createWorld, nodeIds, validateSettings } from '#shared/sim/create-world.ts'
import { cloneJson } from '#shared/util/json.ts'
import { TIME_MS_MAX } from '#shared/sim/model/limits.ts'
import { parseFields } from '#shared/sim/model/fields.ts'
import type { Json } from '#shared/util/json.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { describeRefusal } from '#shared/describe/refusals.ts'
import { resumeSimulation, startSimulation } from '#shared/sim/simulation.ts'
import type { Settings } from '#shared/sim/model/types.ts'
import type { ActionRefusal } from '#shared/sim/model/refusals.ts'
import { createHarness, probe } from '../probe.ts'

const mission = probe as unknown as Mission

describe('time', () => {
  test('an input in the past throws and changes nothing', () => {
    const { sim, facts } = createHarness()
    sim.runUntil(5_000)
    const before = JSON.stringify(sim.world)
    expect(() => sim.submit({ kind: 'act', atMs: 4_999, seat: 0, action: { kind: 'mark' } })).toThrow(
      /cannot change what happened until 5000 ms/,
    )
    expect(JSON.stringify(sim.world)).toBe(before)
    expect(facts).toEqual([])
  })

  test.each([1.5, NaN, Infinity, TIME_MS_MAX + 1])('time %s throws', atMs => {
    expect(() => createHarness().sim.runUntil(atMs)).toThrow(/whole number/)
  })

  test('time does not run back, and nothing happens after the end', () => {
    const { sim, facts, act } = createHarness({ hasClients: true })
    sim.runUntil(5_000)
    sim.runUntil(1_000)
    expect(sim.world.nowMs).toBe(5_000)
    sim.submit({ kind: 'end', atMs: 6_000 })
    const before = facts.length
    expect(sim.nextAtMs()).toBeNull()
    act(7_000, 0, { kind: 'mark' })
    sim.runUntil(60_000)
    expect(facts).toHaveLength(before)
    expect(facts[before - 1]?.kind).toBe('ended')
  })

  test('nothing happens before the time that nextAtMs returns', () => {
    const { sim, facts } = createHarness({ hasClients: true, player: 'bot' })
    for (let n = 0; n < 50; n++) {
      const atMs = sim.nextAtMs()
      if (atMs === null) throw new Error('clients never stop')
      const before = facts.length
      if (atMs > sim.world.nowMs) sim.runUntil(atMs - 1)
      expect(facts).toHaveLength(before)
      sim.runUntil(atMs)
    }
  })
})

describe('a student action', () => {
  test.each<[string, { [name: string]: Json }, ActionRefusal]>([
    ['of an unknown kind', { kind: 'fly' }, { code: 'unknown-action' }],
    ['named after an Object.prototype property', { kind: 'hasOwnProperty' }, { code: 'unknown-action' }],
    ['on a message that no longer exists', { kind: 'answer', message: 'B>A note x #1' }, { code: 'message-gone' }],
    ['on a request that no longer exists', { kind: 'serve', request: 'c0/1' }, { code: 'request-gone' }],
    ['without a message id', { kind: 'answer' }, { code: 'message-gone' }],
    [
      'addressed to its own node',
      { kind: 'say', to: 'A', text: 'x' },
      { code: 'must-be', name: 'to', expected: { code: 'one-of', options: ['B', 'C'] } },
    ],
    [
      'with a text outside the allowed values',
      { kind: 'say', to: 'B', text: '<b>' },
      { code: 'must-be', name: 'text', expected: { code: 'one-of', options: ['x', 'y', 'z', 're'] } },
    ],
    [
      'with a number above the maximum',
      { kind: 'wind', inMs: 60_001 },
      { code: 'must-be', name: 'inMs', expected: { code: 'whole', min: 0, max: 60_000, unit: 'ms' } },
    ],
    [
      'with a fractional number',
      { kind: 'wind', inMs: 0.5 },
      { code: 'must-be', name: 'inMs', expected: { code: 'whole', min: 0, max: 60_000, unit: 'ms' } },
    ],
    ['with an unknown field', { kind: 'mark', more: 1 }, { code: 'unknown-field', name: 'more' }],
    [
      'with a string for a boolean field',
      { kind: 'write', value: 1, to: 'B', durable: 'yes' },
      { code: 'must-be', name: 'durable', expected: { code: 'boolean' } },
    ],
  ])('%s is refused with a reason', (_what, action, reason) => {
    const { act, factsOfKind, sim } = createHarness()
    const before = JSON.stringify(sim.world.nodes.map(node => node.self.memory))
    act(1_000, 0, { ...action, kind: String(action['kind']) })
    expect(factsOfKind('refused').map(fact => fact.reason)).toEqual([reason])
    expect(factsOfKind('acted')).toEqual([])
    expect(JSON.stringify(sim.world.nodes.map(node => node.self.memory))).toBe(before)
  })

  test("that the mission refuses is described with the mission's text", () => {
    const { act, factsOfKind } = createHarness()
    act(1_000, 0, { kind: 'write', value: 99, to: 'B', durable: false })
    act(1_001, 0, { kind: 'mark' })
    expect(factsOfKind('refused').map(fact => fact.reason)).toEqual([{ code: 'page-full', value: 99 }])
    expect(factsOfKind('refused').map(fact => describeRefusal(fact.reason, mission))).toEqual([
      'The page is full: it has 99.',
    ])
  })

  test('refers to its message by global id, which its fact records', () => {
    const { act, factsOfKind, sim } = createHarness()
    act(1_000, 1, { kind: 'say', to: 'A', text: 'x' })
    act(1_000, 2, { kind: 'say', to: 'A', text: 'y' })
    act(2_000, 0, { kind: 'answer', message: 'C>A note y #1' })
    expect(factsOfKind('acted').at(-1)).toMatchObject({
      message: 'C>A note y #1',
      action: { kind: 'answer', message: 2 },
    })
    expect(sim.self(0).inbox.map(message => message.handled)).toEqual([false, true])
  })

  test('is durable by default', () => {
    expect(
      parseFields(probe.protocol.actions.write.fields, { value: 1, to: 'B' }, createHarness().sim.self(0)),
    ).toEqual({
      ok: true,
      value: { value: 1, to: 'B', durable: true },
    })
  })
})

describe('settings', () => {
  const good: Settings = createHarness().sim.world.settings
  test.each<[string, Partial<Settings>]>([
    ['too few nodes', { nodes: 1, playedBy: ['bot'], clockOffsetsMs: [0] }],
    ['a fractional node count', { nodes: 2.5 }],
    ['a clock offset above the maximum', { clockOffsetsMs: [0, 0, 5_001] }],
    ['too few clock offsets', { clockOffsetsMs: [0] }],
    ['too few seats', { playedBy: ['bot'] }],
    ['an fsync time above the maximum', { syncMs: 10_001 }],
    ['a duration of zero', { durationMs: 0 }],
    ['an unknown misconception', { beliefs: { 0: 'flat-earth' } }],
    ['a misconception named after an Object.prototype property', { beliefs: { 0: 'constructor' } }],
    ['a misconception on a nonexistent seat', { beliefs: { 3: 'silent' } }],
  ])('with %s are rejected with an error message, and createWorld throws', (_what, change) => {
    const settings = { ...good, ...change }
    expect(validateSettings(mission, 1, settings)).toMatch(/^\w.* .*\.$/)
    expect(() => createWorld(mission, 1, settings)).toThrow(validateSettings(mission, 1, settings)!)
  })

  test.each([-1, 1.5, NaN, 2 ** 53])('the seed %s is refused', seed =>
    expect(validateSettings(mission, seed, good)).toMatch(/seed/),
  )
  test('that are valid are accepted', () => expect(validateSettings(mission, 2 ** 53 - 1, good)).toBeNull())
  test('nodes are named by seat, skipping H and I', () =>
    expect(nodeIds(9)).toEqual(['A', 'B', 'C', 'D', 'E', 'F', 'G', 'J', 'K']))
})

describe('a fork', () => {
  test('has the same past and future until it receives other inputs', () => {
    const { sim, act, facts } = createHarness({ hasClients: true, player: 'bot' })
    act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    sim.runUntil(10_000)
    const forkFacts: string[] = []
    const other = resumeSimulation(
      { mission, faults, sink: fact => forkFacts.push(JSON.stringify(fact)) },
      cloneJson(sim.world),
    )
    const from = facts.length
    other.runUntil(30_000)
    sim.runUntil(30_000)
    expect(forkFacts).toEqual(facts.slice(from).map(fact => JSON.stringify(fact)))
    expect(other.digest()).toBe(sim.digest())
    const before = JSON.stringify(sim.world)
    other.submit({
      kind: 'fault',
      atMs: 30_000,
      id: 'c',
      type: 'crash',
      params: { nodes: ['A', 'B'] },
      durationMs: 1_000,
    })
    other.runUntil(60_000)
    expect(JSON.stringify(sim.world)).toBe(before)
    expect(other.digest()).not.toBe(sim.digest())
  })

  test('of a world of another mission throws', () => {
    expect(() =>
      resumeSimulation({ mission: { ...mission, id: 'other' }, faults }, cloneJson(createHarness().sim.world)),
    ).toThrow(/mission probe/)
  })

  test('the world is plain JSON at any time', () => {
    const { sim, fault } = createHarness({ hasClients: true, player: 'bot' })
    fault(2_000, 'p', 'pause', { nodes: ['A'] }, 3_000)
    for (let atMs = 2_000; atMs < 20_000; atMs += 500) {
      sim.runUntil(atMs)
      expect(cloneJson(sim.world)).toStrictEqual(sim.world)
    }
  })

  test('the sink is optional', () => {
    const sim = startSimulation({ mission, faults }, 1, createHarness().sim.world.settings)
    sim.runUntil(1_000)
    expect(sim.digest()).toMatch(/^[0-9a-f]{16}$/)
  })
})
