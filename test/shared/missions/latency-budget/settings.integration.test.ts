import { describe, expect, test } from 'vitest'
import { buildSliders } from '#client/model/student/sliders.ts'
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
import { SAMPLES_MAX } from '#shared/missions/latency-budget/tracking.ts'
import type { LatencySummary } from '#shared/missions/latency-budget/tracking.ts'
import { POLICY_RESULTS } from '#shared/missions/latency-budget/index.ts'
import type { LatencyBudgetTypes } from '#shared/missions/latency-budget/state.ts'
import { CLIENT_DEADLINE_MS, LATENCY_BUDGET_MS, tunedPolicy } from '#shared/missions/latency-budget/state.ts'
import { groundTruthOf } from '#shared/review/debrief/truth.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { countWords, findBoardErrors, textsOf } from '../board-errors.ts'
import { PLAYER_NAMES } from '../play-samples.ts'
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

const LANGUAGES = [mission, spanishMissions['latency-budget']!]
const boardOf = (self: Self, chart: LatencySummary, size = WIDE_BOARD, { play: screens }: Mission = mission) =>
  screens!.board(self, { size, situation: null, explored: {}, names: PLAYER_NAMES, chart })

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

  test('has sliders that show their trade-offs and apply to the whole cluster', () => {
    const { sim, act } = startCluster()
    act(3, { kind: 'set-queue-limit', queueLimit: 2 })
    expect(buildSliders(mission, sim.self(0), null).map(({ value, note }) => [value, note])).toEqual([
      [40_000, 'sooner: more load'],
      [50_000, 'sooner: partial pages'],
      [2, 'lower: more rejected'],
    ])
  })
})

