import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { launch, site } from '../browser.ts'
import { newLaptop } from '../laptops.ts'
import { byMarionette, byPlaywright } from './driven.ts'
import type { Driven } from './driven.ts'
import { wholeRound } from './whole-round.ts'

/** See docs/contributors/testing.md for where to get old browsers. */
const { OLDEST_FIREFOX_PATH: firefox = '', OLDEST_CHROMIUM_PATH: chromium = '' } = process.env

describe('real old browsers', () => {
  const at = site('oldest')
  async function tryOut(browser: Driven, name: string): Promise<void> {
    const pictures = mkdtempSync(join(tmpdir(), `netsplit-pictures-${name}-`))
    process.stdout.write(`What it showed is in ${pictures}\n`)
    await wholeRound(browser, at.served.url, { pictures })
    await browser.goto(`${at.served.url}/preflight?lang=es`)
    await expect
      .poll(() => browser.read('.preflight-parts'), { timeout: 45_000 })
      .toContain('puede entrar en una clase')
  }

  test.skipIf(firefox === '')('Firefox joins, plays and replays a round', async () => {
    const browser = await byMarionette(firefox)
    onTestFinished(() => browser.close())
    await tryOut(browser, 'firefox')
  })

  test.skipIf(chromium === '')('Chromium joins, plays and replays a round', async () => {
    const browser = await launch(chromium)
    onTestFinished(() => browser.close())
    await tryOut(byPlaywright(await newLaptop(browser)), 'chromium')
  })
})
