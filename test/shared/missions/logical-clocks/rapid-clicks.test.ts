import { expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { createInputController } from '#client/model/student/input-controller.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const mission = missions['logical-clocks']!
/** The mission with more clients than L1 has, so that several buttons are offered at once. */
const busyMission = { ...mission, workload: { ...mission.workload, clientCount: () => 4 } }
const noSelection = { message: null, request: null, pinnedMessage: null, lastColumn: null }

test.each([0, 4_000])('pressing all buttons at once violates no invariant when each action takes %i ms', workMs => {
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
      // All buttons come from one screen, built before the first action is performed.
      const { cards, tickets } = buildActionPanel(busyMission, structuredClone(sim.self(0)), 'L1', noSelection, null)
      const pressable = [...cards, ...tickets]
        .flatMap(({ buttons }) => buttons)
        .filter(
          ({ action, openFields, refusal, warning }) =>
            ['create-operation', 'apply'].includes(action.kind) &&
            openFields.length === 0 &&
            refusal === null &&
            warning === null,
        )
      const controller = createInputController({
        isPaused: () => false,
        now: () => atMs,
        isLive: () => true,
        warn: text => {
          throw new Error(text)
        },
        act(sent) {
          const parsed = parseAction({ mission: busyMission, sim }, 0, sent)
          if (parsed.ok) sim.submit({ kind: 'act', atMs, seat: 0, action: parsed.action })
          return Promise.resolve({ ok: true })
        },
      })
      if (pressable.length > 1) clicks += pressable.length
      for (const button of pressable) controller.press(button)
    }
    expect(
      facts
        .filter(fact => fact.kind === 'violated' && fact.severity === 'severe')
        .map(fact => `seed ${seed}: ${JSON.stringify(fact)}`),
    ).toEqual([])
  }
  expect(clicks).toBeGreaterThan(20)
})
