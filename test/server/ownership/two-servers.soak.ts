import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { DatabaseServer } from '../store/database.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { runFailoverTest } from './two-servers.ts'

const KILLS = 20
const BACK_MS_MAX = 10_000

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

test(`${KILLS} kills or stalls of one of two servers: failover within 10 s and never two owners`, async () => {
  let state = 20_261
  const { failoverTimesMs, transfers, acknowledged, ...result } = await runFailoverTest(
    programs,
    await database.emptyUrl(),
    KILLS,
    max => (state = (state * 48_271) % 2_147_483_647) % max,
  )
  const sorted = failoverTimesMs.toSorted((a, b) => a - b).map(Math.round)
  console.log(
    `${KILLS} kills, ${transfers} classes changed hands, ${acknowledged} clicks acknowledged, ${result.lost.length} lost, ${result.duplicated.length} twice; every class back after ${sorted[KILLS >> 1]} ms, at most ${sorted.at(-1)}; ${result.violations.length} times two servers had one class`,
  )
  expect(result).toEqual({ kills: KILLS, lost: [], duplicated: [], damaged: [], violations: [] })
  expect(transfers).toBeGreaterThanOrEqual(KILLS)
  expect(sorted.at(-1)).toBeLessThanOrEqual(BACK_MS_MAX)
})
