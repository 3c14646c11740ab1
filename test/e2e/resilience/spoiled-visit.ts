import { onTestFinished } from 'vitest'
import { STALL_S } from '#client/loader/download.ts'
import { createTestClass, expectOk, startRound, until } from '../../server/harness/classroom.ts'
import type { TestClock } from '../../server/harness/clock.ts'
import type { TestApp } from '../browser.ts'
import { newContext, WAIT_MS } from '../page-pool.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import { playwrightDriver } from './browser-driver.ts'
import type { BrowserDriver } from './browser-driver.ts'
import { openWebKit } from './webkit.ts'
import { createExpectText, expectDebrief } from './whole-round.ts'

interface Visit {
  clock: TestClock
  engine: 'chromium' | 'webkit'
  language: string
  spoil: BlockingProxy['spoil']
}

async function openChromium({ browser }: TestApp): Promise<BrowserDriver & { close(): Promise<void> }> {
  const context = await newContext(browser)
  const page = await context.newPage()
  return {
    ...playwrightDriver(page),
    goto: url => page.goto(url, { waitUntil: 'commit' }),
    close: () => context.close(),
  }
}

/**
 * Takes a student with an empty cache from the start page to the debrief, behind a proxy that spoils requests. The
 * student presses only Join. Returns the ms from opening the start page to seeing the round.
 */
export async function visitThroughProxy(app: TestApp, { clock, engine, language, spoil }: Visit): Promise<number> {
  const { opened, instructor } = await createTestClass(app.served.url, 0)
  const proxy = Object.assign(await BlockingProxy.start(app.served.url, 'open'), { spoil })
  const browser = await (engine === 'webkit' ? openWebKit() : openChromium(app))
  const expectText = createExpectText(browser)
  try {
    const startMs = performance.now()
    await browser.goto(`${proxy.url}/${opened.code}?lang=${language}`)
    await expectText('.join-found b')
    await browser.click('[type="submit"]')
    await expectText('.lobby')
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'paxos', level: 'L2', clusterSize: 5 }))
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await expectText('body:has(.round-timer) .live-board-picture')
    const roundMs = performance.now() - startMs
    await clock.advance(1_000)
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advance(100)
    await expectDebrief(browser)
    return roundMs
  } finally {
    await browser.close()
    proxy.stop()
  }
}

/**
 * Opens the projector's debrief in a browser without a cache, and stalls the `nth` request that matches `file`. Then it
 * leaves for a page that takes longer than the loader's timeout, and fails unless that page appears.
 */
export async function leaveDuringLoad(
  app: TestApp,
  clock: TestClock,
  browser: BrowserDriver,
  file: RegExp,
  nth: number,
): Promise<void> {
  const { opened, instructor } = await createTestClass(app.served.url, 0)
  await startRound(instructor)
  await expectOk(instructor.command({ kind: 'end' }))
  await clock.advance(100)
  const proxy = await BlockingProxy.start(app.served.url, 'open')
  let count = 0
  proxy.spoil = path => (file.test(path) && ++count === nth ? 'stalled' : null)
  proxy.headerOverrides = { 'cache-control': 'no-store' }
  proxy.delayMs = path => (path === '/privacy' ? (STALL_S + 2) * 1_000 : 0)
  onTestFinished(() => proxy.stop())
  await browser.goto(
    `${proxy.url}/projector#${opened.code}.${(await instructor.first('instructorWelcome')).links?.projector}`,
  )
  await until('the stalled request', () => count >= nth, WAIT_MS)
  await browser.goto(`${proxy.url}/privacy`)
  await createExpectText(browser)('html:has(script[src*="/privacy-"]) #app h1')
}
