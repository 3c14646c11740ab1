import type { FaultRegistry } from '#shared/sim/model/fault.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { createHarness } from '../../sim/probe.ts'
import { nodeScope, withParams } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { DRAWS, ensure, ensureEqual } from '../statistics.ts'
import { randomIntegers } from '../test-network.ts'

/** Checks the readings of faulty clocks against floating-point arithmetic. */

const ROUNDS = 10
const OFFSETS_MS = [-3_000, 1_234, 5_000]
const FROM_MS = 7_001
const DURATION_MS = 300_000

/** Checks at `times` random instants that each clock reads its exact value rounded down, and never below 0. */
function ensureReadings(
  sim: Simulation,
  untilMs: number,
  times: number,
  aheadMs: (seat: number, atMs: number) => number,
  what: string,
): void {
  const next = randomIntegers(what)
  const fromMs = sim.world.nowMs
  const sampleTimes = Array.from({ length: times }, () => next(fromMs, untilMs)).toSorted((a, b) => a - b)
  for (const atMs of sampleTimes) {
    sim.runUntil(atMs)
    for (let seat = 0; seat < OFFSETS_MS.length; seat++) {
      const exact = Math.max(0, atMs + CLOCK_START_MS + (OFFSETS_MS[seat] ?? 0) + aheadMs(seat, atMs))
      const reading = sim.self(seat).clockMs
      ensure(
        reading <= exact + 1e-6 && reading > exact - 1 + 1e-6,
        `${what}: at ${atMs} ms the clock of seat ${seat} shows ${reading}, not ${exact}`,
      )
    }
  }
}

/**
 * Applies a fault to B's clock for five minutes. `aheadMs` gives the expected offset by time since the start, and
 * `remainingMs` the offset that remains afterwards.
 */
function checkReadings(
  registry: FaultRegistry,
  type: string,
  params: { readonly [name: string]: number },
  aheadMs: (sinceMs: number) => number,
  remainingMs: number,
): void {
  const end = FROM_MS + DURATION_MS
  const harness = createHarness({ registry, clockOffsetsMs: OFFSETS_MS })
  const what = `${type} ${JSON.stringify(params)}`
  ensureReadings(harness.sim, FROM_MS - 1, 500, () => 0, `${what} before`)
  harness.fault(FROM_MS, 'f', type, { nodes: ['B'], ...params }, DURATION_MS)
  ensureReadings(
    harness.sim,
    end - 1,
    DRAWS / ROUNDS - 1_000,
    (seat, atMs) => (seat === 1 ? aheadMs(atMs - FROM_MS) : 0),
    what,
  )
  harness.sim.runUntil(end)
  ensureReadings(harness.sim, end + 20_000, 500, seat => (seat === 1 ? remainingMs : 0), `${what} after the fault ends`)
  harness.sim.submit({ kind: 'set-clocks', atMs: end + 20_000 })
  ensureReadings(harness.sim, end + 40_000, 100, () => 0, `${what} after all clocks were set`)
}

/** Checks that healing reverts a shift at once but leaves accumulated drift. */
function checkHealed(
  registry: FaultRegistry,
  type: string,
  params: { readonly [name: string]: number },
  remainingMs: number,
): void {
  const harness = createHarness({ registry, clockOffsetsMs: OFFSETS_MS })
  harness.fault(FROM_MS, 'f', type, { nodes: ['B'], ...params }, DURATION_MS)
  harness.sim.submit({ kind: 'heal', atMs: FROM_MS + 10_000, id: 'f' })
  ensureReadings(
    harness.sim,
    100_000,
    100,
    seat => (seat === 1 ? remainingMs : 0),
    `${type} ${JSON.stringify(params)} after healing`,
  )
}

/**
 * Checks that a timer fires in the first millisecond in which the clock reaches its due time, found by linear search.
 */
function checkTimers(
  registry: FaultRegistry,
  type: string,
  params: { readonly [name: string]: number },
  aheadMs: (sinceMs: number) => number,
): void {
  for (let inMs = 7_500; inMs < 60_000; inMs += 517) {
    const harness = createHarness({ registry, clockOffsetsMs: OFFSETS_MS })
    harness.act(1_000, 1, { kind: 'wind', inMs })
    harness.fault(FROM_MS, 'f', type, { nodes: ['B'], ...params }, DURATION_MS)
    harness.sim.runUntil(FROM_MS + DURATION_MS - 1)
    let atMs = FROM_MS
    while (atMs + Math.floor(aheadMs(atMs - FROM_MS)) < 1_000 + inMs) atMs++
    ensureEqual(
      harness.factsOfKind('timer').map(fact => fact.atMs),
      [atMs],
      `timer firing time with ${type} ${JSON.stringify(params)}`,
    )
  }
}

const BUMPS_MS = [10_000, -10_000, 60_000, -60_000, 100, -100, 33_300, -5_000, 1_000, -24_200]
const STROBES = [
  [4_000, 2_000],
  [100, 200],
  [60_000, 30_000],
  [1_000, 700],
  [2_500, 5_000],
  [500, 300],
  [8_000, 1_100],
  [200, 900],
  [12_300, 10_000],
  [700, 2_100],
] as const
const DRIFTS = [50, -50, 300, -300, 1, -1, 7, -13, 123, -299]

