import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { allowProblems } from '../../helpers/screen-problems.ts'
import {
  createTestClass,
  expectOk,
  openClassAt,
  startTestServer,
  startRound,
  until,
} from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { setUpApp } from '../browser.ts'
import { newIsolatedPage } from './isolated-page.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import { skipCoach, waitForDebrief, waitForRound } from '../student/steps.ts'

/** Copies the build to `dist` with every script renamed, as after an update. */
function copyDistWithRenamedScripts(dist: string): string {
  const renamed = (text: string): string => text.replace(/(-[\w-]{8})\.js\b/g, '$1-new.js')
  // The server would send the gzipped files in place of the edited ones.
  cpSync(join(REPO_ROOT, 'dist'), dist, { recursive: true, filter: path => !path.endsWith('.gz') })
  for (const file of readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter(name =>
    /\.(js|html)$/.test(name),
  )) {
    const text = readFileSync(join(dist, file), 'utf8')
    rmSync(join(dist, file))
    writeFileSync(join(dist, renamed(file)), renamed(text))
  }
  return dist
}

describe.skipIf(isMissing('chromium'))('server updates and misconfigured proxies', () => {
  const clock = new TestClock()
  const app = setUpApp('servers', () => ({ clock }))

  test('reloads open tabs after an update, keeping their seats and keys', async () => {
    const {
      opened: { code, secret },
      instructor,
    } = await createTestClass(app.served.url, 0)
    const student = await app.visit(`/play?code=${code}#name=Ana`)
    const instructorView = await app.visit(`/instructor#${code}.${secret}`)
    const projector = await app.visit(
      `/projector#${code}.${(await instructor.first('instructorWelcome')).links?.projector}`,
    )
    await student.getByText('meet your node').waitFor()
    await instructorView.locator('.join-code').waitFor()
    await projector.locator('.projector-join').waitFor()
    await app.served.stop()
    app.served = await startTestServer({
      clock,
      folder: app.folder,
      port: app.served.running.port,
      dist: copyDistWithRenamedScripts(join(app.folder, 'dist')),
    })
    for (const page of [student, instructorView, projector])
      await page.locator('script[type="module"][src$="-new.js"]').waitFor({ state: 'attached' })
    await projector.getByText('1 of 5 here').waitFor()
    await instructorView.getByRole('radio', { name: /^Single round/ }).check()
    await instructorView.getByRole('button', { name: 'Start the briefing' }).click()
    await skipCoach(student)
    await student.locator('.briefing-text').waitFor()
  })

  test('reloads once when an asset is missing', async () => {
    const page = await newIsolatedPage(app.browser)
    allowProblems(/does not have .*paxos/)
    let loads = 0
    page.on('request', request => void (loads += Number(request.isNavigationRequest())))
    await page.route('**/assets/*paxos*', route => route.fulfill({ status: 404 }))
    await page.goto(`${app.served.url}/course#paxos`, { waitUntil: 'commit' })
    await until('the reload', () => loads > 1)
    await page.getByRole('alert').getByRole('button', { name: 'Reload' }).waitFor()
    expect(loads).toBe(2)
  })

  test('continues the round when preloading the debrief fails, and loads it at the end', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const page = await newIsolatedPage(app.browser)
    await page.clock.install()
    const requestedUrls: string[] = []
    await page.goto(`${app.served.url}/play?code=${opened.code}#name=Ana`)
    await page.getByText('meet your node').waitFor()
    await page.route('**/assets/debrief-*', route => route.fulfill({ status: 404 }))
    page.on('request', request => requestedUrls.push(request.url()))
    await startRound(instructor)
    await waitForRound(page)
    // The page preloads within 15 s, and gives up after the second miss.
    await expect
      .poll(async () => {
        await page.clock.runFor(1_000)
        return requestedUrls.filter(url => /debrief-.*js/.test(url)).length
      })
      .toBeGreaterThan(1)
    for (let second = 0; second < 3; second++) {
      await page.evaluate(() => fetch('/healthz').then(({ ok }) => ok))
      await page.clock.runFor(1_000)
    }
    // A page with a missing asset would probe the server and then reload.
    expect(requestedUrls.filter(url => new URL(url).pathname === '/play')).toEqual([])
    expect(await page.locator('.trouble, .load-notice').count()).toBe(0)
    await page.unrouteAll()
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advance(1_000)
    await waitForDebrief(page)
  })

  test('reports a proxy error as such and keeps the seat', async () => {
    const { code } = await openClassAt(app.served.url)
    const page = await newIsolatedPage(app.browser)
    const proxy = await BlockingProxy.start(app.served.url, 'open')
    onTestFinished(() => proxy.stop())
    await page.goto(`${proxy.url}/play?code=${code}#name=Ana`)
    await page.getByText('meet your node').waitFor()
    const seat = page.url()
    proxy.joinStatusOverride = 401
    proxy.dropSockets()
    await page.getByText('answers in place of the server (401)').waitFor()
    proxy.joinStatusOverride = null
    await page.locator('.play-banner').waitFor({ state: 'detached' })
    expect(page.url()).toBe(seat)
    proxy.hostOverride = 'inner:2567'
    for (const address of [`${proxy.url}/preflight`, seat]) {
      await page.goto(address)
      await page.getByText(`A proxy changes the address ${proxy.instructor} to inner:2567`).waitFor()
    }
  })
})
