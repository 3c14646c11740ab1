import { describe, expect, test } from 'vitest'
import { buildSliders } from '#client/model/student/sliders.ts'
import type { Slider } from '#client/model/student/sliders.ts'
import { faults } from '#shared/faults/index.ts'
import { createMetricFolds, metricValues, foldMissionMetrics } from '#shared/analysis/mission-metrics.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import { nodeIds } from '#shared/sim/create-world.ts'

const missionOf = (id: string): Mission => missions[id] as Mission
const MINUTE_MS = 60_000

/**
 * Runs the smallest cluster of students for one minute at L3, where all rules run and students only tune parameters.
 */
function startAtL3(mission: Mission, seed = 4, sink: (fact: Fact) => void = () => undefined): Simulation {
  const sim = startSimulation(
    { mission, faults, sink },
    seed,
    createSettings(
      mission,
      seed,
      mission.setup.nodes.min,
      20 * MINUTE_MS,
      'L3',
      nodeIds(mission.setup.nodes.min).map(() => 'student'),
    ),
  )
  sim.runUntil(MINUTE_MS)
  return sim
}

/** Node C, which is not the first leader in `election`. A leader has no timeout to set. */
const SEAT = 2
/** Returns the sliders on the page of `SEAT` while peer B is selected. */
const slidersOf = (mission: Mission, sim: Simulation): Slider[] => buildSliders(mission, sim.self(SEAT), 'B')
const act = (sim: Simulation, action: object): void =>
  sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat: SEAT, action: action as RecordedAction })
const setSlider = (sim: Simulation, { name, action }: Slider, value: number): void =>
  act(sim, { ...action, [name]: value })
/** Returns a parameter's current value, even while its slider is hidden. */
const currentValue = (mission: Mission, sim: Simulation, { name, action }: Slider): number | undefined => {
  const specs: { readonly [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> } = mission.protocol.actions
  return specs[action.kind]?.currentValues?.(sim.self(SEAT), 'B')[name]
}

describe.each(Object.keys(missions))('tunable parameters of %s', { tags: 'slow' }, id => {
  const mission = missionOf(id)

  test("exist, and retain a student's value while rules run and across a crash and a power failure", () => {
    const ids = slidersOf(mission, startAtL3(mission)).map(slider => slider.id)
    expect(ids).not.toEqual([])
    for (const sliderId of ids) {
      const sim = startAtL3(mission)
      const slider = slidersOf(mission, sim).find(candidate => candidate.id === sliderId) as Slider
      const target = Math.min(slider.max, Math.max(slider.min, slider.value > slider.min ? slider.min : slider.max))
      expect(target).not.toBe(slider.value)
      setSlider(sim, slider, target)
      sim.runUntil(2 * MINUTE_MS)
      expect([sliderId, currentValue(mission, sim, slider)]).toEqual([sliderId, target])
      for (const [index, type] of (['crash', 'power-cut'] as const).entries())
        sim.submit({
          kind: 'fault',
          atMs: (index + 2) * MINUTE_MS,
          id: type,
          type,
          params: { nodes: ['C'] },
          durationMs: 5_000,
        })
      sim.runUntil(5 * MINUTE_MS)
      expect([sliderId, currentValue(mission, sim, slider)]).toEqual([sliderId, target])
    }
  })
})

describe('a parameter that a rule also sets', () => {
  /** In `heartbeat` the adaptive timeout changes over time. In `election` it is redrawn for each candidacy. */
  const cases = [
    ['heartbeat', 'set-timeout B timeoutMs', 40_000],
    ['heartbeat', 'set-all-timeouts timeoutMs', 40_000],
    ['election', 'set-timeout timeoutMs', 66_000],
  ] as const

  test.each(cases)(
    '%s (%s): follows the rule until a student overrides it, and again once it is restored',
    (id, name, target) => {
      const mission = missionOf(id)
      const sim = startAtL3(mission)
      const slider = (): Slider => slidersOf(mission, sim).find(sliderId => sliderId.id === name) as Slider
      expect(slider().restoreActions).toEqual([])
      setSlider(sim, slider(), target)
      sim.runUntil(3 * MINUTE_MS)
      const { value, restoreActions } = slider()
      expect(value).toBe(target)
      expect(restoreActions).not.toEqual([])
      for (const action of restoreActions ?? []) act(sim, action)
      sim.runUntil(4 * MINUTE_MS)
      expect(slider().value).not.toBe(target)
      expect(slider().restoreActions).toEqual([])
    },
  )

  test('can be overridden for one peer while the timeouts of other peers keep adapting', () => {
    const mission = missionOf('heartbeat')
    const sim = startAtL3(mission)
    const slider = slidersOf(mission, sim).find(({ id }) => id === 'set-timeout B timeoutMs') as Slider
    setSlider(sim, slider, 33_000)
    // Without a long gap between heartbeats, an adaptive timeout stays at its minimum.
    sim.submit({
      kind: 'fault',
      atMs: 3 * MINUTE_MS - 30_000,
      id: 'hold',
      type: 'hold',
      params: { from: ['A', 'B'], to: ['C'] },
      durationMs: 16_000,
    })
    const tuned = new Set<number>()
    for (let minute = 2; minute < 12; minute++) {
      sim.runUntil(minute * MINUTE_MS)
      tuned.add(buildSliders(mission, sim.self(SEAT), 'A')[0]?.value ?? 0)
      expect(currentValue(mission, sim, slider)).toBe(33_000)
    }
    expect(tuned.size).toBeGreaterThan(1)
  })
})

test('logical-clocks: a shorter resend interval propagates faster but sends more messages', () => {
  const mission = missionOf('logical-clocks')
  const metricsWith = (retransmitIntervalMs: number): { [metric: string]: number | null } => {
    const folds = createMetricFolds(mission, roundStartOf({ seed: 1, nodes: 3, level: 'L3' }))
    const sim = startAtL3(mission, 7, fact => foldMissionMetrics(folds, fact))
    sim.submit({
      kind: 'fault',
      atMs: MINUTE_MS,
      id: 'lossy',
      type: 'loss',
      params: { from: ['A', 'B', 'C'], to: ['A', 'B', 'C'], share: 40 },
      durationMs: null,
    })
    for (const seat of [0, 1, 2])
      sim.submit({
        kind: 'act',
        atMs: MINUTE_MS,
        seat,
        action: { kind: 'set-retransmit-interval', retransmitIntervalMs },
      })
    sim.runUntil(15 * MINUTE_MS)
    return metricValues(folds, sim.world.nowMs)
  }
  const frequent = metricsWith(2_000)
  const infrequent = metricsWith(40_000)
  expect(frequent['spreading']).toBeLessThan((infrequent['spreading'] ?? 0) / 2)
  expect(frequent['messages']).toBeGreaterThan((infrequent['messages'] ?? 0) * 1.5)
})
