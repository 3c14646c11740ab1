import type { Fault, FaultRegistry, NodeEffect } from '#shared/sim/model/fault.ts'
import { createHarness } from '../../sim/probe.ts'
import type { Harness } from '../../sim/probe.ts'
import { nodeScope } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { sendMessages, attemptOf } from './queues.ts'
import { DRAWS, ensure, ensureEqual } from '../statistics.ts'
import { randomIntegers } from '../test-network.ts'

/** Checks crashes and pauses against the intervals in which they are active. */

const ROUNDS = 10
const LATENCY_MS = 100
type Interval = readonly [fromMs: number, untilMs: number]

/**
 * Applies a fault to B repeatedly while A sends to it. Faults change at odd times and messages arrive at even ones, so
 * there are no ties.
 */
function runWithRepeatedFault(
  registry: FaultRegistry,
  type: string,
  durationMs: readonly [number, number],
  round: number,
): { harness: Harness; sentAtMs: number[]; intervals: Interval[] } {
  const harness = createHarness({ registry, seed: round, latency: { shape: 'constant', ms: LATENCY_MS } })
  const next = randomIntegers(`${type} ${round}`)
  const intervals: Interval[] = []
  const sentAtMs: number[] = []
  let fromMs = 1_001
  while (sentAtMs.length < DRAWS / ROUNDS) {
    const untilMs = fromMs + 2 * next(durationMs[0] / 2, durationMs[1] / 2)
    intervals.push([fromMs, untilMs])
    harness.fault(fromMs, 'f', type, { nodes: ['B'] }, untilMs - fromMs)
    for (let atMs = fromMs + 1; atMs < untilMs + 500; atMs += 2 * next(5, 20)) {
      harness.act(atMs, 0, { kind: 'say', to: 'B', text: 'x' })
      sentAtMs.push(atMs)
    }
    fromMs = untilMs + 2 * next(251, 1_000)
  }
  harness.sim.runUntil(harness.sim.world.nowMs + 1_000)
  return { harness, sentAtMs, intervals }
}

const within = (intervals: readonly Interval[], atMs: number): Interval | undefined =>
  intervals.find(([fromMs, untilMs]) => atMs >= fromMs && atMs < untilMs)

const checkLostWhileDown =
  (type: string, durationMs: readonly [number, number]) =>
  (registry: FaultRegistry): void => {
    for (let round = 0; round < ROUNDS; round++) {
      const { harness, sentAtMs, intervals } = runWithRepeatedFault(registry, type, durationMs, round)
      const isDown = (n: number): boolean => within(intervals, (sentAtMs[n - 1] ?? 0) + LATENCY_MS) !== undefined
      const all = sentAtMs.map((_, n) => n + 1)
      ensureEqual(
        harness.factsOfKind('lost').map(fact => [attemptOf(fact.message), fact.reason]),
        all.filter(isDown).map(n => [n, 'crashed']),
        'messages to a crashed node are lost',
      )
      ensureEqual(
        harness.factsOfKind('delivered').map(fact => attemptOf(fact.message)),
        all.filter(n => !isDown(n)),
        'all other messages are delivered',
      )
      const times = (kind: 'crashed' | 'restarted'): number[] => harness.factsOfKind(kind).map(fact => fact.atMs)
      ensureEqual(
        [times('crashed'), times('restarted')],
        [intervals.map(([fromMs]) => fromMs), intervals.map(([, untilMs]) => untilMs)],
        'crash and restart times',
      )
    }
  }

/** Checks what survives a crash: memory never, a synced write always, and an unsynced write if `unsyncedSurvives`. */
const checkSurvivingState =
  (type: string, unsyncedSurvives: boolean) =>
  (registry: FaultRegistry): void => {
    for (let value = 1; value <= 98; value++) {
      const { sim, act, fault, factsOfKind } = createHarness({ registry, seed: value, syncMs: 500 })
      act(1_000, 0, { kind: 'write', value: 99, to: 'B', durable: true })
      act(1_900, 1, { kind: 'say', to: 'A', text: 'x' })
      act(2_000, 0, { kind: 'wind', inMs: 10_000 })
      // Each write precedes the fault by less than the duration of an fsync.
      act(2_500 - value, 0, { kind: 'write', value, to: 'B', durable: value % 2 === 0 })
      fault(2_500, 'f', type, { nodes: ['A'] }, 700)
      ensureEqual(sim.self(0).disk, { value: unsyncedSurvives ? value : 99 }, `the disk after ${type}`)
      ensureEqual([sim.self(0).memory, sim.self(0).inbox], [{}, []], 'memory and inbox are empty')
      sim.runUntil(20_000)
      ensureEqual(
        sim.self(0),
        {
          ...sim.self(0),
          disk: { value: unsyncedSurvives ? value : 99 },
          memory: { notes: [], ringAtMs: null, started: 0 },
        },
        'the node restarts from its persisted state',
      )
      ensure(factsOfKind('timer').length === 0, 'no timer survives the crash')
      ensureEqual(
        factsOfKind('crashed').map(fact => fact.lostWrite),
        [!unsyncedSurvives],
        'whether the last write was lost',
      )
    }
  }

