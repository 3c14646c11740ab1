import { chmodSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import type { StoreCall } from '#server/store/calls.ts'
import { locationFromEnvironment } from '#server/store/location.ts'
import { DATA_FILE, isFolderLocked, LOCK_FILE, lockFolder } from '#server/store/lock.ts'
import { createSqliteConnection, MANIFEST_TABLE, migrate, withDatabase } from '#server/store/sqlite-connection.ts'
import { sqlCalls } from '#server/store/sql/all-calls.ts'
import { queryOne } from '#server/store/sql/sql-program.ts'
import { createAndLockFolder } from '#server/store/sqlite.ts'
import { aClass } from './samples.ts'
import { aPiece } from './work-contract.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = temporaryFolder()
  file = join(folder, DATA_FILE)
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** Opens the data file with one class in it. */
function connect() {
  const connection = createSqliteConnection({ file, databaseBytesMax: null })
  closeLater(() => connection.close())
  connection.runGroup([{ name: 'createClass', args: [{ ...aClass('C'), body: '"Lovelace"' }, null] }])
  return connection
}

describe('the lock of a data folder', () => {
  test('is held until it is released', () => {
    const unlock = lockFolder(folder)
    const wasLocked = isFolderLocked(folder)
    unlock()
    expect([wasLocked, isFolderLocked(folder)]).toEqual([true, false])
  })

  test('is checked without creating a file', () => {
    expect([isFolderLocked(folder), readdirSync(folder)]).toEqual([false, []])
  })

  test('counts as held without its file while the data file is open', () => {
    connect()
    expect(isFolderLocked(folder)).toBe(true)
    expect(() => lockFolder(folder)).toThrow(/in use/)
  })
})

// Windows has no such modes.
if (process.platform !== 'win32')
  describe('other accounts', () => {
    const modeOf = (path: string): number => statSync(path).mode & 0o777

    test.each([
      ['lose access to a dedicated folder', 0o755, 'lost+found', 0o700],
      ['keep access to a folder with other files', 0o755, 'notes.txt', 0o755],
      ['keep access to a shared folder', 0o1777, 'lost+found', 0o777],
    ])('%s, and never to the data', (_title, mode, other, expected) => {
      chmodSync(folder, mode)
      for (const name of [DATA_FILE, other]) writeFileSync(join(folder, name), '', { mode: 0o644 })
      createAndLockFolder(folder)()
      expect([folder, file, join(folder, LOCK_FILE)].map(modeOf)).toEqual([expected, 0o600, 0o600])
    })

    test('are told how to get a folder that they may not write to', () => {
      const path = join(folder, 'data')
      const ownId = process.geteuid?.() ?? 0
      // Root may write anywhere, so it acts as `nobody`.
      const userId = ownId === 0 ? 65_534 : ownId
      chmodSync(folder, 0o555)
      process.seteuid?.(userId)
      try {
        expect(() => createAndLockFolder(path)).toThrow(`chown -R ${userId} "${path}"`)
      } finally {
        process.seteuid?.(ownId)
        chmodSync(folder, 0o700)
      }
    })

    test('cannot read a new data file or its log', () => {
      connect()
      expect([file, `${file}-wal`].map(modeOf)).toEqual([0o600, 0o600])
    })
  })

describe('an SQLite connection', () => {
  const contents = (): string => [file, `${file}-wal`].map(path => readFileSync(path, 'latin1')).join('')

  test('waits for the disk at every commit', () => {
    vi.spyOn(sqlCalls, 'readDates').mockReturnValue(queryOne('PRAGMA synchronous'))
    const full = 2
    expect(connect().runGroup([{ name: 'readDates', args: [] }])).toMatchObject([{ value: { synchronous: full } }])
  })

  test.each<[StoreCall, string]>([
    [{ name: 'trimWork', args: ['C', 1, []] }, 'Essay'],
    [{ name: 'rewrite', args: ['C', 1, '{}', []] }, 'Lovelace'],
    [{ name: 'takeBinned', args: [{ nowMs: 1, binnedBeforeMs: 1 }] }, 'Lovelace'],
    [{ name: 'deleteClass', args: ['C', 1] }, 'Essay'],
  ])('has removed the data from its files when $name returns', (call, text) => {
    const connection = connect()
    connection.runGroup([{ name: 'putWork', args: ['C', 1, aPiece('ada', { content: 'Essay' }), 0] }])
    expect(contents()).toContain(text)
    connection.runGroup([call])
    expect(contents().includes(text)).toBe(false)
  })

  test('empties its log after another connection has written, which may have erased data', () => {
    const connection = connect()
    withDatabase(file, {}, db => db.exec('DELETE FROM classes'))
    connection.runGroup([{ name: 'ping', args: [] }])
    expect(statSync(`${file}-wal`).size).toBe(0)
  })

  test('drops the manifest of a backup that was copied into place', () => {
    withDatabase(file, {}, db => db.exec(`CREATE TABLE ${MANIFEST_TABLE} (checksum TEXT)`))
    connect()
    expect(() => withDatabase(file, {}, db => db.exec(`SELECT 1 FROM ${MANIFEST_TABLE}`))).toThrow(/no such table/)
  })
})

describe('a migration', () => {
  test('changes nothing if a later one fails', () => {
    withDatabase(file, {}, db => db.exec('CREATE TABLE work (other TEXT)'))
    expect(() => withDatabase(file, {}, db => migrate(db))).toThrow(/already exists/)
    expect(withDatabase(file, {}, db => db.prepare('SELECT name FROM sqlite_schema').all())).toEqual([{ name: 'work' }])
  })

  const selectAfterMigration = (sql: string) =>
    withDatabase(':memory:', {}, db => {
      migrate(db, 4)
      db.exec(`INSERT INTO classes (class_id, created_at_ms, host_secret_hash, body, owner_epoch, used_at_ms)
      VALUES ('C', 1, '', '{damaged', 1, 9), ('D', 5, '', 'null', 1, NULL)`)
      migrate(db)
      return db.prepare(sql).get()
    })

  test('leaves damaged text as it is', () => {
    expect(selectAfterMigration("SELECT body FROM classes WHERE class_id = 'C'")).toEqual({ body: '{damaged' })
  })

  test('starts the clock history with the latest use of any class', () => {
    expect(selectAfterMigration('SELECT sure_ms FROM seen_dates')).toEqual({ sure_ms: 9 })
  })
})

test('an empty DATABASE_URL selects the data folder', () => {
  vi.stubEnv('DATABASE_URL', '').stubEnv('NETSPLIT_DATA', folder)
  expect(locationFromEnvironment()).toEqual({ folder })
})
