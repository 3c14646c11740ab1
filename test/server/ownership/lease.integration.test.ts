import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { createTestClass, joinAt, openClassAt, retryUntilAdmitted, startRound, until } from '../harness/classroom.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { DatabaseServer } from '../store/database.ts'
import { PgBouncer } from '../store/pgbouncer.ts'
import { DatabaseRelay } from '../store/relay.ts'

const BACK_MS_MAX = 10_000
/** Longer than a lease plus the time that another server needs to notice its end. */
const BEYOND_LEASE_MS = 7_000

const statusOf = async (url: string): Promise<number> => (await fetch(url)).status

describe.skipIf(isMissing('postgres'))('the lease of a server', () => {
  let database: DatabaseServer
  let folder: string
  let programs: ServerProcesses
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-lease-'))
    programs = new ServerProcesses(folder)
    database = new DatabaseServer()
    await database.start()
  })
  afterEach(() => programs.killAll())
  afterAll(async () => {
    rmSync(folder, { recursive: true, force: true })
    await database.remove()
  })

  /** Starts a server behind a relay, with a running round, and a second server with a class of its own. */
  async function startTwoServers(url: string, socketFolder = database.folder) {
    const relay = new DatabaseRelay(socketFolder)
    onTestFinished(() => relay.close())
    const first = await programs.serve({ DATABASE_URL: `${await relay.open(url)}&sslmode=disable` })
    const second = await programs.serve({ DATABASE_URL: url })
    const secondsClass = await openClassAt(second.url)
    const { opened, instructor } = await createTestClass(first.url, 0)
    await startRound(instructor, 3)
    const readEpoch = async (): Promise<number> => {
      const select = `SELECT owner_epoch::int AS epoch FROM classes WHERE class_id = '${opened.code}'`
      return (await database.query<{ epoch: number }>(select, url.replace(socketFolder, database.folder)))[0]!.epoch
    }
    /** Waits until the second server has taken the class over, and returns the statuses of its readiness meanwhile. */
    const awaitTakeover = async (): Promise<number[]> => {
      const deadlineMs = performance.now() + BACK_MS_MAX
      const statuses = new Set<number>()
      while ((await readEpoch()) === 1) {
        expect(performance.now(), 'the time of the takeover').toBeLessThan(deadlineMs)
        statuses.add(await statusOf(`${second.url}/readyz`))
        await sleep(200)
      }
      await retryUntilAdmitted('the instructor', () =>
        joinAt(second.url, opened.code, { role: 'instructor', secret: opened.secret }),
      )
      expect(performance.now(), 'the time of the first join').toBeLessThan(deadlineMs)
      return [...statuses]
    }
    return { relay, first, opened, secondsClass, readEpoch, awaitTakeover }
  }

  test.skipIf(isMissing('pgbouncer'))(
    'passes on within 10 s if the server freezes before a commit, behind a PgBouncer that has renewed its sessions',
    async () => {
      const pooler = new PgBouncer(database)
      onTestFinished(() => pooler.remove())
      await pooler.start()
      const { relay, first, awaitTakeover } = await startTwoServers(pooler.url(), pooler.folder)
      await pooler.reconnect()
      let appending: number | null = null
      let isFrozen = false
      relay.stallAt = (chunk, connection) => {
        if (chunk.includes('INSERT INTO records')) appending = connection
        if (connection !== appending || !chunk.includes('COMMIT\0')) return null
        isFrozen = first.child.kill('SIGSTOP')
        return 0
      }
      await until('the freeze', () => isFrozen)
      expect(await awaitTakeover()).toEqual([200])
    },
  )

  test('passes on within 10 s if the server freezes halfway through sending a statement', async () => {
    const { relay, first, awaitTakeover } = await startTwoServers(await database.emptyUrl())
    let isFrozen = false
    relay.stallAt = chunk => {
      if (!chunk.includes('INSERT INTO records')) return null
      isFrozen = first.child.kill('SIGSTOP')
      // The first message is complete, so the transaction is no longer idle.
      return 1 + chunk.readInt32BE(1)
    }
    await until('the freeze', () => isFrozen)
    expect(await awaitTakeover()).toEqual([200])
  })

  test('passes on if the main connection is lost for good, although the connection of the lease works', async () => {
    const { relay, first, awaitTakeover } = await startTwoServers(await database.emptyUrl())
    relay.isRefusing = true
    relay.connections[0]!.destroy()
    await awaitTakeover()
    expect(await statusOf(`${first.url}/readyz`)).toBe(503)
  })

  test('lasts while the main connection waits for a lock, and the server stays ready and forwards', async () => {
    const url = await database.emptyUrl()
    const { first, opened, secondsClass, readEpoch } = await startTwoServers(url)
    const blocker = await database.connect(url)
    onTestFinished(() => blocker.end())
    await blocker.query(`BEGIN; SELECT 1 FROM classes WHERE class_id = '${opened.code}' FOR UPDATE`)
    for (const endMs = performance.now() + BEYOND_LEASE_MS; performance.now() < endMs; await sleep(500)) {
      expect(await statusOf(`${first.url}/readyz`)).toBe(200)
      expect(await statusOf(`${first.url}/api/classes/${secondsClass.code}`)).toBe(200)
      expect(
        await database.query('SELECT 1 FROM servers WHERE until_ms < extract(epoch FROM now()) * 1000', url),
      ).toEqual([])
    }
    await blocker.query('COMMIT')
    expect(await readEpoch()).toBe(1)
  })

  test('lasts if its own connection goes silent', async () => {
    const { relay, readEpoch } = await startTwoServers(await database.emptyUrl())
    let stalled: number | null = null
    relay.stallAt = (chunk, connection) => {
      // Between transactions, where the database's idle timeout does not close the connection.
      if (connection === 1 && chunk.includes('BEGIN')) stalled = connection
      return connection === stalled ? 0 : null
    }
    await until('a renewal', () => stalled !== null)
    await sleep(BEYOND_LEASE_MS)
    expect(await readEpoch()).toBe(1)
  })
})
