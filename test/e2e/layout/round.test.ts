import type { Page } from 'playwright-core'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { findAxeViolations, findLongAnimations } from '../../shots/axe.ts'
import {
  findLayoutProblems,
  forEachOverlay,
  forEachScreen,
  LARGE_FONT_PHONE,
  SIDEWAYS_PHONE,
  UPRIGHT_PHONE,
} from '../../shots/layout-problems.ts'
import { playSoloRound } from '../../shots/solo-rounds.ts'
import { setUpApp } from '../browser.ts'
import { newContext } from '../page-pool.ts'
import { resumeSoloRound } from '../student/resume-solo.ts'
import { waitForCanvas, waitForDebrief } from '../student/steps.ts'

const ROUND_MS = 120_000

describe.skipIf(isMissing('chromium'))('on a phone', () => {
  const app = setUpApp('round-layout')

  /** A paused solo round on a touch screen. The tests change only its size and styles. */
  let page: Page

  async function openRound(atMs: number, mission = missions['heartbeat']!): Promise<Page> {
    const context = await newContext(app.browser, { viewport: UPRIGHT_PHONE, hasTouch: true, reducedMotion: 'reduce' })
    closeLater(() => context.close())
    const opened = await context.newPage()
    await opened.goto(`${app.served.url}/healthz`)
    const { recording } = playSoloRound(mission, { seed: 1, durationMs: ROUND_MS, mistakePercent: 10 })
    await resumeSoloRound(opened, mission, recording, atMs)
    await (atMs < ROUND_MS ? waitForCanvas(opened) : waitForDebrief(opened))
    return opened
  }
  beforeAll(async () => {
    page = await openRound(ROUND_MS / 2)
  })
  beforeEach(() => page.setViewportSize(UPRIGHT_PHONE))

  /** Swipes upwards at the left edge of an element, in a window that is too short. Returns how far it scrolled. */
  async function swipeFrom(tab: Page, selector: string): Promise<number> {
    await addStyle(tab, '.play-notices { display: none }')
    await tab.setViewportSize({ width: UPRIGHT_PHONE.width, height: 400 })
    const element = tab.locator(selector).first()
    await element.hover({ trial: true })
    const { x, y, height } = (await element.boundingBox())!
    const session = await tab.context().newCDPSession(tab)
    for (const step of [0, 1, 2, 3, 4, 5])
      await session.send('Input.dispatchTouchEvent', {
        type: step === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: x + 15, y: y + height / 2 - 12 * step }],
      })
    // A lifted finger would fling the page on into the next test.
    await session.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] })
    // The page learns its scroll position with the next frames.
    await tab.screenshot()
    return tab.evaluate(() => scrollY)
  }

  describe('the round', () => {
    test('puts the card beside the board when the phone is rotated', async () => {
      await page.setViewportSize(SIDEWAYS_PHONE)
      const board = (await page.locator('.live-board').boundingBox())!
      const card = (await page.locator('.decision-card').boundingBox())!
      expect(card.x).toBeGreaterThanOrEqual(board.x + board.width)
    })

    test("follows the browser's font size setting", async () => {
      const fontSizes: string[] = []
      await forEachScreen(page, [UPRIGHT_PHONE, LARGE_FONT_PHONE], async () => {
        fontSizes.push(await page.locator('.decision-rule').evaluate(rule => getComputedStyle(rule).fontSize))
      })
      expect(fontSizes).toEqual(['15px', '22.5px'])
    })

    test('scrolls under a finger on the board if it does not fit', async () => {
      expect(await swipeFrom(page, '.live-board-frame')).toBeGreaterThan(0)
    })

    test('does not scroll under a finger that drags a handle', async () => {
      const election = await openRound(1, missions['election'])
      expect(await swipeFrom(election, '.board-handle.is-slider')).toBe(0)
    })

    test('redraws the board at the resolution of a new zoom level', async () => {
      const session = await page.context().newCDPSession(page)
      closeLater(() => page.setViewportSize(SIDEWAYS_PHONE))
      await session.send('Emulation.setDeviceMetricsOverride', {
        width: 683,
        height: 384,
        deviceScaleFactor: 2,
        mobile: false,
      })
      const canvas = page.locator('.live-board-canvas canvas')
      await expect.poll(() => canvas.evaluate((it: HTMLCanvasElement) => it.width / it.clientWidth)).toBeCloseTo(2, 1)
    })
  })

  describe('the layout check', () => {
    test.each([
      ['clipped', '.decision-head { height: 8px; min-height: 0; overflow: hidden }'],
      ['overflows', '.skip-ahead, .decision-option { max-width: 20px; white-space: nowrap }'],
      ['covered', '.play-board { z-index: 1; translate: 0 100px }'],
      ['covered', '.play-bar-centre::after { content: ""; position: fixed; inset: 0; z-index: 99 }'],
      ['overlaps', '.play-bar-centre { position: absolute; left: 60px }'],
      ['outside the window', '.play-bar { position: fixed; top: -30px }'],
      ['scrolls sideways', '.play-screen { width: 500px }'],
      ['board too small', '.live-board { height: 200px }'],
    ])('reports a planted fault: %s', async (problem, css) => {
      await expect.poll(() => findLayoutProblems(page)).toEqual([])
      await addStyle(page, css)
      await expect.poll(async () => (await findLayoutProblems(page)).join('\n')).toContain(`${problem}: `)
    })

    test('reports an SVG board that is too small', async () => {
      const debrief = await openRound(ROUND_MS)
      await addStyle(debrief, '.board-picture { max-height: 160px }')
      expect(await findLayoutProblems(debrief)).toContain('board too small: text of 6.5 px')
    })

    test('keeps the buttons of a debrief in view when its text needs scrolling', async () => {
      const debrief = await openRound(ROUND_MS)
      await debrief.setViewportSize({ width: 390, height: 640 })
      await addStyle(debrief, '.debrief-review { min-height: 900px }')
      const { y, height } = (await debrief.locator('.debrief-buttons').boundingBox())!
      expect(y + height).toBeLessThanOrEqual(640)
    })

    test('opens a menu to find that it is narrower than its labels', async () => {
      await addStyle(page, '.play-menu > .menu-items { width: auto; white-space: nowrap }')
      const faulty: string[] = []
      await forEachOverlay(page, new Set(), async label => {
        if ((await findLayoutProblems(page)).length > 0) faulty.push(label)
      })
      expect(faulty).toEqual(['Menu'])
    })
  })

  describe('the accessibility check', () => {
    test('reports a button without a name, and weak contrast', async () => {
      await page.evaluate(() =>
        document.body.insertAdjacentHTML('beforeend', '<p id="planted">grey<button></button></p>'),
      )
      closeLater(() => page.locator('#planted').evaluate(planted => planted.remove()))
      await addStyle(
        page,
        '#planted { position: fixed; top: 0; z-index: 999; color: #777; background: #888 } #planted button { padding: 20px }',
      )
      const rules = (await findAxeViolations(page, '#planted')).map(violation => violation.split(' ')[0])
      expect(rules).toEqual(['button-name', 'color-contrast'])
    })

    test('reports an endless animation', async () => {
      await addStyle(
        page,
        '@keyframes planted { to { opacity: 0 } } .play-bar { animation: planted 1s infinite !important }',
      )
      expect(await findLongAnimations(page)).toEqual(['planted'])
    })
  })
})

/** Adds a style sheet until the test ends, in a way that the Content Security Policy allows. */
function addStyle(page: Page, css: string): Promise<void> {
  closeLater(() => page.evaluate(() => void document.adoptedStyleSheets.pop()))
  return page.evaluate(async text => {
    document.adoptedStyleSheets.push(await new CSSStyleSheet().replace(text))
  }, css)
}
