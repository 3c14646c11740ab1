import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { election } from '#shared/missions/election/index.ts'
import { electionTimeoutMs } from '#shared/missions/election/protocol.ts'
import type { Self } from '#shared/missions/election/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'

const mission = missions['election'] as Mission

/** Node A in a hundred rounds of three students, after what `happens`. */
const nodesAfter = (happens: (sim: Simulation) => void): Self[] =>
  Array.from({ length: 100 }, (_, seed) => {
    const settings = createSettings(mission, seed, 3, 300_000, 'L2', ['student', 'student', 'student'])
    const sim = startSimulation({ mission, faults, sink: () => {} }, seed, settings)
    happens(sim)
    return sim.self(0) as Self
  })
const atStart = (): Self[] => nodesAfter(sim => sim.runUntil(1_000))
const shortestOf = (nodes: readonly Self[]): number => Math.min(...nodes.map(electionTimeoutMs))

test('the first timeout of a round is drawn from 6 to 20 s', () => {
  const nodes = atStart()
  expect(shortestOf(nodes)).toBeGreaterThanOrEqual(6_000)
  expect(shortestOf(nodes)).toBeLessThan(8_000)
  expect(Math.max(...nodes.map(electionTimeoutMs))).toBeLessThanOrEqual(20_000)
})

test('after a crash the timeout is never the short one, even in term 0: somebody may lead by now', () => {
  const nodes = nodesAfter(sim => {
    sim.submit({ kind: 'fault', atMs: 1_000, id: 'f', type: 'crash', params: { nodes: ['A'] }, durationMs: 2_000 })
    sim.runUntil(4_000)
  })
  expect(nodes.every(({ disk, memory }) => disk.term === 0 && memory.restartedAtMs !== null)).toBe(true)
  expect(shortestOf(nodes)).toBeGreaterThanOrEqual(18_000)
})

test('the short timeout ends with the first term, or the first leader that is heard', () => {
  const leader = { id: 'B', term: 1, atMs: 0 }
  expect(shortestOf(atStart().map(self => ({ ...self, disk: { ...self.disk, term: 1 } })))).toBeGreaterThanOrEqual(
    18_000,
  )
  expect(shortestOf(atStart().map(self => ({ ...self, memory: { ...self.memory, leader } })))).toBeGreaterThanOrEqual(
    18_000,
  )
})

test('a form for the timeout begins at a value that may be set, however short the first one is', () => {
  for (const self of atStart())
    expect(election.actions['set-timeout'].currentValues?.(self, null)['timeoutMs']).toBeGreaterThanOrEqual(10_000)
})
