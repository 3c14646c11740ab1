// Scripted students play the mission's fault plan at a human pace.

import { describe, expect, test } from 'vitest'
import { isUnsafe } from '#shared/analysis/root-cause.ts'
import { missions } from '#shared/missions/index.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { measurePace } from '../pace.ts'

const mission = missions['heartbeat']!
const SEEDS = seedsUpTo(sampleSize({ test: 2, soak: 6 }))

describe.each([
  ['one student among bots', ['A']],
  ['five students', ['A', 'B', 'C', 'D', 'E']],
])('%s', (_title, nodes) => {
  const play = (strategy: string, paceMs = 3_000) =>
    SEEDS.map(seed =>
      playPacedClass(mission, { seed, paceMs, strategyOf: seat => (seat < nodes.length ? strategy : null) }),
    )
  const countServed = (strategy: string): number =>
    play(strategy)
      .flatMap(({ facts }) => facts)
      .filter(fact => fact.kind === 'replied' && nodes.includes(fact.node)).length

  test('the right timeout serves clearly more clients than 10 s, never suspecting or suspecting everybody', () => {
    const served = countServed('good')
    expect(countServed('impatient') / served).toBeLessThan(0.9)
    expect(countServed('trusting') / served).toBeLessThan(0.9)
    expect(countServed('refusing') / served).toBeLessThan(0.1)
  })
})

test('nobody is without a decision for more than 40 s, or in 95% of rounds for more than a minute with a stop', () => {
  const rounds = SEEDS.map(seed => measurePace(mission, seed))
  for (const { longestGapMs } of rounds.flat()) expect(longestGapMs).toBeLessThanOrEqual(40_000)
  const slowRounds = rounds.filter(seats => seats.some(seat => seat.longestGapWithDowntimeMs > 60_000))
  expect(slowRounds.length / rounds.length).toBeLessThanOrEqual(0.05)
})

test.each([
  ['take 6 s for a decision', { paceMs: 6_000 }],
  ['press a second after they choose', { paceMs: 3_000, lagMs: 1_000 }],
  ['never act', { paceMs: 3_000, strategyOf: () => 'idle' }],
])('students who %s violate no safety invariant', (_title, options) => {
  for (const seed of SEEDS) {
    const causes = playPacedClass(mission, { seed, ...options }).watcher.causes()
    expect(causes.flatMap(({ violations }) => violations).filter(isUnsafe)).toEqual([])
  }
})
