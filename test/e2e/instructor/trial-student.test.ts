import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { texts as commonText } from '#text/common'
import { texts } from '#text/instructor'
import { texts as playText } from '#text/play'
import { isMissing } from '../../helpers/needs.ts'
import { openClassAt } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'

/** Returns what the browser stores about who is signed in. */
const identitiesOf = (page: Page) =>
  page.evaluate(() => Object.entries(localStorage).filter(([key]) => key !== 'netsplit-theme'))

describe.skipIf(isMissing('headless'))('Join as a student', () => {
  const app = setUpApp('trial-student')

  test("opens a seat in a new tab, and leaves the instructor's sign-in as it is", async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const view = await app.visit(`/instructor#${code}.${secret}`)
    const link = view.getByRole('link', { name: texts.lobby.joinAsStudent })
    await link.waitFor()
    const before = await identitiesOf(view)
    expect(await link.getAttribute('href')).toBe(`/play?code=${code}&trial`)

    const [tab] = await Promise.all([view.context().waitForEvent('page'), link.click()])
    const waitForSeat = () =>
      tab
        .getByText(playText.youAre({ node: 'A' }))
        .first()
        .waitFor()
    await waitForSeat()
    for (const page of [tab, view]) await page.reload()
    await waitForSeat()
    await view.getByText(texts.lobby.trial).waitFor()
    expect(await tab.getByRole('button', { name: commonText.signOut.label }).count()).toBe(0)
    expect(await identitiesOf(view)).toEqual(before)
    await tab.close()
  })
})
