import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import {
  createTestClass,
  expectOk,
  openClassAt,
  startTestServer,
  startRound,
  until,
} from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { newIsolatedPage } from './isolated-page.ts'
import { copyEditableDist } from './editable-dist.ts'
import { BlockingProxy } from '../student/blocking-proxy.ts'
import { showSection } from '../instructor/round-steps.ts'
import { skipCoach } from '../student/steps.ts'

/** Copies the build to `dist` with every script renamed, as after an update. */
function copyDistWithRenamedScripts(dist: string): string {
  const renamed = (text: string): string => text.replace(/(-[\w-]{8})\.js\b/g, '$1-new.js')
  copyEditableDist(dist)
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
  const app = setUpApp('servers')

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
    let loads = 0
    page.on('request', request => void (loads += Number(request.isNavigationRequest())))
    await page.route('**/assets/round-module-*', route => route.fulfill({ status: 404 }))
    await page.goto(`${app.served.url}/solo`, { waitUntil: 'commit' })
    await until('the reload', () => loads > 1)
    await page.getByRole('alert').getByRole('button', { name: 'Reload' }).waitFor()
    expect(loads).toBe(2)
  })

  test('continues the round when preloading the debrief fails', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const page = await newIsolatedPage(app.browser, () => {
      Math.random = () => 0.001234
    })
    const requestedUrls: string[] = []
    await page.goto(`${app.served.url}/play?code=${opened.code}#name=Ana`)
    await page.getByText('meet your node').waitFor()
    await page.route('**/assets/in-class-*', route => route.fulfill({ status: 404 }))
    page.on('request', request => requestedUrls.push(request.url()))
    await startRound(instructor)
    await until(
      'a second request for the debrief',
      () => requestedUrls.filter(url => url.includes('/in-class-')).length > 1,
    )
    await page.waitForTimeout(1_000)
    // A page with a missing asset would probe the server and then reload. The lobby may still poll the student's work.
    expect(requestedUrls.filter(url => new URL(url).pathname === '/play')).toEqual([])
    expect(await page.locator('.trouble, .load-notice').count()).toBe(0)
    await expectOk(instructor.command({ kind: 'end' }))
  })

  test("updates the join link when the instructor's laptop changes network, even after a mid-round reload", async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 1)
    const page = await app.laptop()
    const addresses = ['10.20.3.4']
    await startRound(instructor)
    await page.route('**/api/addresses', route => route.fulfill({ json: { addresses } }))
    await page.goto(`${app.served.url}/instructor#${opened.code}.${opened.secret}`)
    await showSection(page, 'class')
    await page.getByRole('button', { name: /^Share/ }).click()
    const link = (): Promise<string> => page.getByRole('dialog').locator('input').first().inputValue()
    await expect.poll(link).toContain('//10.20.3.4:')
    addresses[0] = '192.168.43.17'
    await expect.poll(link).toContain('//192.168.43.17:')
    await expectOk(instructor.command({ kind: 'end' }))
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
