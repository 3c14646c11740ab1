import { rmSync } from 'node:fs'
import { afterAll } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import {
  storeThatCountsWrites,
  storeThatKeepsShares,
  storeWithoutBin,
  storeWithoutEpochs,
  storeWithoutIdentity,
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

// The contract can fail: broken stores break exactly these promises, and keep the others.
storeContract('without the epoch check', async () => storeWithoutEpochs(), [
  'STORE-4',
  'STORE-7',
  'STORE-15',
  'STORE-20',
  'STORE-25',
])
storeContract('without the identity of inputs', async () => storeWithoutIdentity(), ['STORE-6', 'STORE-7', 'STORE-15'])
storeContract('with shares that outlive their class', async () => storeThatKeepsShares(), [
  'STORE-17',
  'STORE-18',
  'STORE-24',
])
storeContract('that takes every write for a use', async () => storeThatCountsWrites(), [
  'STORE-21',
  'STORE-22',
  'STORE-30',
])
storeContract('without a bin', async () => storeWithoutBin(), [
  'STORE-21',
  'STORE-27',
  'STORE-28',
  'STORE-29',
  'STORE-30',
])
storeContract('without leases', async () => storeWithoutLeases(), ['STORE-25'])
