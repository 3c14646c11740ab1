import { availableParallelism } from 'node:os'
import { test } from 'vitest'
import { workerPoolOfFile, huntedLines, searchGood, searchMisconceptions } from './searched.ts'
import { searchedMissions } from '../../../../missions.ts'

const SEEDS = 10_000
const workerPool = workerPoolOfFile(availableParallelism())

for (const id of Object.keys(searchedMissions)) {
  test(`${id}: ${SEEDS} rounds of a monkey break nothing with good rules`, () => searchGood(workerPool, id, SEEDS))
  test(`${id}: a monkey finds every misconception, each of which shrinks to a third of its inputs, or to a few`, async () => {
    console.log(huntedLines(await searchMisconceptions(workerPool, id)).join('\n'))
  })
}
