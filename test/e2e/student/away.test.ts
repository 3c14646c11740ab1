import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { done, until } from '../../server/harness/classroom.ts'
import { site, WAIT_MS } from '../browser.ts'
import { annAt, back, inSeat, seatOf } from './ann.ts'
import { firstOf } from '../../draws.ts'

/** Tests the page and its seat while the connection is silent. `speed.test.ts` covers how quickly it recovers. */

/** Longer than a silent connection survives: the server has pinged it three times by then. */
const SILENT_MS = 12_000

describe.skipIf(needs('chromium'))('a disconnected or backgrounded page', () => {
  const all = site('away', () => ({ gracePeriodMs: 1_000 }))
  const playing = annAt(all)
  const isGone = (page: Page): Promise<void> => page.getByText('Your network is gone', { exact: true }).waitFor()

  test('keeps its seat in the background even when its timers are frozen', async () => {
    const { page, instructor } = await playing()
    // Run slowly, so that she can still start an election afterwards.
    await done(instructor.command({ kind: 'speed', speed: 0.25 }))
    const browser = await page.context().newCDPSession(page)
    await browser.send('Page.setWebLifecycleState', { state: 'frozen' })
    const seen = new Set<string>()
    const untilMs = performance.now() + SILENT_MS
    await until(
      'the time to pass',
      () => {
        seen.add(seatOf(instructor))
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
    'distinguishes a real disconnect from a simulated fault: %s',
    async type => {
      const { page, air, instructor } = await playing()
      if (type !== null)
        await done(
          instructor.command({ kind: 'fault', cluster: 0, type, params: { nodes: ['A'] }, durationMs: 15_000 }),
        )
      const crashed = page.getByRole('heading', { name: 'You have crashed.' })
      if (type === 'crash') await crashed.waitFor()
      if (type === 'pause') await page.locator('.asleep').waitFor()
      // A simulated fault is never reported as a network problem.
      expect(await page.getByText(/^Your network is (?:fine|slow)$/).count()).toBe(1)
      const alert = page.getByRole('alert').filter({ hasNotText: 'stands still' })
      expect(await alert.count()).toBe(0)
      air.leaveRange()
      await isGone(page)
      expect(await alert.textContent()).toContain('That is real, and no part of the game.')
      // The two notices do not overlap.
      expect(await crashed.count()).toBe(type === 'crash' ? 1 : 0)
      const [one, other] = [await alert.boundingBox(), type === 'crash' ? await crashed.boundingBox() : null]
      expect(one === null || (other !== null && one.x < other.x + other.width && one.y < other.y + other.height)).toBe(
        false,
      )
      if (type === 'crash')
        await page.getByText('You will see your restart when your network is back.').waitFor({ timeout: WAIT_MS })
      expect(/pause|frozen/i.test((await page.locator('body').textContent()) ?? '')).toBe(type === 'pause')
      air.comeBack()
      // The restart notice may replace the reconnection notice.
      await alert.waitFor({ state: 'detached' })
      await back(instructor)
    },
  )

  test('lets an instructor open a class from the start page and find it there again later', async () => {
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
