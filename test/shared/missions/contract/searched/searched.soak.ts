import { availableParallelism } from 'node:os'
import { test } from 'vitest'
import { workerPoolOfFile, huntedLines, searchGood, searchMisconceptions } from './searched.ts'
import { searchedMissions } from '../../../../missions.ts'

const SEEDS = 10_000
const workerPool = workerPoolOfFile(availableParallelism())

for (const id of Object.keys(searchedMissions)) {
  test(`${id}: correct rules violate no invariant in ${SEEDS} rounds of random faults`, () =>
    searchGood(workerPool, id, SEEDS))
  test(`${id}: random faults expose every misconception, and each shrinks to a third of its inputs or a few`, async () => {
    console.log(huntedLines(await searchMisconceptions(workerPool, id)).join('\n'))
  })
}
