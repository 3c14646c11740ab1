import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { World } from '#shared/sim/model/world.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Json } from '#shared/sim/model/types.ts'

const UNTIL_MS = 90_000

test('a halt releases held messages in their order, and visits each only a few times', () => {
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
  expect(held.length).toBeGreaterThan(500)
  // Removing the messages one by one takes quadratic time, during which the server is blocked.
  let readCount = 0
  const countReads = (messages: World['heldMessages']) =>
    new Proxy(messages, {
      get(target, key) {
        if (/^\d/.test(String(key))) readCount++
        return Reflect.get(target, key)
      },
    })
  let list = countReads(sim.world.heldMessages)
  Object.defineProperty(sim.world, 'heldMessages', {
    get: () => list,
    set(value) {
      list = countReads(value)
    },
  })
  sim.submit({ kind: 'halt', atMs: UNTIL_MS })
  expect(facts.flatMap(fact => (fact.kind === 'released' ? [packetId(fact)] : []))).toEqual(held)
  expect(list).toEqual([])
  expect(readCount).toBeLessThan(20 * held.length)
})
