import { expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { faults } from '#shared/faults/index.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'

/** In how many of twenty rounds it shows that one node never suspects a peer, where another crashes for so long. */
function shown(durationMs: number): number {
  const broken = new Set<number>()
  for (let seed = 1; seed <= 20; seed++)
    playRound(
      missions['heartbeat']!,
      {
        seed,
        nodes: 5,
        durationMs: 120_000,
        rules: 'trusting',
        chaos: {
          format: PLAN_FORMAT,
          title: 'One crash',
          scenario: null,
          seed: null,
          steps: [{ do: 'fault', atMs: 60_000, type: 'crash', params: { nodes: ['any'] }, durationMs }],
        },
      },
      fact => {
        if (fact.kind === 'breached' && fact.claim === 'strong-completeness') broken.add(seed)
      },
    )
  return broken.size
}

test('a crash of its usual length lasts long enough to show who never suspects anybody; one of 20 s never does', () => {
  expect(shown(faults.crash.defaultDurationMs)).toBeGreaterThan(5)
  expect(shown(20_000)).toBe(0)
})
