import { describe, expect, test } from 'vitest'
import { watchAvailability } from '#shared/analysis/stars.ts'
import {
  createMetricFolds,
  foldMissionMetrics,
  meetsObjective,
  metricValues,
} from '#shared/analysis/mission-metrics.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { POLICY_RESULTS } from '#shared/missions/latency-budget/index.ts'
import { CLIENT_DEADLINE_MS, LATENCY_BUDGET_MS, tunedPolicy } from '#shared/missions/latency-budget/state.ts'
import { createLatencyTracker, trackLatency } from '#shared/missions/latency-budget/tracking.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { LatencyBudgetTypes } from '#shared/missions/latency-budget/state.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { startCluster } from './cluster.ts'
import { playTestRound } from '../test-rounds.ts'

const mission = missions['latency-budget']!
const MINUTE_MS = 60_000
const planOf = (minutes: number): HeadlessOptions => ({
  seed: 1,
  nodes: 5,
  durationMs: minutes * MINUTE_MS,
  rules: 'good',
  chaos: 'default',
  level: 'L3',
  skipDigest: true,
})

describe('the policy', () => {
  test('has the results that the runbook lists, and meets the budget only when tuned', () => {
    const plan = planOf(30)
    const measured = POLICY_RESULTS.map(([hedge, queueLimit]) => {
      const policy = { ...tunedPolicy('L3'), hedgeDelayMs: Number(hedge) * 1_000, queueLimit: Number(queueLimit) }
      const tuned: Mission = {
        ...mission,
        setup: { ...mission.setup, timings: level => ({ ...mission.setup.timings(level), ...policy }) },
      }
      const [folds, service] = [createMetricFolds(tuned, roundStartOf(plan)), watchAvailability(tuned)]
      playTestRound(tuned, plan, fact => {
        foldMissionMetrics(folds, fact)
        service.onFact(fact)
      })
      const { p99, asks } = metricValues(folds, plan.durationMs)
      const { served } = service.result()
      expect(Number(p99) <= LATENCY_BUDGET_MS).toBe(
        policy.hedgeDelayMs === tunedPolicy('L3').hedgeDelayMs && policy.queueLimit === tunedPolicy('L3').queueLimit,
      )
      return [hedge, queueLimit, String(Math.round(Number(p99) / 1_000)), String(asks), String(Math.round(served / 30))]
    })
    expect(measured).toEqual(POLICY_RESULTS)
  })
})

describe('the evaluation', () => {
  test('uses the p99 at L3, which excludes earlier policies', () => {
    const { after, act, p99Ms } = startCluster()
    after(6 * MINUTE_MS)
    expect(p99Ms()).toBeGreaterThan(LATENCY_BUDGET_MS)
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 8_000 })
    after(3 * MINUTE_MS)
    expect(p99Ms()).toBeNull()
    after(5 * MINUTE_MS)
    expect(p99Ms()).toBeLessThanOrEqual(LATENCY_BUDGET_MS)
  })

  test('finds no missed objective in correct play below L3, and retains the last recovery time during a fault', () => {
    for (const seed of seedsUpTo(3)) {
      const plan: HeadlessOptions = { ...planOf(13), seed, level: 'L2' }
      const folds = createMetricFolds(mission, roundStartOf(plan))
      playTestRound(mission, plan, fact => foldMissionMetrics(folds, fact))
      const values = metricValues(folds, plan.durationMs)
      expect(
        Object.keys(values).filter(id => meetsObjective(mission.scoring.metrics[id]!, values[id]!) === false),
      ).toEqual([])
      expect(values['recovery']).not.toBeNull()
    }
  })
})

describe('the p99', () => {
  test('counts a partial page as a miss at the deadline, however early the node gave up', () => {
    const { after, act, p99Ms } = startCluster()
    act(0, { kind: 'set-give-up-delay', giveUpDelayMs: 15_000 })
    after(10 * MINUTE_MS)
    expect(p99Ms()).toBe(CLIENT_DEADLINE_MS)
  })

  test.each([
    ['crash', {}, 30_000],
    ['slow-node', { workMs: 5_000 }, 4 * MINUTE_MS],
  ])('counts the requests that a node never takes up during the fault %s', (type, params, durationMs) => {
    const { sim, after, facts } = startCluster()
    sim.submit({ kind: 'fault', atMs: 0, id: type, type, params: { nodes: ['A'], ...params }, durationMs })
    after(4 * MINUTE_MS)
    const tracker = createLatencyTracker()
    for (const fact of facts) trackLatency(tracker, fact as Fact<LatencyBudgetTypes>)
    const count = (...kinds: string[]): number => facts.filter(({ kind }) => kinds.includes(kind)).length
    expect(count('expired', 'unreachable')).toBeGreaterThan(0)
    expect(tracker.samples).toHaveLength(count('replied', 'expired', 'unreachable'))
  })
})
