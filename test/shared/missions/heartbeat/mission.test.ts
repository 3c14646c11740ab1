import { expect, test } from 'vitest'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { faults } from '#shared/faults/index.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import { estimateTimeoutMs } from '#shared/missions/heartbeat/protocol.ts'
import type { Self } from '#shared/missions/heartbeat/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const heartbeat = missions['heartbeat'] as Mission

/** Returns the first node of three, after a run without faults. */
function afterFaultFreeRun(untilMs: number): { self: Self } {
  const sim = startSimulation(
    { mission: heartbeat, faults, sink: () => undefined },
    3,
    headlessRoundSettings(heartbeat, { seed: 3, nodes: 3, durationMs: 300_000, rules: 'good', chaos: 'none' }),
  )
  sim.runUntil(untilMs)
  return { self: sim.self(0) as unknown as Self }
}
const withGaps = (self: Self, gapsMs: number[]): Self => {
  const copy = structuredClone(self)
  const peer = copy.memory.peers['B']
  if (peer !== undefined) peer.gapsMs = gapsMs
  return copy
}

test('estimates a timeout of 1.25 times the longest gap plus 2 s, from 20 to 24 s, once it has three gaps', () => {
  const { self } = afterFaultFreeRun(30_000)
  expect(estimateTimeoutMs(withGaps(self, [6_000, 6_000]), 'B')).toBeNull()
  expect(estimateTimeoutMs(withGaps(self, [6_000, 16_000, 7_000]), 'B')).toBe(22_000)
  expect(estimateTimeoutMs(withGaps(self, [3_000, 3_000, 3_000]), 'B')).toBe(20_000)
  expect(estimateTimeoutMs(withGaps(self, [6_000, 40_000, 3_000]), 'B')).toBe(24_000)
})

test('suspects nobody without faults, and keeps the shortest adaptive timeout', () => {
  const { self } = afterFaultFreeRun(200_000)
  expect(Object.values(self.memory.peers).map(({ belief }) => belief)).toEqual(['alive', 'alive'])
  for (const { adaptiveTimeoutMs } of Object.values(self.memory.peers)) expect(adaptiveTimeoutMs).toBe(20_000)
})

test.each([
  ['guided', 20_000],
  ['unguided', 28_000],
] as const)('in a class, every %s partition outlasts a timeout of %i ms and heals in time', (stage, timeoutMs) => {
  const { classMinutes = 0, plans } = heartbeat.stages[stage]
  const roundMs = classMinutes * 60_000
  for (const seed of plans.keys()) {
    const steps = missionSteps(heartbeat, seed, roundMs, { stage }).filter(step => step.do === 'fault')
    const { atMs, durationMs } = steps.find(({ type }) => type === 'partition')!
    const stops = steps.filter(({ type }) => type === 'crash' || type === 'pause')
    expect(durationMs).toBeGreaterThanOrEqual(timeoutMs + 6_000)
    expect(atMs + durationMs!).toBeLessThanOrEqual(roundMs - 8_000)
    expect(Math.max(...stops.map(stop => stop.atMs + stop.durationMs!))).toBeLessThan(atMs)
  }
})
