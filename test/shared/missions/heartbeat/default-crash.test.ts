import { expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { faults } from '#shared/faults/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'

/** Returns in how many of 20 runs a crash of this duration exposes a node that never suspects its peers. */
function violatingRuns(durationMs: number): number {
  const seeds = new Set<number>()
  for (let seed = 1; seed <= 20; seed++)
    playHeadlessRound(
      missions['heartbeat']!,
      {
        seed,
        nodes: 5,
        durationMs: 120_000,
        rules: 'trusting',
        chaos: {
          format: PLAN_FORMAT,
          title: 'One crash',
          missionId: null,
          seed: null,
          steps: [{ do: 'fault', atMs: 60_000, type: 'crash', params: { nodes: ['any'] }, durationMs }],
        },
      },
      fact => {
        if (fact.kind === 'violated' && fact.invariant === 'strong-completeness') seeds.add(seed)
      },
    )
  return seeds.size
}

test('a crash of the default duration exposes a node that never suspects, but one of 20 s does not', () => {
  expect(violatingRuns(faults.crash.defaultDurationMs)).toBeGreaterThan(5)
  expect(violatingRuns(20_000)).toBe(0)
})
