import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../helpers/needs.ts'
import { endedFaultIds, startedFaults } from '../server/harness/chaos.ts'
import { createTestClass, expectOk, factsOf, joinAt, openClassAt, startRound } from '../server/harness/classroom.ts'
import { TestClock } from '../server/harness/clock.ts'
import { setUpApp } from './browser.ts'
import { healButton, waitForStage } from './instructor/round-steps.ts'
import { boardSummary, decisionOption, waitForDebrief, waitForRound } from './student/steps.ts'

/** With this seed, a client reaches node A after a second. */
const SEED = 168

/**
 * Presses Tab until an element whose name contains `wanted` has focus. Throws if any stop has no visible focus
 * indicator.
 */
async function tabTo(page: Page, wanted: string, pressesMax = 80): Promise<void> {
  for (let presses = 0; presses < pressesMax; presses++) {
    const { name, isFocusVisible } = await page.evaluate(() => {
      const element = document.activeElement
      // The body, or a screen that took the focus when it opened, is no tab stop.
      if (!(element instanceof HTMLElement) || element.tabIndex < 0) return { name: '', isFocusVisible: true }
      const style = getComputedStyle(element)
      const label =
        element.getAttribute('aria-label') ??
        (element instanceof HTMLInputElement ? (element.labels?.[0]?.textContent ?? '') : (element.textContent ?? ''))
      // The code field's six boxes have their own focus indicator.
      return {
        name: label.trim(),
        isFocusVisible:
          (style.outlineStyle !== 'none' && Number.parseFloat(style.outlineWidth) >= 2) ||
          style.boxShadow !== 'none' ||
          element.matches('.code-field'),
      }
    })
    if (!isFocusVisible) throw new Error(`the focus on "${name}" cannot be seen`)
    if (name.includes(wanted)) return
    await page.keyboard.press('Tab')
  }
  throw new Error(`Tab never came to "${wanted}"`)
}

/** Presses `key` until an element that matches `selector` has the focus. */
async function pressUntilAt(page: Page, key: string, selector: string): Promise<void> {
  for (let presses = 0; presses < 80; presses++) {
    if ((await page.locator(`${selector}:focus`).count()) > 0) return
    await page.keyboard.press(key)
  }
  throw new Error(`${key} never came to ${selector}`)
}

/** Goes through the queue until the card has the option `id`, and presses its number. */
async function chooseByKey(page: Page, id: string): Promise<void> {
  const option = page.locator(`[data-option="${id}"]`)
  const queue = page.locator('.queue-stack:enabled')
  while (!(await option.isVisible())) {
    await option.or(queue).first().waitFor()
    if (await option.isVisible()) break
    await queue.press('Enter')
  }
  await page.keyboard.press((await decisionOption(page, id).getAttribute('aria-keyshortcuts')) ?? '')
}

