import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import { createSettings } from '#shared/recording/header.ts'
import { estimateTimeoutMs } from '#shared/missions/heartbeat/protocol.ts'
import type { Self } from '#shared/missions/heartbeat/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { buildActionPanel } from '#client/model/student/actions.ts'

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

test('targets the selected peer with its buttons, or else the first to time out', () => {
  const { self } = afterFaultFreeRun(60_000)
  const copy = structuredClone(self)
  const peer = copy.memory.peers['C']
  if (peer?.lastHeardAtMs === null || peer === undefined) throw new Error('C was not heard')
  peer.lastHeardAtMs -= 40_000
  const labels = (target: string | null): (string | null)[] =>
    buildActionPanel(
      heartbeat,
      copy as never,
      'L1',
      { message: null, request: null, pinnedMessage: null, lastColumn: null },
      target,
    ).dock.map(({ consequence }) => consequence)
  expect(labels(null)[0]).toMatch(/^C, silent for 4\d s$/)
  expect(labels('B')[0]).toMatch(/^B, silent for \d s$/)
  expect(labels('B')).toContain('set it for B')
})

test('warns at L1 about a suspicion within 12 s of a heartbeat, but does not refuse it', () => {
  const { self } = afterFaultFreeRun(60_000)
  const suspect = buildActionPanel(
    heartbeat,
    self as never,
    'L1',
    { message: null, request: null, pinnedMessage: null, lastColumn: null },
    'B',
  ).dock.find(({ action }) => action.kind === 'suspect')
  expect(suspect).toMatchObject({ refusal: null, action: { kind: 'suspect', peer: 'B' } })
  expect(suspect?.warning).toMatch(/^B has been silent for \d s/)
})

test('offers to trust a suspect only on a heartbeat that arrived after the suspicion', () => {
  const sim = startSimulation(
    { mission: heartbeat, faults, sink: () => undefined },
    3,
    createSettings(heartbeat, 3, 3, 300_000, 'L1', ['student', 'bot', 'bot']),
  )
  /** Returns the actions on the cards of B, plus `?` for each card that has an explanation. */
  const offers = (): string[] =>
    buildActionPanel(
      heartbeat,
      sim.self(0),
      'L1',
      { message: null, request: null, pinnedMessage: null, lastColumn: null },
      null,
    )
      .cards.filter(({ message }) => message.from === 'B')
      .flatMap(({ buttons, description }) => [
        ...buttons.map(({ action }) => action.kind),
        ...(description.why === null ? [] : ['?']),
      ])
  sim.runUntil(60_000)
  sim.submit({ kind: 'act', atMs: 60_000, seat: 0, action: { kind: 'suspect', peer: 'B' } })
  sim.runUntil(60_010)
  expect((sim.self(0) as unknown as Self).memory.peers['B']?.belief).toBe('suspected')
  expect(offers()).toEqual([])
  sim.runUntil(75_000)
  expect(offers().slice(0, 2)).toEqual(['trust', '?'])
})
