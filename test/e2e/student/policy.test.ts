import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { fitsAt, laptop, low, site } from '../browser.ts'
import { beginMission } from '../missions/stories/mission-class.ts'

/** Rounds at L3 by pages alone: sliders that are always open, and the figures of the cluster beside them. */
describe.skipIf(needs('chromium'))('a class sets numbers and watches', () => {
  const at = site('policy'),
    minutes = 10
  /** How long the next customer may be in coming, who alone moves what a write takes. */
  const CUSTOMER_MS = 60_000

  const plate = (page: Page, label: string) =>
    page.locator('.plate > div', { has: page.locator('dt', { hasText: label }) }).locator('dd b')
  const figure = (page: Page, title: string) => page.locator('.policy-figures tr', { hasText: title })
  const now = (page: Page, title: string) => figure(page, title).locator('.figure-now')

  async function fits(page: Page): Promise<void> {
    await fitsAt(page, [laptop, low])
    for (const box of await page.locator('.open-slider input').all())
      expect((await box.boundingBox())?.height ?? 0).toBeGreaterThanOrEqual(41)
    for (const box of await page.locator('.open-slider').all())
      expect((await box.boundingBox())?.height ?? 0).toBeGreaterThanOrEqual(44)
    await page.setViewportSize(laptop)
  }

  test('[POLICY-E1] quorum-store: W is moved by keyboard, the node has it, and the figures move', async () => {
    const {
      host,
      students: [ada, bo],
    } = await beginMission(at, 'quorum-store', 'L3', undefined, minutes)
    if (ada === undefined || bo === undefined) throw new Error('two students')
    expect([await ada.locator('.key').count(), await ada.locator('.open-slider').count()]).toEqual([0, 2])
    await expect.poll(() => now(ada, 'A write takes').textContent(), { timeout: CUSTOMER_MS }).toMatch(/ s$/)
    const writes = ada.getByRole('slider', { name: 'W, copies to write' })
    expect([await writes.inputValue(), await writes.getAttribute('max')]).toEqual(['3', '5'])
    await ada.keyboard.press('2')
    await ada.keyboard.press('ArrowRight')
    await ada.keyboard.press('ArrowRight')
    await ada.keyboard.press('ArrowRight')
    await plate(ada, 'W, to write').getByText('5 of 5').waitFor()
    expect(await writes.inputValue()).toBe('5')
    expect(await writes.getAttribute('aria-valuetext')).toBe('5')
    // W is the whole cluster's: it has moved for everybody.
    await expect.poll(() => bo.getByRole('slider', { name: 'W, copies to write' }).inputValue()).toBe('5')
    // What a write took when the number was set stands beside what it takes now; both students see the same cluster.
    await figure(ada, 'A write takes')
      .getByText(/was \d/)
      .waitFor()
    // One of them alone may round to the same for the rest of the round.
    const figures = (): Promise<string> => ada.locator('.policy-figures').innerText(),
      was = await figures()
    await expect.poll(figures, { timeout: CUSTOMER_MS }).not.toBe(was)
    await expect.poll(() => now(bo, 'A write takes').count()).toBe(1)
    await expect
      .poll(() =>
        figure(ada, 'A write takes')
          .getByRole('img', { name: /^(met|missed)$/ })
          .count(),
      )
      .toBe(1)
    await fits(ada)
    // What the quorums cost is a table in the cockpit's runbook, whole at every size. It comes after four minutes of
    // the game, which nobody needs to watch.
    for (const page of [ada, bo]) await page.goto('about:blank')
    await host.locator('.runbook-table').waitFor({ timeout: 60_000 })
    expect(await host.locator('.runbook-table tbody tr').count()).toBe(5)
    for (const size of [laptop, low]) {
      await host.setViewportSize(size)
      await expect
        .poll(async () => {
          const [table, column] = [
            await host.locator('.runbook-table').boundingBox(),
            await host.locator('.cockpit-judge').boundingBox(),
          ]
          return (
            table !== null &&
            column !== null && [
              table.x >= column.x,
              table.x + table.width <= column.x + column.width,
              table.y >= column.y,
              table.y + table.height <= size.height,
            ]
          )
        })
        .toEqual([true, true, true, true])
    }
  })

  test('[POLICY-E2] heartbeat: the interval is moved by keyboard, a number for one peer comes with a pick, and without a network nothing moves', async () => {
    const {
      host,
      students: [ada, bo],
    } = await beginMission(at, 'heartbeat', 'L3', undefined, minutes)
    if (ada === undefined || bo === undefined) throw new Error('two students')
    // Nobody directs this round: its cockpit would draw ten minutes of the game in one.
    await host.goto('about:blank')
    const interval = ada.getByRole('slider', { name: 'Beat every' })
    expect(await interval.getAttribute('aria-valuetext')).toBe('6 s')
    // Only a figure that was there when the number was set has a "was".
    await now(ada, 'Right beliefs').waitFor()
    await interval.focus()
    await ada.keyboard.press('ArrowLeft')
    await ada.keyboard.press('ArrowLeft')
    await plate(ada, 'You beat every').getByText('4 s').waitFor()
    await figure(ada, 'Right beliefs')
      .getByText(/was \d+%/)
      .waitFor()
    // Picked by keyboard, in the list that says what the stage shows.
    await ada.locator('[data-node="C"]').focus()
    await ada.keyboard.press('Enter')
    await ada.locator('.open-slider', { hasText: 'set it for C' }).waitFor()
    await expect.poll(() => ada.locator('.open-slider').count()).toBe(3)
    const wait = ada.getByRole('slider', { name: 'All timeouts' })
    await wait.focus()
    await ada.keyboard.press('Home')
    const least = (await wait.getAttribute('aria-valuetext')) ?? ''
    await plate(ada, 'Timeouts').getByText(least, { exact: true }).waitFor()
    // Bo beats more seldom than Ada waits: she doubts him again and again, whatever the network does.
    const mistakes = now(ada, 'False alarms a minute'),
      before = await mistakes.textContent()
    await bo.getByRole('slider', { name: 'Beat every' }).focus()
    await bo.keyboard.press('End')
    await plate(bo, 'You beat every').getByText('12 s').waitFor()
    await expect.poll(() => mistakes.textContent(), { timeout: 30_000 }).not.toBe(before)
    await fits(ada)
    // What she set stays until she hands it back.
    expect(await wait.getAttribute('aria-valuetext')).toBe(least)
    const handBack = ada.getByRole('button', { name: 'All timeouts: let its rule set it again' })
    expect((await handBack.boundingBox())?.height ?? 0).toBeGreaterThanOrEqual(41)
    await handBack.click()
    await ada
      .locator('.open-slider', { hasText: 'All timeouts' })
      .locator('.open-slider-value', { hasText: 'by its rule' })
      .waitFor()
    await expect.poll(() => wait.getAttribute('aria-valuetext')).not.toBe(least)
    await ada.context().setOffline(true)
    await ada.locator('.open-slider.is-refused').first().waitFor()
    expect(await interval.getAttribute('aria-disabled')).toBe('true')
    await interval.focus()
    await ada.keyboard.press('ArrowRight')
    await ada.locator('.said', { hasText: 'Your network is gone.' }).waitFor()
    await expect.poll(() => interval.getAttribute('aria-valuetext')).toBe('4 s')
    await expect.poll(() => interval.inputValue()).toBe('4000')
    await ada.context().setOffline(false)
    await ada.locator('.open-slider.is-refused').first().waitFor({ state: 'detached' })
  })
})
