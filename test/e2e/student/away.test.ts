import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { done, until } from '../../server/harness/classroom.ts'
import { site, WAIT_MS } from '../browser.ts'
import { annAt, back, inSeat, seatOf } from './ann.ts'
import { firstOf } from '../../draws.ts'

/**
 * What a page shows, and what becomes of its seat, while its line is silent. `speed.test.ts` has how soon it is back.
 */

/** No line that is silent lives so long, in ms: the server has asked it three times by then. */
const SILENT_MS = 12_000

describe.skipIf(needs('chromium'))('a page is away', () => {
  const all = site('away', () => ({ dropMs: 1_000 }))
  const playing = annAt(all)
  const isGone = (page: Page): Promise<void> => page.getByText('Your network is gone', { exact: true }).waitFor()

  test('a page in the background keeps its seat even when none of its timers runs', async () => {
    const { page, host } = await playing()
    // So little happens in its node's world meanwhile that she can still stand for election.
    await done(host.command({ kind: 'speed', speed: 0.25 }))
    const browser = await page.context().newCDPSession(page)
    await browser.send('Page.setWebLifecycleState', { state: 'frozen' })
    const seen = new Set<string>()
    const untilMs = performance.now() + SILENT_MS
    await until(
      'the time to pass',
      () => {
        seen.add(seatOf(host))
        return performance.now() > untilMs
      },
      2 * SILENT_MS,
    )
    expect([...seen]).toEqual([inSeat])
    await browser.send('Page.setWebLifecycleState', { state: 'active' })
    await page.getByRole('button', { name: /Start an election/ }).click()
    await page.locator('.plate').getByText('Candidate').waitFor()
    expect(await page.getByText('You are back.').count()).toBe(0)
  })

  test.each(firstOf(['crash', 'pause', null], 2))(
    'a lost line is no fault of the game, whatever the node does meanwhile: %s',
    async type => {
      const { page, air, host } = await playing()
      if (type !== null)
        await done(host.command({ kind: 'fault', cluster: 0, type, params: { nodes: ['A'] }, durationMs: 15_000 }))
      const crashed = page.getByRole('heading', { name: 'You have crashed.' })
      if (type === 'crash') await crashed.waitFor()
      if (type === 'pause') await page.locator('.asleep').waitFor()
      // The node's own trouble is never told as the network's.
      expect(await page.getByText(/^Your network is (?:fine|slow)$/).count()).toBe(1)
      const alert = page.getByRole('alert').filter({ hasNotText: 'stands still' })
      expect(await alert.count()).toBe(0)
      air.leaveRange()
      await isGone(page)
      expect(await alert.textContent()).toContain('That is real, and no part of the game.')
      // Both can be read: neither lies over the other.
      expect(await crashed.count()).toBe(type === 'crash' ? 1 : 0)
      const [one, other] = [await alert.boundingBox(), type === 'crash' ? await crashed.boundingBox() : null]
      expect(one === null || (other !== null && one.x < other.x + other.width && one.y < other.y + other.height)).toBe(
        false,
      )
      if (type === 'crash')
        await page.getByText('You will see your restart when your network is back.').waitFor({ timeout: WAIT_MS })
      expect(/pause|frozen/i.test((await page.locator('body').textContent()) ?? '')).toBe(type === 'pause')
      air.comeBack()
      // What the restart has to say may take the place of a word of welcome.
      await alert.waitFor({ state: 'detached' })
      await back(host)
    },
  )

  test('somebody who teaches opens a class from the start page, and finds the way back there after closing it', async () => {
    const page = await all.visit('/')
    await page.getByRole('button', { name: 'I teach: open a class' }).click()
    await page.getByLabel('What do you call your class?').fill('Thursday group')
    await page.keyboard.press('Enter')
    await page.waitForURL(/\/host/)
    await page.getByText('Thursday group').first().waitFor()
    await page.goto(all.served.url)
    await page.getByRole('button', { name: 'I teach: open a class' }).click()
    await page.getByRole('link', { name: 'Thursday group' }).click()
    await page.waitForURL(/\/host/)
    await page.getByRole('button', { name: 'Brief the class' }).waitFor()
  })
})
