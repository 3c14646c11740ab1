import { isDeepStrictEqual } from 'node:util'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { expectOk, until } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { startRoundWithStudents } from './seated.ts'
import { metricRow, expectSlidersFit, metricValue } from './locators.ts'
import { waitForBoard } from './steps.ts'

/** Tests a round at L3, with its sliders and the cluster's metrics. */
describe.skipIf(isMissing('chromium'))('tuning parameters at L3', () => {
  const app = setUpApp('policy')

  test('heartbeat: sets the interval and a per-peer value by keyboard, and disables sliders offline', async () => {
    const {
      instructor,
      pages: [ada, bo],
    } = await startRoundWithStudents(app, ['Ada', 'Bo'], {
      missionId: 'heartbeat',
      level: 'L3',
      clusterSize: 5,
      minutes: 10,
    })
    // At ten times the speed, two pages need more processor time than a busy test machine has.
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    const waitForInterval = (node: string, intervalMs: number) =>
      until(`${node}'s interval`, () =>
        instructor
          .all('facts')
          .flatMap(({ facts }) => facts)
          .some(
            fact =>
              fact.kind === 'acted' &&
              fact.node === node &&
              isDeepStrictEqual(fact.action, { kind: 'set-interval', intervalMs }),
          ),
      )
    const interval = ada.getByRole('slider', { name: 'Send interval' })
    expect(await interval.getAttribute('aria-valuetext')).toBe('6 s')
    // A metric has a previous value only if it existed when the parameter was set.
    await metricValue(ada, 'Correct beliefs').waitFor()
    await interval.focus()
    await ada.keyboard.press('ArrowLeft')
    await ada.keyboard.press('ArrowLeft')
    await waitForInterval('A', 4_000)
    await metricRow(ada, 'Correct beliefs')
      .getByText(/was \d+%/)
      .waitFor()
    await ada.getByRole('radio', { name: 'C', exact: true }).press('Enter')
    await ada.locator('.open-slider', { hasText: 'for C' }).waitFor()
    await expect.poll(() => ada.locator('.open-slider').count()).toBe(3)
    const timeoutSlider = ada.getByRole('slider', { name: 'All timeouts' })
    await timeoutSlider.focus()
    await ada.keyboard.press('Home')
    const minText = (await timeoutSlider.getAttribute('aria-valuetext')) ?? ''
    await waitForBoard(ada, `timeout ${minText}`)
    // Bo's heartbeat interval exceeds Ada's timeout, so she keeps suspecting him whatever the network does.
    const mistakes = metricValue(ada, 'False suspicions a minute')
    const before = await mistakes.textContent()
    await bo.getByRole('slider', { name: 'Send interval' }).focus()
    await bo.keyboard.press('End')
    await waitForInterval('B', 12_000)
    await expect.poll(() => mistakes.textContent(), { timeout: 30_000 }).not.toBe(before)
    await expectSlidersFit(ada)
    // Her value stays until she returns control to the rule.
    expect(await timeoutSlider.getAttribute('aria-valuetext')).toBe(minText)
    const handBack = ada.getByRole('button', { name: 'All timeouts: automate it again' })
    expect((await handBack.boundingBox())?.height ?? 0).toBeGreaterThanOrEqual(41)
    await handBack.click()
    await ada
      .locator('.open-slider', { hasText: 'All timeouts' })
      .locator('.open-slider-value', { hasText: 'by its rule' })
      .waitFor()
    await expect.poll(() => timeoutSlider.getAttribute('aria-valuetext')).not.toBe(minText)
    await ada.context().setOffline(true)
    await ada.locator('.open-slider.is-refused').first().waitFor()
    expect(await interval.getAttribute('aria-disabled')).toBe('true')
    await interval.focus()
    await ada.keyboard.press('ArrowRight')
    await ada.locator('.toast', { hasText: 'Your network is gone.' }).waitFor()
    await expect.poll(() => interval.getAttribute('aria-valuetext')).toBe('4 s')
    await expect.poll(() => interval.inputValue()).toBe('4000')
    await ada.context().setOffline(false)
    await ada.locator('.open-slider.is-refused').first().waitFor({ state: 'detached' })
  })
})
