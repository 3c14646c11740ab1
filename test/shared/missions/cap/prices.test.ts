import { expect, test } from 'vitest'
import { watchEarned } from '#shared/analysis/earned.ts'
import { playRound, roundStartOf } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { cap } from '#shared/missions/cap/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'

const NIGHTS = sampleSize({ test: 2, soak: 200 })
const NIGHT_MS = 300_000
const mission = cap as unknown as Mission

/** What a class may choose. The second is the one that the runbook suggests. */
const PRICES = {
  usual: {},
  'refusing is dear': { refusedCosts: 5, wrongCosts: 2 },
  'old news is dear': { refusedCosts: 1, markedCosts: 6 },
} as const

/** Good rules refuse a balance where its mark costs more; so each way is played at the prices that bring it out. */
const WAYS: { readonly [way: string]: Pick<HeadlessOptions, 'rules' | 'parameters'> } = {
  marks: { rules: 'good' },
  'pays everybody': { rules: 'pays-everywhere' },
  'is sure or refuses': { rules: 'good', parameters: PRICES['old news is dear'] },
}

/** What the nights of one way earn at each set of prices, in their order. */
function earnedBy(way: Pick<HeadlessOptions, 'rules' | 'parameters'>): number[] {
  const nights = seedsUpTo(NIGHTS).map(seed => {
    const watches = Object.values(PRICES).map(parameters =>
      watchEarned(mission, roundStartOf({ seed, nodes: 5, parameters })),
    )
    playRound(mission, { ...way, seed, nodes: 5, durationMs: NIGHT_MS, chaos: 'default' }, fact => {
      for (const watch of watches) watch.onFact(fact)
    })
    return watches.map(watch => watch.result(NIGHT_MS).total)
  })
  return Object.keys(PRICES).map((_, at) => nights.reduce((sum, night) => sum + night[at]!, 0) / NIGHTS)
}

test('under the same cuts each set of prices has another winner', () => {
  const earned = Object.entries(WAYS).map(([way, plan]) => ({ way, totals: earnedBy(plan) }))
  const winners = Object.keys(PRICES).map((_, at) => earned.toSorted((a, b) => b.totals[at]! - a.totals[at]!)[0]?.way)
  expect(winners).toEqual(['marks', 'pays everybody', 'is sure or refuses'])
})

test('each answer costs its seat the price that was chosen, and silence costs more than a refusal', () => {
  const parameters = { refusedCosts: 4, markedCosts: 3, wrongCosts: 7 }
  const watch = watchEarned(mission, roundStartOf({ seed: 1, nodes: 5, parameters }))
  const facts = [
    { kind: 'replied', node: 'A', reply: { kind: 'balance', isSure: true } },
    { kind: 'replied', node: 'B', reply: { kind: 'balance', isSure: false } },
    { kind: 'replied', node: 'C', reply: { kind: 'refused' } },
    { kind: 'expired', node: 'D' },
    { kind: 'breached', severity: 'severe', values: { node: 'A', debtor: 'E' } },
  ]
  facts.forEach((fact, n) => watch.onFact({ before: [], because: [], ...fact, n } as unknown as Fact))
  expect(watch.result(1_000)).toMatchObject({ right: 2, degraded: 12, total: -17, seats: [1, -2, -4, -5, -7] })
})

test('with a whole network no balance needs a mark', () => {
  const marks: boolean[] = []
  playRound(mission, { seed: 1, nodes: 5, durationMs: NIGHT_MS, rules: 'good', chaos: 'none' }, fact => {
    if (fact.kind === 'replied' && 'isSure' in fact.reply) marks.push(fact.reply.isSure !== true)
  })
  expect(marks.length).toBeGreaterThan(20)
  expect(marks).not.toContain(true)
})
