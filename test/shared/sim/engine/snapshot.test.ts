import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { faults } from '#shared/faults/index.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { cloneChanges, cloneJson } from '#shared/util/json.ts'
import { describeEachMission } from '../../../helpers/missions.ts'
import { byTier } from '../../../helpers/sample-sizes.ts'
import { answerCarelessly, runDecisionCards, settingsOf } from '../../missions/card-students.ts'

describe('cloneChanges', () => {
  // With few keys and values, two random documents have much in common.
  const { json } = fc.letrec<{ json: unknown }>(tie => ({
    json: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, 0, 'a'),
      fc.array(tie('json'), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom('a', 'b', '1', '__proto__'), tie('json'), { maxKeys: 2 }),
    ),
  }))

  test('equals the value, with its order of keys, and leaves the earlier copy as it was', async () => {
    await fc.assert(
      fc.property(json, json, (value, earlier) => {
        const expected = JSON.stringify([value, earlier])
        expect(JSON.stringify([cloneChanges(value, earlier), earlier])).toBe(expected)
      }),
      {
        numRuns: 500,
        examples: [
          [
            { a: 0, b: 0 },
            { b: 0, a: 0 },
          ],
        ],
      },
    )
  })

  test('reuses the unchanged parts of the earlier copy, and nothing of the value', () => {
    const value = { list: [{ n: 1 }, { n: 2 }] }
    const earlier = cloneJson(value)
    value.list[1]!.n = 3
    const copy = cloneChanges(value, earlier)
    expect([copy.list[0] === earlier.list[0], copy.list[1] === value.list[1]]).toEqual([true, false])
  })
})

describe("a node's snapshot", () => {
  describeEachMission(mission =>
    test('equals its state at every fact, and never changes afterwards', () => {
      const taken: { snapshot: Self; expected: string }[] = []
      runDecisionCards(mission, {
        seed: 1,
        stage: 'guided',
        strategy: answerCarelessly(20),
        untilMs: byTier({ test: 60_000, soak: 180_000 }),
        extraSteps: [{ do: 'fault', atMs: 30_000, type: 'crash', params: { nodes: ['A'] }, durationMs: 5_000 }],
        onFact({ node }, sim) {
          const seat = sim.ids.indexOf(node ?? 'A')
          taken.push({ snapshot: sim.snapshot(seat), expected: JSON.stringify(sim.world.nodes[seat]!.self) })
        },
      })
      expect(taken.length).toBeGreaterThan(20)
      expect(taken.find(({ snapshot, expected }) => JSON.stringify(snapshot) !== expected)).toBeUndefined()
    }),
  )

  test('does not read the memory again until the node has changed', () => {
    const mission = missions['election']!
    const sim = startSimulation({ mission, faults }, 1, settingsOf(mission, { seed: 1 }))
    const { memory } = sim.snapshot(0)
    sim.world.nodes[0]!.self.memory = new Proxy({}, { ownKeys: () => expect.unreachable() })
    expect(sim.snapshot(0).memory).toBe(memory)
  })
})
