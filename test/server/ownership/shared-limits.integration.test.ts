import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import { newCode } from '#server/infra/secrets.ts'
import { SHARES_MAX } from '#shared/wire/share.ts'
import { isMissing } from '../../needs.ts'
import { openClassAt } from '../harness/classroom.ts'
import { createShareLink, playedClass } from '../harness/played-class.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { DatabaseServer } from '../store/database.ts'

describe.skipIf(isMissing('postgres'))('limits with two servers on one database', () => {
  let database: DatabaseServer
  let folder: string
  let programs: ServerProcesses
  let owner: string
  let other: string
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-limits-'))
    programs = new ServerProcesses(folder)
    database = new DatabaseServer()
    await database.start()
    const env = { DATABASE_URL: await database.emptyUrl(), TRUSTED_PROXIES: 'loopback' }
    owner = (await programs.serve(env)).url
    other = (await programs.serve(env)).url
  })
  afterAll(async () => {
    programs.killAll()
    rmSync(folder, { recursive: true, force: true })
    await database.remove()
  })

  async function lookUp(code: string, from: string): Promise<number> {
    const response = await fetch(`${other}/api/classes/${code}`, { headers: { 'x-forwarded-for': from } })
    await response.text()
    return response.status
  }

  test('a flood of guessed codes reaches the limit, and other networks are still forwarded', async () => {
    const { code } = await openClassAt(owner)
    const flood = Promise.all(Array.from({ length: 300 }, () => lookUp(newCode(), '198.51.100.1')))
    const honest = await Promise.all(Array.from({ length: 80 }, () => lookUp(code, '198.51.100.2')))
    expect(new Set(honest)).toEqual(new Set([200]))
    expect((await flood).filter(status => status !== 429)).toEqual(Array<number>(60).fill(404))
  })

  test("a network at one server's limit cannot discover the codes of the other", async () => {
    const { code } = await openClassAt(owner)
    for (let n = 0; n < 60; n++) await lookUp(newCode(), '198.51.100.3')
    expect(await lookUp(code, '198.51.100.3')).toBe(429)
  })

  test('an upgrade without a reservation gets the same reply for right and wrong codes', async () => {
    const firstFrame = async (code: string): Promise<string> => {
      const socket = new WebSocket(`${other.replace('http', 'ws')}/process/${code}?sessionId=123456789`)
      return String(await once(socket, 'message'))
    }
    expect(await firstFrame(newCode())).toBe(await firstFrame((await openClassAt(owner)).code))
  })

  test('both servers together create no more share links than the limit', async () => {
    const { recordings, opened } = await playedClass(owner, 1)
    const results = await Promise.all(
      Array.from({ length: 60 }, (_, n) => createShareLink(n % 2 === 0 ? owner : other, recordings[0]!, opened.secret)),
    )
    expect(results.filter(({ status }) => status === 201)).toHaveLength(SHARES_MAX)
  })
})
