import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation, resumeSimulation } from '#shared/sim/simulation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { cloneJson } from '#shared/sim/model/json.ts'

/** CPU time budget for one cluster. A room halts all its clusters synchronously, which blocks the server. */
const RELEASE_MS_MAX = 80
const TRIES = 3
const UNTIL_MS = 390_000

test('releases thousands of held messages quickly, in the order in which they were held', () => {
  const mission = missions['election'] as Mission
  const allNodes = ['A', 'B', 'C', 'D', 'E', 'F', 'G']
  const links = { from: allNodes, to: allNodes }
  const facts: Fact[] = []
  const deps = {
    mission,
    faults,
    sink: (fact: Fact) => {
      facts.push(fact)
    },
  }
  const sim = startSimulation(
    deps,
    7,
    createSettings(
      mission,
      7,
      7,
      400_000,
      'L2',
      allNodes.map(() => 'bot'),
    ),
  )
  const begin = (id: string, type: string, params: Json): void =>
    sim.submit({ kind: 'fault', atMs: 1_000, id, type, params, durationMs: null })
  begin('hold', 'hold', links)
  for (let n = 0; n < 5; n++) begin(`double ${n}`, 'duplicate', { ...links, share: 100 })
  sim.runUntil(UNTIL_MS)
  const packetId = (packet: { message: string; copy: number }): string => `${packet.message} ${packet.copy}`
  const held = sim.world.heldMessages.map(({ packet }) => packetId(packet))
  expect(held.length).toBeGreaterThan(5_000)
  const cpuTimesMs = Array.from({ length: TRIES }, () => {
    const other = resumeSimulation(deps, cloneJson(sim.world))
    facts.length = 0
    // Measure CPU time, because other processes may share the machine.
    const before = process.cpuUsage()
    other.submit({ kind: 'halt', atMs: UNTIL_MS })
    const { user, system } = process.cpuUsage(before)
    expect(facts.flatMap(fact => (fact.kind === 'released' ? [packetId(fact)] : []))).toEqual(held)
    expect(other.world.heldMessages).toEqual([])
    return (user + system) / 1_000
  })
  expect(Math.min(...cpuTimesMs)).toBeLessThan(RELEASE_MS_MAX)
})
