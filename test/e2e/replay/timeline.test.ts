import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { isMissing } from '../../needs.ts'
import { play } from '../../shared/analysis/scripted-students.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'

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
const long = recordHeadlessRound(missions['quorum-store']!, {
  seed: 3,
  nodes: 5,
  durationMs: 1_800_000,
  rules: 'no-overlap',
  chaos: 'random',
})

/** Tests the replay's timeline: bookmarks, questions and the overview of a long round. */
describe.skipIf(isMissing('chromium'))('the replay timeline', () => {
  const app = setUpApp('timeline')
  const small = { width: 1024, height: 600 }
  const wide = { width: 1920, height: 1080 }
  async function openReplay(name: string, recording: Recording): Promise<Page> {
    const path = join(app.folder, name)
    const page = await app.visit('/replay')
    writeFileSync(path, encodeRecording(recording))
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await page.locator('.scrub').waitFor()
    return page
  }
  const clock = (page: Page): Promise<string | null> => page.locator('.scrub-clock time').textContent()

  test('handles shortcuts as soon as the round is rendered', async () => {
    const path = join(app.folder, 'early.jsonl')
    const page = await app.visit('/replay')
    writeFileSync(path, encodeRecording(short))
    await page.evaluate(() => {
      new MutationObserver((_, observer) => {
        if (document.querySelector('.scrub') === null) return
        observer.disconnect()
        dispatchEvent(new KeyboardEvent('keydown', { key: 'End' }))
      }).observe(document.body, { childList: true, subtree: true })
    })
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await expect.poll(() => clock(page)).toBe('01:00.0')
  })

  test('adds, finds and names a bookmark by keyboard, and keeps it across a reload', async () => {
    const page = await openReplay('short.jsonl', short)
    const { keyboard } = page
    await page.getByRole('button', { name: 'Asked at 00:20.0: Who leads in ten seconds?' }).waitFor()
    await keyboard.press(']')
    await expect.poll(() => clock(page)).toBe('00:20.0')
    await keyboard.press(']')
    await expect.poll(() => clock(page)).toBe('00:33.0')
    await keyboard.press('End')
    await keyboard.press('m')
    await page.getByRole('button', { name: 'Bookmark at 01:00.0' }).waitFor()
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
    await page.locator('input[type="file"]').first().setInputFiles(join(app.folder, 'short.jsonl'))
    await page.getByRole('button', { name: 'Bookmark at 01:00.0: The end' }).waitFor()
    await keyboard.press('End')
    await keyboard.press('m')
    await expect.poll(() => page.getByRole('button', { name: /^Bookmark at 01:00/ }).count()).toBe(0)
  })

  test('shows a window of a long round above an overview, and moves it by click and keyboard', async () => {
    const page = await openReplay('long.jsonl', long)
    const slider = page.getByRole('slider', { name: 'Time of the round' })
    await expect.poll(() => slider.getAttribute('aria-valuemax')).toBe('300')
    const strip = page.getByRole('img', { name: /^The whole round/ })
    const box = (await strip.boundingBox())!
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
    await expect.poll(() => clock(page)).toMatch(/^(14:5|15:0)/)
    await expect.poll(() => slider.getAttribute('aria-valuemin')).toMatch(/^(600|900)$/)
    await page.keyboard.press('End')
    await expect.poll(() => slider.getAttribute('aria-valuemax')).toBe('1800')
    await page.keyboard.press('Home')
    await slider.focus()
    for (let n = 0; n < 32; n++) await page.keyboard.press('PageUp')
    await expect.poll(() => slider.getAttribute('aria-valuemin')).toBe('300')
    await expectLayoutFits(page, [LAPTOP_VIEWPORT, SHORT_VIEWPORT, small, wide])
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('opens at the time given in the URL', async () => {
    const page = await app.visit('/replay#t=41500')
    writeFileSync(join(app.folder, 'linked.jsonl'), encodeRecording(short))
    await page.locator('input[type="file"]').first().setInputFiles(join(app.folder, 'linked.jsonl'))
    await expect.poll(() => clock(page)).toBe('00:41.5')
  })
})
