import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { texts as faultText } from '#text/faults'
import { isMissing } from '../../needs.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { leadWithoutMajority } from '../../server/harness/large-class.ts'
import { setUpApp } from '../browser.ts'
import { openPausedRound } from './paused-round.ts'
import { healButton, showSection } from './round-steps.ts'

const focused = (page: Page): Promise<string> => page.evaluate(() => document.activeElement?.textContent ?? '')

describe.skipIf(isMissing('chromium'))('the focus in the instructor view', () => {
  const clock = new TestClock()
  const app = setUpApp('focus', () => ({ clock }))

  test("leads through a partition, and returns from a node's menu", async () => {
    const { page } = await openPausedRound(app)
    await page.keyboard.press('c')
    await page.getByText('Choose one side').waitFor()
    await expect.poll(() => focused(page)).toBe('A')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    for (let n = 0; n < 4; n++) await page.keyboard.press('Tab')
    expect(await focused(page)).toBe('Partition A B')
    await page.keyboard.press('Enter')
    await page
      .locator('.stage-twin li', { hasText: /Partition: (?:A B from C D E|C D E from A B)/ })
      .waitFor({ state: 'attached' })

    await page.locator('[data-node="C"]').focus()
    await page.keyboard.press('Enter')
    const menu = page.getByRole('menu', { name: /^Node C/ })
    await menu.waitFor()
    await page.keyboard.press('Escape')
    await menu.waitFor({ state: 'detached' })
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.getAttribute('data-node')), {
        message: 'the keyboard is back at the node',
      })
      .toBe('C')
    await expect
      .poll(() => page.locator('.stage-focus').count(), { message: 'the node with the keyboard is ringed' })
      .toBe(1)
  })

  test('opens a fault and starts a preset by keyboard, then restores focus', async () => {
    const { page } = await openPausedRound(app)
    await page.getByRole('button', { name: 'More faults' }).press('Enter')
    await page.getByText('All other faults').press('Enter')
    await page.locator('.more-faults [data-fault="duplicate"]').focus()
    await page.keyboard.press('Enter')
    await expect.poll(() => page.evaluate(() => document.activeElement?.closest('.palette-form') !== null)).toBe(true)
    await page.keyboard.press('Tab')
    expect(await focused(page)).toContain(faultText.types.duplicate.presets.everywhere)
    await page.keyboard.press('Enter')
    await healButton(page, faultText.types.duplicate.title).waitFor()
    await expect.poll(() => focused(page)).toBe('More faults')
  })

  test("opens a violation's witness, steps through it with arrow keys and restores focus", async () => {
    const { page, students, whileRunning } = await openPausedRound(app, { studentCount: 2 })
    // Both start an election before hearing from the other, so both lead the same term.
    await whileRunning(() => Promise.all(students.map(leadWithoutMajority)).then(() => clock.advance(1_000)))
    await showSection(page, 'invariants')
    const violation = page.locator('.consequences > div', { hasText: /both acted as the leader of term \d/ })
    await page.locator('.cause', { has: violation }).locator('summary').press('Enter')
    const open = violation.getByRole('button', { name: /^Show the witness/ })
    await open.focus()
    await page.keyboard.press('Enter')
    const panel = page.getByRole('region', { name: /^Why .* was violated/ })
    await panel
      .getByText(/both acted as the leader of term \d/)
      .first()
      .waitFor()
    await panel.getByText('What would have prevented it').waitFor()
    const count = await panel.locator('li').count()
    expect(count).toBeGreaterThan(1)
    for (let n = 1; n < count; n++) await page.keyboard.press('ArrowDown')
    expect(await panel.getByRole('status').textContent()).toBe(`Event ${count} of ${count}`)
    expect(await page.evaluate(() => document.activeElement?.closest('li')?.getAttribute('aria-current'))).toBe('step')
    await page.keyboard.press('Escape')
    await panel.waitFor({ state: 'detached' })
    await expect.poll(() => focused(page)).toContain('Show the witness')
    await page.getByText('Every node votes for at most one candidate').waitFor()
  })
})
