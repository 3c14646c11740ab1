import type { Page, BrowserContextOptions } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Json } from '#shared/sim/model/types.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { factsOf } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { newContext } from '../page-pool.ts'
import { clickOnStage, locateOnStage } from '../stage-steps.ts'
import { openPausedRound } from './paused-round.ts'

const IDS = [...'ABCDE']
const menuOf = (page: Page, name: string) => page.getByRole('menu', { name })
const pixelsOf = (page: Page) =>
  page.locator('.stage canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())

/** Counts the frames that the stage draws in half a second. */
const countFrames = (page: Page) =>
  page.locator('.stage canvas').evaluate(async (canvas: HTMLCanvasElement) => {
    let count = 0
    const context = canvas.getContext('2d')!
    context.clearRect = () => void count++
    await new Promise(resolve => setTimeout(resolve, 500))
    return count
  })

describe.skipIf(isMissing('chromium'))('the stage as a control', () => {
  const clock = new TestClock()
  const app = setUpApp('stage', () => ({ clock }), { drawsEveryFrame: true })

  /** Opens the instructor view of a paused round of five bots. */
  async function openStage(options?: BrowserContextOptions) {
    const context = options && (await newContext(app.browser, options))
    closeLater(() => context?.close())
    const round = await openPausedRound(app, context && { page: await context.newPage() })
    const inject = (type: string, params: Json, durationMs = 120_000) =>
      round.command({ kind: 'fault', cluster: 0, type, params, durationMs })
    const hasSent = () => factsOf(round.instructor, 0).some(({ kind }) => kind === 'sent')
    const playUntilSent = () => round.whileRunning(() => clock.advanceUntil('a message', hasSent))
    return { ...round, inject, playUntilSent }
  }

  test('draws nothing while a panel covers it, and catches up afterwards', async () => {
    const { page, inject } = await openStage()
    await page.locator('.more-faults-toggle').click()
    await expect.poll(() => countFrames(page)).toBe(0)
    const before = await pixelsOf(page)
    await inject('crash', { nodes: ['A'] }, 30_000)
    await page.locator('.fault-label').waitFor({ state: 'attached' })
    expect([await countFrames(page), (await pixelsOf(page)) === before]).toEqual([0, true])
    await page.keyboard.press('Escape')
    await expect.poll(async () => (await pixelsOf(page)) === before).toBe(false)
  })

  test('opens the menu of a link beside both of its nodes', async () => {
    const { page } = await openStage()
    const ends = [await locateOnStage(page, { node: 'D' }), await locateOnStage(page, { node: 'E' })]
    await clickOnStage(page, { link: 'D E' })
    const { x, width } = (await page.locator('.stage-menu').boundingBox())!
    expect(ends.filter(end => end.x > x - 25 && end.x < x + width + 25)).toEqual([])
  })

  test('highlights and picks every link of a stage that CSS has scaled, and then sleeps', async () => {
    const { page } = await openStage({ deviceScaleFactor: 2 })
    await page.locator('.stage-body').evaluate(({ style }) => (style.transform = 'scale(0.7)'))
    const { x, y } = await locateOnStage(page, { link: 'B D' })
    await expect.poll(() => countFrames(page)).toBe(0)
    const before = await pixelsOf(page)
    await page.mouse.move(x, y)
    await expect.poll(async () => (await pixelsOf(page)) === before).toBe(false)
    expect(await page.locator('.stage canvas').evaluate(({ style }) => style.cursor)).toBe('pointer')
    for (const a of IDS)
      for (const b of IDS.filter(id => id > a)) {
        await clickOnStage(page, { link: `${a} ${b}` })
        await menuOf(page, `Link ${a}–${b}`).press('Escape')
      }
    await expect.poll(() => countFrames(page)).toBe(0)
  })

  test('gives a resting pointer the link, and one that moves onto a message that message', async () => {
    const { page, inject, playUntilSent } = await openStage()
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await inject('latency', {
      from: IDS,
      to: IDS,
      extraMs: 10_000,
      spreadMs: 0,
      share: 100,
      shape: 'constant',
      correlation: 0,
    })
    await playUntilSent()
    await page.locator('[data-message]').first().waitFor({ state: 'attached' })
    await expect.poll(() => countFrames(page)).toBe(0)
    const { x, y } = await locateOnStage(page, { message: 0 })
    const messages = page.locator('[data-message]')
    const count = await messages.count()
    // With reduced motion a message stands near the middle of its link, so this setting moves it away and back.
    const switchMotion = async (reducedMotion: 'reduce' | 'no-preference') => {
      await page.emulateMedia({ reducedMotion })
      await expect
        .poll(async () => (await locateOnStage(page, { message: 0 })).x === x)
        .toBe(reducedMotion === 'reduce')
    }
    await switchMotion('no-preference')
    await page.mouse.move(x, y)
    await switchMotion('reduce')
    await page.mouse.click(x, y)
    await menuOf(page, 'Link').press('Escape')
    await page.mouse.move(x, y + 30)
    await page.mouse.click(x, y)
    await expect.poll(() => messages.count()).toBe(count - 1)
  })

  test('partitions along a line that ends outside it, unless Escape cancels the line', async () => {
    const { page } = await openStage()
    const dragBeside = async (node: string, offsetPx: number) => {
      const { x, y } = await locateOnStage(page, { node })
      await page.mouse.move(x + offsetPx, y - 60)
      await page.mouse.down()
      await page.mouse.move(x + offsetPx, 760, { steps: 3 })
    }
    await dragBeside('C', -50)
    await page.keyboard.press('Escape')
    await page.mouse.up()
    await dragBeside('A', 50)
    await page.mouse.up()
    await expect
      .poll(() => page.locator('.fault-label').allTextContents())
      .toEqual([expect.stringContaining('A | B C D E')])
  })

  test('follows the pixel ratio when the page is zoomed or moved to another screen', async () => {
    const { page } = await openStage({ deviceScaleFactor: 1 })
    const readRatio = () =>
      page.locator('.stage canvas').evaluate((canvas: HTMLCanvasElement) => canvas.width / canvas.clientWidth)
    const devTools = await page.context().newCDPSession(page)
    for (const deviceScaleFactor of [3, 1.5, 1]) {
      await devTools.send('Emulation.setDeviceMetricsOverride', {
        ...page.viewportSize()!,
        deviceScaleFactor,
        mobile: false,
      })
      await expect.poll(readRatio).toBeCloseTo(deviceScaleFactor, 1)
    }
    await clickOnStage(page, { node: 'C' })
    await menuOf(page, 'Node C').waitFor()
  })

  test('names the message under the pointer', async () => {
    const { page, playUntilSent } = await openStage()
    await playUntilSent()
    const { x, y } = await locateOnStage(page, { message: 0 })
    await page.mouse.move(x, y)
    await page.locator('.stage-pointed', { hasText: /^Message from [A-E] to [A-E]: \w+/ }).waitFor()
  })

  test('takes a tap and a swipe', async () => {
    const { page } = await openStage({ hasTouch: true })
    const { x, y } = await locateOnStage(page, { node: 'A' })
    await page.touchscreen.tap(x, y)
    await menuOf(page, 'Node A').press('Escape')
    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 50, y: y - 60 }] })
    await devTools.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: x + 50, y: y + 120 }] })
    await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await page.getByRole('button', { name: 'Heal: Partition A | B C D E' }).tap()
    await page.locator('.fault-label').waitFor({ state: 'detached' })
  })

  test('is one tab stop that starts and heals a fault, keeps the focus, and leaves Space to the lesson', async () => {
    const { page, instructor, command, playUntilSent, whileRunning } = await openStage()
    const focused = page.locator('.stage-focus b')
    await page.locator('[data-node="A"]').press('ArrowDown')
    await page.keyboard.press('ArrowRight')
    await focused.getByText('Link between A and C').waitFor()
    await page.keyboard.press('Enter')
    await menuOf(page, 'Link A–C').locator(':focus').press('Enter')
    await focused.getByText('Drop 100% A ↔ C').waitFor()
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await focused.getByText('Link between A and C', { exact: true }).waitFor()
    await page.keyboard.press('Space')
    await expect.poll(() => instructor.lobby.paused).toBe(false)
    expect(await page.getByRole('menu').count()).toBe(0)
    await command({ kind: 'pause' })
    await playUntilSent()
    await page.locator('[data-message]').last().focus()
    await whileRunning(() => clock.advance(1_000))
    await focused.getByText('no longer in flight').waitFor()
  })

  test('keeps five labels clear of names and each other, and heals a fault on a phone', async () => {
    const { page, inject } = await openStage()
    await inject('loss', { from: ['B'], to: ['D'], share: 100 })
    await inject('loss', { from: IDS, to: IDS, share: 30 })
    await inject('crash', { nodes: ['C'] }, 30_000)
    await inject('partition', { side: ['A', 'E'] })
    await inject('partition', { side: ['D'] })
    await page.locator('.fault-label').nth(4).waitFor()
    const findCovering = () =>
      page.locator('.fault-label, .stage-label > *, .stage-caption').evaluateAll(elements => {
        const overlap = (a: DOMRect, b: DOMRect) =>
          a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
        return elements
          .filter(
            a =>
              a.matches('li') &&
              elements.some(b => a !== b && overlap(a.getBoundingClientRect(), b.getBoundingClientRect())),
          )
          .map(({ textContent }) => textContent)
      })
    await expect.poll(findCovering).toEqual([])
    expect(await findAxeViolations(page)).toEqual([])
    await page.setViewportSize({ width: 320, height: 640 })
    await page.getByRole('button', { name: 'Heal: Crash: C' }).click()
    await expect.poll(() => page.locator('.fault-label').count()).toBe(4)
  })
})
