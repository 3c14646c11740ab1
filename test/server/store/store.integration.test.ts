import { openSqliteStore } from '#server/store/sqlite.ts'
import type { Store } from '#server/store/types.ts'
import {
  storeThatCountsWrites,
  storeWithOrphanedShares,
  storeWithoutBin,
  storeWithoutEpochs,
  storeWithoutDeduplication,
  storeWithoutCompareAndSet,
} from './broken.ts'
import { storeContract } from './contract.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

storeContract('SQLite', () => openSqliteStore({ folder: temporaryFolder() }))

/** Shows that the contract can fail: a broken store fails the tests whose titles start as listed. */
function expectFailures(name: string, createBroken: () => Store, titles: readonly string[]): void {
  storeContract(name, async () => createBroken(), { only: titles, mustFail: true })
}

expectFailures('without the epoch check', storeWithoutEpochs, [
  'rejects writes with a stale epoch',
  'concurrent appends stay in order',
  'matches the reference model',
  'rewrites a class and selected records',
  'a claim succeeds only',
])
expectFailures('without input deduplication', storeWithoutDeduplication, [
  'deduplicates inputs',
  'concurrent appends stay in order',
  'matches the reference model',
])
expectFailures('with shares that outlive their class', storeWithOrphanedShares, [
  'removes a share by id',
  'recordings of a closed class can be shared',
  'deletes a class of any size in batches',
])
expectFailures('that counts every write as a use', storeThatCountsWrites, [
  'moves unused classes to the bin',
  'retains a class until its chosen date',
  'repairs last-use and bin timestamps',
])
expectFailures('without a bin', storeWithoutBin, [
  'moves unused classes to the bin',
  'hides a binned class',
  'acquires an expired binned class',
  'returns the most recently written dates',
  'repairs last-use and bin timestamps',
])
expectFailures('without compare-and-set', storeWithoutCompareAndSet, [
  'a claim succeeds only',
  'only the first of several concurrent claims',
  'a release clears the process',
  'matches the reference model',
])
