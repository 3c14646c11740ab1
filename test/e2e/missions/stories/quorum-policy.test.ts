import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../../browser.ts'
import { metricRow, expectSlidersFit, metricValue } from '../../student/locators.ts'
import { waitForBoard } from '../../student/steps.ts'
import { briefStory } from './story.ts'
import { showSection } from '../../instructor/round-steps.ts'

describe.skipIf(isMissing('chromium'))('quorum sizes at L3', () => {
  const app = setUpApp('quorum-policy')
  const minutes = 10
  /** Longest wait for the next client request, which is what changes the write latency. */
  const CLIENT_MS = 60_000

  test('quorum-store: changing W by keyboard updates the node and the metrics', async () => {
    const story = await briefStory(app, { missionId: 'quorum-store', level: 'L3', clusterSize: 5, minutes })
    const { a: ada, b: bo } = story
    await story.start()
    await story.command({ kind: 'resume' })
    expect([await ada.locator('.decision-option').count(), await ada.locator('.open-slider').count()]).toEqual([0, 2])
    await expect.poll(() => metricValue(ada, 'Write latency').textContent(), { timeout: CLIENT_MS }).toMatch(/ s$/)
    const writes = ada.locator('.policy').getByRole('slider', { name: 'W, write quorum' })
    expect([await writes.inputValue(), await writes.getAttribute('max')]).toEqual(['3', '5'])
    await ada.keyboard.press('2')
    await ada.keyboard.press('ArrowRight')
    await ada.keyboard.press('ArrowRight')
    await ada.keyboard.press('ArrowRight')
    await waitForBoard(ada, 'W = 5')
    expect(await writes.inputValue()).toBe('5')
    expect(await writes.getAttribute('aria-valuetext')).toBe('5')
    // W applies to the whole cluster, so the other student sees it too.
    await expect
      .poll(() => bo.locator('.policy').getByRole('slider', { name: 'W, write quorum' }).inputValue())
      .toBe('5')
    // The previous write latency appears beside the current one. Both students see the same cluster.
    await metricRow(ada, 'Write latency')
      .getByText(/was \d/)
      .waitFor()
    // Compare all metrics, since a single one may round to the same value for the rest of the round.
    const metrics = (): Promise<string> => ada.locator('.policy-metrics').innerText()
    const previous = await metrics()
    await expect.poll(metrics, { timeout: CLIENT_MS }).not.toBe(previous)
    await expect.poll(() => metricValue(bo, 'Write latency').count()).toBe(1)
    await expect
      .poll(() =>
        metricRow(ada, 'Write latency')
          .getByRole('img', { name: /^(met|missed)$/ })
          .count(),
      )
      .toBe(1)
    await expectSlidersFit(ada)
    // The runbook's table of quorum costs must fit at every size. It appears four simulated minutes in, so close the
    // students' pages meanwhile.
    for (const page of [ada, bo]) await page.goto('about:blank')
    const instructor = await app.visit(`/instructor#${story.code}.${story.secret}`)
    await showSection(instructor, 'lesson')
    await instructor.locator('.runbook-table').waitFor({ timeout: 60_000 })
    expect(await instructor.locator('.runbook-table tbody tr').count()).toBe(5)
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT]) {
      await instructor.setViewportSize(size)
      await instructor.locator('.runbook-table').scrollIntoViewIfNeeded()
      await expect
        .poll(async () => {
          const [table, column] = [
            await instructor.locator('.runbook-table').boundingBox(),
            await instructor.locator('.round-advanced').boundingBox(),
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
})
