import { expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { createInputController } from '#client/model/student/selection.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const mission = missions['logical-clocks']!
/** With more customers than L1 has, so that several keys wait at once. */
const scenario = { ...mission, workload: { ...mission.workload, clientCount: () => 4 } }
const nothing = { message: null, request: null, pinnedMessage: null, lastColumn: null }

test.each([0, 4_000])(
  'whoever presses all keys at once, at a node that takes %i ms for each, breaks nothing by it',
  workMs => {
    let clicks = 0
    for (let seed = 1; seed <= 10; seed++) {
      const facts: Fact[] = []
      const sim = startSimulation(
        {
          mission: scenario,
          faults,
          sink: fact => {
            facts.push(fact)
          },
        },
        seed,
        createSettings(scenario, seed, 5, 240_000, 'L1', ['student', 'bot', 'bot', 'bot', 'bot']),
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
        // All of them on one screen, as it was before the first was done.
        const { cards, tickets } = buildActionPanel(scenario, structuredClone(sim.self(0)), 'L1', nothing, null)
        const keys = [...cards, ...tickets]
          .flatMap(({ buttons }) => buttons)
          .filter(
            ({ action, openFields, refusal, warning }) =>
              ['stamp', 'apply'].includes(action.kind) &&
              openFields.length === 0 &&
              refusal === null &&
              warning === null,
          )
        const hands = createInputController({
          isPaused: () => false,
          now: () => atMs,
          isLive: () => true,
          warn: text => {
            throw new Error(text)
          },
          act(sent) {
            const read = parseAction({ mission: scenario, sim }, 0, sent)
            if (read.ok) sim.submit({ kind: 'act', atMs, seat: 0, action: read.action })
            return Promise.resolve({ ok: true })
          },
        })
        if (keys.length > 1) clicks += keys.length
        for (const key of keys) hands.press(key)
      }
      expect(
        facts
          .filter(fact => fact.kind === 'breached' && fact.severity === 'severe')
          .map(fact => `seed ${seed}: ${JSON.stringify(fact)}`),
      ).toEqual([])
    }
    expect(clicks).toBeGreaterThan(20)
  },
)
