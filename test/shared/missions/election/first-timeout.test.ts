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

/** Returns node A of 100 differently seeded rounds, each after `run`. */
const nodesAfter = (run: (sim: Simulation) => void): Self[] =>
  Array.from({ length: 100 }, (_, seed) => {
    const settings = createSettings(mission, seed, 3, 300_000, 'L2', ['student', 'student', 'student'])
    const sim = startSimulation({ mission, faults, sink: () => {} }, seed, settings)
    run(sim)
    return sim.self(0) as Self
  })
const atStart = (): Self[] => nodesAfter(sim => sim.runUntil(1_000))
const shortestTimeoutMs = (nodes: readonly Self[]): number => Math.min(...nodes.map(electionTimeoutMs))

test('the first timeout of a round is drawn from 6 to 20 s', () => {
  const nodes = atStart()
  expect(shortestTimeoutMs(nodes)).toBeGreaterThanOrEqual(6_000)
  expect(shortestTimeoutMs(nodes)).toBeLessThan(8_000)
  expect(Math.max(...nodes.map(electionTimeoutMs))).toBeLessThanOrEqual(20_000)
})

test('a restarted node never uses the short first timeout, even in term 0, because a leader may exist', () => {
  const nodes = nodesAfter(sim => {
    sim.submit({ kind: 'fault', atMs: 1_000, id: 'f', type: 'crash', params: { nodes: ['A'] }, durationMs: 2_000 })
    sim.runUntil(4_000)
  })
  expect(nodes.every(({ disk, memory }) => disk.term === 0 && memory.restartedAtMs !== null)).toBe(true)
  expect(shortestTimeoutMs(nodes)).toBeGreaterThanOrEqual(18_000)
})

test('the short first timeout no longer applies after term 0 or after a heartbeat', () => {
  const leader = { id: 'B', term: 1, atMs: 0 }
  expect(
    shortestTimeoutMs(atStart().map(self => ({ ...self, disk: { ...self.disk, term: 1 } }))),
  ).toBeGreaterThanOrEqual(18_000)
  expect(
    shortestTimeoutMs(atStart().map(self => ({ ...self, memory: { ...self.memory, leader } }))),
  ).toBeGreaterThanOrEqual(18_000)
})

test('the timeout form starts at a valid value, even if the first timeout is shorter', () => {
  for (const self of atStart())
    expect(election.protocol.actions['set-timeout'].currentValues?.(self, null)['timeoutMs']).toBeGreaterThanOrEqual(
      10_000,
    )
})
