import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { failuresOf } from '../../../shrink/failing-runs.ts'
import { createFileWorkerPool, searchMisconceptions } from './seed-search.ts'
import { sampledMissions } from '../../../../missions.ts'

const workerPool = createFileWorkerPool(1)

for (const [id, mission] of Object.entries(missions)) {
  test.each(Object.keys(mission.protocol.misconceptions))(
    `${id}: %s declares an invariant that it violates or an objective that it misses`,
    rules => expect(failuresOf(mission, rules)).not.toEqual([]),
  )
}

for (const id of Object.keys(sampledMissions)) {
  // `npm run soak` searches for every misconception, and also plays 10,000 rounds of correct rules.
  test(
    `${id}: random faults expose the first misconception, which shrinks to a third of its inputs or a few`,
    { tags: 'slow' },
    async () => expect((await searchMisconceptions(workerPool, id, 1)).length).toBeGreaterThan(0),
  )
}
