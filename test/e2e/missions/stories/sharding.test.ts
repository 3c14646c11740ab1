import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { SHORTCUT_GUARD_MS } from '#client/model/student/selection.ts'
import { needs } from '../../../needs.ts'
import { done, joinAt, openAt, until } from '../../../server/harness/classroom.ts'
import { fitsAt, low, site } from '../../browser.ts'

describe.skipIf(needs('chromium'))('sharding in a class', () => {
  const at = site('sharding', () => ({ newSeed: () => 1 }))

  /** Presses `digit` until `target` appears, because a button ignores presses just after its meaning changes. */
  async function pressFor(page: Page, number: string, shown: Locator): Promise<void> {
    const isShown = async (): Promise<boolean> => {
      if ((await shown.count()) === 0) await page.keyboard.press(number)
      return (await shown.count()) > 0
    }
    await expect.poll(isShown, { timeout: 60_000, interval: SHORTCUT_GUARD_MS }).toBe(true)
  }

  test('moves a shard from B to A, and the debrief shows what replication would have changed', async () => {
    const { code, secret } = await openAt(at.served.url)
    const instructor = await joinAt(at.served.url, code, { role: 'host', secret })
    const pages = [await at.visit(`/play?code=${code}#name=Ada`), await at.visit(`/play?code=${code}#name=Bo`)]
    await until('both students', () => instructor.lobby.here === 2)
    await done(instructor.command({ kind: 'set-up', scenario: 'sharding', level: 'L2', clusterSize: 5, minutes: 20 }))
    await done(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await done(instructor.command({ kind: 'brief' }))
    await done(instructor.command({ kind: 'start', chaos: false }))
    const [a, b] = instructor.lobby.clusters[0]?.seats[0]?.name === 'Ada' ? pages : pages.toReversed()
    if (a === undefined || b === undefined) throw new Error('two students')

    const range = '2'
    await pressFor(b, range, b.locator('.now', { hasText: `Give range ${range} to whom?` }))
    await pressFor(b, '4', b.locator('.now', { hasText: `Range ${range} is on its way to A.` }))

    await done(instructor.command({ kind: 'speed', speed: 2 }))
    await a.getByRole('button', { name: /Take over/ }).waitFor()
    await pressFor(a, '8', a.locator(`.drawing svg[aria-label*="range ${range}, asked"]`))
    await b.getByText(`A has range ${range}`).waitFor()

    await done(instructor.command({ kind: 'end' }))
    for (const page of pages)
      await page
        .locator('.counterfactual', { hasText: /As played: \d+ served right.*copy.*: \d+ served right/ })
        .waitFor()
    await a.locator('.reveal:not(.is-lifting)').waitFor()
    await fitsAt(a, [low])
  })
})
