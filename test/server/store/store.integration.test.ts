import { openSqliteStore } from '#server/store/sqlite.ts'
import {
  storeThatCountsWrites,
  storeWithOrphanedShares,
  storeWithoutBin,
  storeWithoutEpochs,
  storeWithoutDeduplication,
  storeWithoutCompareAndSet,
} from './broken.ts'
import { storeContract } from './contract.ts'
import { temporaryFolder } from '../../cleanup.ts'

storeContract('SQLite', () => openSqliteStore({ folder: temporaryFolder() }))

// The contract can fail: each broken store fails exactly the tests whose titles start as listed.
storeContract('without the epoch check', async () => storeWithoutEpochs(), [
  'rejects writes with a stale epoch',
  'concurrent appends stay in order',
  'matches the reference model',
  'rewrites a class and selected records',
  'a claim succeeds only',
])
storeContract('without input deduplication', async () => storeWithoutDeduplication(), [
  'deduplicates inputs',
  'concurrent appends stay in order',
  'matches the reference model',
])
storeContract('with shares that outlive their class', async () => storeWithOrphanedShares(), [
  'removes a share by id',
  'recordings of a closed class can be shared',
  'deletes a class of any size in batches',
])
storeContract('that counts every write as a use', async () => storeThatCountsWrites(), [
  'moves unused classes to the bin',
  'retains a class until its chosen date',
  'repairs last-use and bin timestamps',
])
storeContract('without a bin', async () => storeWithoutBin(), [
  'moves unused classes to the bin',
  'hides a binned class',
  'acquires an expired binned class',
  'returns the most recently written dates',
  'repairs last-use and bin timestamps',
])
storeContract('without compare-and-set', async () => storeWithoutCompareAndSet(), [
  'a claim succeeds only',
  'only the first of several concurrent claims',
  'a release clears the process',
  'matches the reference model',
])