describe.skipIf(isMissing('chromium'))('keyboard-only use', () => {
  const clock = new TestClock()
  const app = setUpApp('keyboard', () => ({ clock, newSeed: () => SEED }))

  /** Waits for what a press leads to. A running round applies an input only when its time advances. */
  const waitForEffect = (effect: Locator): Promise<void> =>
    expect.poll(() => clock.advance(1).then(() => effect.isVisible()), { message: String(effect) }).toBe(true)

  test('lets a student join, vote, answer a client, read the rules, recover from a crash and open the replay', async () => {
    const { code, secret } = await openClassAt(app.served.url)
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret, device: 'keys' })
    const page = await app.visit('/')
    await page.getByRole('heading', { name: 'Learn distributed systems' }).waitFor()
    await page.keyboard.type(code.toLowerCase())
    await page.getByText('Nobody is here yet.').waitFor()
    await page.keyboard.press('Enter')
    await page.getByText('You are A.').waitFor()
    const peer = await joinAt(app.served.url, code, { role: 'student', name: 'Peer' })
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'election', level: 'L1', clusterSize: 3, minutes: 10 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await page.getByText('Your task').waitFor()
    await tabTo(page, 'Try a few examples')
    await page.keyboard.press('Enter')
    await page.getByText('Example 1 of 3').waitFor()
    await tabTo(page, 'Skip examples')
    await page.keyboard.press('Enter')
    await page.getByText('Your task').waitFor()
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await waitForRound(page)
    await expectOk(peer.act({ kind: 'start-election' }))
    await clock.advance(5_000)
    await chooseByKey(page, 'grant-vote')
    await waitForEffect(boardSummary(page).filter({ hasText: 'voted B' }))
    await page.keyboard.press('?')
    await page.locator('.drawer-rules :focus').waitFor()
    await page.keyboard.press('Escape')
    await page.locator('.drawer').waitFor({ state: 'detached' })
    await chooseByKey(page, 'redirect')
    // A node that has not heard a leader yet asks where to.
    if (await page.locator('[data-option="B"]').isVisible()) await chooseByKey(page, 'B')
    await waitForEffect(page.locator('.tally-line.is-redirected[data-count="1"]'))
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 28_000 }),
    )
    await waitForEffect(page.getByText('You have crashed.').first())
    await clock.advance(28_500)
    await page.locator('.crashed').waitFor({ state: 'detached' })
    await expectOk(instructor.command({ kind: 'ask', text: 'Who leads?', options: ['A', 'B', 'C'] }))
    await page.getByText('Your instructor asks').waitFor()
    // A new question ignores keys at first.
    await expect.poll(() => page.keyboard.press('2').then(() => page.getByText('Answered.').isVisible())).toBe(true)
    await page.locator('.round-timer', { hasText: 'paused' }).waitFor()
    await expectOk(instructor.command({ kind: 'resume' }))
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advance(100)
    await waitForDebrief(page)
    await tabTo(page, 'Replay')
    const opened = page.context().waitForEvent('page')
    await page.keyboard.press('Enter')
    const replay = await opened
    await replay.locator('.replay-panes').waitFor()
  })

  test('lets an instructor start every fault of the stage in one cluster, and heal each', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 6)
    await startRound(instructor, 5, false, { level: 'L2' })
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    await clock.advanceUntil('a message', () => factsOf(instructor, 0).some(({ kind }) => kind === 'sent'))
    await expectOk(instructor.command({ kind: 'pause' }))
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key)
    }
    const expectAndHeal = async (fault: object): Promise<void> => {
      await expect.poll(() => startedFaults(instructor).at(-1)).toMatchObject(fault)
      await healButton(page, '').waitFor()
      await pressUntilAt(page, 'Tab', '.fault-label button')
      await press('Enter')
      await healButton(page, '').waitFor({ state: 'detached' })
    }
    await waitForStage(page)
    await tabTo(page, 'all 2 clusters')
    await press('ArrowDown')
    await pressUntilAt(page, 'Shift+Tab', '[data-node]')
    await pressUntilAt(page, 'ArrowDown', '[data-message]')
    await press('Enter')
    await expect
      .poll(() => factsOf(instructor, 0).filter(({ kind }) => kind === 'caught'))
      .toMatchObject([{ how: 'lose' }])

    const directions = [
      { from: ['B', 'D'], to: ['B', 'D'] },
      { from: ['B'], to: ['D'] },
      { from: ['D'], to: ['B'] },
    ]
    const menus = {
      '[data-node="C"]': [
        { type: 'crash', nodes: ['C'] },
        { type: 'pause', nodes: ['C'] },
      ],
      '[data-link="B D"]': ['loss', 'latency'].flatMap(type => directions.map(params => ({ type, params }))),
    }
    for (const [target, faults] of Object.entries(menus))
      for (const [index, fault] of faults.entries()) {
        await pressUntilAt(page, 'ArrowRight', target)
        await press('Enter', ...Array.from({ length: index }, () => 'ArrowRight'), 'Enter')
        await expectAndHeal(fault)
      }

    await press('c', 'Enter', 'Tab', 'Tab', 'Enter')
    await tabTo(page, 'Partition A C')
    await press('Enter')
    await expectAndHeal({ type: 'partition', params: { side: ['A', 'C'] } })
    await expect.poll(() => endedFaultIds(instructor)).toHaveLength(9)
    expect(startedFaults(instructor, 1)).toEqual([])
  })

  test('lets an instructor open a class, run a round with faults, pause, step, end it and brief again', async () => {
    const page = await app.visit('/instructor')
    await page.getByRole('button', { name: 'Open the class' }).waitFor()
    await tabTo(page, 'Yes')
    await page.keyboard.press('ArrowDown')
    await tabTo(page, 'Open the class')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Start the puzzle' }).waitFor()
    await tabTo(page, 'First lesson')
    await page.keyboard.press('ArrowUp')
    await page.getByRole('radio', { name: /^Single round/, checked: true }).waitFor()
    await tabTo(page, 'Start the briefing')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Start the round' }).waitFor()
    await tabTo(page, 'Start the round')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'More faults' }).waitFor()
    await clock.advance(2_000)
    if (!(await page.getByRole('switch', { name: 'Advanced' }).isChecked())) {
      await tabTo(page, 'Advanced')
      await page.keyboard.press('Enter')
    }
    await tabTo(page, 'Safety')
    await page.keyboard.press('ArrowRight')
    for (const name of ['More faults', 'One-way partition', 'Start']) {
      await tabTo(page, name)
      await page.keyboard.press('Enter')
    }
    // The mission's plan has started the adversary.
    await waitForEffect(page.getByText('2 faults active'))
    await tabTo(page, 'Heal: ')
    await page.keyboard.press('Enter')
    await waitForEffect(page.getByText('1 fault active'))
    await tabTo(page, 'Pause', 200)
    await page.keyboard.press('Enter')
    await page.evaluate(() => {
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
    })
    await page.getByText('All clusters are paused.').waitFor()
    const readTime = (): Promise<string | null> => page.locator('.stage-clock').textContent()
    const before = await readTime()
    // The next event may be less than a tenth of a second away.
    await expect.poll(() => page.keyboard.press('s').then(readTime)).not.toBe(before)
    await page.keyboard.press(' ')
    await page.getByText('All clusters are paused.').waitFor({ state: 'hidden' })
    await page.keyboard.press('r')
    await page.getByRole('dialog').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'hidden' })
    await tabTo(page, 'Cancel planned')
    await page.keyboard.press('Enter')
    await tabTo(page, 'End round', 200)
    await page.keyboard.press('Enter')
    await page.keyboard.press('Enter')
    await waitForEffect(page.getByRole('heading', { name: 'After round 1' }))
    await tabTo(page, 'Results', 200)
    for (let n = 0; n < 2; n++) await page.keyboard.press('ArrowRight')
    await tabTo(page, 'Start the briefing', 200)
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Start the round' }).waitFor()
  })
})
