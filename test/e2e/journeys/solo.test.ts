import { describe, test } from 'vitest'
import { texts as soloText } from '#text/solo'
import { isMissing } from '../../needs.ts'
import { until } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { newIsolatedPage } from '../resilience/isolated-page.ts'
import { chooseMenuItem, leaveBriefing, waitForCanvas } from '../student/steps.ts'

describe.skipIf(isMissing('headless'))('somebody who learns alone', () => {
  const app = setUpApp('solo')

  test('starts a mission before its code has loaded, plays it, and is offered the next', async () => {
    const page = await newIsolatedPage(app.browser)
    let isHeld = true
    await page.route('**/assets/round-module-*', async route => {
      await until('the start', () => !isHeld)
      await route.continue()
    })
    await page.goto(`${app.served.url}/solo`, { waitUntil: 'commit' })
    const selected = page.locator('.solo-selected')
    await selected.filter({ hasText: /Begin here\s*Quorum store/ }).waitFor()
    await page.getByRole('radio', { name: /^Heartbeat/ }).check()
    await selected.getByRole('heading', { name: 'Heartbeat' }).waitFor()
    await page.getByRole('button', { name: soloText.start, exact: true }).click()
    isHeld = false
    await leaveBriefing(page)
    await waitForCanvas(page)
    await chooseMenuItem(page, soloText.end)
    await page.getByRole('button', { name: soloText.choices }).click()
    await page.goto(`${app.served.url}/solo`)
    await page.getByRole('radio', { name: /^Heartbeat .* played/ }).waitFor()
    await selected.filter({ hasText: /Next mission\s*Quorum store/ }).waitFor()
  })
})
