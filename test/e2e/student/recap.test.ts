import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { answerCarelessly, playDecisionCards } from '../../shared/missions/card-students.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { press } from '../homework/steps.ts'
import { newIsolatedPage } from '../resilience/isolated-page.ts'
import { resumeSoloRound } from './resume-solo.ts'

const ROUND_MS = 180_000

/** Ends a solo round in which the student served a client without leading, and later had a rival. */
async function openRecap(page: Page, reducedMotion: 'reduce' | 'no-preference'): Promise<Page> {
  const mission = missions['election']!
  const strategy = answerCarelessly(40)
  const recording = playDecisionCards(mission, { seed: 1, level: 'L2', seats: [0], durationMs: ROUND_MS, strategy })
  await page.emulateMedia({ reducedMotion })
  await resumeSoloRound(page, mission, recording, ROUND_MS)
  await page.locator('.recap-caption time').waitFor()
  return page
}

const stepOf = (page: Page): Promise<string | null> => page.locator('.debrief-screen').getAttribute('data-step')

describe.skipIf(isMissing('chromium'))("the recap of a student's debrief", () => {
  const app = setUpApp('recap')

  test('marks each moment on the stage, and leads to the offer of a retry by itself', async () => {
    const page = await openRecap(await app.visit('/solo'), 'no-preference')
    for (const text of ['Serve', 'You', 'Client 1 gets', 'Partition', 'The other leader'])
      await page.locator('.stage-labels, .fault-label', { hasText: text }).waitFor()
    await page.getByRole('button', { name: 'Show the answer' }).waitFor()
  })

  test('shows stills with reduced motion, and announces their captions', async () => {
    const page = await openRecap(await app.visit('/solo'), 'reduce')
    await press(page, 'Next')
    expect(await page.locator('.recap').getByRole('status').innerText()).toContain('Client 1 gets')
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT, SHORT_VIEWPORT, LAPTOP_VIEWPORT])
  })

  test('is skipped by Escape but by no key of the round, and stays away after a reload', async () => {
    const page = await openRecap(await app.visit('/solo'), 'reduce')
    for (const key of ['1', 'Space', 'Enter']) await page.keyboard.press(key)
    expect(await stepOf(page)).toBe('recap')
    await page.keyboard.press('Escape')
    expect(await stepOf(page)).toBe('review')
    await page.reload()
    expect(await stepOf(page)).toBe('review')
  })

  test('lists its captions if the stage does not load', async () => {
    const page = await newIsolatedPage(app.browser, () => undefined)
    await page.route(/\/assets\/mount-.{8}\.js/, route => route.fulfill({ status: 404 }))
    await page.goto(`${app.served.url}/solo`)
    await openRecap(page, 'reduce')
    await press(page, 'Next')
    expect(await page.locator('.recap-earlier').innerText()).toContain('You choose “Serve”.')
    await press(page, /^Skip/)
    expect(await stepOf(page)).toBe('review')
  })
})
