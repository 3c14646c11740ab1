import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { deriveKeys } from '#server/infra/secrets.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { isMissing } from '../../needs.ts'
import { DatabaseServer } from '../store/database.ts'
import { checkOwnership } from './one-holder.ts'
import { joinAt, openClassAt } from '../harness/classroom.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { runFailoverTest } from './two-servers.ts'

const BACK_MS_MAX = 10_000

describe.skipIf(isMissing('postgres'))('two servers on one database', () => {
  let database: DatabaseServer
  let folder: string
  let programs: ServerProcesses
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-two-'))
    programs = new ServerProcesses(folder)
    database = new DatabaseServer()
    await database.start()
  })
  afterAll(async () => {
    programs.killAll()
    rmSync(folder, { recursive: true, force: true })
    await database.remove()
  })

  test('fails over within 10 s of a kill or a stall, with no lost click and never two owners', async () => {
    const { failoverTimesMs, acknowledged, transfers, ...result } = await runFailoverTest(
      programs,
      await database.emptyUrl(),
      4,
      max => max >> 1,
    )
    expect(result).toEqual({ kills: 4, lost: [], duplicated: [], damaged: [], violations: [] })
    expect(Math.max(...failoverTimesMs)).toBeLessThanOrEqual(BACK_MS_MAX)
    expect(transfers).toBeGreaterThanOrEqual(4)
    expect(acknowledged).toBeGreaterThan(40)
  })

  // Behind a load balancer, a retry could reach the owner by chance, so contact the other server directly.
  test('forwards requests, keys and WebSocket connections to the owner on the first attempt', async () => {
    const env = { DATABASE_URL: await database.emptyUrl() }
    const [owner, other] = [await programs.serve(env), await programs.serve(env)]
    const { code, secret } = await openClassAt(owner.url)
    const statusOf = async (path: string, headers = {}): Promise<number> =>
      (await fetch(`${other.url}/api/${path}`, { headers })).status
    expect(await statusOf(`classes/${code}`)).toBe(200)
    for (const header of ['authorization', KEYS_HEADER])
      expect(await statusOf(`projector/${code}`, { [header]: `Bearer ${deriveKeys(secret).projector}` })).toBe(200)
    expect(await statusOf(`projector/${code}`)).toBe(JOIN_ERROR_CODES.badSecret)
    const student = await joinAt(other.url, code, { role: 'student', name: 'Ana' })
    expect(student.all('welcome')).toHaveLength(1)
    await student.leave()
  })

  test('forwards under BASE_PATH and preserves X-Forwarded-Host', async () => {
    const env = { DATABASE_URL: await database.emptyUrl(), BASE_PATH: '/cs' }
    const [owner, other] = [await programs.serve(env), await programs.serve(env)]
    const { code, secret } = await openClassAt(`${owner.url}/cs`)
    await (await joinAt(`${other.url}/cs`, code, { role: 'student', name: 'Ana' })).leave()
    const { status } = await fetch(`${other.url}/cs/api/classes/${code}`, {
      method: 'DELETE',
      headers: {
        origin: 'https://school.example',
        'x-forwarded-host': 'school.example',
        [KEYS_HEADER]: `Bearer ${secret}`,
      },
    })
    expect(status).toBe(204)
  })
})

test('checkOwnership detects two simultaneous owners and an epoch that does not increase', () => {
  const line = (second: number, server: string, epoch: number, untilSecond: number): string =>
    JSON.stringify({
      time: new Date(second * 1_000).toISOString(),
      class: 'K7QX2M',
      server,
      epoch,
      untilMs: untilSecond * 1_000,
    })
  const first = [line(1, 'first', 1, 6), line(2, 'first', 1, 7)].join('\n')
  expect(checkOwnership([first, line(8, 'second', 2, 13)])).toEqual({ transfers: 1, violations: [] })
  expect(checkOwnership([first, line(5, 'second', 2, 10)]).violations).toEqual([
    'first held K7QX2M from 1000 to 6000 ms, and second took it at 4000 ms.',
  ])
  expect(checkOwnership([first, line(8, 'second', 1, 13)]).violations).toEqual([
    expect.stringMatching(/with the token 1/),
  ])
})
