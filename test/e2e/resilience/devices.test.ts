import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { launch, setUpApp } from '../browser.ts'
import { createClassWithHomework } from '../homework/steps.ts'
import { newIsolatedPage } from './isolated-page.ts'

describe.skipIf(isMissing('chromium'))("a device's settings", () => {
  const app = setUpApp('devices')

  test('an invalid time zone and locale let every page open', async () => {
    vi.stubEnv('TZ', 'Nowhere/Invalid')
    const browser = await launch().finally(vi.unstubAllEnvs)
    closeLater(() => browser.close())
    const page = await newIsolatedPage(browser, () => {
      Object.defineProperties(navigator, {
        language: { value: 'en-US@posix' },
        languages: { value: ['C', '', 'en-US@posix'] },
      })
    })
    const pages = readdirSync(join(REPO_ROOT, 'client')).filter(file => /^(?!demo).*\.html$/.test(file))
    const { path, tab } = await createClassWithHomework(app.served.url)
    for (const url of [...pages.map(file => `/${file}`), path, tab]) {
      await page.goto(app.served.url + url)
      await page.locator('#app > :not(.not-running)').first().waitFor({ state: 'attached' })
    }
  })

  test("the server's permissions policy allows the screen wake lock", async () => {
    const page = await app.visit('/play')
    expect(await page.evaluate("document.featurePolicy.allowsFeature('screen-wake-lock')")).toBe(true)
  })
})
