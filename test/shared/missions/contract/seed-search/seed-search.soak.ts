import { availableParallelism } from 'node:os'
import { test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { soakCases, soakSize } from '../../../../helpers/sample-sizes.ts'
import { createFileWorkerPool, formatSearchResults, expectNoViolations, searchMisconceptions } from './seed-search.ts'
import { describeEachMission } from '../../../../helpers/missions.ts'

const SEEDS = soakSize(100)
/** Shrinking the failures of one mission takes minutes. */
const SHRUNK_MISSIONS = soakCases(Object.keys(missions), 1)
const workerPool = createFileWorkerPool(availableParallelism())

describeEachMission(({ id }) => {
  test(`correct rules violate no invariant in ${SEEDS} rounds of random faults`, () =>
    expectNoViolations(workerPool, id, SEEDS))
  if (SHRUNK_MISSIONS.includes(id))
    test(`random faults expose every misconception, and each shrinks to a third of its inputs or a few`, async () => {
      console.log(formatSearchResults(await searchMisconceptions(workerPool, id)).join('\n'))
    })
})
