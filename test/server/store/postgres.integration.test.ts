import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { logger } from '#server/infra/logger.ts'
import { deleteExpiredClasses } from '#server/ownership/retention.ts'
import { DAY_MS, WallClock } from '#server/ownership/wall-clock.ts'
import { PENDING_CALLS_MAX } from '#server/store/limits.ts'
import { forPostgres } from '#server/store/migrations.ts'
import { openPostgresStore } from '#server/store/postgres.ts'
import { connectPostgres } from '#server/store/postgres-client.ts'
import { runSqlProgram } from '#server/store/postgres-schema.ts'
import { queryAll } from '#server/store/sql/sql-program.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { storeContract } from './contract.ts'
import { aClass, anInput, aShare, aWatermark, expectRefusal, countCommits } from './samples.ts'
import { PASSWORD, startDatabase } from './database.ts'
import type { DatabaseServer } from './database.ts'
import { expectMigrated, ROWS, TABLES } from './schema-6.ts'

describe.skipIf(isMissing('postgres'))('with PostgreSQL', () => {
  let server: DatabaseServer
  let url: string
  beforeAll(async () => {
    server = await startDatabase()
  })
  beforeEach(async () => {
    url = await server.emptyUrl()
  })

  storeContract('PostgreSQL', () => openPostgresStore({ url }))

  test('admits only as much as fits within the storage limit, although several servers write at once', async () => {
    const stores = await Promise.all(['A', 'B', 'C'].map(() => openPostgresStore({ url })))
    for (const store of stores) closeLater(() => store.close())
    await stores[0]!.createClass(aClass('first'))
    await stores[0]!.setStorageLimit(10 * (await stores[0]!.readUsage()).bytes)
    await Promise.allSettled(
      Array.from({ length: 60 }, (_, index) => stores[index % 3]!.createClass(aClass(`C${index}`))),
    )
    expect(await stores[0]!.countClasses()).toBe(10)
  })

  test('groups the calls that arrive during a write into one commit', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    const before = await countCommits()
    await Promise.all(Array.from({ length: 100 }, (_, index) => store.append('C', 1, index + 1, [anInput(index)])))
    // The first call forms one group, and the other 99 the second.
    expect((await countCommits()) - before).toBe(2)
    expect(await store.lastSeq('C')).toBe(100)
    await store.close()
  })

  test('shares classes, epochs and input deduplication between servers', async () => {
    const first = await openPostgresStore({ url })
    const second = await openPostgresStore({ url })
    await first.createClass(aClass('C'))
    await first.append('C', 1, 1, [anInput(1), aWatermark(250)])
    expect(await second.acquire('C')).toEqual({ ownerEpoch: 2 })
    await expectRefusal(first.append('C', 1, 3, [anInput(2)]), 'stale-owner')
    await expectRefusal(second.append('C', 2, 3, [anInput(1)]), 'duplicate-input')
    expect(await second.append('C', 2, 3, [anInput(2)])).toEqual({ lastSeq: 3 })
    expect(await first.read('C')).toHaveLength(3)
    await Promise.all([first.close(), second.close()])
  })

  test('fails only the invalid append of a group', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    const results = await Promise.allSettled([
      store.lastSeq('C'), // sent alone, so that the next three make one group
      store.append('C', 1, 1, [anInput(1)]),
      store.append('C', 1, 2, [anInput(2), { ...anInput(3), round: 1.5 }, anInput(4)]),
      store.append('C', 1, 2, [anInput(3)]),
    ])
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'fulfilled'])
    expect((await store.read('C')).map(({ clientSeq }) => clientSeq)).toEqual([1, 3])
    await store.close()
  })

  test.for([
    ['a constraint', `ALTER TABLE classes ADD CHECK (body NOT LIKE '%Grace%')`],
    ['a trigger', `CREATE TRIGGER no AFTER UPDATE ON classes FOR EACH ROW EXECUTE PROCEDURE refuse()`],
    [
      'a check at the commit',
      `CREATE CONSTRAINT TRIGGER no AFTER UPDATE ON classes INITIALLY DEFERRED FOR EACH ROW EXECUTE PROCEDURE refuse()`,
    ],
  ] as const)('fails only the call that %s refuses, and logs it once without its data', async ([, statement]) => {
    const logged = vi.spyOn(logger, 'error')
    onTestFinished(() => logged.mockRestore())
    const store = await openPostgresStore({ url })
    await Promise.all([store.createClass(aClass('C')), store.createClass(aClass('D'))])
    await server.query(
      `CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE '%', NEW.body; END $$; ${statement}`,
      url,
    )
    await Promise.all([
      store.lastSeq('C'), // sent alone, so that the next three make one group
      expectRefusal(store.updateBody('C', 1, 'Grace'), 'storage-refused'),
      store.append('D', 1, 1, [anInput(1)]),
      expectRefusal(store.updateBody('C', 1, 'Grace Hopper'), 'storage-refused'),
    ])
    expect(await store.read('D')).toHaveLength(1)
    expect(logged.mock.calls).toEqual([
      [{ err: expect.stringMatching(/SQLSTATE/) }, 'The store call updateBody failed.'],
    ])
    expect(JSON.stringify(logged.mock.calls)).not.toContain('Grace')
    await store.close()
  })

  test('fails only the calls that need a right which was revoked', async () => {
    await server.query(`CREATE ROLE app LOGIN PASSWORD 'app'; GRANT ALL ON SCHEMA ${url.replace(/.*%3D/, '')} TO app`)
    const store = await openPostgresStore({ url: url.replace(/\/\/.*@/, '//app:app@') })
    await store.createClass(aClass('C'))
    await server.query('REVOKE INSERT ON records FROM app', url)
    await Promise.all([
      store.lastSeq('C'),
      expectRefusal(store.append('C', 1, 1, [anInput(1)]), 'storage-refused'),
      store.createClass(aClass('D')),
    ])
    await store.close()
  })

  test('answers lookups while the queue of other calls is full', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'), 'first')
    const blocker = await server.connect(url)
    await blocker.query('BEGIN; SELECT 1 FROM classes FOR UPDATE')
    const pending = [store.lastSeq('C'), ...Array.from({ length: PENDING_CALLS_MAX - 1 }, () => store.readDates())]
    await expectRefusal(store.readDates(), 'overloaded')
    const owner = { classId: 'C', ownerEpoch: 1, processId: 'first' }
    expect([await store.listOwned('first'), await store.findOwner('C')]).toEqual([[owner], owner])
    await store.ping()
    await blocker.end()
    await Promise.all(pending)
    await store.close()
  })

  test('sweeps without waiting for a class that another server has locked, which could deadlock', async () => {
    const store = await openPostgresStore({ url })
    for (const id of ['NEW', 'OLD', 'AHEAD', 'BINNED']) await store.createClass(aClass(id))
    await server.query(
      `UPDATE classes SET used_at_ms = 1 WHERE class_id IN ('OLD', 'BINNED');
      UPDATE classes SET binned_at_ms = 2 WHERE class_id = 'BINNED';
      UPDATE classes SET used_at_ms = 999, binned_at_ms = 999 WHERE class_id = 'AHEAD'`,
      url,
    )
    const sweep = () =>
      Promise.all([
        store.repairDates(100),
        store.binUnused({ nowMs: 100, closedBeforeMs: 50, openBeforeMs: 50 }),
        store.takeBinned({ nowMs: 100, binnedBeforeMs: 50 }),
      ])
    const other = await server.connect(url)
    await other.query('BEGIN; SELECT 1 FROM classes FOR UPDATE')
    expect(await sweep()).toEqual([[], null, null])
    await other.query('COMMIT')
    await other.end()
    expect(await sweep()).toEqual([['AHEAD'], 'OLD', { classId: 'BINNED', ownerEpoch: 2 }])
    await store.close()
  })

  test('runs a group again that the database aborted to end a deadlock', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    await store.createRecording({ recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: null }, 1)
    const other = await server.connect(url)
    await other.query(`SET deadlock_timeout = '1min'; BEGIN; SELECT 1 FROM recordings FOR UPDATE`)
    const writes = Promise.all([
      store.readDates(),
      store.append('C', 1, 1, [anInput(1)]),
      store.saveFacts('R', new Uint8Array(1)),
    ])
    await expect.poll(async () => (await other.query('SELECT 1 FROM pg_locks WHERE NOT granted')).rowCount).toBe(1)
    await other.query('SELECT 1 FROM classes FOR UPDATE; COMMIT')
    await writes
    expect(await store.lastSeq('C')).toBe(1)
    await Promise.all([other.end(), store.close()])
  })

  test('migrates an empty database once when several servers start together', async () => {
    const stores = await Promise.all([1, 2, 3, 4].map(() => openPostgresStore({ url })))
    await stores[0]!.createClass(aClass('C'))
    for (const store of stores) expect(await store.openClasses()).toHaveLength(1)
    await Promise.all(stores.map(store => store.close()))
  })

  test('migrates an older database without losing data, and refuses a newer one', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    await store.createRecording({ recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: { seed: 7 } }, 1)
    await store.close()
    await server.query(
      'DROP TABLE storage_usage, storage_limit, stories, lessons, results, submissions, work, shares, seen_dates; DROP INDEX classes_open; ALTER TABLE classes DROP COLUMN server_id, DROP COLUMN used_at_ms, DROP COLUMN keep_until_ms, DROP COLUMN binned_at_ms; ALTER TABLE recordings DROP COLUMN started_at_ms; ALTER TABLE records DROP COLUMN stored_at_ms; UPDATE netsplit_schema SET version = 1',
      url,
    )
    const again = await openPostgresStore({ url })
    expect(await again.readRecording('R')).toMatchObject({ header: { seed: 7 } })
    expect(await again.readDates()).toMatchObject({ ranMs: 1_000, doubtedDays: 0 })
    await again.createShare(aShare('S', 5_000))
    await again.close()
    await server.query('UPDATE netsplit_schema SET version = 99', url)
    await expect(openPostgresStore({ url })).rejects.toThrow(/newer version of Netsplit/)
  })

  test('migrates class records and worksheets of schema version 6 to the current names', async () => {
    await server.query(
      `${forPostgres(TABLES)}; ${ROWS};
      CREATE TABLE netsplit_schema (version BIGINT NOT NULL); INSERT INTO netsplit_schema VALUES (6)`,
      url,
    )
    const store = await openPostgresStore({ url })
    await expectMigrated(store)
    await store.close()
  })

  test('lets two servers delete expired classes concurrently, leaving the others', async () => {
    const stores = [await openPostgresStore({ url }), await openPostgresStore({ url })] as const
    const [first, second] = stores
    let nowMs = 100 * DAY_MS
    const ids = Array.from({ length: 12 }, (_, n) => `CLASS${n}`)
    for (const [n, id] of ids.entries()) {
      await first.createClass(aClass(id))
      // Each server gets a class that takes several batches to delete.
      await first.append(
        id,
        1,
        1,
        Array.from({ length: n < 2 ? 3_000 : 10 }, (_item, index) => aWatermark(index)),
      )
      await first.updateBody(id, 1, {}, n < 10 ? DAY_MS : 99 * DAY_MS)
      await first.closeClass(id, 1, DAY_MS)
    }
    const clocks = stores.map(store => new WallClock(store, () => nowMs))
    const sweep = async (): Promise<void> => {
      for (const clock of clocks) await clock.check()
      await Promise.all(stores.map((store, n) => deleteExpiredClasses(store, 30, clocks[n]!)))
    }
    await sweep()
    expect(await Promise.all(ids.map(async id => (await second.readBinned(id)) !== null))).toEqual(
      ids.map((_, n) => n < 10),
    )
    for (const day of [108, 109]) {
      nowMs = day * DAY_MS
      await sweep()
    }
    const left = await Promise.all(ids.map(async id => ((await second.readClass(id)) === null ? [] : [id])))
    expect(left.flat()).toEqual(['CLASS10', 'CLASS11'])
    expect(await second.lastSeq('CLASS11')).toBe(10)
    await Promise.all(stores.map(store => store.close()))
  })

  test('reads the current time in now_ms(), although its transaction has waited', async () => {
    const client = await connectPostgres(url)
    closeLater(() => client.end())
    await client.begin()
    const readNowMs = async () =>
      (await runSqlProgram(client, queryAll<{ ms: number }>('SELECT now_ms() AS ms')))[0]!.ms
    const beforeMs = await readNowMs()
    await client.query('SELECT pg_sleep(0.01)')
    expect(await readNowMs()).toBeGreaterThan(beforeMs)
  })

  test('makes lastSeq wait for a transaction that is still in progress', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    // Simulate a connection lost mid-commit, whose transaction is still open in the database.
    const lost = await server.connect(url)
    await lost.query(
      `BEGIN; SELECT 1 FROM classes WHERE class_id = 'C' FOR UPDATE; INSERT INTO records VALUES ('C', 1, 1, 0, 'host', 1, 'null')`,
    )
    const lastSeq = store.lastSeq('C')
    await expect.poll(() => server.query('SELECT 1 FROM pg_locks WHERE NOT granted')).toHaveLength(1)
    await lost.query('COMMIT')
    expect(await lastSeq).toBe(1)
    await lost.end()
    await store.close()
  })

  test('rejects an invalid or unreachable URL with one line that omits the password', async () => {
    const written = encodeURIComponent(PASSWORD)
    const cases: [string, RegExp][] = [
      [
        url.replace(written, 'wrong'),
        /^The database of DATABASE_URL cannot be used: password authentication failed for user "netsplit"$/,
      ],
      [
        url.replace('/postgres?', '/nowhere?'),
        /^The database of DATABASE_URL cannot be used: database "nowhere" does not exist$/,
      ],
      [
        `postgres://netsplit:${written}@localhost:1/postgres`,
        /^The database of DATABASE_URL cannot be used: .*ECONNREFUSED/,
      ],
      [`postgres://netsplit:${written}@localhost:port/postgres`, /^DATABASE_URL must read /],
      // Unescaped characters end the password early, so the rest could be taken for a host or database name.
      [url.replace(written, PASSWORD), /^DATABASE_URL must read postgres:\/\/USER:PASSWORD@HOST:5432\/DATABASE, /],
      ['postgres://netsplit:12/secret@localhost/postgres', /^DATABASE_URL must read /],
      ['mysql://netsplit@localhost/postgres', /^DATABASE_URL must read /],
      ['./data', /^DATABASE_URL must read /],
    ]
    for (const [invalidUrl, sentence] of cases) {
      const opening = openPostgresStore({ url: invalidUrl })
      await expectRefusal(opening, 'storage-failed')
      const { message } = (await opening.catch((error: unknown) => error)) as Error
      expect(message).toMatch(sentence)
      expect(message).not.toMatch(/p@ss|w\?rd|p%40ss|secret|wrong|\n/)
    }
  })
})
