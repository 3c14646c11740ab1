import { describe, expect, test } from 'vitest'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { createHarness } from '../probe.ts'

const nodes = ['A']

/** Returns how far A's clock is ahead of true time at 20 s. */
function finalOffsetMs(sim: Simulation): number {
  sim.runUntil(20_000)
  return sim.self(0).clockMs - CLOCK_START_MS - 20_000
}

describe('the offset that a clock fault leaves after a second', () => {
  test.each([
    ['clock-strobe', { byMs: 4_000, everyMs: 2_000 }, { over: 0, heal: 0, halt: 0 }],
    ['clock-bump', { byMs: 4_000 }, { over: 4_000, heal: 0, halt: 4_000 }],
    ['clock-drift', { msPerSecond: 100 }, { over: 100, heal: 100, halt: 100 }],
  ])('%s %j, by how it ends: %j', (type, params, expected) => {
    const offsetAfter = (end: 'over' | 'heal' | 'halt'): number => {
      const { sim, fault } = createHarness()
      fault(1_000, 'f', type, { nodes, ...params }, end === 'over' ? 1_000 : null)
      if (end !== 'over') sim.submit({ kind: end, atMs: 2_000, id: 'f' })
      return finalOffsetMs(sim)
    }
    expect({ over: offsetAfter('over'), heal: offsetAfter('heal'), halt: offsetAfter('halt') }).toEqual(expected)
  })
})

test('resetting the clocks keeps the initial offset and the active faults, and undoes the others', () => {
  const { sim, fault } = createHarness({ clockOffsetsMs: [7, 0, 0] })
  fault(1_000, 'ended', 'clock-bump', { nodes, byMs: 4_000 }, 1_000)
  fault(1_000, 'bump', 'clock-bump', { nodes, byMs: 300 }, null)
  fault(1_000, 'drift', 'clock-drift', { nodes, msPerSecond: 2 }, null)
  sim.submit({ kind: 'set-clocks', atMs: 10_000 })
  expect(finalOffsetMs(sim)).toBe(7 + 300 + 20)
})

test('a clock that is set back below zero reads zero until it catches up', () => {
  const { sim, fault } = createHarness()
  fault(1_000, 'f', 'clock-bump', { nodes, byMs: -20_000 }, null)
  expect(sim.self(0).clockMs).toBe(0)
  expect(finalOffsetMs(sim)).toBe(-20_000)
})

test('a clock that jumps past a timer fires it at once', () => {
  const { sim, act, fault, factsOfKind } = createHarness()
  act(1_000, 0, { kind: 'wind', inMs: 5_000 })
  fault(2_000, 'f', 'clock-bump', { nodes, byMs: 10_000 }, null)
  sim.runUntil(20_000)
  expect(factsOfKind('timer').map(({ atMs }) => atMs)).toEqual([2_000])
})
