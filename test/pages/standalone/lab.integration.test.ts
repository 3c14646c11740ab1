import { fireEvent } from '@testing-library/dom'
import { describe, expect, test } from 'vitest'
import { texts } from '#text/lab'
import { setUpSite } from '../harness/site.ts'

describe('the lab', () => {
  const site = setUpSite()

  test("starts with the lesson's settings, follows a slider, and goes back to the start", async () => {
    const tab = await site.visit('/lab')
    const read = () => ({
      delay: Number.parseFloat(tab.texts('.lab-metrics dd')[1]!),
      wrongCount: tab.all('.strip-wrong').length,
      label: tab.all('.curve')[0]?.getAttribute('aria-label'),
    })
    await tab.find('.lab-metrics dd', /^2\.2%/)
    await tab.waitForText(texts.calculus({ share: '2.2%' }))
    await expect.poll(() => tab.all('.strip-beat').length).toBeGreaterThan(100)
    const before = read()
    const slider = await tab.findControl<HTMLInputElement>('slider', texts.timeout)
    fireEvent.input(slider, { target: { value: Number(slider.value) - 20 * Number(slider.step) } })
    await tab.waitForText('8.9%')
    await expect.poll(() => read().wrongCount).toBeGreaterThan(before.wrongCount)
    expect(read().delay).toBeLessThan(before.delay)
    expect(read().label).not.toBe(before.label)
    await tab.click('button', texts.reset)
    await tab.find('.lab-metrics dd', /^2\.2%/)
  })

  test('keeps the minimum delay at or below the maximum, whichever slider moves', async () => {
    const tab = await site.visit('/lab')
    const min = await tab.findControl<HTMLInputElement>('slider', texts.min)
    const max = await tab.findControl<HTMLInputElement>('slider', texts.max)
    fireEvent.input(min, { target: { value: '1.5' } })
    await expect.poll(() => [min.value, max.value]).toEqual(['1.5', '1.5'])
    fireEvent.input(max, { target: { value: '0.1' } })
    await expect.poll(() => [min.value, max.value]).toEqual(['0.1', '0.1'])
  })
})
