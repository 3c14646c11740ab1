// What needs a real browser's history, storage or clipboard. The pages' own logic is in test/pages/stored-data.

import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { openClassAt } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { press } from '../homework/steps.ts'
import { blockStorage, newIsolatedPage } from './isolated-page.ts'
import { createSignInLinks } from './sign-in-links.ts'

describe.skipIf(isMissing('chromium'))('what the browser stores', () => {
  const app = setUpApp('stored')
  const fieldOf = (page: Page) => page.locator('.ws-form textarea').first()
  const waitForSaved = (page: Page): Promise<void> => page.getByText('Saved.', { exact: true }).waitFor()

  async function joinGame(page: Page, code: string, name: string): Promise<void> {
    await page.goto(`${app.served.url}/play?code=${code}#name=${name}`)
    await page.getByText('meet your node').waitFor()
  }
  async function openSheet(page: Page, code: string, sheet = 'explain'): Promise<void> {
    await page.goto(`${app.served.url}/sheet?class=${code}&sheet=${sheet}`)
    await fieldOf(page).waitFor()
  }

  test('warns the instructor about blocked storage, and keeps class and seat across a reload', async () => {
    const page = await newIsolatedPage(app.browser, blockStorage)
    await page.goto(`${app.served.url}/instructor`)
    await page.getByText('This browser cannot store data').waitFor()
    await page.getByRole('radio', { name: /^No/ }).check()
    await press(page, 'Open the class')
    await page.locator('.join-code').waitFor()
    await page.reload()
    await page.locator('.join-code').waitFor()
    await page.getByRole('button', { name: 'Download my link' }).waitFor()
    await joinGame(page, new URL(page.url()).hash.slice(1, 7), 'Ana')
    await page.reload()
    await page.getByText('Ana, meet your node').waitFor()
    await page.goBack()
    await page.locator('.join-code').waitFor()
  })

  test("takes a key out of the address while the page's scripts have not arrived", async () => {
    const { url, credential } = (await createSignInLinks(app.served.url)).grades
    const page = await newIsolatedPage(app.browser)
    await page.route('**/assets/*.js', () => {})
    await page.goto(url, { waitUntil: 'commit' })
    await expect.poll(() => page.url()).not.toContain(credential)
  })

  test.for(['working', 'blocked'])(
    'leaves nothing to Back in any tab after a sign-out, with %s storage',
    async storage => {
      const { grades, sheet } = await createSignInLinks(app.served.url)
      const page = await newIsolatedPage(app.browser, storage === 'blocked' ? blockStorage : undefined)
      const tabs = [page, await page.context().newPage()]
      for (const tab of tabs)
        for (const { url, text } of [grades, sheet]) {
          await tab.goto(url)
          await tab.getByText(text).first().waitFor()
        }
      await press(page, 'Sign out')
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^Sign out/ })
        .click()
      for (const tab of tabs) {
        await tab.getByText('You are signed out.').waitFor()
        await tab.goBack()
        await tab.getByText('This browser holds no key').waitFor()
        expect(await tab.evaluate(() => JSON.stringify(history.state))).not.toContain(grades.credential)
      }
    },
  )

  test('keeps every character typed with a second tab open, which writes nothing', async () => {
    const { code } = await openClassAt(app.served.url)
    const idle = await app.laptop()
    await joinGame(idle, code, 'Ana')
    await openSheet(idle, code)
    const typing = await idle.context().newPage()
    await openSheet(typing, code)
    let idleWriteCount = 0
    idle.on('request', request => void (idleWriteCount += Number(request.method() === 'PUT')))
    const text = Array.from({ length: 12 }, (_, n) => `word${n}`).join(' ')
    // The typing outlasts several saves.
    await fieldOf(typing).pressSequentially(text, { delay: 120 })
    await Promise.all([waitForSaved(typing), waitForSaved(idle)])
    expect([await fieldOf(typing).inputValue(), await fieldOf(idle).inputValue()]).toEqual([text, text])
    expect(idleWriteCount).toBe(0)

    await fieldOf(typing).fill('Closed before it saved.')
    await typing.route('**/work/own/*', route => route.abort())
    await typing.goto('about:blank')
    await expect.poll(() => fieldOf(idle).inputValue()).toBe('Closed before it saved.')
    await waitForSaved(idle)
  })

  test('says how much of a long paste was left out, and shows that part', async () => {
    const page = await app.visit('/sheet?sheet=explain')
    const max = Number(await fieldOf(page).getAttribute('maxlength'))
    await page.evaluate(
      text => {
        addEventListener('copy', event => {
          event.clipboardData?.setData('text/plain', text)
          event.preventDefault()
        })
        document.execCommand('copy')
      },
      `${'x'.repeat(max)}the very end`,
    )
    await fieldOf(page).press('ControlOrMeta+v')
    await page.getByText('12 characters were left out').waitFor()
    expect(await page.getByLabel('The text that was left out').inputValue()).toBe('the very end')
  })
})
