import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { formatAddress } from '#client/model/puzzle/address.ts'
import { isNodeMove } from '#shared/puzzles/moves.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import { isMissing } from '../../needs.ts'
import { PHONE_VIEWPORT, setUpApp } from '../browser.ts'
import { dragFault, laneButton, messageButton, movesOn, pointOf, winHeading } from './steps.ts'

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
    const page = await open(formatAddress(gcPause, gcPause.attack))
    await page.locator('.seq-label', { hasText: 'unlock' }).first().click()
    await page.locator('.puzzle-callout', { hasText: 'Click a node’s bar to pause it' }).waitFor()
  })

  test('takes a fault back on a click', async () => {
    const page = await open(formatAddress(gcPause, gcPause.attack))
    await page.getByRole('slider').click()
    await expect.poll(() => movesOn(page)).toEqual([])
  })

  test('is played by touch on a phone', async () => {
    const context = await app.browser.newContext({ viewport: PHONE_VIEWPORT, hasTouch: true, isMobile: true })
    onTestFinished(() => context.close())
    const page = await context.newPage()
    await page.goto(`${app.served.url}/puzzles${formatAddress(gcPause)}`)
    const { width } = (await laneButton(page, pause.node).boundingBox())!
    await laneButton(page, pause.node).tap({
      position: { x: (width * (pause.atMs + 500)) / gcPause.setup.durationMs, y: 10 },
    })
    await winHeading(page).waitFor()
    const lastGoal = page.locator('.seq-wanted').first()
    await expect.poll(async () => (await lastGoal.boundingBox())!.x).toBeLessThan(PHONE_VIEWPORT.width)
    await page.goto(`${app.served.url}/puzzles#puzzle=stale-read`)
    await messageButton(page, TO_C).tap()
    await page.getByText('The client was told that 200 was stored').waitFor()
  })
})
