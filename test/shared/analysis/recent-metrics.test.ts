import { expect, test } from 'vitest'
import { createMetricFolds, foldMissionMetrics, metricValues } from '#shared/analysis/mission-metrics.ts'
import { RECENT_WINDOW_MS, watchMetrics } from '#shared/analysis/recent-metrics.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const WARM_UP_MS = 20 * 60_000

/** Starts a fault-free round with three students at L3. `after` advances to a time after the warm-up. */
function startLongRound(id: string) {
  const mission = missions[id]!
  const settings = createSettings(mission, 7, 3, 2 * WARM_UP_MS, 'L3', ['student', 'student', 'student'])
  const watch = watchMetrics(mission, { seed: 7, settings })
  const folds = createMetricFolds(mission, { seed: 7, settings })
  const sink = (fact: Fact): void => {
    watch.onFact(fact)
    foldMissionMetrics(folds, fact)
  }
  const sim = startSimulation({ mission, faults, sink }, 7, settings)
  const after = (ms: number) => {
    sim.runUntil(WARM_UP_MS + ms)
    return { recent: watch.valuesAt(WARM_UP_MS + ms).recent, overall: metricValues(folds, WARM_UP_MS + ms) }
  }
  return { sim, after }
}

test.each([
  [
    'heartbeat',
    'mistakes',
    [
      { kind: 'set-interval', intervalMs: 12_000 },
      { kind: 'set-all-timeouts', timeoutMs: 10_000 },
    ],
  ],
  ['logical-clocks', 'messages', [{ kind: 'set-retransmit-interval', retransmitIntervalMs: 2_000 }]],
  ['quorum-store', 'write-time', [{ kind: 'set-quorum-sizes', readQuorum: 1, writeQuorum: 1 }]],
])(
  '%s: a late parameter change shows in the recent %s, but barely in the overall value',
  { tags: 'slow' },
  (id, metricId, actions) => {
    const { sim, after } = startLongRound(id)
    const before = after(0)
    for (const seat of [0, 1, 2])
      for (const action of actions) sim.submit({ kind: 'act', atMs: WARM_UP_MS, seat, action })
    const now = after(RECENT_WINDOW_MS)
    const moved = (scope: 'overall' | 'recent'): number =>
      Math.abs((now[scope][metricId] ?? NaN) - (before[scope][metricId] ?? NaN))
    expect(moved('recent')).toBeGreaterThan(4 * moved('overall'))
  },
)

test('a leaderless period enters and leaves the recent window', () => {
  const { sim, after } = startLongRound('election')
  sim.submit({
    kind: 'fault',
    atMs: WARM_UP_MS,
    id: 'all',
    type: 'loss',
    params: { from: ['A', 'B', 'C'], to: ['A', 'B', 'C'], share: 100 },
    durationMs: RECENT_WINDOW_MS,
  })
  expect(after(RECENT_WINDOW_MS).recent['leaderless']).toBeGreaterThan(85)
  expect(after(RECENT_WINDOW_MS).overall['leaderless']).toBeLessThan(20)
  expect(after(3 * RECENT_WINDOW_MS).recent['leaderless']).toBeLessThan(5)
})
