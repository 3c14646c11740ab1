import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { botSettings } from '#shared/recording/play-headless.ts'
import { createSettings } from '#shared/recording/header.ts'
import { tunedMs } from '#shared/missions/heartbeat/state.ts'
import type { Self } from '#shared/missions/heartbeat/types.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { buildActionPanel } from '#client/model/student/actions.ts'

const heartbeat = missions['heartbeat'] as Mission

/** A cluster of three that nothing disturbs, after so long. */
function calm(untilMs: number): { self: Self } {
  const sim = startSimulation(
    { mission: heartbeat, faults, sink: () => undefined },
    3,
    botSettings(heartbeat, { seed: 3, nodes: 3, durationMs: 300_000, rules: 'good', chaos: 'none' }),
  )
  sim.runUntil(untilMs)
  return { self: sim.self(0) as unknown as Self }
}
const withGaps = (self: Self, gapsMs: number[]): Self => {
  const made = structuredClone(self)
  const known = made.memory.of['B']
  if (known !== undefined) known.gapsMs = gapsMs
  return made
}

test('a timeout is a quarter and 2 s above the longest gap, never below 13 s nor above 22 s, and waits for three gaps', () => {
  const { self } = calm(30_000)
  expect(tunedMs(withGaps(self, [6_000, 6_000]), 'B')).toBeNull()
  expect(tunedMs(withGaps(self, [6_000, 12_000, 7_000]), 'B')).toBe(17_000)
  expect(tunedMs(withGaps(self, [3_000, 3_000, 3_000]), 'B')).toBe(13_000)
  expect(tunedMs(withGaps(self, [6_000, 40_000, 3_000]), 'B')).toBe(22_000)
})

test('in a calm cluster nobody is suspected, and the timeouts come down to the pace of the links', () => {
  const { self } = calm(200_000)
  expect(Object.values(self.memory.of).map(({ belief }) => belief)).toEqual(['alive', 'alive'])
  for (const { timeoutMs } of Object.values(self.memory.of)) expect(timeoutMs).toBeLessThan(18_000)
})

test('the keys aim at whom the silence is longest for, or whom the student picked, and say so', () => {
  const { self } = calm(60_000)
  const made = structuredClone(self)
  const known = made.memory.of['C']
  if (known?.heardAtMs === null || known === undefined) throw new Error('C was not heard')
  known.heardAtMs -= 40_000
  const labels = (target: string | null): (string | null)[] =>
    buildActionPanel(
      heartbeat,
      made as never,
      'L1',
      { message: null, request: null, pinnedMessage: null, lastColumn: null },
      target,
    ).dock.map(({ consequence }) => consequence)
  expect(labels(null)[0]).toMatch(/^C, silent for 4\d s$/)
  expect(labels('B')[0]).toMatch(/^B, silent for \d s$/)
  expect(labels('B')[1]).toBe('set it for B')
})

test('a suspicion within 12 s of a heartbeat is warned of at L1, and can be made all the same', () => {
  const { self } = calm(60_000)
  const suspect = buildActionPanel(
    heartbeat,
    self as never,
    'L1',
    { message: null, request: null, pinnedMessage: null, lastColumn: null },
    'B',
  ).dock.find(({ action }) => action.kind === 'suspect')
  expect(suspect).toMatchObject({ refusal: null, action: { kind: 'suspect', peer: 'B' } })
  expect(suspect?.warning).toMatch(/^You heard B \d s ago/)
})

test('what was heard before a suspicion says nothing against it; the next heartbeat does', () => {
  const sim = startSimulation(
    { mission: heartbeat, faults, sink: () => undefined },
    3,
    createSettings(heartbeat, 3, 3, 300_000, 'L1', ['student', 'bot', 'bot']),
  )
  /** What the letters of B offer, and whether they say why. */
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
  expect((sim.self(0) as unknown as Self).memory.of['B']?.belief).toBe('suspected')
  expect(offers()).toEqual([])
  sim.runUntil(75_000)
  expect(offers().slice(0, 2)).toEqual(['trust', '?'])
})
