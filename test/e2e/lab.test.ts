import { describe, expect, test } from 'vitest'
import { isMissing } from '../needs.ts'
import { findAxeViolations } from '../shots/axe.ts'
import { setUpApp } from './browser.ts'

describe.skipIf(isMissing('chromium'))('the lab', () => {
  const app = setUpApp('lab')

  test("starts with the lesson's settings, updates metrics and charts from a slider, and passes axe-core", async () => {
    const page = await app.visit('/lab')
    const metric = (n: number): Promise<string> => page.locator('.lab-metrics dd').nth(n).innerText()
    await page.getByRole('heading', { name: 'Timeout lab' }).waitFor()
    expect([await metric(0), await page.locator('.lab-metrics small').innerText()]).toEqual([
      '2.2%',
      'Theory predicts 2.2%.',
    ])
    await expect.poll(() => page.locator('.strip-beat').count()).toBeGreaterThan(100)
    const before = {
      delay: await metric(1),
      wrong: await page.locator('.strip-wrong').count(),
      label: await page.locator('.curve').first().getAttribute('aria-label'),
    }
    const slider = page.getByRole('slider', { name: 'Timeout' })
    await slider.focus()
    // Each key press reruns the experiment, so only the last of twenty steps uses the keyboard.
    await slider.evaluate((input: HTMLInputElement) => input.stepDown(19))
    await page.keyboard.press('ArrowLeft')
    await page.getByText('8.9%').first().waitFor()
    expect(Number.parseFloat(await metric(1))).toBeLessThan(Number.parseFloat(before.delay))
    await expect.poll(() => page.locator('.strip-wrong').count()).toBeGreaterThan(before.wrong)
    expect(await page.locator('.curve').first().getAttribute('aria-label')).not.toBe(before.label)
    await page.getByRole('button', { name: 'Back to the start' }).click()
    expect(await metric(0)).toBe('2.2%')
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('keeps the minimum delay at or below the maximum, whichever slider moves', async () => {
    const page = await app.visit('/lab')
    const [minSlider, maxSlider] = [
      page.getByRole('slider', { name: 'Late by at least' }),
      page.getByRole('slider', { name: 'Late by at most' }),
    ]
    await minSlider.fill('1.5')
    expect([await minSlider.inputValue(), await maxSlider.inputValue()]).toEqual(['1.5', '1.5'])
    await maxSlider.fill('0.1')
    expect([await minSlider.inputValue(), await maxSlider.inputValue()]).toEqual(['0.1', '0.1'])
  })
})
