import { expect, test } from 'vitest'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { lease } from '#shared/missions/lease/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'

test('once the lock is released, a press aims at the worker that gets it next', () => {
  const watcher = watchLeaders(lease)
  const handovers: { aimedAt: string | undefined; grantedTo: string }[] = []
  playHeadlessRound(lease, { seed: 1, nodes: 5, durationMs: 120_000, rules: 'good', chaos: 'none' }, fact => {
    if (fact.kind === 'sent' && fact.body.kind === 'granted' && watcher.holder() !== null)
      handovers.push({ aimedAt: watcher.holder()?.grantee, grantedTo: fact.to })
    watcher.onFact(fact)
  })
  expect(handovers.length).toBeGreaterThan(2)
  expect(handovers.filter(({ aimedAt, grantedTo }) => aimedAt !== grantedTo)).toEqual([])
})
