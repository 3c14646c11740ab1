import { rmSync } from 'node:fs'
import { afterAll } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import {
  storeThatCountsWrites,
  storeWithOrphanedShares,
  storeWithoutBin,
  storeWithoutEpochs,
  storeWithoutDeduplication,
  storeWithoutLeases,
} from './broken.ts'
import { storeContract } from './contract.ts'
import { temporaryFolder } from './folder.ts'
import { memoryStore } from './memory.ts'

const folders: string[] = []
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
})

storeContract('SQLite in memory', async () => memoryStore())
storeContract('SQLite', () => {
  const folder = temporaryFolder()
  folders.push(folder)
  return openSqliteStore({ folder })
})

// The contract can fail: each broken store fails exactly the tests whose titles start as listed.
storeContract('without the epoch check', async () => storeWithoutEpochs(), [
  'every write with an older epoch is refused',
  'appends sent without waiting keep their order',
  'any sequence of calls answers as the model does',
  'a class and some of its records are written anew',
  'while the lease of a server runs',
])
storeContract('without the identity of inputs', async () => storeWithoutDeduplication(), [
  'an input is stored once',
  'appends sent without waiting keep their order',
  'any sequence of calls answers as the model does',
])
storeContract('with shares that outlive their class', async () => storeWithOrphanedShares(), [
  'a share is removed by name',
  "a closed class's recordings are shared too",
  'a class is deleted in parts',
])
storeContract('that takes every write for a use', async () => storeThatCountsWrites(), [
  'of the classes that were not used for long',
  'a class that somebody keeps stays',
  'a use and a bin in times to come',
])
storeContract('without a bin', async () => storeWithoutBin(), [
  'of the classes that were not used for long',
  'a class in the bin is found by nobody',
  'what was in the bin for long',
  'the dates that were seen are kept',
  'a use and a bin in times to come',
])
storeContract('without leases', async () => storeWithoutLeases(), ['while the lease of a server runs'])
