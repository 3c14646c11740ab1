// What the store asks of PostgreSQL, with the driver's connection replaced. The integration tier has a real database.
import { Client, DatabaseError } from 'pg'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { closeLater } from '../../helpers/cleanup.ts'
import { forPostgres, SCHEMA_VERSION } from '#server/store/migrations.ts'
import { connectPostgres, toStorageFailure } from '#server/store/postgres-client.ts'
import { openPostgresStore } from '#server/store/postgres.ts'
import type { Store } from '#server/store/types.ts'
import { aShare, expectRefusal } from './samples.ts'
import { aPiece } from './work-contract.ts'

const DATABASE = 'postgres://user:secret@host/db'
const errorOf = (code: string, message = 'failed') => Object.assign(new DatabaseError(message, 0, 'error'), { code })

beforeEach(() => {
  vi.stubEnv('PGSSLMODE', '')
  vi.spyOn(Client.prototype, 'connect').mockResolvedValue(undefined)
  vi.spyOn(Client.prototype, 'end').mockResolvedValue(undefined)
  closeLater(() => vi.restoreAllMocks().unstubAllEnvs())
})

describe('connectPostgres', () => {
  test.each([
    ['', [true, false]],
    ['sslmode=allow', [false, true]],
    ['sslmode=disable', [false]],
    ['sslmode=require', [true]],
    ['ssl=true', [true]],
    ['ssl=no-verify', [true]],
    ['sslrootcert=system', [true]],
    ['host=/run/postgresql', [false]],
    ['sslmode=other', []],
  ])('with "%s" attempts encryption as in %j', async (query, attempts) => {
    const connect = vi.spyOn(Client.prototype, 'connect').mockRejectedValue(errorOf('28000'))
    await expectRefusal(connectPostgres(`${DATABASE}?${query}`), 'storage-failed')
    expect(connect.mock.contexts.map(client => Boolean((client as Client).ssl))).toEqual(attempts)
  })

  test('does not send a wrong password again without encryption', async () => {
    const connect = vi.spyOn(Client.prototype, 'connect').mockRejectedValue(errorOf('28P01'))
    await expectRefusal(connectPostgres(DATABASE), 'storage-failed')
    expect(connect).toHaveBeenCalledOnce()
  })

  test.each([
    ['postgres://u:a%40b%ff%@[::1]:7/d', { password: 'a@b%ff%', host: '::1', port: 7 }],
    [`${DATABASE}?password=a+b`, { password: 'a+b' }],
    [`${DATABASE}?options=-c%20search_path=own`, { searchPath: 'own' }],
  ])('reads %s', async (url, fields) => {
    const { password, host, port, searchPath } = await connectPostgres(url)
    expect({ password, host, port, searchPath }).toMatchObject(fields)
  })

  test('reports every address that failed', () => {
    expect(toStorageFailure(new AggregateError([new Error('one'), new Error('two')])).message).toContain('one, two')
  })
})

describe('the PostgreSQL store', () => {
  /** Opens a store on a database without rows. `commit` answers each later COMMIT. */
  async function open(commit = (): string => 'COMMIT') {
    let statements: string[] | null = null
    const settings = { majorVersion: 16, encoding: 'UTF8', schema: 'public', isReadable: true, version: SCHEMA_VERSION }
    let isPreparing = false
    // oxlint-disable-next-line typescript/no-misused-promises -- The spy is typed as the overload with a callback.
    vi.spyOn(Client.prototype, 'query').mockImplementation(async (text: string, values: unknown) => {
      statements?.push(`${text} ${JSON.stringify(values)}`)
      if (text === 'COMMIT') return { command: statements === null || isPreparing ? text : commit() }
      isPreparing = text.includes('netsplit_schema')
      return { rows: isPreparing ? [settings] : [] }
    })
    const store = await openPostgresStore({ url: DATABASE })
    closeLater(() => store.close())
    statements = []
    return { store, statements }
  }

  test.each(
    Object.entries<(store: Store) => Promise<unknown>>({
      claim: store => store.claim('C', 1, 'first'),
      acquire: store => store.acquire('C'),
      updateBody: store => store.updateBody('C', 1, {}),
      rewrite: store => store.rewrite('C', 1, {}, []),
      trimClass: store => store.trimClass('C', 1),
      closeClass: store => store.closeClass('C', 1, 1),
      deleteClass: store => store.deleteClass('C', 1),
      append: store => store.append('C', 1, 1, []),
      lastSeq: store => store.lastSeq('C'),
      putWork: store => store.putWork('C', 1, aPiece('ada'), 1),
      trimWork: store => store.trimWork('C', 1, []),
      createRecording: store =>
        store.createRecording({ recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: {} }, 1),
      createShare: store => store.createShare(aShare('S', 1), { classId: 'C', activeMax: 1, nowMs: 0 }),
      guardedByKey: store => store.guardedByKey({ classId: 'C', instructorSecretHash: '' }).removeShare('R', 'S'),
    }),
  )('locks the class for %s, before the first savepoint', async (_name, call) => {
    const { store, statements } = await open()
    await Promise.allSettled([call(store)])
    expect(statements[statements.findIndex(text => text.startsWith('SAVEPOINT')) - 1]).toContain(
      'ORDER BY class_id FOR UPDATE [["C"]]',
    )
  })

  test('makes each commit wait for the disk', async () => {
    const { store, statements } = await open()
    await store.release('C', 1)
    expect(statements[0]).toContain('SET LOCAL synchronous_commit = on')
  })

  test('does not acknowledge a transaction that the database rolled back', async () => {
    await expectRefusal((await open(() => 'ROLLBACK')).store.release('C', 1), 'storage-failed')
  })

  test.each([
    ['40P01', 'storage-failed', 2],
    ['57P01', 'storage-failed', 1],
    ['53100', 'storage-full', 1],
    ['23505', 'storage-refused', 1],
  ] as const)('reports the SQLSTATE %s as %s after %i attempts', async (state, code, attempts) => {
    const commit = vi.fn(() => {
      throw errorOf(state)
    })
    await expectRefusal((await open(commit)).store.release('C', 1), code)
    expect(commit).toHaveBeenCalledTimes(attempts)
  })

  test("omits a message that may quote a student's text", async () => {
    const { store } = await open(() => {
      throw errorOf('22P02', 'invalid input: Ada')
    })
    await expect(store.release('C', 1)).rejects.toMatchObject({ message: expect.not.stringContaining('Ada') })
  })

  test('sorts text bytewise, as SQLite does', () => expect(forPostgres('id TEXT')).toBe('id TEXT COLLATE "C"'))
})
