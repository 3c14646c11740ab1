import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { publicFaults } from '#shared/seat/visibility.ts'
import { createHarness } from '../sim/probe.ts'

describe('publicFaults', () => {
  test('withholds the faults by default only where students have to guess them', () => {
    expect(publicFaults([], missions['heartbeat']!, {})).toBeNull()
    expect(publicFaults([], missions['election']!, {})).toEqual([])
  })

  test('withholds the faults during a question, and when the instructor hides them', () => {
    expect(publicFaults([], missions['election']!, { question: {} })).toBeNull()
    expect(publicFaults([], missions['election']!, { projectorHidesFaults: true })).toBeNull()
  })

  test('tells neither who started a fault nor when it ends', () => {
    const { sim, fault } = createHarness()
    fault(1_000, 'instructor 1', 'crash', { nodes: ['A'] }, 5_000)
    expect(publicFaults(sim.world.faults, missions['election']!, {})).toEqual([
      { type: 'crash', params: { nodes: ['A'] }, phase: 0 },
    ])
  })

  test('lets the instructor override that default, but not the secrecy of roles', () => {
    expect(publicFaults([], missions['heartbeat']!, { projectorHidesFaults: false })).toEqual([])
    expect(publicFaults([], missions['byzantine']!, { projectorHidesFaults: false })).toBeNull()
  })
})
