import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { TestClock } from '../../server/harness/clock.ts'
import { launch, setUpApp } from '../browser.ts'
import { newPage } from '../page-pool.ts'
import { marionetteDriver, playwrightDriver } from './browser-driver.ts'
import type { BrowserDriver } from './browser-driver.ts'
import { buildWatchedDist } from './watched-dist.ts'
import { playFullRound } from './whole-round.ts'

/** See docs/contributors/testing.md for where to get old browsers. */
const { OLDEST_FIREFOX_PATH: firefox = '', OLDEST_CHROMIUM_PATH: chromium = '' } = process.env

describe('real old browsers', () => {
  const clock = new TestClock()
  const app = setUpApp('oldest', () => ({ clock, dist: buildWatchedDist() }))
  async function smokeTest(browser: BrowserDriver, name: string): Promise<void> {
    const screenshotDir = mkdtempSync(join(tmpdir(), `netsplit-pictures-${name}-`))
    process.stdout.write(`What it showed is in ${screenshotDir}\n`)
    await playFullRound(browser, app.served.url, clock, screenshotDir)
    await browser.goto(`${app.served.url}/preflight?lang=es`)
    await expect
      .poll(() => browser.read('.preflight-parts'), { timeout: 45_000 })
      .toContain('puede entrar en una clase')
  }

  test.skipIf(firefox === '')('Firefox joins, plays and replays a round', async () => {
    const browser = await marionetteDriver(firefox)
    onTestFinished(() => browser.close())
    await smokeTest(browser, 'firefox')
  })

  test.skipIf(chromium === '')('Chromium joins, plays and replays a round', async () => {
    const browser = await launch(chromium)
    onTestFinished(() => browser.close())
    await smokeTest(playwrightDriver(await newPage(browser)), 'chromium')
  })
})
