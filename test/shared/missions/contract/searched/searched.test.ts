import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { failuresOf } from '../../../shrink/failing-runs.ts'
import { workerPoolOfFile, searchMisconceptions } from './searched.ts'
import { engineMissions } from '../../../../missions.ts'

const workerPool = workerPoolOfFile(1)

for (const [id, mission] of Object.entries(missions)) {
  test.each(Object.keys(mission.misconceptions))(
    `${id}: %s is known for an invariant that it breaks or a metric that it misses`,
    rules => expect(failuresOf(mission, rules)).not.toEqual([]),
  )
}

for (const id of Object.keys(engineMissions)) {
  // `npm run soak` searches for all of them, and plays 10,000 rounds of good rules beside.
  test(`${id}: a monkey finds the first misconception, which shrinks to a third of its inputs, or to a few`, async () =>
    expect((await searchMisconceptions(workerPool, id, 1)).length).toBeGreaterThan(0))
}
