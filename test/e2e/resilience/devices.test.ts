import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { isMissing } from '../../needs.ts'
import { expectOk } from '../../server/harness/classroom.ts'
import { REPO_ROOT } from '../../tools/repo-root.ts'
import { launch, setUpApp } from '../browser.ts'
import { createClassWithHomework, press } from '../homework/steps.ts'
import { openClass, startIdleRound } from '../journeys/steps.ts'
import { newStrictPage } from '../page-pool.ts'
import { chooseMenuItem, leaveBriefing, startSoloRound, waitForDebrief } from '../student/steps.ts'

describe.skipIf(isMissing('chromium'))('a browser with an invalid time zone', () => {
  const app = setUpApp('locale')
  const pages = readdirSync(join(REPO_ROOT, 'client')).filter(file => /^(?!demo).*\.html$/.test(file))

  test.each([
    { language: 'en-US@posix', languages: ['en-US@posix'] },
    { language: 'C', languages: ['C', ''] },
    { language: '', languages: undefined },
  ])('and the locale $language opens every page', async locale => {
    vi.stubEnv('TZ', 'Nowhere/Invalid')
    const browser = await launch().finally(vi.unstubAllEnvs)
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    await page.addInitScript(({ language, languages }) => {
      Object.defineProperties(navigator, { language: { value: language }, languages: { value: languages } })
    }, locale)
    const { path, tab } = await createClassWithHomework(app.served.url)
    for (const url of [...pages.map(file => `/${file}`), path, tab]) {
      await page.goto(app.served.url + url)
      await page.locator('#app > :not(.not-running), .trouble').first().waitFor({ state: 'attached' })
      expect(errors, url).toEqual([])
    }
  })
})

/** Replaces the wake lock, since a headless browser has no screen. Every change of visibility releases the locks. */
function fakeWakeLock(isRefused: boolean): void {
  const locks: { released: boolean; release(): void }[] = []
  const report = (): void =>
    document.documentElement.setAttribute(
      'data-locks',
      locks.map(({ released }) => (released ? 'released' : 'held')).join(),
    )
  async function request() {
    if (isRefused) throw new DOMException('The battery is low.', 'NotAllowedError')
    const lock = {
      released: false,
      release() {
        lock.released = true
        report()
      },
    }
    locks.push(lock)
    report()
    return lock
  }
  document.addEventListener('visibilitychange', () => locks.forEach(lock => lock.release()))
  Object.defineProperty(navigator, 'wakeLock', { value: { request } })
}

describe.skipIf(isMissing('chromium'))('the screen wake lock', () => {
  const app = setUpApp('wake-lock')
  const locksOf = (page: Page): Promise<string | null> => page.locator('html').getAttribute('data-locks')

  async function open(path: string, isRefused = false): Promise<Page> {
    const page = await newStrictPage(app.browser)
    onTestFinished(() => page.context().close())
    await page.addInitScript(fakeWakeLock, isRefused)
    await page.goto(app.served.url + path)
    return page
  }

  test('is held by the student, the instructor and the projector until the round ends', async () => {
    const opened = await openClass(app)
    const { code, secret, instructor } = opened
    const student = await open(`/play?code=${code}#name=Ana`)
    await student.getByText('meet your node').waitFor()
    const pages = [student, await open(`/instructor#${code}.${secret}`), await open(`/projector#${code}.${secret}`)]
    await startIdleRound(app, opened, student)
    for (const page of pages) await expect.poll(() => locksOf(page)).toBe('held')
    await expectOk(instructor.command({ kind: 'end' }))
    for (const page of pages) await expect.poll(() => locksOf(page)).toBe('released')
  })

  test('is requested again when the tab of a homework round becomes visible', async () => {
    const page = await open((await createClassWithHomework(app.served.url)).path)
    await page.getByLabel('Your name').fill('Ana')
    await press(page, 'Start the round')
    await leaveBriefing(page)
    await expect.poll(() => locksOf(page)).toBe('held')
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    await expect.poll(() => locksOf(page)).toBe('released,held')
  })

  test('can be refused without an error', async () => {
    const page = await open('/solo', true)
    await startSoloRound(page)
    await chooseMenuItem(page, 'End the round')
    await waitForDebrief(page)
    expect(await page.locator('.trouble').count()).toBe(0)
  })

  test("is allowed by the server's permissions policy", async () => {
    const page = await app.visit('/solo')
    expect(await page.evaluate("document.featurePolicy.allowsFeature('screen-wake-lock')")).toBe(true)
  })
})
