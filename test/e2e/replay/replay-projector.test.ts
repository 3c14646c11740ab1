import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { makePlan } from '../../server/harness/chaos.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'

/** A leads and is paused; meanwhile B leads without a majority. */
const chaos = makePlan([{ do: 'fault', atMs: 40_000, type: 'pause', params: { nodes: ['A'] }, durationMs: 45_000 }])

/** Tests the replay in projector mode: large text, light theme and keyboard only. */
describe.skipIf(isMissing('chromium'))('the replay in projector mode', () => {
  const app = setUpApp('replay-projector')
  const wide = { width: 1920, height: 1080 }
  const small = { width: 1024, height: 600 }

  async function openReplay(): Promise<Page> {
    const { election } = missions
    if (election === undefined) throw new Error('the mission election is gone')
    const path = join(app.folder, 'broken.jsonl')
    writeFileSync(
      path,
      encodeRecording(
        recordHeadlessRound(election, { seed: 25, nodes: 5, durationMs: 300_000, rules: 'eager', chaos }),
      ),
    )
    const page = await app.visit('/replay?projector')
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await page.locator('.replay.is-projector').waitFor()
    return page
  }
  async function fits(page: Page): Promise<void> {
    await expectLayoutFits(page, [LAPTOP_VIEWPORT, SHORT_VIEWPORT, small, wide])
    await page.setViewportSize(LAPTOP_VIEWPORT)
  }

  test('navigates violations, nodes, views and what-if by keyboard, in large text that fits', async () => {
    const page = await openReplay()
    const { keyboard } = page
    expect(await page.evaluate(() => document.documentElement.dataset['theme'])).toBe('light')
    const fact = page.locator('.projector-caption p')
    await keyboard.press('b')
    await expect.poll(() => fact.textContent()).toContain('B led term 2 with 2 of 5 votes')
    await keyboard.press('ArrowLeft')
    await expect.poll(() => fact.textContent()).toMatch(/B sends A a heartbeat for term 2/)
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT, wide]) {
      await expectLayoutFits(page, [size])
      expect(
        await fact.evaluate(element => Number.parseFloat(getComputedStyle(element).fontSize)),
      ).toBeGreaterThanOrEqual(28)
    }
    expect(await findAxeViolations(page)).toEqual([])
    // The toolbars' buttons are hidden.
    expect(
      await page.locator('.topbar button:visible, .scrub-keys button:visible, .replay-views button:visible').count(),
    ).toBe(0)
    await keyboard.press('2')
    await page.getByRole('region', { name: 'Could B have known?' }).waitFor()
    await keyboard.press('0')
    await page.getByRole('region', { name: 'Could B have known?' }).waitFor({ state: 'detached' })
    await keyboard.press('v')
    await page.getByRole('region', { name: /as it really was/ }).waitFor()
    await keyboard.press('w')
    await page.locator('.what-if').waitFor()
    await keyboard.press('p')
    await page.locator('.replay:not(.is-projector)').waitFor()
    await expect.poll(() => new URL(page.url()).searchParams.has('projector')).toBe(false)
    await expect.poll(() => page.evaluate(() => document.documentElement.dataset['theme'])).toBe('dark')
    await keyboard.press('p')
    await page.locator('.replay.is-projector').waitFor()
    await expect.poll(() => new URL(page.url()).searchParams.has('projector')).toBe(true)
  })

  test('steps through a witness, changes speed and searches without triggering shortcuts', async () => {
    const page = await openReplay()
    const { keyboard } = page
    const fact = page.locator('.projector-caption p')
    const field = page.locator('.diagram-search input')
    await keyboard.press('b')
    await expect.poll(() => fact.textContent()).toContain('B led term 2 with 2 of 5 votes')
    const steps = await page.locator('.walk-steps ol li span').allInnerTexts()
    expect(steps.length).toBeGreaterThan(2)
    for (const sentence of [...steps, steps[0] ?? '']) {
      await keyboard.press('.')
      await expect.poll(() => fact.textContent()).toContain(sentence)
    }
    await keyboard.press('.')
    await keyboard.press(',')
    await expect.poll(() => fact.textContent()).toContain(steps[0])
    await keyboard.press('>')
    await page.getByText('2x', { exact: true }).waitFor()
    await keyboard.press('<')
    await page.getByText('1x', { exact: true }).waitFor()
    expect(await field.isVisible()).toBe(false)
    await keyboard.press('/')
    await field.waitFor()
    // Each of these letters is a page shortcut.
    await keyboard.type('vwpbo')
    expect(await field.inputValue()).toBe('vwpbo')
    await field.fill('heartbeat for term 2')
    await expect
      .poll(async () => Number(await page.locator('.diagram-search output').getAttribute('data-matches')))
      .toBeGreaterThan(0)
    await fits(page)
    await keyboard.press('Enter')
    await expect.poll(() => fact.textContent()).toContain('heartbeat for term 2')
    await keyboard.press('Escape')
    await field.waitFor({ state: 'hidden' })
    expect(await page.locator('.replay.is-projector .diagram').count()).toBe(1)
  })

  test("goes from a node's screen to a fork and its divergence by keyboard, listing the shortcuts", async () => {
    const page = await openReplay()
    const { keyboard } = page
    const keys = page.getByRole('list', { name: 'Keys' })
    await keyboard.press('b')
    await keyboard.press('v')
    await keyboard.press('v')
    await page.locator('.eyes-screen').waitFor()
    expect(await page.locator('.projector-caption p').textContent()).toContain('B led term 2 with 2 of 5 votes')
    await fits(page)
    await keyboard.press('w')
    await page.locator('.what-if').waitFor()
    await page.locator('.eyes-screen').waitFor({ state: 'detached' })
    await expect.poll(() => keys.innerText()).toContain('show this history')
    await fits(page)
    // The selected option has focus, and O opens its history.
    const chosen = page.locator('.what-if label', { has: page.locator('input:checked') }).locator('span')
    await keyboard.press('ArrowDown')
    await expect.poll(() => chosen.innerText()).toBe('No more: pause A')
    await keyboard.press('o')
    await page.locator('.replay-branch').waitFor()
    await keyboard.press('n')
    // A resumes in the fork but not in the original, so their next facts differ.
    await expect.poll(() => page.locator('.fact-list .is-divergence.is-current').innerText()).toContain('A')
    expect(await page.locator('.fact-list .is-divergence').count()).toBe(2)
    expect(await page.locator('.replay-branch button.button:visible').count()).toBe(0)
    await fits(page)
    await keyboard.press('Escape')
    await expect.poll(() => chosen.innerText()).toBe('No more: pause A')
    await keyboard.press('c')
    await page.getByRole('dialog', { name: /^What if, from/ }).waitFor()
    await keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await keyboard.press('w')
    await page.locator('.what-if').waitFor({ state: 'detached' })
  })
})
