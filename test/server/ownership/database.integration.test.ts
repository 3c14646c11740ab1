import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { DatabaseServer, PASSWORD } from '../store/database.ts'
import {
  createTestClass,
  expectOk,
  factsOf,
  joinAt,
  retryUntilAdmitted,
  startRound,
  until,
} from '../harness/classroom.ts'
import { ServerProcesses } from '../harness/server-process.ts'

describe.skipIf(isMissing('postgres'))('a server with DATABASE_URL', () => {
  let database: DatabaseServer
  let folder: string
  let programs: ServerProcesses
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-database-'))
    programs = new ServerProcesses(folder)
    database = new DatabaseServer()
    await database.start()
  })
  afterAll(async () => {
    programs.killAll()
    rmSync(folder, { recursive: true, force: true })
    await database.remove()
  })

  test('pauses a round during a database outage, and a new server restores the class', async () => {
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
    await instructor.first('notice', notice => 'reason' in notice && notice.reason.code === 'disk-recovered')
    await expectOk(instructor.command({ kind: 'resume' }))
    await expectOk(students[0]!.act({ kind: 'set-timeout', timeoutMs: 55_000 }))
    const timeouts = (): number[] =>
      factsOf(instructor, 0).flatMap(fact =>
        fact.kind === 'acted' && 'timeoutMs' in fact.action && fact.rule === null
          ? [Number(fact.action.timeoutMs)]
          : [],
      )
    await until('both acts', () => timeouts().length === 2)
    const factsBefore = factsOf(instructor, 0)
    first.child.kill('SIGKILL')
    await first.exited
    expect(first.err()).toMatch(
      /^(?:\{[^\n]+(?:"class":"\w{6}","msg":"The log cannot be written: |"err":")The database of DATABASE_URL cannot be used: [^\n]+\}\n)+$/,
    )
    expect(readdirSync(folder)).toEqual([]) // nothing is stored outside the database

    const second = await programs.serve(env)
    // Retry until the first server's lease has expired.
    const again = await retryUntilAdmitted('the host', () =>
      joinAt(second.url, opened.code, { role: 'instructor', secret: opened.secret }),
    )
    const after = await until('the facts', () =>
      factsOf(again, 0).length >= factsBefore.length ? factsOf(again, 0) : undefined,
    )
    expect(after.slice(0, factsBefore.length)).toEqual(factsBefore)
    second.child.kill('SIGTERM')
    expect(await second.exited).toBe(0)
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
    for (const [url, line] of cases) {
      const program = programs.run({ DATABASE_URL: url })
      expect(await program.exited).toBe(2)
      expect(program.err()).toMatch(line)
      expect(program.err()).not.toMatch(/p@ss|p%40ss|w\?rd/)
      expect(program.out()).toBe('')
    }
  })
})
