import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { DatabaseServer } from '../store/database.ts'
import { Programs } from '../harness/program.ts'
import { surviveTwo } from './two-servers.ts'

const KILLS = 20
const BACK_MS_MAX = 10_000

let database: DatabaseServer
let folder: string
let programs: Programs
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-two-'))
  programs = new Programs(folder)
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
  const { backMs, moves, acknowledged, ...result } = await surviveTwo(
    programs,
    await database.emptyUrl(),
    KILLS,
    max => (state = (state * 48_271) % 2_147_483_647) % max,
  )
  const sorted = backMs.toSorted((a, b) => a - b).map(Math.round)
  console.log(
    `${KILLS} kills, ${moves} classes changed hands, ${acknowledged} clicks acknowledged, ${result.lost.length} lost, ${result.twice.length} twice; every class back after ${sorted[KILLS >> 1]} ms, at most ${sorted.at(-1)}; ${result.broken.length} times two servers had one class`,
  )
  expect(result).toEqual({ kills: KILLS, lost: [], twice: [], damaged: [], broken: [] })
  expect(moves).toBeGreaterThanOrEqual(KILLS)
  expect(sorted.at(-1)).toBeLessThanOrEqual(BACK_MS_MAX)
})
