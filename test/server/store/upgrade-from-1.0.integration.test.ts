import { DatabaseSync } from 'node:sqlite'
import { beforeAll, describe, expect, test } from 'vitest'
import { inspectData } from '#server/store/backup/backup.ts'
import { forPostgres } from '#server/store/migrations.ts'
import { openPostgresStore } from '#server/store/postgres.ts'
import { isMissing } from '../../helpers/needs.ts'
import { startDatabase } from './database.ts'
import type { DatabaseServer } from './database.ts'
import stored from './version-1.0/class.json' with { type: 'json' }
import { DUMP, testClassOfVersion1 } from './version-1.0/suite.ts'

/** The tables of version 1.0, each after those that it refers to. */
const TABLES = ['classes', 'records', 'recordings', 'shares', 'servers', 'seen_dates', 'work', 'submissions']

describe.skipIf(isMissing('postgres'))('a PostgreSQL database of version 1.0', () => {
  let database: DatabaseServer
  beforeAll(async () => {
    database = await startDatabase()
  })

  /** Loads the dump into a new schema, with its class under a server's lease, and returns the URL. */
  async function loadDump(leaseUntilMs = 0): Promise<string> {
    const url = await database.emptyUrl()
    const client = await database.connect(url)
    const dump = new DatabaseSync(':memory:')
    dump.exec(`${DUMP}
      INSERT INTO servers VALUES ('old', 'http://10.0.0.5:2567', ${leaseUntilMs});
      UPDATE classes SET server_id = 'old'`)
    const definitions = dump.prepare('SELECT sql FROM sqlite_master WHERE tbl_name = ? AND sql NOT NULL ORDER BY rowid')
    for (const table of TABLES) {
      for (const { sql } of definitions.all(table)) await client.query(forPostgres(String(sql)))
      for (const row of dump.prepare(`SELECT * FROM ${table}`).all()) {
        const values = Object.values(row)
        await client.query(`INSERT INTO ${table} VALUES (${values.map((_, n) => `$${n + 1}`).join(', ')})`, values)
      }
    }
    await client.query('CREATE TABLE netsplit_schema (version BIGINT NOT NULL); INSERT INTO netsplit_schema VALUES (9)')
    dump.close()
    await client.end()
    return url
  }

  describe('has a class that', () => {
    testClassOfVersion1(async () => ({ databaseUrl: await loadDump() }))
  })

  test('forgets which server had a class, and does not know the age of its log', async () => {
    const store = await openPostgresStore({ url: await loadDump() })
    expect(await store.openClasses()).toMatchObject([{ classId: stored.instructor.code, processId: null }])
    expect(await store.logAgeMs(stored.instructor.code)).toBeNull()
    await store.close()
  })

  test('is not migrated under a running server', async () => {
    const url = await loadDump(Date.now() + 50_000)
    await expect(openPostgresStore({ url })).rejects.toThrow('Netsplit 1.0 is running on it')
    expect(await inspectData({ folder: '', databaseUrl: url })).toMatchObject({ version: 9 })
  })

  test('counts as in use while the lease of a server lasts', async () => {
    const inspect = async (untilMs: number) => inspectData({ folder: '', databaseUrl: await loadDump(untilMs) })
    expect(await inspect(Date.now() + 50_000)).toEqual({ version: 9, isInUse: true })
    expect(await inspect(Date.now() - 1_000)).toEqual({ version: 9, isInUse: false })
  })
})
