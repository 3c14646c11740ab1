import { describe, expect, test } from 'vitest'
import { buildSliders } from '#client/model/student/sliders.ts'
import { watchEarned } from '#shared/analysis/earned.ts'
import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { watchMetrics } from '#shared/analysis/recent-metrics.ts'
import { faults } from '#shared/faults/index.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { createSettings } from '#shared/recording/header.ts'
import { playRound, recordRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { replay } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { parRounds } from '#shared/report/par.ts'
import { debriefSteps } from '#shared/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import { PAGES_MAX } from '#shared/missions/latency-budget/figures/tail.ts'
import type { Tail } from '#shared/missions/latency-budget/figures/tail.ts'
import { TRADE } from '#shared/missions/latency-budget/figures/trade.ts'
import { BUDGET_MS, wellSet } from '#shared/missions/latency-budget/timings.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { seedsUpTo } from '../../../sample-sizes.ts'
import { play } from '../../analysis/scripted-students.ts'
import { inSpanish } from '../in-spanish.ts'
import { misfitsIn } from '../misfits.ts'

const mission = missions['latency-budget']!
const MINUTE_MS = 60_000
const planOf = (minutes: number): HeadlessOptions => ({
  seed: 1,
  nodes: 5,
  durationMs: minutes * MINUTE_MS,
  rules: 'good',
  chaos: 'default',
  level: 'L3',
})

/** Five students at L3, in a round in which nothing breaks. */
function cluster() {
  const settings = createSettings(mission, 1, 5, 120 * MINUTE_MS, 'L3', Array(5).fill('student'))
  const watch = watchMetrics(mission, { seed: 1, settings })
  const sim = startSimulation({ mission, faults, sink: fact => watch.onFact(fact) }, 1, settings)
  return {
    sim,
    p99Ms: () => watch.valuesAt(sim.world.nowMs).values['p99'],
    sets: (seat: number, action: { kind: string; [field: string]: string | number }) =>
      sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action }),
    after(ms: number): Tail {
      sim.runUntil(sim.world.nowMs + ms)
      return watch.valuesAt(sim.world.nowMs).chart as Tail
    },
  }
}

describe('settings', () => {
  test('the runbook tells what they come to as the simulator has it, and only the well set meet the budget', () => {
    const plan = planOf(30)
    const measured = TRADE.map(([hedge, places]) => {
      const set = { ...wellSet('L3'), hedgeMs: Number(hedge) * 1_000, places: Number(places) }
      const tuned: Mission = { ...mission, timings: level => ({ ...mission.timings(level), ...set }) }
      const [metrics, earned] = [watchMetrics(tuned, roundStartOf(plan)), watchEarned(tuned, roundStartOf(plan))]
      playRound(tuned, plan, fact => {
        metrics.onFact(fact)
        earned.onFact(fact)
      })
      const { p99, asks } = metrics.valuesAt(plan.durationMs).values
      const { total } = earned.result(plan.durationMs)
      expect(Number(p99) <= BUDGET_MS).toBe(
        set.hedgeMs === wellSet('L3').hedgeMs && set.places === wellSet('L3').places,
      )
      return [hedge, places, String(Math.round(Number(p99) / 1_000)), String(asks), String(Math.round(total / 30))]
    })
    expect(measured).toEqual(TRADE)
  })

  test('par is played well set: a cluster that touches nothing ends far below it', () => {
    const replayed = replay(recordRound(mission, planOf(10)))
    const earned = watchEarned(mission, replayed.recording.header)
    for (const fact of replayed.facts) earned.onFact(fact)
    expect(earned.result(replayed.endMs).total).toBeLessThan(
      0.85 * parRounds(forkOriginOf(mission, replayed, 0))(1).total,
    )
  })

  test('each slider says what it costs, and moves for the whole cluster', () => {
    const { sim, sets } = cluster()
    sets(3, { kind: 'set-line', places: 2 })
    expect(buildSliders(mission, sim.self(0), null).map(({ value, note }) => [value, note])).toEqual([
      [40_000, 'sooner: more asks'],
      [50_000, 'sooner: more pages in part'],
      [2, 'fewer: more turned away'],
    ])
  })
})

