import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { churn, STOOD_MS_MAX } from './churn.ts'
import { Programs } from '../harness/program.ts'

/** One student leaves every 1.5 s, so these 30 s have as many departures as 2.5 minutes of the soak test. */
const PLAN = { forMs: 30_000, everyMs: 1_500, clickMs: 500 }

let folder: string
let programs: Programs
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'netsplit-churn-'))
  programs = new Programs(folder)
})
afterAll(() => {
  programs.killAll()
  rmSync(folder, { recursive: true, force: true })
})

test('students who leave and return disturb no others, keep their seats, and lose or duplicate no click', async () => {
  const { left, acknowledged, backMs, stoodMs, ...wrong } = await churn(programs, PLAN)
  expect(wrong).toEqual({ disturbed: [], moved: [], lost: [], twice: [], broken: [] })
  expect(backMs).toHaveLength(left)
  expect(left).toBeGreaterThan(10)
  expect(acknowledged).toBeGreaterThan(500)
  expect(stoodMs).toBeLessThan(STOOD_MS_MAX)
})
