import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { playedClass } from '../../server/harness/played-class.ts'
import { setUpApp } from '../browser.ts'
import { press } from '../homework/steps.ts'
import { showClassActions } from '../instructor/steps.ts'
import { chooseMenuItem, leaveBriefing } from '../student/steps.ts'
import { blockStorage, newIsolatedPage } from './isolated-page.ts'
import { createSignInLinks } from './sign-in-links.ts'

describe.skipIf(isMissing('chromium'))('signing out', () => {
  const app = setUpApp('sign-out')
  const waitForSignOut = (page: Page) => page.getByText('You are signed out.').waitFor()
  const unsentWarning = (page: Page) => page.getByRole('dialog').getByText('will be lost')
  const readStorage = (page: Page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]))
  async function confirm(page: Page): Promise<void> {
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Sign out/ })
      .click()
    await waitForSignOut(page)
  }
  async function open(page: Page, { url, text }: { url: string; text: string }): Promise<Page> {
    await page.goto(url)
    if (url.includes('/play')) await press(page, /^Yes, I am/)
    await page.getByText(text).first().waitFor()
    return page
  }

  test.for(['instructor', 'grades', 'projector', 'play', 'sheet', 'homework'] as const)(
    'on /%s removes the credential',
    async name => {
      const link = (await createSignInLinks(app.served.url))[name]
      const page = await open(await newIsolatedPage(app.browser), link)
      if (name === 'projector') await page.mouse.move(9, 9)
      if (name === 'instructor') await showClassActions(page)
      await press(page, 'Sign out')
      await confirm(page)
      expect(await readStorage(page)).not.toContain(link.credential)
    },
  )

  test('is offered on the other pages that use a stored key', async () => {
    const { opened, recordings } = await playedClass(app.served.url, 1)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.locator('.frame').waitFor()
    for (const path of ['/', '/privacy', '/instructor', `/replay/${recordings[0]}`, `/report/${recordings[0]}`]) {
      await page.goto(app.served.url + path)
      await press(page, 'Sign out')
      await page.getByRole('dialog').getByRole('button', { name: 'Download my link' }).waitFor()
    }
  })

  test('warns about the instructor link only until it is saved', async () => {
    const page = await open(await app.laptop(), (await createSignInLinks(app.served.url)).instructor)
    await page.goto(app.served.url)
    await press(page, 'Sign out')
    await page.getByText('Without it you lose the class').waitFor()
    await press(page, 'Download my link')
    await press(page, 'Stay signed in')
    await press(page, 'Sign out')
    await page.getByRole('dialog').getByRole('button', { name: 'Sign out', exact: true }).waitFor()
  })

  describe.for([
    ['with storage', undefined],
    ['without storage', blockStorage],
  ] as const)('%s', ([, initScript]) => {
    test('leaves nothing to the Back button, in any tab', async () => {
      const { grades, sheet } = await createSignInLinks(app.served.url)
      const page = await newIsolatedPage(app.browser, initScript)
      const tabs = [page, await page.context().newPage()]
      for (const tab of tabs) await open(await open(tab, grades), sheet)
      await press(page, 'Sign out')
      await confirm(page)
      for (const tab of tabs) {
        await waitForSignOut(tab)
        await tab.goBack()
        await tab.getByText('This browser holds no key').waitFor()
        expect(await tab.evaluate(() => JSON.stringify(history.state))).not.toContain(grades.credential)
      }
    })

    test('warns about an unsent draft in another tab, and then removes it', async () => {
      const { sheet } = await createSignInLinks(app.served.url)
      const page = await open(await newIsolatedPage(app.browser, initScript), sheet)
      const tab = await page.context().newPage()
      await tab.route('**/work/own/*', route => (route.request().method() === 'PUT' ? route.abort() : route.continue()))
      await tab.goto(sheet.url.replace('#', '&sheet=explain#'))
      await tab.locator('textarea').first().fill('Private.')
      await press(page, 'Sign out')
      await unsentWarning(page).waitFor()
      await confirm(page)
      await waitForSignOut(tab)
      expect(initScript === undefined ? await readStorage(tab) : '').not.toContain('Private.')
    })

    test('lets the next user sign in and reload', async () => {
      const { grades } = await createSignInLinks(app.served.url)
      const page = await open(await newIsolatedPage(app.browser, initScript), grades)
      await press(page, 'Sign out')
      await confirm(page)
      await (await open(page, grades)).reload()
      await page.getByText(grades.text).waitFor()
    })
  })

  async function startHomework(): Promise<Page> {
    const page = await open(await newIsolatedPage(app.browser), (await createSignInLinks(app.served.url)).homework)
    await press(page, 'Start the round')
    await leaveBriefing(page)
    return page
  }

  test('during a homework round warns, and the closing page does not save the round again', async () => {
    const page = await startHomework()
    await chooseMenuItem(page, 'Sign out')
    await unsentWarning(page).waitFor()
    await confirm(page)
    expect(await readStorage(page)).not.toContain('netsplit-homework')
  })

  test('warns about homework only until it is handed in', async () => {
    const page = await startHomework()
    await chooseMenuItem(page, 'Skip the rest')
    await press(page, 'Continue to the worksheets')
    await press(page, 'Sign out')
    await unsentWarning(page).waitFor()
    await press(page, 'Stay signed in')
    await page.locator('.ws-form textarea').first().fill('Text')
    await press(page, /^Hand in/)
    await page
      .getByText(/^Handed in/)
      .first()
      .waitFor()
    await press(page, 'Sign out')
    await page.getByRole('dialog').getByRole('button', { name: 'Sign out', exact: true }).waitFor()
  })
})
