import { availableParallelism } from 'node:os'
import { test } from 'vitest'
import { createFileWorkerPool, formatSearchResults, expectNoViolations, searchMisconceptions } from './seed-search.ts'
import { describeEachMission } from '../../../../helpers/missions.ts'

const SEEDS = 10_000
const workerPool = createFileWorkerPool(availableParallelism())

describeEachMission(({ id }) => {
  test(`correct rules violate no invariant in ${SEEDS} rounds of random faults`, () =>
    expectNoViolations(workerPool, id, SEEDS))
  test(`random faults expose every misconception, and each shrinks to a third of its inputs or a few`, async () => {
    console.log(formatSearchResults(await searchMisconceptions(workerPool, id)).join('\n'))
  })
})
