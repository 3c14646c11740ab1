import { readdirSync } from 'node:fs'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { netsplit } from '../cli/run.ts'
import { PASSWORD, startDatabase } from '../store/database.ts'
import type { DatabaseServer } from '../store/database.ts'
import { PgBouncer } from '../store/pgbouncer.ts'
import {
  createTestClass,
  expectOk,
  factsOf,
  joinAt,
  openClassAt,
  startRound,
  startTestServer,
  until,
} from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { HALVED_TIMEOUTS, ServerProcesses } from '../harness/server-process.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'

/** No Redis listens there. */
const REDIS_URL = 'redis://:hunter2@127.0.0.1:1'
const ANOTHER_SERVER = /^Another Netsplit server is using this database\. [^\n]*set REDIS_URL[^\n]*\n$/

describe.skipIf(isMissing('postgres'))('a server with DATABASE_URL', () => {
  let database: DatabaseServer
  let folder: string
  let programs: ServerProcesses
  beforeAll(async () => {
    folder = temporaryFolder()
    programs = new ServerProcesses(folder, HALVED_TIMEOUTS)
    database = await startDatabase()
  })

  /** Starts a server that must exit 2 with `line` alone, which holds no password. */
  async function expectRefusedStart(env: NodeJS.ProcessEnv, line: RegExp): Promise<void> {
    const program = programs.run(env)
    await until('the server to exit or start', () => program.child.exitCode !== null || program.out() !== '')
    expect(program.out()).toBe('')
    expect(await program.exited).toBe(2)
    expect(program.err()).toMatch(line)
    expect(program.err()).not.toMatch(/p@ss|p%40ss|w\?rd|hunter2/)
  }

  test('pauses a round only during a database outage, and a new server restores the class', async () => {
    const env = { DATABASE_URL: await database.emptyUrl() }
    const first = await programs.serve(env)
    const { opened, instructor, students } = await createTestClass(first.url, 1)
    await startRound(instructor, 3)
    await expectOk(students[0]!.act({ kind: 'set-timeout', timeoutMs: 22_000 }))
    await database.kill()
    expect(await instructor.first('notice', notice => notice.kind === 'warning')).toMatchObject({
      reason: { code: 'disk-failed' },
    })
    await until('the pause', () => instructor.lobby.paused)
    await database.start()
    await instructor.first(
      'notice',
      notice => 'reason' in notice && notice.reason.code === 'resumed-after-interruption',
    )
    await expectOk(students[0]!.act({ kind: 'set-timeout', timeoutMs: 55_000 }))
    const timeouts = (): number[] =>
      factsOf(instructor, 0).flatMap(fact =>
        fact.kind === 'acted' && 'timeoutMs' in fact.action && fact.rule === null
          ? [Number(fact.action.timeoutMs)]
          : [],
      )
    await until('both acts', () => timeouts().length === 2)
    const factsBefore = factsOf(instructor, 0)
    await first.kill()
    expect(first.err()).toMatch(
      /^(?:\{[^\n]+(?:"class":"\w{6}","msg":"The log cannot be written: |"err":")The database of DATABASE_URL cannot be used: [^\n]+\}\n)+$/,
    )
    expect(readdirSync(folder)).toEqual([]) // nothing is stored outside the database

    const second = await programs.serve(env)
    const again = await joinAt(second.url, opened.code, { role: 'instructor', secret: opened.secret })
    const after = await until('the facts', () =>
      factsOf(again, 0).length >= factsBefore.length ? factsOf(again, 0) : undefined,
    )
    expect(after.slice(0, factsBefore.length)).toEqual(factsBefore)
    expect(await second.kill('SIGTERM')).toBe(0)
  })

  test('exits 2 with one line, without the password, if DATABASE_URL is invalid or unreachable', async () => {
    const written = encodeURIComponent(PASSWORD)
    const cases: [string, RegExp][] = [
      [
        `postgres://netsplit:${written}@localhost:1/netsplit`,
        /^The database of DATABASE_URL cannot be used: [^\n]*ECONNREFUSED[^\n]*\n$/,
      ],
      [`postgres://netsplit:${PASSWORD}@localhost:1/netsplit`, /^DATABASE_URL must read postgres:[^\n]*\n$/],
    ]
    for (const [url, line] of cases) await expectRefusedStart({ DATABASE_URL: url }, line)
  })

  test('exits 2 with one line, without the password, if Redis is unreachable', async () => {
    await expectRefusedStart(
      { DATABASE_URL: await database.emptyUrl(), REDIS_URL, SERVER_NAME: 'one' },
      /^The Redis server of REDIS_URL cannot be used: .*ECONNREFUSED.*\n$/,
    )
  })

  describe('and without REDIS_URL', () => {
    /** Returns the mode of each lock that is held on the schema of `url`. */
    const lockHolders = (url: string): Promise<{ mode: string }[]> =>
      database.query(
        `SELECT mode FROM pg_locks WHERE locktype = 'advisory' AND objid = 'netsplit_schema'::regclass`,
        url,
      )

    async function serveInProcess(databaseUrl: string): Promise<TestServer> {
      const server = await startTestServer({ databaseUrl })
      closeLater(() => server.stop())
      return server
    }

    test('keeps a second server out, and its class plays on with the same owner', async () => {
      const url = await database.emptyUrl()
      const first = await programs.serve({ DATABASE_URL: url })
      const { instructor, students } = await createTestClass(first.url, 1)
      await startRound(instructor, 3)
      const owners = () => database.query('SELECT owner_epoch, server_id FROM classes', url)
      const before = await owners()
      await expectRefusedStart({ DATABASE_URL: url }, ANOTHER_SERVER)
      await expectOk(students[0]!.act({ kind: 'set-timeout', timeoutMs: 22_000 }))
      expect([instructor.closed, instructor.lobby.paused, first.err()]).toEqual([null, false, ''])
      expect(await owners()).toEqual(before)
    })

    test('keeps out a server with REDIS_URL too', async () => {
      const env = { DATABASE_URL: await database.emptyUrl() }
      await serveInProcess(env.DATABASE_URL)
      await expectRefusedStart({ ...env, REDIS_URL, SERVER_NAME: 'two' }, /^A Netsplit server without REDIS_URL .*\n$/)
    })

    test('leaves no lock when it is killed, so that the next server starts at once', async () => {
      const url = await database.emptyUrl()
      const first = await programs.serve({ DATABASE_URL: url })
      await openClassAt(first.url)
      await first.kill()
      await expect.poll(() => lockHolders(url)).toEqual([])
      expect((await programs.serve({ DATABASE_URL: url })).out()).toContain('One class was restored.')
    })

    test('regains its lock after PostgreSQL has restarted', async () => {
      const url = await database.emptyUrl()
      const first = await serveInProcess(url)
      await database.stop()
      await database.start()
      await expect.poll(() => lockHolders(url)).toEqual([{ mode: 'ExclusiveLock' }])
      await openClassAt(first.url)
    })

    test.skipIf(isMissing('pgbouncer'))('keeps a second server out through PgBouncer, until it is killed', async () => {
      const pooler = new PgBouncer(database)
      closeLater(() => pooler.remove())
      await pooler.start()
      const env = { DATABASE_URL: pooler.url(await database.emptyUrl()) }
      const first = await programs.serve(env)
      await expectRefusedStart(env, ANOTHER_SERVER)
      await openClassAt(first.url)
      await first.kill()
      expect((await programs.serve(env)).out()).toContain('One class was restored.')
    })

    test('makes netsplit restore refuse until it has stopped', async () => {
      const url = await database.emptyUrl()
      const home = temporaryFolder()
      vi.stubEnv('DATABASE_URL', url)
      onTestFinished(() => {
        vi.unstubAllEnvs()
      })
      const server = await serveInProcess(url)
      await netsplit(['backup', 'empty'], home)
      await openClassAt(server.url)
      const restore = () => netsplit(['restore', 'empty', '--replace'], home)
      expect(await restore()).toMatchObject({ status: 2, err: expect.stringContaining('a server is using it') })
      expect(await database.query('SELECT 1 FROM classes', url)).toHaveLength(1)
      await server.stop()
      expect(await restore()).toMatchObject({ status: 0, err: '' })
      expect(await database.query('SELECT 1 FROM classes', url)).toEqual([])
    })
  })
})
