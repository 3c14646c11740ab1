import { describe, expect, test } from 'vitest'
import { texts } from '#text/join'
import { isMissing } from '../helpers/needs.ts'
import { openClassAt } from '../server/harness/classroom.ts'
import { setUpApp } from './browser.ts'
import { visibleControls } from './instructor/steps.ts'

describe.skipIf(isMissing('chromium'))('the start page', () => {
  const app = setUpApp('start-page')

  test('has eleven controls, and the focus on the code', async () => {
    const page = await app.visit('/')
    await page.locator('.join-round figcaption').waitFor()
    expect(await visibleControls(page)).toHaveLength(11)
    expect(await page.locator('.code-field:focus').count()).toBe(1)
  })

  test('leads into a class without a cookie, a database or a service worker', async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const page = await app.visit(`/?code=${code}`)
    await page.getByRole('button', { name: texts.joinClass }).click()
    await page.locator('.meet-node').waitFor()
    await page.goto(`${app.served.url}/instructor#${code}.${secret}`)
    await page.locator('.instructor-lobby').waitFor()
    expect(await page.context().cookies()).toEqual([])
    const stored = await page.evaluate(async () => [
      ...Object.keys(localStorage),
      ...Object.keys(sessionStorage),
      ...(await indexedDB.databases()).map(({ name }) => `database ${name}`),
      ...(await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
    ])
    expect(stored.filter(key => !key.startsWith('netsplit-'))).toEqual([])
  })
})
