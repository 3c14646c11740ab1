import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { failuresOf } from '../../../../server/cli/shrink/failing-runs.ts'
import { createFileWorkerPool, searchMisconceptions } from './seed-search.ts'

for (const [id, mission] of Object.entries(missions)) {
  test.each(Object.keys(mission.protocol.misconceptions))(
    `${id}: %s declares an invariant that it violates or an objective that it misses`,
    rules => expect(failuresOf(mission, rules)).not.toEqual([]),
  )
}

// The search and the shrinker ignore missions, and the transcripts pin a failure of every misconception.
test(
  'random faults expose a misconception, which shrinks to a third of its inputs or a few',
  { tags: 'slow' },
  async () => expect(await searchMisconceptions(createFileWorkerPool(1), 'election', 1)).not.toEqual([]),
)
