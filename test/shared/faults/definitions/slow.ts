import type { FaultRegistry } from '#shared/sim/model/fault.ts'
import { createHarness } from '../../sim/probe.ts'
import { nodeScope, withParams } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { sendMessages, attemptOf } from './queues.ts'
import { DRAWS, ensureEqual } from '../statistics.ts'

/** Checks a slow node against a single-server queue that is simulated millisecond by millisecond. */

const ROUNDS = 10
const LATENCY_MS = 100

/** Returns when each arrival is handled by a server that is slow from `fromMs` until `untilMs`. */
function referenceServer(arriveAtMs: readonly number[], workMs: number, fromMs: number, untilMs: number): number[] {
  const handledAtMs: number[] = []
  let arrived = 0
  let readyAtMs: number | null = null
  for (let atMs = 0; handledAtMs.length < arriveAtMs.length; atMs++) {
    const slow = atMs >= fromMs && atMs < untilMs
    if (readyAtMs === atMs) {
      handledAtMs.push(atMs)
      readyAtMs = null
    }
    while (arriveAtMs[arrived] === atMs) arrived++
    if (!slow) {
      readyAtMs = null
      while (handledAtMs.length < arrived) handledAtMs.push(atMs)
    } else if (readyAtMs === null && handledAtMs.length < arrived) readyAtMs = atMs + workMs
  }
  return handledAtMs
}

function checkSequentialProcessing(registry: FaultRegistry): void {
  for (let round = 0; round < ROUNDS; round++) {
    const workMs = 100 + round * 20
    const harness = createHarness({ registry, seed: round, latency: { shape: 'constant', ms: LATENCY_MS } })
    harness.fault(1_001, 'f', 'slow-node', { nodes: ['B'], workMs }, null)
    // The node first falls behind, then catches up, and has a backlog again when the fault ends.
    const sentAtMs = [
      ...sendMessages(harness, 900, 1_000, [0, workMs * 1.6], `slow ${round}`),
      ...sendMessages(harness, DRAWS / ROUNDS - 1_100, harness.sim.world.nowMs, [0, workMs * 2.1], `slower ${round}`),
      ...sendMessages(harness, 200, harness.sim.world.nowMs, [0, workMs], `slowest ${round}`),
    ]
    const untilMs = harness.sim.world.nowMs + 500
    harness.sim.submit({ kind: 'heal', atMs: untilMs, id: 'f' })
    sentAtMs.push(...sendMessages(harness, 20, untilMs, [0, workMs], `quick ${round}`))
    harness.sim.runUntil(untilMs + 100_000)
    const expected = referenceServer(
      sentAtMs.map(atMs => atMs + LATENCY_MS),
      workMs,
      1_001,
      untilMs,
    )
    ensureEqual(
      harness.factsOfKind('delivered').map(fact => [attemptOf(fact.message), fact.atMs]),
      expected.map((atMs, n) => [n + 1, atMs]),
      `handling times at ${workMs} ms per message`,
    )
  }
}

/**
 * Checks that timers fire late by the processing time, or when the fault ends, and that actions wait in the backlog.
 */
function checkTimersAndActions(registry: FaultRegistry): void {
  for (let inMs = 500; inMs <= 9_000; inMs += 50) {
    const [fromMs, untilMs, workMs] = [2_000, 8_000, 1_500]
    const harness = createHarness({ registry, seed: inMs })
    harness.act(1_000, 1, { kind: 'wind', inMs })
    harness.fault(fromMs, 'f', 'slow-node', { nodes: ['B'], workMs }, untilMs - fromMs)
    harness.act(2_200, 1, { kind: 'mark' })
    harness.act(2_300, 1, { kind: 'mark' })
    harness.sim.runUntil(20_000)
    const dueMs = 1_000 + inMs
    ensureEqual(
      harness.factsOfKind('timer').map(fact => fact.atMs),
      [dueMs <= fromMs ? dueMs : Math.min(dueMs + workMs, Math.max(dueMs, untilMs))],
      `firing time of a timer due at ${dueMs}`,
    )
    ensureEqual(
      harness.factsOfKind('acted').map(fact => fact.atMs),
      [1_000, 3_700, 5_200],
      'execution times of student actions',
    )
  }
}

const slower = (ms: number) => withParams(params => ({ ...params, workMs: Number(params['workMs']) + ms }))

export const slowNode: FaultDefinition = {
  sample: { nodes: ['C', 'E'], workMs: 1_000 },
  durationMs: 10_000,
  scope: nodeScope,
  checks: {
    'sequential processing': {
      verify: checkSequentialProcessing,
      mutants: {
        '1 ms faster': slower(-1),
        '1 ms slower': slower(1),
        'pauses the node instead': fault => ({
          ...fault,
          node: (params, node, context) =>
            (fault.node?.(params, node, context) ?? null) === null ? null : { power: 'pause' },
        }),
      },
    },
    'timers and student actions': {
      verify: checkTimersAndActions,
      mutants: { '1 ms faster': slower(-1), 'does not slow the node': fault => ({ ...fault, node: () => null }) },
    },
  },
}
