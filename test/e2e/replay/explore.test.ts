import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { isMissing } from '../../needs.ts'
import { play } from '../../shared/analysis/scripted-students.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { sampleRound } from '../../shared/story/samples.ts'
import { replay } from '../../recordings.ts'
import { visibleControls } from '../instructor/steps.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { clickOnStage } from '../stage-steps.ts'
import { explore, openRecording } from './steps.ts'

const prediction = (seat: number, answer: string, confidence: number): Input => ({
  kind: 'prediction',
  atMs: 20_000,
  seat,
  n: 1,
  question: 'Who leads in ten seconds?',
  answer,
  confidence,
})
const short = play(missions['election']!, {
  seed: 3,
  level: 'L2',
  strategy: 'good',
  minutes: 1,
  extraInputs: [
    prediction(0, 'D', 90),
    prediction(1, 'nobody', 50),
    { kind: 'bookmark', atMs: 33_000, text: 'The first leader' },
  ],
}).recording
const careless = sampleRound(missions['quorum-store']!, 2, 'violation')
const CONTROLS_MAX = 25

describe.skipIf(isMissing('chromium'))('Explore', () => {
  const app = setUpApp('explore')
  async function open(recording: Recording, suffix = '#t=0'): Promise<Page> {
    const page = await openRecording(await app.visit(`/replay${suffix}`), recording)
    await explore(page)
    return page
  }
  const clock = (page: Page): Promise<string | null> => page.locator('.playback time').textContent()

  test('draws faults without Heal, and greys them out for a node that is clicked', async () => {
    const page = await open(careless, '#t=135000')
    await explore(page, 'cluster')
    await page.locator('.fault-label:not(.is-quiet)', { hasText: 'Partition' }).waitFor()
    expect(await page.locator('.fault-label button, [data-link]').count()).toBe(0)
    await clickOnStage(page, { node: 'B' })
    await page.locator('.replay-grey', { hasText: /\bB\b/ }).waitFor()
    await expect.poll(() => page.locator('.fault-label:not(.is-quiet)').count()).toBe(0)
  })

  test('has at most 25 controls, and clips nothing in Spanish', async () => {
    const page = await open(careless, '?lang=es#t=90000')
    const controls = await visibleControls(page)
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(CONTROLS_MAX)
    await expectLayoutFits(page, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    const overflowPx = await page
      .locator('.seq-scroller, .explore-side')
      .evaluateAll(boxes => boxes.map(box => box.scrollHeight - box.clientHeight + box.scrollWidth - box.clientWidth))
    expect(overflowPx).toEqual([0, 0])
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
  })

  test("starts at the link's time, steps with the arrows and plays with Space", async () => {
    const page = await open(short, '#t=41500')
    expect(await clock(page)).toBe('00:41.5')
    await page.keyboard.press('ArrowRight')
    const next = formatClock(replay(short).facts.find(({ atMs }) => atMs > 41_500)!.atMs)
    await expect.poll(() => clock(page)).toBe(next)
    await page.keyboard.press(' ')
    await expect.poll(() => clock(page)).not.toBe(next)
  })

  test('turns the page, and jumps to the next mistake', async () => {
    const page = await open(careless)
    await page.getByRole('button', { name: 'Later' }).click()
    await page.getByText(/^Page 2 of /).waitFor()
    await page.getByRole('button', { name: 'Next problem' }).click()
    await page.locator('.seq-drawing').getByText('mistake').first().waitFor()
  })

  test("shows a chosen node's events and what it knew", async () => {
    const page = await open(short, '#t=41500')
    await page.getByRole('combobox', { name: 'Node' }).selectOption('B')
    await page.getByRole('region', { name: 'Events at B' }).waitFor()
    expect(await page.getByRole('region', { name: 'What B knew' }).innerText()).toContain('Term')
  })

  test('adds, finds and names a bookmark by keyboard, and keeps it across a reload', async () => {
    const page = await open(short)
    const { keyboard } = page
    await page.getByRole('img', { name: 'Asked at 00:20.0: Who leads in ten seconds?' }).waitFor()
    await keyboard.press(']')
    await expect.poll(() => clock(page)).toBe('00:20.0')
    await keyboard.press(']')
    await expect.poll(() => clock(page)).toBe('00:33.0')
    await keyboard.press('End')
    await keyboard.press('m')
    await page.getByRole('img', { name: 'Bookmark at 01:00.0' }).waitFor()
    await keyboard.press('[')
    await expect.poll(() => clock(page)).toBe('00:33.0')
    await page.getByRole('button', { name: 'Bookmarks and questions' }).focus()
    await keyboard.press('Enter')
    const sheet = page.getByRole('dialog', { name: 'Bookmarks and questions' })
    await sheet.getByLabel('Note for 01:00.0').focus()
    await keyboard.type('The end')
    await expect
      .poll(() => sheet.getByRole('list', { name: 'Who leads in ten seconds?' }).textContent())
      .toContain('90% sure')
    expect(await findAxeViolations(page)).toEqual([])
    await keyboard.press('Escape')
    await page.reload()
    await explore(await openRecording(page, short))
    await page.getByRole('img', { name: 'Bookmark at 01:00.0: The end' }).waitFor()
    await keyboard.press('End')
    await keyboard.press('m')
    await expect.poll(() => page.getByRole('img', { name: /^Bookmark at 01:00/ }).count()).toBe(0)
  })
})
