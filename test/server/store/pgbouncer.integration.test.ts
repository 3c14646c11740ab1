import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { openPostgresStore } from '#server/store/postgres.ts'
import { isMissing } from '../../helpers/needs.ts'
import { storeContract } from './contract.ts'
import { startDatabase } from './database.ts'
import type { DatabaseServer } from './database.ts'
import { PgBouncer } from './pgbouncer.ts'
import { aClass } from './samples.ts'

const SELECT_SETTINGS = `SELECT current_setting('synchronous_commit') AS commit,
  current_setting('transaction_isolation') AS isolation, current_setting('statement_timeout') AS statement,
  current_setting('idle_in_transaction_session_timeout') AS idle, current_setting('lock_timeout') AS lock`

describe.skipIf(isMissing('postgres') || isMissing('pgbouncer'))('behind PgBouncer', () => {
  let server: DatabaseServer
  let pooler: PgBouncer
  beforeAll(async () => {
    server = await startDatabase()
    pooler = new PgBouncer(server)
    await pooler.start()
  })
  afterAll(async () => {
    await pooler.remove()
  })

  // A pooler changes how transactions reach the database, not their SQL, which postgres.integration.test.ts checks.
  storeContract(
    'PgBouncer in transaction mode',
    async () => openPostgresStore({ url: pooler.url(await server.emptyUrl()) }),
    {
      only: [
        'concurrent appends stay in order',
        'only the first of several concurrent claims',
        'matches the reference model',
      ],
    },
  )

  test('leaves no setting or lock in a session that other clients share', async () => {
    const select = `${SELECT_SETTINGS}, current_setting('search_path') AS path,
      (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory') AS locks`
    const single = pooler.url(server.url(), 'single')
    const before = await server.query(select, single)
    const store = await openPostgresStore({ url: single })
    await store.createClass(aClass('C'))
    await store.claim('C', 1, 'first')
    await store.listOwned('first')
    expect(await server.query(select, single)).toEqual(before)
    await store.close()
  })

  test('writes with its own settings, whatever another client has left in the session', async () => {
    const single = pooler.url(server.url(), 'single')
    const store = await openPostgresStore({ url: single })
    await server.query(`CREATE TABLE seen AS ${SELECT_SETTINGS} LIMIT 0;
      CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO seen ${SELECT_SETTINGS}; RETURN NEW; END $$;
      CREATE TRIGGER note BEFORE INSERT ON classes FOR EACH ROW EXECUTE PROCEDURE note()`)
    await pooler.reconnect()
    await server.query(
      `SET synchronous_commit = off; SET default_transaction_isolation = serializable; SET lock_timeout = 1;
      SET search_path = nowhere; CREATE TEMP TABLE classes ()`,
      single,
    )
    await store.createClass(aClass('D'))
    expect(await server.query('SELECT * FROM seen')).toEqual([
      { commit: 'on', isolation: 'read committed', statement: '10s', idle: '3s', lock: '0' },
    ])
    await store.close()
    await pooler.reconnect()
  })

  test('refuses statement mode with the remedy', async () => {
    await expect(openPostgresStore({ url: pooler.url(server.url(), 'statements') })).rejects.toThrow(
      /statement pooling mode\. Netsplit needs transactions: set pool_mode to transaction or session\.$/,
    )
  })
})