describe('what is judged', () => {
  test('at L3 it is the p99 of the histogram: pages of earlier settings do not count', () => {
    const { after, sets, p99Ms } = cluster()
    after(6 * MINUTE_MS)
    expect(p99Ms()).toBeGreaterThan(BUDGET_MS)
    sets(0, { kind: 'set-hedge', hedgeMs: 8_000 })
    after(3 * MINUTE_MS)
    expect(p99Ms()).toBeNull()
    expect(after(5 * MINUTE_MS).now?.p99Ms).toBe(p99Ms())
    expect(p99Ms()).toBeLessThanOrEqual(BUDGET_MS)
  })

  test('below L3 good play misses no objective, and a round that ends in a fault keeps its last recovery', () => {
    for (const seed of seedsUpTo(3)) {
      const plan: HeadlessOptions = { ...planOf(13), seed, level: 'L2' }
      const watch = watchMetrics(mission, roundStartOf(plan))
      playRound(mission, plan, fact => watch.onFact(fact))
      const { values } = watch.valuesAt(plan.durationMs)
      expect(Object.keys(values).filter(id => meetsObjective(mission.metrics[id]!, values[id]!) === false)).toEqual([])
      expect(values['recovery']).not.toBeNull()
    }
  })

  test('the headline tells what a slider has gained, and only if one was moved', () => {
    const headlineAfter = (extraInputs: Input[]): string => {
      const { recording } = play(mission, { seed: 1, level: 'L3', strategy: 'idle', minutes: 4, extraInputs })
      const error = runToCompletion(debriefSteps(mission, recording, 0)).worst?.error
      return error?.kind === 'mission' ? error.headline.join(' ') : ''
    }
    expect(headlineAfter([])).toMatch(/^You waited \d+ s for /)
    expect(
      headlineAfter([{ kind: 'act', atMs: MINUTE_MS, seat: 0, action: { kind: 'set-hedge', hedgeMs: 8_000 } }]),
    ).toMatch(/^You cut the wait from 40 s to 8 s\. So you left [B-E]’s closed desk sooner\.$/)
  })
})

describe('the histogram', () => {
  test('has a square for each page, up to a limit, and counts as misses just those beyond the budget', () => {
    const { after } = cluster()
    expect(after(0)).toEqual({ now: null, before: null, tried: [] })
    const tail = after(30 * MINUTE_MS)
    const { pages, columns, missed, missedBy } = tail.now!
    const { marks } = mission.chart!.draw(tail, CANVASES[0])
    const squares = marks.filter(mark => mark.kind === 'box')
    expect([pages, squares.length, columns.reduce((sum, count) => sum + count)]).toEqual(Array(3).fill(PAGES_MAX))
    expect(squares.filter(({ tone }) => tone === 'told')).toHaveLength(missed)
    // The union bound: a page misses only where a part does.
    expect(missed).toBeGreaterThan(Math.max(...Object.values(missedBy)))
    expect(missed).toBeLessThanOrEqual(missedBy.picture + missedBy.text + missedBy.prices)
  })

  test('begins anew with a setting, and keeps the last one that lasted to compare with', () => {
    const { after, sets } = cluster()
    const untuned = after(10 * MINUTE_MS).now
    sets(0, { kind: 'set-hedge', hedgeMs: 20_000 })
    after(20_000)
    sets(1, { kind: 'set-hedge', hedgeMs: 9_000 })
    expect(after(1_000)).toMatchObject({ now: null, before: untuned })
    const { now, before } = after(10 * MINUTE_MS)
    expect(before).toEqual(untuned)
    expect(now!.p99Ms).toBeLessThan(before!.p99Ms - 10_000)
  })

  test('settings that were left stand in a table with their p99, but not those that were only passed', () => {
    const { after, sets } = cluster()
    const rowsOf = (tail: Tail) => {
      const panel = mission.chart!.historyPanel(tail)
      return panel.kind === 'table' ? panel.rows.map(({ cells }) => cells.join(' ')) : null
    }
    const first = after(8 * MINUTE_MS)
    expect(rowsOf(first)).toEqual([])
    sets(0, { kind: 'set-give-up', giveUpMs: 30_000 })
    after(5_000)
    sets(1, { kind: 'set-give-up', giveUpMs: 15_000 })
    after(3 * MINUTE_MS)
    sets(2, { kind: 'set-line', places: 3 })
    expect(rowsOf(after(1_000))).toEqual(['15? 40 15 12', `${Math.round(first.now!.p99Ms / 1_000)} 40 50 12`])
  })

  test('to give up early buys a low p99, and shows as misses', () => {
    const { after, sets } = cluster()
    sets(0, { kind: 'set-give-up', giveUpMs: 15_000 })
    const { p99Ms, missed, pages } = after(10 * MINUTE_MS).now!
    expect(p99Ms).toBe(15_000)
    expect(missed).toBeGreaterThan(pages / 4)
  })

  test('fits both canvases in both languages, whatever is set', () => {
    const { after, sets } = cluster()
    const tails = [50_000, 10_000, 28_000, 55_000].flatMap(giveUpMs => {
      sets(0, { kind: 'set-give-up', giveUpMs })
      return [0, 20_000, MINUTE_MS, (giveUpMs === 10_000 ? 18 : 4) * MINUTE_MS].map(after)
    })
    for (const { chart } of [mission, inSpanish['latency-budget']!])
      for (const canvas of CANVASES)
        expect(tails.flatMap(tail => misfitsIn(chart!.draw(tail, canvas).marks, canvas))).toEqual([])
  })
})
