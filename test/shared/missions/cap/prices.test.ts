import { expect, test } from 'vitest'
import { watchEarned } from '#shared/analysis/earned.ts'
import { playHeadlessRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { cap } from '#shared/missions/cap/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'

const RUNS = sampleSize({ test: 2, soak: 200 })
const RUN_MS = 300_000
const mission = cap as unknown as Mission

/** Prices that a class may choose. The runbook suggests the second set. */
const PRICES = {
  default: {},
  'refusing is expensive': { refusalPrice: 5, wrongCosts: 2 },
  'a marked balance is expensive': { refusalPrice: 1, markedBalancePrice: 6 },
} as const

/** Correct rules refuse a balance only if marking it costs more, so that strategy is played at such prices. */
const STRATEGIES: { readonly [strategy: string]: Pick<HeadlessOptions, 'rules' | 'parameters'> } = {
  marks: { rules: 'good' },
  'pays everybody': { rules: 'pays-everywhere' },
  'is sure or refuses': { rules: 'good', parameters: PRICES['a marked balance is expensive'] },
}

/** Returns the mean score of a strategy at each set of prices, in the order of `PRICES`. */
function earnedBy(strategy: Pick<HeadlessOptions, 'rules' | 'parameters'>): number[] {
  const runs = seedsUpTo(RUNS).map(seed => {
    const watches = Object.values(PRICES).map(parameters =>
      watchEarned(mission, roundStartOf({ seed, nodes: 5, parameters })),
    )
    playHeadlessRound(mission, { ...strategy, seed, nodes: 5, durationMs: RUN_MS, chaos: 'default' }, fact => {
      for (const watch of watches) watch.onFact(fact)
    })
    return watches.map(watch => watch.result(RUN_MS).total)
  })
  return Object.keys(PRICES).map((_, index) => runs.reduce((sum, run) => sum + run[index]!, 0) / RUNS)
}

test('has a different best strategy for each set of prices, under the same partitions', () => {
  const earned = Object.entries(STRATEGIES).map(([strategy, plan]) => ({ strategy, totals: earnedBy(plan) }))
  const winners = Object.keys(PRICES).map(
    (_, index) => earned.toSorted((a, b) => b.totals[index]! - a.totals[index]!)[0]?.strategy,
  )
  expect(winners).toEqual(['marks', 'pays everybody', 'is sure or refuses'])
})

test('charges each reply its chosen price, and a timeout more than a refusal', () => {
  const parameters = { refusalPrice: 4, markedBalancePrice: 3, wrongCosts: 7 }
  const watch = watchEarned(mission, roundStartOf({ seed: 1, nodes: 5, parameters }))
  const facts = [
    { kind: 'replied', node: 'A', reply: { kind: 'balance', isConsistent: true } },
    { kind: 'replied', node: 'B', reply: { kind: 'balance', isConsistent: false } },
    { kind: 'replied', node: 'C', reply: { kind: 'refused' } },
    { kind: 'expired', node: 'D' },
    { kind: 'violated', severity: 'severe', values: { node: 'A', debtor: 'E' } },
  ]
  facts.forEach((fact, n) => watch.onFact({ before: [], because: [], ...fact, n } as unknown as Fact))
  expect(watch.result(1_000)).toMatchObject({ right: 2, degraded: 12, total: -17, seats: [1, -2, -4, -5, -7] })
})

test('marks no balance when there is no partition', () => {
  const marks: boolean[] = []
  playHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: RUN_MS, rules: 'good', chaos: 'none' }, fact => {
    if (fact.kind === 'replied' && 'isConsistent' in fact.reply) marks.push(fact.reply.isConsistent !== true)
  })
  expect(marks.length).toBeGreaterThan(20)
  expect(marks).not.toContain(true)
})
