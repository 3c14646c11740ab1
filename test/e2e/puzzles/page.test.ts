import type { Locator, Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { formatAddress } from '#client/model/puzzle/address.ts'
import { PROGRESS_KEY } from '#client/storage/progress.ts'
import { isNodeMove, nodeToolsOf } from '#shared/puzzles/moves.ts'
import { findPuzzle, puzzles } from '#shared/puzzles/registry.ts'
import { startTimesOf } from '#shared/puzzles/run.ts'
import { texts } from '#text/puzzles/page'
import { isMissing } from '../../helpers/needs.ts'
import { setUpApp } from '../browser.ts'
import { dragFault, messageButton, movesOn, pointOf, winHeading } from './steps.ts'

const SMALL_PHONE = { width: 375, height: 553 }
const TO_C = 'A>C store A1 #1'
const gcPause = findPuzzle('gc-pause')!
const pause = gcPause.attack.find(isNodeMove)!

describe.skipIf(isMissing('chromium'))('the page of a puzzle', () => {
  const app = setUpApp('puzzle-page')

  async function open(fragment: string): Promise<Page> {
    const page = await app.visit(`/puzzles${fragment}`)
    await page.locator('.seq-drawing').waitFor()
    return page
  }

  test('redraws the future while a fault is dragged, and undoes the drag in one step', async () => {
    const page = await open(formatAddress(gcPause))
    const earlyMs = pause.atMs - 4 * gcPause.setup.stepMs
    await page.mouse.click(...(await pointOf(page, gcPause, { ...pause, atMs: earlyMs })))
    expect(await winHeading(page).count()).toBe(0)
    await dragFault(page, gcPause, pause.atMs - earlyMs)
    await winHeading(page).waitFor()
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(() => page.getByRole('slider').getAttribute('aria-valuenow')).toBe(String(earlyMs))
  })

  test('says what can be clicked after a click on a message that cannot', async () => {
    const page = await open(formatAddress(gcPause, [{ ...pause, atMs: 400 }]))
    expect(await page.locator('.is-marked').count()).toBe(0)
    await page.locator('.seq-label', { hasText: 'unlock' }).first().click()
    await page.locator('.puzzle-how-to.is-marked', { hasText: 'Click a node’s bar to pause it' }).waitFor()
  })

  test('takes a fault back on a click', async () => {
    const page = await open(formatAddress(gcPause, gcPause.attack))
    await page.getByRole('slider').click()
    await expect.poll(() => movesOn(page)).toEqual([])
  })

  describe.each(puzzles.filter(({ setup }) => nodeToolsOf(setup.tools).length > 1))('with two tools in $id', puzzle => {
    const tools = nodeToolsOf(puzzle.setup.tools)
    const presses: Record<string, (fault: Locator) => Promise<void>> = {
      mouse: fault => fault.click(),
      touch: fault => fault.tap(),
      keyboard: fault => fault.press('Enter'),
    }

    test('adds the second tool’s fault inside the first, by mouse, touch and keyboard', async () => {
      const context = await app.browser.newContext({ hasTouch: true })
      onTestFinished(() => context.close())
      const page = await context.newPage()
      for (const [first, second] of [tools, tools.toReversed()]) {
        const move = { tool: first!, node: 'C', atMs: startTimesOf(puzzle.setup)[1]! }
        await page.goto(`${app.served.url}/puzzles${formatAddress(puzzle, [move])}`)
        await expect.poll(() => movesOn(page)).toEqual([expect.stringContaining(texts.tools[first!].name)])
        await page.getByRole('radio', { name: texts.tools[second!].name }).click()
        for (const [input, press] of Object.entries(presses)) {
          await press(page.getByRole('slider'))
          await expect.poll(() => movesOn(page), { message: input }).toHaveLength(2)
          await page.getByRole('button', { name: 'Undo' }).click()
          await expect.poll(() => movesOn(page)).toHaveLength(1)
        }
      }
    })
  })

  test('records two puzzles that are solved at the same time in two tabs', async () => {
    const context = await app.browser.newContext()
    onTestFinished(() => context.close())
    const buttons = []
    for (const [id, message] of [
      ['stale-read', TO_C],
      ['slow-write', 'A>C write 1 101 #1'],
    ] as const) {
      const page = await context.newPage()
      await page.goto(`${app.served.url}/puzzles#puzzle=${id}`)
      buttons.push(messageButton(page, message))
      await buttons.at(-1)!.waitFor()
    }
    // Each tab stays busy until the same instant, and so does not hear of the other's write before its own.
    const clickAt = (button: HTMLElement, atMs: number): void => {
      while (Date.now() < atMs);
      button.click()
    }
    const atMs = Date.now() + 500
    await Promise.all(buttons.map(button => button.evaluate(clickAt, atMs)))
    for (const page of context.pages())
      await expect
        .poll(() => page.evaluate(key => JSON.parse(localStorage[key]).puzzles, PROGRESS_KEY))
        .toMatchObject({ 'stale-read': { stars: 3 }, 'slow-write': { stars: 3 } })
  })

  describe('on a small phone', () => {
    async function openOnPhone(fragment: string): Promise<Page> {
      const context = await app.browser.newContext({ viewport: SMALL_PHONE, hasTouch: true, isMobile: true })
      onTestFinished(() => context.close())
      const page = await context.newPage()
      await page.goto(`${app.served.url}/puzzles${fragment}`)
      return page
    }

    async function isOnScreen(target: Locator): Promise<boolean> {
      const { x, y, width, height } = (await target.boundingBox())!
      return x >= 0 && y >= 0 && x + width <= SMALL_PHONE.width && y + height <= SMALL_PHONE.height
    }

    test('shows the instruction, the unmet condition and Undo, and then the outcome', async () => {
      const page = await openOnPhone('#puzzle=stale-read')
      for (const text of ['a message to drop it', 'The read returns 100', '2 faults left', 'Undo'])
        expect(await isOnScreen(page.locator('.puzzle-footer').getByText(text)), text).toBe(true)
      await messageButton(page, TO_C).tap()
      expect(await isOnScreen(page.getByText('never received 200'))).toBe(true)
      expect(await isOnScreen(page.locator('.puzzle-outcome .button-primary'))).toBe(true)
    })

    test('offers to close the rules', async () => {
      const page = await openOnPhone('#puzzle=stale-read')
      await page.getByRole('button', { name: texts.showRules }).tap()
      await page.getByRole('button', { name: texts.closeRules }).tap()
      await messageButton(page, TO_C).waitFor()
    })

    test('says why an attack from a link earns no stars, beside the button that it names', async () => {
      const page = await openOnPhone(formatAddress(gcPause, gcPause.attack))
      await page.getByText(texts.borrowed).waitFor()
      expect(await isOnScreen(page.getByRole('button', { name: texts.clear }))).toBe(true)
    })

    test.each([
      ['under the fix', true],
      ['after a win', false],
    ])('has the Undo button that its notice names, %s', async (_, isFixed) => {
      const lastMs = startTimesOf(gcPause.setup).at(-1)!
      const page = await openOnPhone(formatAddress({ ...gcPause, isFixed }, [pause, { ...pause, atMs: lastMs }]))
      await page.locator('.puzzle-outcome h3').waitFor()
      await page.touchscreen.tap(...(await pointOf(page, gcPause, { ...pause, atMs: 400 })))
      await page.getByText(texts.notices.outOfMoves).waitFor()
      const undo = page.getByRole('button', { name: texts.undo })
      expect(await isOnScreen(undo)).toBe(true)
      await undo.tap()
      await page.getByText(texts.notices.outOfMoves).waitFor({ state: 'detached' })
    })

    test('keeps the value of a bar in view while the diagram scrolls', async () => {
      const page = await openOnPhone(formatAddress(gcPause))
      await page.getByRole('button', { name: 'Zoom' }).tap()
      await page.getByRole('button', { name: 'Fit' }).waitFor()
      const value = page.locator('.seq-state-text', { hasText: 'last ticket: 100' })
      const { x } = (await value.boundingBox())!
      await page.locator('.seq-scroller').evaluate(async scroller => {
        scroller.scrollTo(120, 0)
        await new Promise(resolve => scroller.addEventListener('scroll', resolve))
      })
      expect((await value.boundingBox())!.x).toBeCloseTo(x, 0)
    })

    test('fits a long diagram once a tap on a message has solved it', async () => {
      const page = await openOnPhone('#puzzle=slow-write')
      await page.getByRole('button', { name: 'Zoom' }).tap()
      await expect.poll(() => isOnScreen(page.locator('.seq-drawing'))).toBe(false)
      await messageButton(page, 'A>C write 1 101 #1').tap()
      await expect.poll(() => isOnScreen(page.locator('.seq-drawing'))).toBe(true)
    })

    test('opens with the whole of a long diagram in view, and takes a move on it', async () => {
      const page = await openOnPhone(formatAddress(gcPause))
      expect(await isOnScreen(page.locator('.seq-drawing'))).toBe(true)
      await page.touchscreen.tap(...(await pointOf(page, gcPause, pause)))
      await winHeading(page).waitFor()
      await expect.poll(() => isOnScreen(page.locator('.seq-drawing'))).toBe(true)
    })
  })
})