/** Creates a mutant with a different effect on the same nodes. */
const withNodeEffect =
  (effect: NodeEffect) =>
  (fault: Fault): Fault => ({
    ...fault,
    node: (params, node, context) => ((fault.node?.(params, node, context) ?? null) === null ? null : effect),
  })
const endingAfter =
  (ms: number) =>
  (fault: Fault): Fault => ({
    ...fault,
    phaseMs: () => ms,
    node: (params, node, context) => (context.phase > 0 ? null : (fault.node?.(params, node, context) ?? null)),
  })

const crashDefinition = (
  type: string,
  durationMs: readonly [number, number],
  unsyncedSurvives: boolean,
): FaultDefinition => ({
  sample: { nodes: ['B', 'D'] },
  durationMs: Math.min(durationMs[1], 20_000),
  scope: nodeScope,
  checks: {
    'messages are lost while the node is down': {
      verify: checkLostWhileDown(type, durationMs),
      mutants: {
        'queues messages instead': withNodeEffect({ power: 'pause' }),
        'affects the wrong node': fault => ({
          ...fault,
          node: (params, node, context) => (node === 'C' ? (fault.node?.(params, 'B', context) ?? null) : null),
        }),
        'restarts too early': endingAfter(durationMs[0] / 2),
      },
    },
    'state after the crash': {
      verify: checkSurvivingState(type, unsyncedSurvives),
      mutants: {
        'swaps process crash and power failure': withNodeEffect({ power: unsyncedSurvives ? 'power-cut' : 'crash' }),
        'only pauses the node': withNodeEffect({ power: 'pause' }),
      },
    },
  },
})

export const crash = crashDefinition('crash', [2_000, 30_000], true)
export const powerCut = crashDefinition('power-cut', [2_000, 30_000], false)
export const restart = crashDefinition('restart', [400, 5_000], true)

/** Checks that messages that arrive during a pause are handled in order when it ends. */
function checkBacklog(registry: FaultRegistry): void {
  for (let round = 0; round < ROUNDS; round++) {
    const { harness, sentAtMs, intervals } = runWithRepeatedFault(registry, 'pause', [1_000, 10_000], round)
    const expected = sentAtMs.map((atMs, n): [number, number] => [
      n + 1,
      within(intervals, atMs + LATENCY_MS)?.[1] ?? atMs + LATENCY_MS,
    ])
    ensureEqual(
      harness.factsOfKind('delivered').map(fact => [attemptOf(fact.message), fact.atMs]),
      expected,
      'when each message is handled',
    )
    ensureEqual(
      harness.factsOfKind('resumed').map(fact => [fact.atMs - fact.pausedMs, fact.atMs]),
      intervals,
      'pause and resume times',
    )
  }
}

/** Checks that a timer that is due during a pause fires when the pause ends, after the backlog. */
function checkDeferredTimers(registry: FaultRegistry): void {
  for (let inMs = 500; inMs <= 5_000; inMs += 50) {
    const harness = createHarness({ registry, seed: inMs })
    harness.act(1_000, 1, { kind: 'wind', inMs })
    harness.fault(2_000, 'f', 'pause', { nodes: ['B'] }, 3_000)
    sendMessages(harness, 1, 3_000, [0, 0], 'timer')
    harness.sim.runUntil(10_000)
    const dueMs = 1_000 + inMs
    const firedAtMs = harness.factsOfKind('timer').map(fact => fact.atMs)
    ensureEqual(firedAtMs, [dueMs > 2_000 && dueMs < 5_000 ? 5_000 : dueMs], 'timer firing time')
    if (firedAtMs[0] === 5_000)
      ensureEqual(
        harness.factKindsAt('B', 4_999).slice(0, 3),
        ['resumed', 'delivered', 'timer'],
        'messages are handled before timers',
      )
    ensureEqual(harness.sim.self(1).memory, { ...harness.sim.self(1).memory, notes: ['A:x'] }, 'memory is preserved')
  }
}

export const pause: FaultDefinition = {
  sample: { nodes: ['A', 'C'] },
  durationMs: 6_000,
  scope: nodeScope,
  checks: {
    'incoming messages are queued': {
      verify: checkBacklog,
      mutants: { 'ends too early': endingAfter(900), 'drops messages instead': withNodeEffect({ power: 'crash' }) },
    },
    'timers are deferred': {
      verify: checkDeferredTimers,
      mutants: {
        'ends too early': endingAfter(2_990),
        'does not defer timers': fault => ({ ...fault, node: () => null }),
      },
    },
  },
}
