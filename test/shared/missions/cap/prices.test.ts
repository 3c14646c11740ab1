import { expect, test } from 'vitest'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { cap } from '#shared/missions/cap/index.ts'
import { DEFAULT_PRICES } from '#shared/missions/cap/state.ts'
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

/** Returns what a fact is worth at these prices. A timeout costs as much as a refusal. */
function valueOf(fact: Fact, prices: Record<keyof typeof DEFAULT_PRICES, number>): number {
  if (fact.kind === 'violated') return fact.severity === 'severe' ? -1 - prices.wrongCosts : 0
  if (fact.kind === 'expired' || (fact.kind === 'replied' && fact.reply.kind === 'refused')) return -prices.refusalPrice
  if (fact.kind !== 'replied') return 0
  return 'isConsistent' in fact.reply && fact.reply.isConsistent !== true ? 1 - prices.markedBalancePrice : 1
}

/** Returns the total value of a strategy's rounds at each set of prices, in the order of `PRICES`. */
function totalsOf(strategy: Pick<HeadlessOptions, 'rules' | 'parameters'>): number[] {
  const facts: Fact[] = []
  for (const seed of seedsUpTo(RUNS))
    playHeadlessRound(mission, { ...strategy, seed, nodes: 5, durationMs: RUN_MS, chaos: 'default' }, fact => {
      if (fact.kind === 'replied' || fact.kind === 'expired' || fact.kind === 'violated') facts.push(fact)
    })
  return Object.values(PRICES).map(prices =>
    facts.reduce((sum, fact) => sum + valueOf(fact, { ...DEFAULT_PRICES, ...prices }), 0),
  )
}

test('has a different best strategy for each set of prices, under the same partitions', () => {
  const results = Object.entries(STRATEGIES).map(([strategy, plan]) => ({ strategy, totals: totalsOf(plan) }))
  const winners = Object.keys(PRICES).map(
    (_, index) => results.toSorted((a, b) => b.totals[index]! - a.totals[index]!)[0]?.strategy,
  )
  expect(winners).toEqual(['marks', 'pays everybody', 'is sure or refuses'])
})

test('marks no balance when there is no partition', () => {
  const marks: boolean[] = []
  playHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: RUN_MS, rules: 'good', chaos: 'none' }, fact => {
    if (fact.kind === 'replied' && 'isConsistent' in fact.reply) marks.push(fact.reply.isConsistent !== true)
  })
  expect(marks.length).toBeGreaterThan(20)
  expect(marks).not.toContain(true)
})
