import { describe, test } from 'vitest'
import { texts } from '#text/preflight'
import { isMissing } from '../helpers/needs.ts'
import { setUpApp } from './browser.ts'

describe.skipIf(isMissing('chromium'))('the preflight page', () => {
  const app = setUpApp('preflight')

  test('joins, and measures the frame rate of the real stage', async () => {
    const page = await app.visit('/preflight?seconds=60')
    await page.getByText(texts.join.good).waitFor()
    await page.locator('.preflight-part', { hasText: /\d+ frames a second, .+Canvas/ }).waitFor()
  })
})
