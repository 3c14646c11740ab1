// One case for each way in which a file loads. `downloads.soak.ts` spoils every script request in turn.

import { describe, expect, onTestFinished, test } from 'vitest'
import { closeLater } from '../../helpers/cleanup.ts'
import { browserPath, isMissing } from '../../helpers/needs.ts'
import { createTestClass, startRound } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import type { ResponseFault } from '../student/blocking-proxy.ts'
import { waitForRound } from '../student/steps.ts'
import { marionetteDriver } from './browser-driver.ts'
import { newIsolatedPage } from './isolated-page.ts'
import { leaveDuringLoad, visitThroughProxy } from './spoiled-visit.ts'
import { buildWatchedDist } from './watched-dist.ts'
import { openWebKit } from './webkit.ts'
import { createExpectText } from './whole-round.ts'

type Fault = readonly [file: RegExp, fault: ResponseFault, nth?: number]

/** Spoils the first, or the `nth`, request for each file. The test fails unless a later request for it follows. */
function spoilOnce(...faults: Fault[]): BlockingProxy['spoil'] {
  const paths: string[] = []
  const count = (file: RegExp): number => paths.filter(path => file.test(path)).length
  onTestFinished(() =>
    expect(
      faults.filter(([file, , nth = 1]) => count(file) <= nth),
      'not repeated',
    ).toEqual([]),
  )
  return path => {
    paths.push(path)
    return faults.find(([file, , nth = 1]) => file.test(path) && count(file) === nth)?.[1] ?? null
  }
}

describe.skipIf(isMissing('chromium'))('spoiled downloads', () => {
  const clock = new TestClock()
  const app = setUpApp('downloads', () => ({ clock, dist: buildWatchedDist() }))

  async function open(path: string, spoil: BlockingProxy['spoil']) {
    const proxy = Object.assign(await BlockingProxy.start(app.served.url, 'open'), { spoil })
    onTestFinished(() => proxy.stop())
    const page = await newIsolatedPage(app.browser)
    await page.goto(proxy.url + path, { waitUntil: 'commit' })
    return { page, proxy }
  }

  // The faults of a visit hit different steps of it, so that the recovery from one cannot hide another.
  test("a student reaches the debrief although scripts, a mission's text and the recording fail", async () => {
    const spoil = spoilOnce(
      [/\/first-.{8}\.js/, 'stalled'],
      [/\/common-.{8}\.js/, 'cut'],
      [/\/text\.es\.paxos-/, 'cut'],
      [/\/api\/recordings\/[^/]+$/, 'stalled'],
    )
    await visitThroughProxy(app, { clock, engine: 'chromium', language: 'es', spoil })
  })

  test("a student reaches the debrief although a page's text and style sheets fail", async () => {
    const spoil = spoilOnce([/\/text\.es\.first-/, '503'], [/\/common-.{8}\.css/, '503'], [/\/debrief-.{8}\.js/, 'cut'])
    await visitThroughProxy(app, { clock, engine: 'chromium', language: 'es', spoil })
  })

  test.skipIf(isMissing('webkit'))('a student in WebKit reaches the debrief although scripts fail', async () => {
    // The second request for the mission is the browser's own, after the loader has downloaded it.
    const spoil = spoilOnce([/\/index-.{8}\.js/, 'stalled'], [/\/common-.{8}\.js/, 'cut'], [/\/paxos-/, 'stalled', 2])
    await visitThroughProxy(app, { clock, engine: 'webkit', language: 'en', spoil })
  })

  test.skipIf(isMissing('webkit'))("WebKit shows no error if a page's text fails and its CSS is late", async () => {
    const proxy = await BlockingProxy.start(app.served.url, 'open')
    onTestFinished(() => proxy.stop())
    proxy.spoil = spoilOnce([/\/text\.en\.first-/, '503'])
    proxy.delayMs = path => (path.endsWith('.css') ? 1_000 : 0)
    const browser = await openWebKit()
    try {
      await browser.goto(proxy.url)
      await createExpectText(browser)('[type="submit"]')
    } finally {
      await browser.close()
    }
  })

  test.skipIf(isMissing('firefox'))('Firefox leaves a page while it loads a lazy file', async () => {
    const browser = await marionetteDriver(browserPath('firefox'))
    closeLater(() => browser.close())
    await leaveDuringLoad(app, clock, browser, /\/stored-story-.{8}\.js/, 2)
  })

  test('the page names a stalled mission, and continues without a reload when it arrives', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const { page, proxy } = await open(`/play?code=${opened.code}#name=Ana`, path =>
      path.includes('/election-') ? 'stalled' : null,
    )
    await page.locator('.lobby').waitFor()
    const loadedAtMs = await page.evaluate(() => performance.timeOrigin)
    await startRound(instructor)
    await page.getByRole('heading', { name: 'Loading the mission.' }).waitFor()
    await page.getByText('Waiting for part of this page (election.js)').waitFor()
    proxy.spoil = () => null
    await waitForRound(page)
    await page.locator('.load-notice').waitFor({ state: 'detached' })
    expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAtMs)
  })

  test('a page that has not started names a stalled style sheet, in its language', async () => {
    const { page, proxy } = await open('/?lang=es', path => (/\/first-.{8}\.css/.test(path) ? 'stalled' : null))
    await page.getByText('Esperando una parte de esta página (first.css)').waitFor()
    proxy.spoil = () => null
    await page.locator('[type="submit"]').waitFor()
  })

  test('the demo class starts although files of its worker and its frames fail', async () => {
    const files = [/\/worker-/, /\/run-tour-/, /instructor\.html/, /\/instructor-.{8}\.js/]
    const { page } = await open('/demo', spoilOnce(...files.map((file): Fault => [file, '503'])))
    await page.frameLocator('iframe[src*="instructor"]').locator('.frame').waitFor()
  })

  test('a browser with a cache requests each file once', async () => {
    const paths: string[] = []
    const { page } = await open('/solo?mission=cap&lang=es', path => (paths.push(path), null))
    await page.locator('#app h1').waitFor()
    await page.waitForLoadState('networkidle')
    expect(paths).toEqual([...new Set(paths)])
  })
})