describe('the evaluation', () => {
  test('uses the p99 of the histogram at L3, which excludes earlier policies', () => {
    const { after, act, p99Ms } = startCluster()
    after(6 * MINUTE_MS)
    expect(p99Ms()).toBeGreaterThan(LATENCY_BUDGET_MS)
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 8_000 })
    after(3 * MINUTE_MS)
    expect(p99Ms()).toBeNull()
    expect(after(5 * MINUTE_MS).current?.p99Ms).toBe(p99Ms())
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

describe('the histogram', () => {
  test('draws a square per page up to a limit, and counts exactly the pages over the budget as misses', () => {
    const { sim, after } = startCluster()
    expect(after(0)).toEqual({
      current: null,
      previous: null,
      history: [],
      queueLengths: {},
      load: { getCount: 0, pageCount: 0 },
    })
    const summary = after(30 * MINUTE_MS)
    const { pageCount, columns, missCount } = summary.current!
    const squares = boardOf(sim.self(0), summary).marks.flatMap(({ key, shapes }) =>
      key.startsWith('column') ? shapes : [],
    )
    expect([pageCount, squares.length, columns.reduce((sum, count) => sum + count)]).toEqual(Array(3).fill(SAMPLES_MAX))
    expect(missCount).toBeGreaterThan(0)
    expect(squares.filter(shape => shape.kind === 'rect' && shape.fill === 'ink')).toHaveLength(missCount)
  })

  test('announces the goal exactly while the p99 metric meets it, and shows the result before and after', () => {
    const { sim, after, act, p99Ms } = startCluster()
    const statusAfter = (minutes: number) => {
      const summary = after(minutes * MINUTE_MS)
      const { isMet } = mission.view.chart!.task(summary)
      expect(isMet).toBe(meetsObjective(mission.scoring.metrics['p99']!, p99Ms() ?? null) === true)
      return boardOf(sim.self(0), summary).summary
    }
    expect(statusAfter(6)).toMatch(/^\d+% of pages too slow\./)
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 8_000 })
    expect(statusAfter(2)).toMatch(/^Measuring 100 pages\./)
    expect(statusAfter(6)).toMatch(/^Goal met: the p99 is (\d+) s\. p99: [3-6]\d s → \1 s\.$/)
  })

  test('does not announce the goal for a p99 that takes too many GETs', () => {
    const { after, act, p99Ms } = startCluster()
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 3_000 })
    const summary = after(7 * MINUTE_MS)
    expect(p99Ms()).toBeLessThanOrEqual(LATENCY_BUDGET_MS)
    expect(mission.view.chart!.task(summary).isMet).toBe(false)
    expect(mission.view.chart!.outcome(summary)).toMatch(/^Goal missed: .* more than 5 requests per page/)
  })

  test.each(LANGUAGES)('leaves the screen at most 60 words, with the sliders and their costs (%#)', language => {
    // The mission's name, the time, the two drawers, "at most", and "was" beside each cost.
    const pageWords = 10
    const { sim, after, act } = startCluster()
    const chart = language.view.chart!
    const wordsAfter = (minutes: number): number => {
      const summary = after(minutes * MINUTE_MS)
      return countWords([
        language.play.goal,
        chart.task(summary).text,
        ...textsOf(boardOf(sim.self(0), summary, WIDE_BOARD, language)),
        ...buildSliders(language, sim.self(0), null).flatMap(({ label, note }) => [label, note ?? '']),
        ...chart.metricIds.map(id => language.scoring.metrics[id]!.title),
      ])
    }
    const untuned = [1, 5].map(wordsAfter)
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 12_000 })
    expect(pageWords + Math.max(...untuned, ...[1, 6].map(wordsAfter))).toBeLessThanOrEqual(60)
  })

  test('compares the last policy with the first in the debrief, however many were tried', () => {
    const { after, act } = startCluster()
    const outcomeAfter = (minutes: number) => mission.view.chart!.outcome(after(minutes * MINUTE_MS))
    const [, first] = /^Goal missed: the p99 was (\d+ s)\.$/.exec(outcomeAfter(6)) ?? []
    for (const seconds of [16, 15, 14, 13, 12, 11, 10, 9]) {
      act(0, { kind: 'set-hedge-delay', hedgeDelayMs: seconds * 1_000 })
      expect(outcomeAfter(2)).toMatch(/^The round ended before 100 pages/)
    }
    expect(outcomeAfter(4)).toContain(`Goal met: the p99 went from ${first} to `)
  })

  test('reports the true length of every queue, also after a crash', () => {
    const { sim, after, act } = startCluster()
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 2_000 })
    after(MINUTE_MS)
    sim.submit({
      kind: 'fault',
      atMs: MINUTE_MS,
      id: 'crash',
      type: 'crash',
      params: { nodes: ['A'] },
      durationMs: 10_000,
    })
    const { queueLengths } = after(MINUTE_MS)
    const lengths = sim.ids.map((_, seat) => (sim.self(seat) as Self<LatencyBudgetTypes>).memory.queue.length)
    expect(Math.max(...lengths)).toBeGreaterThan(0)
    expect(sim.ids.map(id => queueLengths[id] ?? 0)).toEqual(lengths)
  })

  test('restarts when the policy changes, and retains the last policy with enough pages for comparison', () => {
    const { after, act } = startCluster()
    const untuned = after(10 * MINUTE_MS).current
    act(0, { kind: 'set-hedge-delay', hedgeDelayMs: 20_000 })
    after(20_000)
    act(1, { kind: 'set-hedge-delay', hedgeDelayMs: 9_000 })
    expect(after(1_000)).toMatchObject({ current: null, previous: untuned })
    const { current, previous } = after(10 * MINUTE_MS)
    expect(previous).toEqual(untuned)
    expect(current!.p99Ms).toBeLessThan(previous!.p99Ms - 10_000)
  })

  test('lists earlier policies with their p99, except those with too few pages', () => {
    const { after, act } = startCluster()
    const rowsOf = (summary: LatencySummary) => {
      const panel = mission.view.chart!.historyPanel(summary)
      return panel.rows.map(({ cells }) => cells.join(' '))
    }
    const first = after(8 * MINUTE_MS)
    expect(rowsOf(first)).toEqual([])
    act(0, { kind: 'set-give-up-delay', giveUpDelayMs: 30_000 })
    after(5_000)
    act(1, { kind: 'set-give-up-delay', giveUpDelayMs: 15_000 })
    after(3 * MINUTE_MS)
    act(2, { kind: 'set-queue-limit', queueLimit: 3 })
    expect(rowsOf(after(1_000))).toEqual(['60? 40 15 12', `${Math.round(first.current!.p99Ms / 1_000)} 40 50 12`])
  })

  test('counts a partial page as a miss at the deadline, however early the node gave up', () => {
    const { after, act } = startCluster()
    act(0, { kind: 'set-give-up-delay', giveUpDelayMs: 15_000 })
    const { p99Ms, missCount, pageCount } = after(10 * MINUTE_MS).current!
    expect(p99Ms).toBe(CLIENT_DEADLINE_MS)
    expect(missCount).toBeGreaterThan(pageCount / 4)
  })

  test.each([
    ['crash', {}, 30_000],
    ['slow-node', { workMs: 5_000 }, 4 * MINUTE_MS],
  ])('counts the requests that a node never takes up during the fault %s', (type, params, durationMs) => {
    const { sim, facts, after } = startCluster()
    sim.submit({ kind: 'fault', atMs: 0, id: type, type, params: { nodes: ['A'], ...params }, durationMs })
    const { pageCount, p99Ms } = after(4 * MINUTE_MS).current!
    const count = (...kinds: string[]): number => facts.filter(({ kind }) => kinds.includes(kind)).length
    expect(count('expired', 'unreachable')).toBeGreaterThan(0)
    expect([pageCount, p99Ms]).toEqual([count('replied', 'expired', 'unreachable'), CLIENT_DEADLINE_MS])
  })

  test.each([3, 7])('fits both sizes in both languages under any policy, with %i nodes', nodes => {
    const { sim, after, act } = startCluster('L3', nodes)
    const policies = [
      [40, 50],
      [8, 10],
      [2, 28],
      [28, 55],
      [9, 45],
    ] as const
    for (const [hedge, giveUp] of policies) {
      act(0, { kind: 'set-hedge-delay', hedgeDelayMs: hedge * 1_000 })
      act(0, { kind: 'set-give-up-delay', giveUpDelayMs: giveUp * 1_000 })
      for (const ms of [0, 20_000, MINUTE_MS, (giveUp === 10 ? 18 : 4) * MINUTE_MS]) {
        const summary = after(ms)
        for (const language of LANGUAGES)
          for (const size of [WIDE_BOARD, COMPACT_BOARD])
            expect(findBoardErrors(boardOf(sim.self(0), summary, size, language), size)).toEqual([])
      }
    }
  })
})

describe('the debrief of a setting that is too low', () => {
  test.each([
    [{ kind: 'set-hedge-delay', hedgeDelayMs: 2_000 }, /hedge after 2 s\. .* adds load/],
    [{ kind: 'set-give-up-delay', giveUpDelayMs: 10_000 }, /give up after 10 s\. .* partial pages/],
    [{ kind: 'set-queue-limit', queueLimit: 1 }, /to 1 request\. .* rejects/],
  ])('explains %o in pictures that fit', (action, headline) => {
    const { sim, after } = startCluster('L3', 7)
    after(3 * MINUTE_MS)
    const decision = {
      self: sim.self(0),
      situation: null,
      action,
      mistake: null,
      violation: null,
      truth: groundTruthOf(sim),
    }
    const explanations = LANGUAGES.map(language => language.play.explain(decision, PLAYER_NAMES))
    expect(`${explanations[0]?.decision} ${explanations[0]?.consequence}`).toMatch(headline)
    const panels = explanations.flatMap(({ saw, truth, advice }) => [saw, truth, advice])
    expect(panels.flatMap(({ board }) => findBoardErrors(board, COMPACT_BOARD))).toEqual([])
  })
})
