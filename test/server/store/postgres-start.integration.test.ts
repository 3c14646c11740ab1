import { spawnSync } from 'node:child_process'
import { chmodSync, chownSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { logger } from '#server/infra/logger.ts'
import { openPostgresStore } from '#server/store/postgres.ts'
import { DatabaseLock } from '#server/store/postgres-lock.ts'
import { requireSuitable } from '#server/store/postgres-schema.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { account, DatabaseServer, freePort, PASSWORD, startDatabase, USER } from './database.ts'
import { aClass } from './samples.ts'

/** The advisory lock under which every version of Netsplit migrates. */
const MIGRATION_LOCK = 0x6e657473

async function open(url: string): Promise<void> {
  await (await openPostgresStore({ url })).close()
}
const schemaOf = (url: string): string => url.replace(/.*%3D/, '')
const withLogin = (url: string, login: string): string => url.replace(/\/\/.*@/, `//${login}@`)

afterEach(() => {
  vi.restoreAllMocks()
})

describe.skipIf(isMissing('postgres'))('the checks of a PostgreSQL database at start', () => {
  let server: DatabaseServer
  beforeAll(async () => {
    server = await startDatabase()
    await server.query(`CREATE ROLE app LOGIN PASSWORD 'app'`)
  })

  test.for(['LATIN1', 'SQL_ASCII'])('refuses the encoding %s', async encoding => {
    await server.query(`CREATE DATABASE "${encoding}" ENCODING '${encoding}' TEMPLATE template0`)
    await expect(open(server.url().replace('/postgres?', `/${encoding}?`))).rejects.toThrow(
      new RegExp(`its encoding is ${encoding}, .* CREATE DATABASE netsplit ENCODING 'UTF8'`),
    )
  })

  test('stores any text although the role and the URL ask for another client encoding', async () => {
    await server.query(`CREATE ROLE latin LOGIN SUPERUSER PASSWORD 'x'; ALTER ROLE latin SET client_encoding = LATIN1`)
    const url = await server.emptyUrl()
    const store = await openPostgresStore({ url: `${withLogin(url, 'latin:x')}&client_encoding=LATIN1` })
    await store.createClass({ ...aClass('C'), body: 'Łukasz’s' })
    await store.close()
    expect(await server.query('SELECT body FROM classes', url)).toEqual([{ body: '"Łukasz’s"' }])
  })

  test('refuses a read-only role', async () => {
    await server.query(
      `CREATE ROLE reader LOGIN PASSWORD 'x'; ALTER ROLE reader SET default_transaction_read_only = on`,
    )
    await expect(open(withLogin(server.url(), 'reader:x'))).rejects.toThrow(/read-only\. Turn default_transaction_read/)
  })

  test('refuses a search path without a usable schema', async () => {
    await expect(open(`${server.url()}&options=-csearch_path%3Dnowhere`)).rejects.toThrow(
      /search_path \(nowhere\) names no schema/,
    )
  })

  test('uses its existing tables although an empty schema comes first in the search path', async () => {
    const url = await server.emptyUrl()
    const first = await openPostgresStore({ url })
    await first.createClass(aClass('C'))
    await first.close()
    const second = await openPostgresStore({ url: `${await server.emptyUrl()},${schemaOf(url)}` })
    expect(await second.openClasses()).toHaveLength(1)
    await second.close()
  })

  test.for(['classes', 'work'])("refuses another program's table %s, and creates nothing", async table => {
    const url = await server.emptyUrl()
    await server.query(`CREATE TABLE ${table} (id int)`, url)
    await expect(open(url)).rejects.toThrow(new RegExp(`another program .*"${table}".* a schema of its own`))
    expect(await server.query(`SELECT to_regclass('netsplit_schema') AS found`, url)).toEqual([{ found: null }])
  })

  test("refuses another program's type that has the name of a table", async () => {
    const url = await server.emptyUrl()
    await server.query('CREATE TYPE classes AS ENUM ()', url)
    await expect(open(url)).rejects.toThrow(/another program .*type "classes"/)
  })

  test('does not wait for the lock of migrations if its tables are current', async () => {
    const url = await server.emptyUrl()
    await open(url)
    const migrating = await server.connect(url)
    closeLater(() => migrating.end())
    await migrating.query(`SELECT pg_advisory_lock(${MIGRATION_LOCK})`)
    await expect(open(url)).resolves.toBeUndefined()
  })

  test('refuses a database that has lost a table', async () => {
    const url = await server.emptyUrl()
    await open(url)
    await server.query('DROP TABLE shares', url)
    await expect(open(url)).rejects.toThrow(/the table shares is missing/)
  })

  test('names the right that a role lacks, and works with rights on rows alone', async () => {
    const url = await server.emptyUrl()
    const appUrl = withLogin(url, 'app:app')
    await server.query(`GRANT USAGE ON SCHEMA ${schemaOf(url)} TO app`)
    await expect(open(appUrl)).rejects.toThrow(/may not create Netsplit's tables .* GRANT CREATE ON SCHEMA/)
    await open(url)
    const refusal = await open(appUrl).then(String, String)
    expect(refusal).toMatch(/lacks SELECT on netsplit_schema/)
    await server.query(refusal.replace(/.*Run: /, ''))
    const store = await openPostgresStore({ url: appUrl })
    await store.createClass(aClass('C'))
    await store.close()

    await server.query('ALTER TABLE work ENABLE ROW LEVEL SECURITY', url)
    await expect(open(appUrl)).rejects.toThrow(/ALTER TABLE work DISABLE ROW LEVEL SECURITY/)
    await server.query('REVOKE DELETE ON records FROM app', url)
    await expect(open(appUrl)).rejects.toThrow(/lacks DELETE on records/)
    await server.query('UPDATE netsplit_schema SET version = 2', url)
    await expect(open(appUrl)).rejects.toThrow(/must be migrated.* once as their owner/)
  })

  test('says how many connections it needs', async () => {
    await server.query(`CREATE ROLE few LOGIN PASSWORD 'x' CONNECTION LIMIT 2 IN ROLE ${USER}`)
    const url = withLogin(await server.emptyUrl(), 'few:x')
    const store = await openPostgresStore({ url })
    await expect(DatabaseLock.acquire(url)).rejects.toThrow(/needs three connections/)
    await store.close()
  })

  test('accepts passwords with special characters, and explains an ambiguous percent sign', async () => {
    const url = await server.emptyUrl()
    await server.query('CREATE ROLE odd LOGIN SUPERUSER')
    for (const password of ['caf%e9', '100%', 'a%zz b', 'a:b+c&d=[é]\\'])
      for (const written of [password, encodeURIComponent(password)]) {
        await server.query(`ALTER ROLE odd PASSWORD '${password}'`)
        await open(withLogin(url, `odd:${written}`))
      }
    await server.query(`ALTER ROLE odd PASSWORD 'a%41'`)
    await expect(open(withLogin(url, 'odd:a%41'))).rejects.toThrow(/user "odd"\. If .* write it as %25\.$/)
  })
})

describe.skipIf(isMissing('postgres'))('a PostgreSQL server with other settings', () => {
  let server: DatabaseServer
  beforeAll(() => {
    server = new DatabaseServer()
  })
  afterEach(() => server.stop())
  afterAll(() => server.remove())

  test('warns about each setting that risks data in a power failure', async () => {
    const warn = vi.spyOn(logger, 'warn')
    await server.start(['fsync=off', 'full_page_writes=off'])
    await open(server.url())
    expect(warn.mock.calls).toEqual([
      [{}, expect.stringMatching(/fsync = off/)],
      [{}, expect.stringMatching(/full_page_writes = off/)],
    ])
  })

  test.skipIf(isMissing('openssl'))('gives sslmode the meaning that it has for psql', async () => {
    const certify = (name: string): string => {
      const path = join(server.folder, name)
      const options = 'req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /CN=localhost'
      spawnSync('openssl', [...options.split(' '), '-keyout', `${path}.key`, '-out', `${path}.crt`])
      const { uid, gid } = account()
      if (uid !== undefined && gid !== undefined) chownSync(`${path}.key`, uid, gid)
      chmodSync(`${path}.key`, 0o600)
      return path
    }
    const own = certify('own')
    const other = certify('other')
    const port = await freePort()
    const listen = ['listen_addresses=127.0.0.1', `port=${port}`]
    const connect = (query: string, host = '127.0.0.1'): Promise<string> =>
      open(`postgres://${USER}:${encodeURIComponent(PASSWORD)}@${host}:${port}/postgres?${query}`).then(
        () => 'connected',
        String,
      )

    await server.start(listen)
    expect(await connect('sslmode=prefer')).toBe('connected')
    expect(await connect('sslmode=require')).toMatch(/does not support SSL.* Enable TLS/)
    expect(await connect(`sslrootcert=${own}.crt`)).toMatch(/does not support SSL/)
    await server.stop()

    // Over TCP this server accepts only encrypted connections.
    const rules = join(server.folder, 'rules')
    writeFileSync(rules, 'local all all scram-sha-256\nhostssl all all 127.0.0.1/32 scram-sha-256\n')
    await server.start([
      ...listen,
      'ssl=on',
      `ssl_cert_file=${own}.crt`,
      `ssl_key_file=${own}.key`,
      `hba_file=${rules}`,
    ])
    const cases: [string, RegExp][] = [
      ['', /^connected/],
      ['sslmode=disable', /pg_hba/],
      ['sslmode=allow', /^connected/],
      ['sslmode=prefer', /^connected/],
      ['sslmode=require', /^connected/],
      ['sslmode=no-verify', /^connected/],
      [`sslmode=require&sslrootcert=${own}.crt`, /^connected/],
      [`sslmode=require&sslrootcert=${other}.crt`, /Set sslrootcert/],
      [`sslmode=verify-ca&sslrootcert=${own}.crt`, /^connected/],
      [`sslmode=verify-ca&sslrootcert=${other}.crt`, /Set sslrootcert/],
      ['sslmode=verify-ca', /needs sslrootcert/],
      ['sslmode=verify-full', /Set sslrootcert/],
      ['sslrootcert=system', /Set sslrootcert/],
      [`sslmode=verify-full&sslrootcert=${own}.crt`, /Use the host name that the certificate has/],
      [`sslmode=verify-full&sslrootcert=${own}.missing`, /the file of sslrootcert cannot be read/],
      ['sslmode=yes', /sslmode must be/],
    ]
    for (const [query, outcome] of cases) expect(await connect(query), query).toMatch(outcome)
    expect(await connect(`sslmode=verify-full&sslrootcert=${own}.crt`, 'localhost')).toBe('connected')
  })

  test('refuses a standby', async () => {
    writeFileSync(join(server.folder, 'data', 'standby.signal'), '')
    await server.start()
    await expect(open(server.url())).rejects.toThrow(/read-only standby\. Use the address of the primary/)
  })
})

test('refuses a version of PostgreSQL that is too old', () => {
  const settings = { encoding: 'UTF8', isStandby: false, isReadOnly: false, searchPath: 'public', schema: 'public' }
  expect(() => requireSuitable({ ...settings, majorVersion: 9 })).toThrow(/PostgreSQL 9\. Upgrade it to version 10/)
  expect(requireSuitable({ ...settings, majorVersion: 10 })).toBe('public')
})
