// Measures how soon the pages recover from a reload or from sleep, show a violation, and yield during a long replay.

import type { Browser } from 'playwright-core'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { waitForCanvas, waitForRound } from '../../e2e/student/steps.ts'
import { createTestClass, expectOk, startRound, until } from '../../server/harness/classroom.ts'
import { FlakyProxy } from '../../server/harness/flaky-proxy.ts'
import type { Metric } from '../baseline.ts'
import { openPage } from './browser.ts'

const SEAT_MS_MAX = 5_000

async function timeSteps(...steps: (() => Promise<unknown>)[]): Promise<number> {
  const startMs = performance.now()
  for (const step of steps) await step()
  return performance.now() - startMs
}

async function* measureStudent(browser: Browser, url: string): AsyncGenerator<Metric> {
  const { opened, instructor } = await createTestClass(url, 0)
  const isHere = (): boolean => instructor.lobby.here === 1
  const proxy = await FlakyProxy.to(() => Number(new URL(url).port))
  const { page, context } = await openPage(browser)
  await page.clock.install()
  await page.goto(`${proxy.url}/play?code=${opened.code}#name=Ann`)
  await until('Ann', isHere)
  await startRound(instructor, 5, false, { level: 'L2' })
  await waitForCanvas(page)
  const reloadMs = await timeSteps(
    () => page.reload(),
    () => waitForRound(page),
  )
  yield { name: "student's round after a reload, ms", value: reloadMs, goal: SEAT_MS_MAX }
  await waitForCanvas(page)
  // With the lid closed, timers stop and all traffic is lost.
  await page.clock.pauseAt(Date.now() + 2_000)
  proxy.goOffline()
  await until('Ann to be away', () => !isHere())
  proxy.goOnline()
  const wakeMs = await timeSteps(
    () => page.clock.fastForward('10:00'),
    () => page.clock.resume(),
    () => until('Ann', isHere),
  )
  yield { name: "student's seat after ten minutes of sleep, ms", value: wakeMs, goal: SEAT_MS_MAX }
  await context.close()
  proxy.close()
}

async function* measureInstructorView(browser: Browser, url: string): AsyncGenerator<Metric> {
  const { opened, instructor, students } = await createTestClass(url, 5)
  const { page, context } = await openPage(browser)
  await page.goto(`${url}/instructor#${opened.code}.${opened.secret}`)
  // At this level the leader's heartbeats are automatic, and the first one shows that it leads.
  await startRound(instructor, 5, false, { level: 'L2' })
  await page.locator('.stage-label').nth(4).waitFor()
  await expectOk(students[0]!.act({ kind: 'start-election' }))
  const violationMs = await timeSteps(
    () => expectOk(students[0]!.act({ kind: 'become-leader' })),
    () => page.waitForFunction(() => document.querySelector('.live-incident') !== null),
  )
  yield { name: 'violation in the instructor view, ms from its cause', value: violationMs, goal: 1_000 }
  const reloadMs = await timeSteps(
    () => page.reload(),
    () => page.locator('.stage-container canvas').waitFor(),
  )
  yield { name: 'instructor view after a reload, ms', value: reloadMs, goal: 3_000 }
  await context.close()
}

/** Returns the CPU time of the longest renderer task in a Chromium trace. */
function longestTaskMs(trace: Buffer): number {
  const { traceEvents } = JSON.parse(trace.toString()) as {
    traceEvents: { name: string; tid: number; tdur?: number; args?: { name?: string } }[]
  }
  const pages = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(({ tid }) => tid))
  const tasks = traceEvents.filter(({ name, tid }) => name === 'RunTask' && pages.has(tid))
  return Math.max(...tasks.flatMap(({ tdur }) => tdur ?? [])) / 1_000
}

async function* measureLongReplay(browser: Browser, url: string): AsyncGenerator<Metric> {
  const options = { seed: 7, nodes: 7, durationMs: 1_800_000, rules: 'good', chaos: 'random' } as const
  const buffer = Buffer.from(encodeRecording(recordHeadlessRound(missions['election']!, options)))
  const { page, context } = await openPage(browser)
  await page.goto(`${url}/replay/`)
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] })
  await page.locator('input[type="file"]').first().setInputFiles({ name: 'long.jsonl', mimeType: 'text/plain', buffer })
  await page.locator('.replay-name').waitFor()
  const value = longestTaskMs(await browser.stopTracing())
  yield { name: 'longest task in the replay of 30 minutes, CPU ms', value, goal: 500 }
  await context.close()
}

/** Takes each measurement once, at the CPU's full speed. */
export async function* measureResponses(browser: Browser, url: string): AsyncGenerator<Metric> {
  for (const measure of [measureStudent, measureInstructorView, measureLongReplay]) yield* measure(browser, url)
}
