// The screens that the tour cannot reach, because they need a server with other options or an old class.
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { texts as errorText } from '#text/server-errors'
import { texts } from '#text/instructor'
import { texts as privacyText } from '#text/privacy'
import type { PublicLinkStatus } from '#shared/wire/public-link.ts'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, startRound } from '../../server/harness/classroom.ts'
import { storeRoster } from '../../server/harness/stored-roster.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { PAGE_SCREENS } from '../../shots/layout-problems.ts'
import { expectLayoutFits, setUpApp } from '../browser.ts'

async function expectReadable(page: Page): Promise<void> {
  expect(await findAxeViolations(page)).toEqual([])
  await expectLayoutFits(page, PAGE_SCREENS, false)
}

describe.skipIf(isMissing('chromium'))('the instructor view is readable and accessible', () => {
  const store = memoryStore()
  const app = setUpApp('server-options', () => ({ store, openClassKey: 'staff room' }))

  test('when it refuses a key for opening classes', async () => {
    const page = await app.visit('/instructor')
    await page.getByRole('radio', { name: /^No/ }).check()
    await page.getByRole('button', { name: texts.open.button }).click()
    await page.getByLabel(texts.open.keyField).fill('a guess')
    await page.keyboard.press('Enter')
    await page.getByText(errorText['wrong-open-class-key']).waitFor()
    await expectReadable(page)
  })

  test('when it offers to restore an expired class', async () => {
    const { code, secret } = await storeRoster(store, 1)
    const nowMs = Date.now()
    expect(await store.binUnused({ nowMs, closedBeforeMs: nowMs + 1, openBeforeMs: nowMs + 1 })).toBe(code)
    const page = await app.visit(`/instructor#${code}.${secret}`)
    await page.getByRole('button', { name: privacyText.retention.bringBack }).waitFor()
    await expectReadable(page)
  })
})

describe.skipIf(isMissing('chromium'))('with a public link at a long hostname, the Spanish pages are readable', () => {
  const app = setUpApp('public-link')
  const url = 'https://unpremeditated-interdisciplinary-marguerite.ngrok-free.dev'
  const working = { closesAtMs: 0, isVerified: true, failure: null, isFlooded: false }

  async function visit(path: string, open: NonNullable<PublicLinkStatus['link']>['open']): Promise<Page> {
    const page = await app.laptop()
    const link = { url, isPermanent: false, isTaken: false, open }
    const json: PublicLinkStatus = { port: 2568, serveCommand: 'npm start --', link }
    await page.route('**/public-link', route => route.fulfill({ json }))
    await page.goto(app.served.url + path)
    return page
  }

  test.each([
    ['instructor', '.join-at'],
    ['projector', '.projector-join'],
  ])('in the lobby of the %s', async (name, selector) => {
    const { code, secret } = (await createTestClass(app.served.url, 0)).opened
    const page = await visit(`/${name}?lang=es#${code}.${secret}`, working)
    await page.locator(selector, { hasText: 'ngrok-free' }).waitFor()
    await expectReadable(page)
  })

  test('in a round whose link is down, in the dialog that says why, and on the projector', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    await startRound(instructor)
    await instructor.command({ kind: 'pause' })
    const path = `/instructor?lang=es#${opened.code}.${opened.secret}`
    const page = await visit(path, { ...working, failure: { code: 'page', status: 502 } })
    await page.locator('.instructor-say button').waitFor()
    await expectReadable(page)
    await page.locator('.instructor-say button').click()
    await page.locator('dialog summary').click()
    await expectReadable(page)
    const projector = await visit(path.replace('instructor', 'projector'), working)
    await projector.locator('footer', { hasText: 'ngrok-free' }).waitFor()
    await expectReadable(projector)
  })
})
