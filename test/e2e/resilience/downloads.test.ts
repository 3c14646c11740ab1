// One case for each way in which a file loads. `downloads.soak.ts` spoils every script request in turn.

import { describe, expect, onTestFinished, test } from 'vitest'
import { browserPath, isMissing } from '../../needs.ts'
import { createTestClass, startRound } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import type { ResponseFault } from '../student/blocking-proxy.ts'
import { waitForRound } from '../student/steps.ts'
import { marionetteDriver } from './browser-driver.ts'
import { newIsolatedPage } from './isolated-page.ts'
import { leaveDuringLoad, visitThroughProxy } from './spoiled-visit.ts'

/** Spoils the `nth` request that matches. The test fails unless a later one follows. */
function spoilOnce(pattern: RegExp, fault: ResponseFault, nth = 1): BlockingProxy['spoil'] {
  let count = 0
  onTestFinished(() => expect(count, `requests for ${pattern}`).toBeGreaterThan(nth))
  return path => (pattern.test(path) && ++count === nth ? fault : null)
}

describe.skipIf(isMissing('chromium'))('spoiled downloads', () => {
  const app = setUpApp('downloads')

  async function open(path: string, spoil: BlockingProxy['spoil']) {
    const proxy = Object.assign(await BlockingProxy.start(app.served.url, 'open'), { spoil })
    onTestFinished(() => proxy.stop())
    const page = await newIsolatedPage(app.browser)
    await page.goto(proxy.url + path, { waitUntil: 'commit' })
    return { page, proxy }
  }

  test.each([
    ['the first script', 'stalled', /\/boot-/],
    ['an import of the page', 'cut', /\/student-.{8}\.js/],
    ['a style sheet of the page', '503', /\/student-.{8}\.css/],
    ['a Spanish text', '503', /\/text\.es\.first-/],
    ['the text of a mission', 'cut', /\/text\.es\.paxos-/],
    ['a lazy style sheet', 'cut', /\/debrief-.{8}\.css/],
    ['the recording', 'stalled', /\/api\/recordings\/[^/]+$/],
  ] as const)('a student reaches the debrief although %s is %s', async (_name, fault, pattern) => {
    await visitThroughProxy(app, { engine: 'chromium', language: 'es', spoil: spoilOnce(pattern, fault) })
  })

  test.skipIf(isMissing('webkit')).each([
    ['an import of the page', 'cut', /\/student-.{8}\.js/, 1],
    ['the script of the page', 'stalled', /\/play-.{8}\.js/, 1],
    ["the browser's own request for a downloaded mission", 'stalled', /\/paxos-/, 2],
  ] as const)('a student in WebKit reaches the debrief although %s is %s', async (_name, fault, pattern, nth) => {
    await visitThroughProxy(app, { engine: 'webkit', language: 'en', spoil: spoilOnce(pattern, fault, nth) })
  })

  test.skipIf(isMissing('firefox'))('Firefox leaves a page while it loads a lazy file', async () => {
    const browser = await marionetteDriver(browserPath('firefox'))
    onTestFinished(() => browser.close())
    await leaveDuringLoad(app, browser, /\/class-debrief-.{8}\.js/, 2)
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
    const faults = [/\/worker-/, /\/run-tour-/, /instructor\.html/, /\/instructor-.{8}\.js/].map(pattern =>
      spoilOnce(pattern, '503'),
    )
    const { page } = await open('/demo', path => faults.map(spoil => spoil(path)).find(fault => fault !== null) ?? null)
    await page.frameLocator('iframe[src*="instructor"]').locator('.frame').waitFor()
  })

  test('a browser with a cache requests each file once', async () => {
    const paths: string[] = []
    const { page } = await open('/solo?lang=es', path => (paths.push(path), null))
    await page.locator('#app h1').waitFor()
    await page.waitForLoadState('networkidle')
    expect(paths).toEqual([...new Set(paths)])
  })
})