const scaled = (name: string, factor: number) =>
  withParams(params => ({ ...params, [name]: Number(params[name]) * factor }))
const wrongNode = withParams(params => ({ ...params, nodes: ['C'] }))

export const clockBump: FaultDefinition = {
  sample: { nodes: ['A', 'D'], byMs: 7_500 },
  scope: nodeScope,
  checks: {
    'clock readings': {
      verify: registry => BUMPS_MS.forEach(byMs => checkReadings(registry, 'clock-bump', { byMs }, () => byMs, byMs)),
      mutants: {
        'affects the wrong node': wrongNode,
        '1% off': scaled('byMs', 1.01),
        'reverses the direction': scaled('byMs', -1),
        'reverts the offset at the end': fault => ({
          ...fault,
          clock: (params, node, context) => {
            const effect = fault.clock?.(params, node, context) ?? null
            return effect === null ? null : { ...effect, revertsOnEnd: true }
          },
        }),
      },
    },
    'healing reverts the offset': {
      verify: registry => BUMPS_MS.forEach(byMs => checkHealed(registry, 'clock-bump', { byMs }, 0)),
      mutants: {
        'makes the clock drift': fault => ({
          ...fault,
          clock: (params, node, context) =>
            (fault.clock?.(params, node, context) ?? null) === null ? null : { driftPpm: 1_000 },
        }),
      },
    },
    'timer firing times': {
      verify: registry => [5_000, -9_000].forEach(byMs => checkTimers(registry, 'clock-bump', { byMs }, () => byMs)),
      mutants: { 'affects the wrong node': wrongNode },
    },
  },
}

const strobing =
  (byMs: number, everyMs: number) =>
  (sinceMs: number): number =>
    Math.floor(sinceMs / everyMs) % 2 === 0 ? byMs : 0

export const clockStrobe: FaultDefinition = {
  sample: { nodes: ['B'], byMs: 5_000, everyMs: 1_000 },
  scope: nodeScope,
  checks: {
    'clock readings': {
      verify: registry =>
        STROBES.forEach(([byMs, everyMs]) =>
          checkReadings(registry, 'clock-strobe', { byMs, everyMs }, strobing(byMs, everyMs), 0),
        ),
      mutants: {
        'affects the wrong node': wrongNode,
        'jumps 1% too far': scaled('byMs', 1.01),
        'each phase is 2 ms too long': fault => ({ ...fault, phaseMs: params => Number(params['everyMs']) + 2 }),
        'starts in the wrong phase': fault => ({
          ...fault,
          clock: (params, node, context) =>
            fault.clock?.(params, node, { ...context, phase: context.phase + 1 }) ?? null,
        }),
        // Some of the strobes end while the clock is ahead.
        'does not revert the offset': fault => ({
          ...fault,
          clock: (params, node, context) => {
            const effect = fault.clock?.(params, node, context) ?? null
            return effect === null ? null : { ...effect, revertsOnEnd: false }
          },
        }),
      },
    },
    'healing reverts the offset': {
      verify: registry =>
        STROBES.forEach(([byMs, everyMs]) => checkHealed(registry, 'clock-strobe', { byMs, everyMs }, 0)),
      mutants: {
        'makes the clock drift': fault => ({
          ...fault,
          clock: (params, node, context) =>
            (fault.clock?.(params, node, context) ?? null) === null ? null : { driftPpm: 1_000 },
        }),
      },
    },
  },
}

const drifting =
  (msPerSecond: number) =>
  (sinceMs: number): number =>
    (sinceMs / 1_000) * msPerSecond

export const clockDrift: FaultDefinition = {
  sample: { nodes: ['C', 'E'], msPerSecond: -100 },
  scope: nodeScope,
  checks: {
    'clock readings': {
      verify: registry =>
        DRIFTS.forEach(msPerSecond =>
          checkReadings(
            registry,
            'clock-drift',
            { msPerSecond },
            drifting(msPerSecond),
            drifting(msPerSecond)(DURATION_MS),
          ),
        ),
      mutants: {
        'affects the wrong node': wrongNode,
        '1% off': scaled('msPerSecond', 1.01),
        'reverses the direction': scaled('msPerSecond', -1),
      },
    },
    'offset remaining after healing': {
      verify: registry =>
        DRIFTS.forEach(msPerSecond =>
          checkHealed(registry, 'clock-drift', { msPerSecond }, drifting(msPerSecond)(10_000)),
        ),
      mutants: { '1% off': scaled('msPerSecond', 1.01) },
    },
    'timer firing times': {
      verify: registry =>
        [300, -300, 1].forEach(msPerSecond =>
          checkTimers(registry, 'clock-drift', { msPerSecond }, drifting(msPerSecond)),
        ),
      mutants: { '1% off': scaled('msPerSecond', 1.01) },
    },
  },
}
