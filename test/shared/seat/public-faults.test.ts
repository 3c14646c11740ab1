import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { publicFaults } from '#shared/seat/visibility.ts'
import { createHarness } from '../sim/probe.ts'

describe('publicFaults', () => {
  const asked = { projectorHidesFaults: false }

  test('withholds the faults until the instructor asks for them', () => {
    expect([{}, asked].map(record => publicFaults([], missions['quorum-store']!, record))).toEqual([null, []])
  })

  test('withholds the faults during a question', () => {
    expect(publicFaults([], missions['election']!, { ...asked, question: {} })).toBeNull()
  })

  test('tells neither who started a fault nor when it ends', () => {
    const { sim, fault } = createHarness()
    fault(1_000, 'instructor 1', 'crash', { nodes: ['A'] }, 5_000)
    expect(publicFaults(sim.world.faults, missions['election']!, asked)).toEqual([
      { type: 'crash', params: { nodes: ['A'] }, phase: 0 },
    ])
  })

  test('withholds the faults if roles are secret', () => {
    expect(publicFaults([], missions['byzantine']!, asked)).toBeNull()
  })
})
