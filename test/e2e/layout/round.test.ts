import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import {
  findLayoutProblems,
  forEachOverlay,
  forEachScreen,
  LARGE_FONT_PHONE,
  SIDEWAYS_PHONE,
  UPRIGHT_PHONE,
} from '../../shots/layout-problems.ts'
import { playSoloRound } from '../../shots/solo-rounds.ts'
import { STUDENT_SCREENS } from '../../shots/tour-small-screens.ts'
import { setUpApp } from '../browser.ts'
import { newContext } from '../page-pool.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'
import { waitForCanvas, waitForDebrief } from '../student/steps.ts'
import { expectGoodLayout } from './steps.ts'

const ROUND_MS = 120_000

describe.skipIf(isMissing('chromium'))('on a phone', () => {
  const app = setUpApp('round-layout')

  /** Opens a paused solo round, or its debrief, in a page with a touch screen. */
  async function openRound(atMs = ROUND_MS / 2, mission = missions['heartbeat']!): Promise<Page> {
    const context = await newContext(app.browser, { viewport: UPRIGHT_PHONE, hasTouch: true, reducedMotion: 'reduce' })
    onTestFinished(() => context.close())
    const page = await context.newPage()
    await page.goto(`${app.served.url}/healthz`)
    const { recording } = playSoloRound(mission, { seed: 1, durationMs: ROUND_MS, mistakePercent: 10 })
    await resumeSoloRound(page, mission, recording, atMs)
    await (atMs < ROUND_MS ? waitForCanvas(page) : waitForDebrief(page))
    return page
  }

  /** Swipes upwards at the left edge of an element, in a window that is too short. Returns how far it scrolled. */
  async function swipeFrom(selector: string): Promise<number> {
    const page = await openRound()
    await addStyle(page, '.play-notices { display: none }')
    await page.setViewportSize({ width: UPRIGHT_PHONE.width, height: 400 })
    const element = page.locator(selector).first()
    await element.hover({ trial: true })
    const { x, y, height } = (await element.boundingBox())!
    const session = await page.context().newCDPSession(page)
    for (const step of [0, 1, 2, 3, 4, 5])
      await session.send('Input.dispatchTouchEvent', {
        type: step === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: x + 15, y: y + height / 2 - 12 * step }],
      })
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    // The page learns its scroll position with the next frames.
    await page.screenshot()
    return page.evaluate(() => scrollY)
  }

  describe('the round', () => {
    test('puts the card beside the board when the phone is rotated', async () => {
      const page = await openRound()
      await page.setViewportSize(SIDEWAYS_PHONE)
      const board = (await page.locator('.live-board').boundingBox())!
      const card = (await page.locator('.decision-card').boundingBox())!
      expect(card.x).toBeGreaterThanOrEqual(board.x + board.width)
    })

    test("follows the browser's font size setting", async () => {
      const page = await openRound()
      const fontSizes: string[] = []
      await forEachScreen(page, [UPRIGHT_PHONE, LARGE_FONT_PHONE], async () => {
        fontSizes.push(await page.locator('.decision-rule').evaluate(rule => getComputedStyle(rule).fontSize))
      })
      expect(fontSizes).toEqual(['15px', '22.5px'])
    })

    test('scrolls under a finger on the board if it does not fit', async () => {
      expect(await swipeFrom('.live-board-frame')).toBeGreaterThan(0)
    })

    test('does not scroll under a finger that drags a handle', async () => {
      expect(await swipeFrom('.board-handle.is-slider')).toBe(0)
    })

    test('is readable in a retry', async () => {
      const page = await openRound(ROUND_MS, missions['quorum-store'])
      await page.getByRole('button', { name: 'Try that moment again' }).click()
      await page.locator('.retry[data-phase="choose"]').waitFor()
      await expectGoodLayout('retry', page, STUDENT_SCREENS)
    })
  })

  describe('the layout check', () => {
    test.each([
      ['clipped', '.decision-head { height: 8px; min-height: 0; overflow: hidden }'],
      ['overflows', '.skip-ahead, .decision-option { max-width: 20px; white-space: nowrap }'],
      ['covered', '.play-board { z-index: 1; translate: 0 100px }'],
      ['overlaps', '.play-bar-centre { position: absolute; left: 60px }'],
      ['outside the window', '.play-bar { position: fixed; top: -30px }'],
      ['scrolls sideways', '.play-screen { width: 500px }'],
      ['board too small', '.live-board { height: 200px }'],
    ])('reports a planted fault: %s', async (problem, css) => {
      const page = await openRound()
      await expect.poll(() => findLayoutProblems(page)).toEqual([])
      await addStyle(page, css)
      await expect.poll(async () => (await findLayoutProblems(page)).join('\n')).toContain(`${problem}: `)
    })

    test('reports an SVG board that is too small', async () => {
      const page = await openRound(ROUND_MS)
      await addStyle(page, '.board-picture { max-height: 160px }')
      expect(await findLayoutProblems(page)).toContain('board too small: text of 6.5 px')
    })

    test('opens a menu to find that it is narrower than its labels', async () => {
      const page = await openRound()
      await addStyle(page, '.play-menu-items { width: auto; white-space: nowrap }')
      const faulty: string[] = []
      await forEachOverlay(page, new Set(), async label => {
        if ((await findLayoutProblems(page)).length > 0) faulty.push(label)
      })
      expect(faulty).toEqual(['Menu'])
    })
  })
})

/** Adds a style sheet in a way that the Content Security Policy allows. */
function addStyle(page: Page, css: string): Promise<void> {
  return page.evaluate(async text => {
    document.adoptedStyleSheets.push(await new CSSStyleSheet().replace(text))
  }, css)
}
