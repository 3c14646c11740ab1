import { describe, expect, test } from 'vitest'
import { watchLeaderless } from '#shared/chaos/leaderless.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { pickReplay } from '#shared/analysis/pick-replay.ts'
import type { ClusterOutcome } from '#shared/analysis/pick-replay.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { causeAt } from './results.ts'
import { playTestRound } from '../missions/test-rounds.ts'

const outcome = (cluster: number, rest: Partial<ClusterOutcome> = {}): ClusterOutcome => ({
  cluster,
  causes: [],
  leaderless: null,
  ...rest,
})

describe('pickReplay', () => {
  test('prefers the earliest cause that cost a star to later, more severe or harmless ones', () => {
    const earliest = causeAt(151_000, 'minor')
    expect(
      pickReplay([
        outcome(0, { causes: [causeAt(200_000), causeAt(9_000, 'liveness')] }),
        outcome(1, { causes: [earliest] }),
        outcome(2, { leaderless: { fromMs: 0, toMs: 290_000 } }),
      ]),
    ).toEqual({ cluster: 1, atMs: 151_000 })
  })

  test('otherwise picks the start of the longest leaderless period', () => {
    expect(
      pickReplay([
        outcome(0, { leaderless: { fromMs: 0, toMs: 30_000 } }),
        outcome(3, { leaderless: { fromMs: 70_000, toMs: 134_000 } }),
      ]),
    ).toEqual({ cluster: 3, atMs: 70_000 })
  })

  test('otherwise picks nothing', () => {
    expect(pickReplay([outcome(0), outcome(1)])).toBeNull()
  })
})

test('the longest leaderless period matches sampling every 100 ms', () => {
  const election = missions['election']!
  const endMs = 300_000
  for (let seed = 1; seed <= 8; seed++) {
    const facts: Fact[] = []
    playTestRound(election, { seed, nodes: 5, durationMs: endMs, rules: 'good', chaos: 'default' }, fact =>
      facts.push(fact),
    )
    const watch = watchLeaderless(election)
    const leaders = watchLeaders(election)
    for (const fact of facts) watch.observe(fact)
    let index = 0
    let run = 0
    let max = 0
    for (let ms = 0; ms <= endMs; ms += 100) {
      for (let fact = facts[index]; fact !== undefined && fact.atMs <= ms; fact = facts[++index]) leaders.onFact(fact)
      run = leaders.current().length === 0 ? run + 100 : 0
      max = Math.max(max, run)
    }
    const longest = watch.longest(endMs)
    expect(Math.abs((longest?.toMs ?? 0) - (longest?.fromMs ?? 0) - max)).toBeLessThanOrEqual(200)
  }
  expect(watchLeaderless(missions['quorum-store']!).longest(endMs)).toBeNull()
})
