// Other programs and plain file copies on the data directory of a running store.

import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { beforeEach, describe, expect, test } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import type { Store } from '#server/store/types.ts'
import { aClass, anInput } from './samples.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'

let home: string
let file: string
let store: Store
beforeEach(async () => {
  home = temporaryFolder()
  file = join(home, 'live/netsplit.sqlite')
  store = await openSqliteStore({ folder: join(home, 'live') })
  await store.createClass({ ...aClass('C'), body: { name: 'Zebulon' } })
  closeLater(() => store.close())
})

async function classesIn(folder: string): Promise<string[]> {
  const copy = await openSqliteStore({ folder: join(home, folder) })
  const classes = await copy.openClasses()
  await copy.close()
  return classes.map(({ classId }) => classId)
}

describe('the data directory of a running store', { tags: 'slow' }, () => {
  test('can be copied with VACUUM INTO', async () => {
    const db = new DatabaseSync(file)
    db.prepare('VACUUM INTO ?').run(join(home, 'netsplit.sqlite'))
    db.close()
    expect(await classesIn('.')).toEqual(['C'])
  })

  test('can be copied whole, and the copy is not locked', async () => {
    cpSync(join(home, 'live'), join(home, 'copy'), { recursive: true })
    expect(await classesIn('copy')).toEqual(['C'])
  })

  test('has all writes in the database file alone once it is idle', async () => {
    await store.createClass(aClass('D'))
    const copyAlone = (): Promise<string[]> => {
      cpSync(file, join(home, 'copy/netsplit.sqlite'))
      return classesIn('copy')
    }
    await expect.poll(copyAlone).toEqual(['C', 'D'])
  })

  test('has a write in the database file after some seconds, even if it is never idle', async () => {
    await store.createClass({ ...aClass('D'), body: { name: 'Quartermain' } })
    const isInFile = async (): Promise<boolean> => {
      await store.lastSeq('D')
      return readFileSync(file, 'latin1').includes('Quartermain')
    }
    await expect.poll(isInFile, { interval: 100 }).toBe(true)
  })

  test('loses every trace of a class that was deleted during a backup, once the backup ends', async () => {
    const reader = new DatabaseSync(file)
    reader.exec('BEGIN; SELECT * FROM classes')
    await store.deleteClass('C', 1)
    const contents = (): string => readFileSync(file, 'latin1') + readFileSync(`${file}-wal`, 'latin1')
    expect(contents()).toContain('Zebulon')
    reader.close()
    await expect.poll(() => contents().includes('Zebulon')).toBe(false)
  })
})

describe('opening a data directory', { tags: 'slow' }, () => {
  test('refuses a file with a damaged page that the start would not read', async () => {
    const inputs = Array.from({ length: 2_000 }, (_, index) => anInput(index))
    await store.append('C', 1, 1, inputs)
    await store.close()
    const bytes = readFileSync(file)
    writeFileSync(file, bytes.fill(0xa5, bytes.length - 4_096))
    await expect(classesIn('live')).rejects.toThrow(/damaged.*netsplit\.sqlite/)
  })

  test('refuses a write-ahead log without its database file, which SQLite would delete', async () => {
    await store.createClass(aClass('D'))
    cpSync(`${file}-wal`, join(home, 'copy/netsplit.sqlite-wal'))
    await expect(classesIn('copy')).rejects.toThrow(/netsplit\.sqlite is missing or empty/)
  })

  test('refuses a file in place of the directory', async () => {
    await expect(classesIn('live/netsplit.sqlite')).rejects.toThrow(/it is not a folder/)
  })
})
