import { expect, test } from 'vitest'
import { runChurnTest, STALL_MS_MAX } from './churn.ts'
import { ServerProcesses } from '../harness/server-process.ts'

/** One student leaves every 1.5 s, so these 30 s have as many departures as 2.5 minutes of the soak test. */
const PLAN = { forMs: 30_000, everyMs: 1_500, clickMs: 500 }

const programs = new ServerProcesses()

test('students who leave and return disturb no others, keep their seats, and lose or duplicate no click', async () => {
  const { left, acknowledged, reconnectTimesMs, longestStallMs, ...problems } = await runChurnTest(programs, PLAN)
  expect(problems).toEqual({ disturbed: [], moved: [], lost: [], duplicated: [], errors: [] })
  expect(reconnectTimesMs).toHaveLength(left)
  expect(left).toBeGreaterThan(10)
  expect(acknowledged).toBeGreaterThan(500)
  expect(longestStallMs).toBeLessThan(STALL_MS_MAX)
})
