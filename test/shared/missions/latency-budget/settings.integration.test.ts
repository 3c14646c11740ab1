import { describe, expect, test } from 'vitest'
import { watchAvailability } from '#shared/analysis/served.ts'
import {
  createMetricFolds,
  foldMissionMetrics,
  meetsObjective,
  metricValues,
} from '#shared/analysis/mission-metrics.ts'
import { percentileOf } from '#shared/challenges/statistics.ts'
import { roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { POLICY_RESULTS } from '#shared/missions/latency-budget/index.ts'
import { CLIENT_DEADLINE_MS } from '#shared/missions/latency-budget/state.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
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
  test('has the results that the runbook lists', () => {
    const plan = planOf(30)
    const measured = POLICY_RESULTS.map(([hedge, queueLimit]) => {
      const policy = { hedgeDelayMs: Number(hedge) * 1_000, queueLimit: Number(queueLimit) }
      const tuned: Mission = {
        ...mission,
        setup: { ...mission.setup, timings: level => ({ ...mission.setup.timings(level), ...policy }) },
      }
      const [folds, service] = [createMetricFolds(tuned, roundStartOf(plan)), watchAvailability(tuned)]
      const latenciesMs: number[] = []
      playTestRound(tuned, plan, fact => {
        foldMissionMetrics(folds, fact)
        service.onFact(fact)
        if (fact.kind === 'replied' && fact.reply.kind === 'complete') latenciesMs.push(fact.tookMs)
        else if (['replied', 'expired', 'unreachable'].includes(fact.kind)) latenciesMs.push(CLIENT_DEADLINE_MS)
      })
      const p99 = percentileOf(latenciesMs, 99)
      const { asks } = metricValues(folds, plan.durationMs)
      const { served } = service.result()
      return [hedge, queueLimit, String(Math.round(Number(p99) / 1_000)), String(asks), String(Math.round(served / 30))]
    })
    expect(measured).toEqual(POLICY_RESULTS)
  })
})

describe('the evaluation', () => {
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
