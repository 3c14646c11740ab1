import { describe, expect, test } from 'vitest'
import { needs } from '../../needs.ts'
import { site } from '../browser.ts'
import { seatedIn } from './seated.ts'
import { figure, fits, now, plate } from './sliders.ts'

/** A round at L3: sliders that are always open, and the figures of the cluster beside them. */
describe.skipIf(needs('chromium'))('a class sets numbers and watches', () => {
  const at = site('policy')

  test('heartbeat: the interval is moved by keyboard, a number for one peer comes with a pick, and without a network nothing moves', async () => {
    const {
      pages: [ada, bo],
    } = await seatedIn(at, ['Ada', 'Bo'], { scenario: 'heartbeat', level: 'L3', clusterSize: 5, minutes: 10 })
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
    const mistakes = now(ada, 'False alarms a minute')
    const before = await mistakes.textContent()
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
