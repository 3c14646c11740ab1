import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../needs.ts'
import { createTestClass, expectOk, startRound, until } from '../server/harness/classroom.ts'
import { setUpApp } from './browser.ts'
import { setUpFlakyStudent, waitUntilSeated, describeFirstSeat } from './student/flaky-student.ts'
import { waitForRound } from './student/steps.ts'
import { replay } from '../recordings.ts'

/**
 * Latency tests in a real browser. They run alone on the machine, and no other page test asserts on wall-clock time.
 * `test/server/socket/reconnect.integration.test.ts` covers forty students reconnecting.
 */

const SEAT_MS = 5_000
const INSTRUCTOR_VIEW_MS = 3_000
/** Multiplier for the limits, since the server and browser may share two cores with other work. */
const SLACK = 1.5
const TEN_MINUTES_MS = 600_000
/** Longest delay between a violation's cause and its display in the instructor view. */
const VIOLATION_MS_MAX = 1_000
/** Longest permitted main-thread task. The page works in 15 ms slices; the rest is margin for the machine. */
const LONG_TASK_MS_MAX = 500

/**
 * Returns the CPU time of the longest renderer task in a Chromium trace. Wall-clock time would include waiting for
 * other processes.
 */
function longestTaskMs(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as {
    traceEvents: { name: string; tid: number; tdur?: number; args?: { name?: string } }[]
  }
  const pages = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(({ tid }) => tid))
  const tasksUs = traceEvents.flatMap(({ name, tid, tdur }) =>
    name === 'RunTask' && pages.has(tid) ? (tdur ?? []) : [],
  )
  expect(tasksUs, 'tasks in the trace').not.toEqual([])
  return Math.max(...tasksUs) / 1_000
}

describe.skipIf(isMissing('chromium'))('page latency', () => {
  const app = setUpApp('speed', () => ({ gracePeriodMs: 1_000 }), { asForPeople: true })
  const joinAnn = setUpFlakyStudent(app)

  test('returns a laptop to its seat within five seconds after ten minutes of sleep', async () => {
    const { page, proxy, instructor } = await joinAnn()
    await page.clock.install()
    await page.reload()
    await waitForRound(page)
    // Simulate closing the lid: timers stop and all traffic is lost.
    await page.clock.pauseAt(Date.now() + 1_000)
    proxy.goOffline()
    await until('the bot', () => describeFirstSeat(instructor) === 'Ann A away bot')
    proxy.goOnline()
    const wokeMs = performance.now()
    await page.clock.fastForward(TEN_MINUTES_MS)
    await page.clock.resume()
    await waitUntilSeated(instructor)
    expect(performance.now() - wokeMs).toBeLessThan(SEAT_MS * SLACK)
    await page.getByText('You are back. Nothing you did was lost.').waitFor()
    expect(await page.getByText('another tab').count()).toBe(0)
  })

  test('restores the student within five seconds of a reload, and the instructor within three', async () => {
    const { page, instructor, code, secret } = await joinAnn()
    let startedAtMs = performance.now()
    await page.reload()
    await waitForRound(page)
    expect(performance.now() - startedAtMs).toBeLessThan(SEAT_MS * SLACK)
    await waitUntilSeated(instructor)
    const instructorView = await app.visit(`/instructor#${code}.${secret}`)
    const stage = instructorView.locator('.stage-container canvas')
    await stage.waitFor()
    startedAtMs = performance.now()
    await instructorView.reload()
    await stage.waitFor()
    expect(performance.now() - startedAtMs).toBeLessThan(INSTRUCTOR_VIEW_MS * SLACK)
  })

  test('shows a violation in the instructor view within a second of its cause', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 5)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    // At this level the leader's heartbeats are automatic, and the first one shows that it leads.
    await startRound(instructor, 5, false, { level: 'L2' })
    await page.locator('.stage-label').nth(4).waitFor()
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    const violationSeenAt = page
      .locator('.first-cause')
      .waitFor()
      .then(() => performance.now())
    const startedAtMs = performance.now()
    await expectOk(students[0]!.act({ kind: 'become-leader' }))
    expect((await violationSeenAt) - startedAtMs).toBeLessThan(VIOLATION_MS_MAX)
  })

  test('replays a long round without blocking the main thread', async () => {
    const long = recordHeadlessRound(missions['election']!, {
      seed: 7,
      nodes: 7,
      durationMs: 1_800_000,
      rules: 'good',
      chaos: 'random',
    })
    const page = await app.visit('/replay/')
    const path = join(app.folder, 'long.jsonl')
    await app.browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] })
    writeFileSync(path, encodeRecording(long))
    await page.locator('input[type="file"]').first().setInputFiles(path)
    const digest = page.locator('.replay-name')
    await digest.waitFor()
    const longestMs = longestTaskMs(await app.browser.stopTracing())
    await expect.poll(() => digest.getAttribute('data-digest')).toBe(replay(long).digest)
    expect(longestMs).toBeLessThan(LONG_TASK_MS_MAX)
  })
})
