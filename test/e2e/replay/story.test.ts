import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { describeViolation } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { analyse, sampleRound } from '../../shared/story/samples.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { LAPTOP_VIEWPORT, PHONE_VIEWPORT, SHORT_VIEWPORT, expectLayoutFits, setUpApp } from '../browser.ts'
import { visibleControls } from '../instructor/steps.ts'
import { chooseFromMenu, openRecording, showWhatIf } from './steps.ts'

const CONTROLS_MAX = 12
const mission = missions['quorum-store']!
const recording = sampleRound(mission, 2, 'violation')
const { story, results } = analyse(mission, recording)
const otherIndex = results.causes().findIndex(({ violations }) => !violations.includes(story.cause!.effect))
const other = results.causes()[otherIndex]!

describe.skipIf(isMissing('chromium'))("a replay's story", () => {
  const app = setUpApp('replay-story')
  const open = async (suffix = ''): Promise<Page> => openRecording(await app.visit(`/replay${suffix}`), recording)
  const expectStep = (page: Page, index: number) =>
    expect.poll(() => page.locator('.story-step-sentence').textContent()).toBe(story.steps[index]!.sentence)

  test('has at most twelve controls, and a timeline with faults, mistakes and violations', async () => {
    const page = await open()
    const controls = await visibleControls(page)
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(CONTROLS_MAX)
    for (const mark of ['.band', '.is-mistake', '.violation-mark'])
      expect(await page.locator(`.timeline ${mark}`).count(), mark).toBeGreaterThan(0)
  })

  test('leads through its steps to the questions and their futures, with Space alone', async () => {
    const page = await open()
    for (const index of story.steps.keys()) {
      await expectStep(page, index)
      await page.keyboard.press(' ')
    }
    for (const { text, premise } of story.questions) {
      await page.getByRole('radio', { name: text, checked: true }).waitFor()
      await page.getByRole('region', { name: 'What would have happened' }).getByText(premise).waitFor()
      await page.keyboard.press(' ')
    }
    await page.getByText(/^With the change: safe in \d+ of 50 futures$/).waitFor()
  })

  test('goes forward on Space after a click on Back', async () => {
    const page = await open()
    await page.keyboard.press('ArrowRight')
    await page.getByRole('button', { name: 'Back' }).click()
    await expectStep(page, 0)
    await page.keyboard.press(' ')
    await expectStep(page, 1)
  })

  test.each(['link', 'menu'])('shows the cause that the %s names, with its witness one step further', async way => {
    const page = await open(way === 'link' ? `#violation=${other.effect.n}` : '')
    if (way === 'menu') {
      await page.getByRole('button', { name: /^Cause \d/ }).click()
      await page.locator('.menu-items button').nth(otherIndex).click()
    }
    await page.getByRole('button', { name: 'Witness' }).click()
    await page.getByRole('dialog').getByText(describeViolation(other.effect, mission)).waitFor()
  })

  test("marks a student's node", async () => {
    await (await open('#decision=C.0')).locator('.seq-drawing').getByText('you').waitFor()
  })

  test('can be read as text, and saved', async () => {
    const page = await open()
    await chooseFromMenu(page, 'Show as text', 'Diagram')
    await page.locator('.seq-sentences').waitFor()
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      chooseFromMenu(page, 'Save as PNG', 'Diagram'),
    ])
    expect(download.suggestedFilename()).toBe('round-1.png')
  })

  test.each(['story', 'what-if'])('fits a laptop and a phone in Spanish, and passes axe: %s', async view => {
    const page = await open('?lang=es')
    await (view === 'story' ? page.keyboard.press('End') : showWhatIf(page))
    await expectLayoutFits(page, [{ width: 1024, height: 600 }, SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
  })
})
