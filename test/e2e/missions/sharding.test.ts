import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { STEADY_MS } from '../../../client/model/student/selection.ts'
import { needs } from '../../needs.ts'
import { done, joinAt, openAt, until } from '../../server/harness/classroom.ts'
import { fitsAt, laptop, low, site } from '../browser.ts'

describe.skipIf(needs('chromium'))('a class plays sharding', () => {
  const at = site('sharding', () => ({ newSeed: () => 1 }))

  /** Presses the number that a key shows, once it has stood for long enough. */
  async function press(page: Page, label: RegExp): Promise<void> {
    const key = page.getByRole('button', { name: label })
    await key.waitFor()
    await page.waitForTimeout(STEADY_MS)
    await page.keyboard.press(/\d/.exec(await key.innerText())?.[0] ?? '')
  }

  test('[SHARD-20] B gives a range to A in two presses, A takes it over, and the end says what a copy would have changed', async () => {
    const { code, secret } = await openAt(at.served.url),
      host = await joinAt(at.served.url, code, { role: 'host', secret }),
      pages = [await at.visit(`/play?code=${code}#name=Ada`), await at.visit(`/play?code=${code}#name=Bo`)]
    await until('both students', () => host.lobby.here === 2)
    await done(host.command({ kind: 'set-up', scenario: 'sharding', level: 'L2', clusterSize: 5, minutes: 20 }))
    await done(host.command({ kind: 'stand-in', afterS: 0 }))
    await done(host.command({ kind: 'brief' }))
    await done(host.command({ kind: 'start', chaos: false }))
    const [a, b] = host.lobby.clusters[0]?.seats[0]?.name === 'Ada' ? pages : pages.toReversed()
    if (a === undefined || b === undefined) throw new Error('two students')

    // What the key offers changes with the customers, so the range is read from the question that follows.
    await expect
      .poll(
        async () => {
          if ((await b.getByRole('button', { name: /Back/ }).count()) === 0) await b.keyboard.press('2')
          await b.waitForTimeout(STEADY_MS)
          return b.locator('.now').innerText()
        },
        { timeout: 60_000 },
      )
      .toMatch(/Give range \d to whom\?/)
    const range = /\d/.exec(await b.locator('.now').innerText())?.[0] ?? ''
    await press(b, /to A/)
    await b.locator('.now', { hasText: `Range ${range} is on its way to A.` }).waitFor()

    await press(a, /Take over/)
    await a.locator(`.drawing svg[aria-label*="range ${range}, asked"]`).waitFor()
    await b.getByText(`A has range ${range}`).waitFor()

    await done(host.command({ kind: 'end' }))
    for (const page of pages)
      await page
        .locator('.counterfactual', { hasText: /As played: \d+ served right.*copy.*: \d+ served right/ })
        .waitFor()
    await a.locator('.reveal:not(.is-lifting)').waitFor()
    await fitsAt(a, [low, laptop])
  })
})
