import { expect, test } from 'vitest'
import { actionsOf, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { isOptionAllowed } from '../../analysis/decisions.ts'

const mission = missions['logical-clocks']!
/** The mission with more clients than L1 has, so that several cards are open at once. */
const busyMission = { ...mission, workload: { ...mission.workload, clientCount: () => 8 } }

test.each([0, 4_000])(
  'answering all cards at once violates no invariant when each action takes %i ms',
  tierOf(mission),
  workMs => {
    let clicks = 0
    for (let seed = 1; seed <= 10; seed++) {
      const facts: Fact[] = []
      const sim = startSimulation(
        {
          mission: busyMission,
          faults,
          sink: fact => {
            facts.push(fact)
          },
        },
        seed,
        createSettings(busyMission, seed, 5, 240_000, 'L1', ['student', 'bot', 'bot', 'bot', 'bot']),
      )
      if (workMs > 0)
        sim.submit({
          kind: 'fault',
          atMs: 0,
          id: 'slow',
          type: 'slow-node',
          params: { nodes: ['A'], workMs },
          durationMs: null,
        })
      for (let atMs = 10_000; atMs < 240_000; atMs += 10_000) {
        sim.runUntil(atMs)
        // All actions come from one state, before the first of them is performed.
        const self = structuredClone(sim.self(0))
        const actions = situationsOf(busyMission, 'L1', self)
          .flatMap(card => actionsOf(card.options.filter(option => isOptionAllowed(busyMission, self, card, option))))
          .filter(({ kind }) => kind === 'create-operation' || kind === 'apply')
        if (actions.length > 1) clicks += actions.length
        for (const action of actions) {
          const parsed = parseAction({ mission: busyMission, sim }, 0, action as never)
          if (!parsed.ok) throw new Error(`seed ${seed}: ${JSON.stringify(parsed)}`)
          sim.submit({ kind: 'act', atMs, seat: 0, action: parsed.action })
        }
      }
      expect(
        facts
          .filter(fact => fact.kind === 'violated' && fact.severity === 'severe')
          .map(fact => `seed ${seed}: ${JSON.stringify(fact)}`),
      ).toEqual([])
    }
    expect(clicks).toBeGreaterThan(20)
  },
)
