import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import { restoreClass } from '#server/ownership/restore.ts'
import type { ClockHistory } from '#server/store/types.ts'
import { DAY_MS, updateClockHistory, formatClockWarning, WallClock } from '#server/ownership/wall-clock.ts'
import { createTestSession, FakeConnection } from '../harness/session.ts'
import { memoryStore } from '../store/memory.ts'
import { aClass } from '../store/samples.ts'
import { systemClock } from '#server/infra/clock.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'

/**
 * Returns the clock history after a server has run at each of these times, in days, and the times that it distrusted.
 */
function afterRunsOn(days: readonly number[]): { dates: ClockHistory; distrusted: number[] } {
  let dates: ClockHistory | null = null
  const distrusted: number[] = []
  for (const day of days) {
    dates = updateClockHistory(dates, day * DAY_MS)
    if (dates.doubtedDays > 0) distrusted.push(day)
  }
  return { dates: dates!, distrusted }
}
/** Returns every hour from one day to another, in days. */
const hourly = (from: number, to: number): number[] => Array.from({ length: (to - from) * 24 }, (_, n) => from + n / 24)

describe('a date is', () => {
  test.each([
    ['believed from day to day', hourly(1_000, 1_040), []],
    [
      'believed when the server runs for one lesson a week, and when a lesson or a week of holidays falls out',
      [1_000, 1_007, 1_014, 1_028, 1_042],
      [],
    ],
    [
      'believed when it goes back by hours: it was corrected, or another server is a little behind',
      [1_000, 999.5, 1_000.2],
      [],
    ],
    [
      'doubted when it leaps by 40 or 400 days, forwards or back, and no more when it is put right',
      [1_000, 1_040, 1_001, 1_401, 1_001.1, 961, 1_001.2, 601, 1_002],
      [1_040, 1_401, 961, 601],
    ],
    [
      'doubted again after each leap, however many come in a row',
      [1_000, 1_040, 1_400, 1_040, 1_400, 960, 600, 1_001],
      [1_040, 1_400, 1_040, 1_400, 960, 600],
    ],
    ['doubted after the summer, and believed on the third day', [1_000, 1_090, 1_091, 1_092, 1_093], [1_090, 1_091]],
    ['doubted after the summer, and believed in the third lesson', [1_000, 1_090, 1_097, 1_104, 1_111], [1_090, 1_097]],
    [
      'believed now and then even if the server runs only every other month',
      [1_000, 1_060, 1_120, 1_180, 1_240, 1_300, 1_360],
      [1_060, 1_120, 1_240, 1_300],
    ],
    [
      'believed on the third day though the clock went back, if it stays there',
      [1_000, 600, 601, 602, 603],
      [600, 601],
    ],
    ['believed at once when a clock is put right that was ahead for days and by little', [1_000, 1_014, 1_001], []],
  ] as const)('%s', (_title, days, distrusted) => {
    expect(afterRunsOn(days).distrusted).toEqual(distrusted)
  })

  test('distrusted for the whole day, however long the server runs and however often it starts', () => {
    const day = hourly(1_400, 1_401)
    expect(afterRunsOn([1_000, ...day, ...day]).distrusted).toEqual([...day, ...day])
  })
})

test('a clock that is wrong for one day neither advances the confirmed date nor discredits a correct one', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: -500 * 24, max: 500 * 24 }), fc.integer({ min: 1, max: 24 }), (hours, checks) => {
      const before = hourly(1_000, 1_040)
      const wrong = hourly(1_040, 1_041)
        .slice(0, checks)
        .map(day => day + hours / 24)
      expect(afterRunsOn([...before, ...wrong]).dates.sureMs).toBeLessThanOrEqual(1_040 * DAY_MS)
      expect(afterRunsOn([...before, ...wrong, 1_040.5]).distrusted).not.toContain(1_040.5)
    }),
    propertyRuns({ test: 100, soak: 3_000 }),
  )
})

test('a backward jump is distrusted at once, and timestamps stay at the last run meanwhile', async () => {
  const store = memoryStore()
  const lastRunMs = Date.UTC(2026, 9, 8)
  let nowMs = lastRunMs
  const clock = new WallClock(store, () => nowMs)
  await clock.check()
  expect([clock.doubt, clock.nowMs()]).toEqual([null, lastRunMs])
  nowMs = lastRunMs - 400 * DAY_MS
  expect([clock.doubt, clock.nowMs()]).toEqual([{ clockMs: nowMs, lastRunMs }, lastRunMs])
  expect(formatClockWarning(clock.doubt!)).toContain('says 2025-09-03, but Netsplit last ran on 2026-10-08')
  // A server that is started by the same clock knows it too.
  const other = new WallClock(store, () => nowMs)
  await other.check()
  expect(other.doubt).toEqual({ clockMs: nowMs, lastRunMs })
  nowMs = lastRunMs + DAY_MS
  expect([other.doubt, other.nowMs()]).toEqual([null, nowMs])
})

describe("the closing time of a class comes from the server's wall clock", () => {
  const wallMs = (): number => 7 * DAY_MS

  test('when the instructor closes it', async () => {
    const store = memoryStore()
    const session = await createTestSession({ store, wallMs })
    const instructor = await FakeConnection.instructor(session)
    expect(await instructor.command({ kind: 'close' })).toBeNull()
    expect((await store.readClass(session.id))?.closedAtMs).toBe(wallMs())
  })

  test('when a restore finishes an interrupted closing', async () => {
    const store = memoryStore()
    await store.createClass({ ...aClass('C'), body: null })
    const options = {
      wallMs,
      clock: { ...systemClock, now: () => 0 },
      gracePeriodMs: 1,
      memory: new MemoryBudget(),
    }
    expect(await restoreClass(store, 'C', 1, options)).toBeNull()
    expect((await store.readClass('C'))?.closedAtMs).toBe(wallMs())
  })
})
