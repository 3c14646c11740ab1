import { describe, expect, test } from 'vitest'
import type { Locator, Page } from 'playwright-core'
import { texts as joinText } from '#text/join'
import { texts as playText } from '#text/play'
import { setUpApp } from '../browser.ts'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk } from '../../server/harness/classroom.ts'
import { decisionOption, openCoach, skipCoachButton, waitForCanvas } from './steps.ts'

async function centreOf(element: Locator): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await element.boundingBox())!
  return [x + width / 2, y + height / 2]
}

describe.skipIf(isMissing('chromium'))('the coach', () => {
  const app = setUpApp('coach')

  /** Joins a class before a mission, by the address that the projector view shows. */
  async function joinClass(missionId = 'quorum-store'): Promise<Page> {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: 5 }))
    const page = await app.visit(`/${opened.code.toLowerCase()}`)
    await page.getByRole('button', { name: joinText.joinClass }).click()
    await page.getByText(playText.threeTitle).waitFor()
    return page
  }

  test('draws a wrong pick on the canvas', async () => {
    const page = await joinClass()
    await openCoach(page)
    await waitForCanvas(page)
    await page.locator('.live-board .board-picture').waitFor({ state: 'detached' })
    const pixels = () => page.locator('.live-board-canvas canvas').evaluate((it: HTMLCanvasElement) => it.toDataURL())
    const pixelsBefore = await pixels()
    await decisionOption(page, 'reply-value').click()
    await expect.poll(async () => (await pixels()) === pixelsBefore).toBe(false)
  })

  test("moves a board's slider by keyboard, by mouse and by two taps", async () => {
    const page = await joinClass('byzantine')
    await openCoach(page)
    // A lieutenant can suppose a traitor once it has decided, which it does in the second situation.
    for (const id of ['attack', 'next', 'retreat']) await decisionOption(page, id).click()
    await decisionOption(page, 'next').waitFor()
    const slider = page.getByRole('slider')
    const expectValue = (value: number) => expect.poll(() => slider.getAttribute('aria-valuenow')).toBe(String(value))
    const stepPx = 40
    await expectValue(0)
    await slider.press('ArrowRight')
    await expectValue(1)
    const [x, y] = await centreOf(slider)
    await page.mouse.move(x, y)
    await page.mouse.down()
    await page.mouse.move(x + stepPx, y, { steps: 4 })
    await page.mouse.up()
    await expectValue(2)
    await slider.click()
    await page.mouse.click(x - stepPx, y)
    await expectValue(1)
    await slider.press('Escape')
    await expectValue(0)
  })

  test("drags a board's handle by mouse, by two taps and by keyboard", async () => {
    const page = await joinClass()
    const openSecondLesson = async (button: string): Promise<void> => {
      await page.getByRole('button', { name: button }).click()
      for (const id of ['wait', 'next']) await decisionOption(page, id).click()
      await page.getByText('Example 2 of 3').waitFor()
    }
    await openSecondLesson('Try a few examples')
    const newest = page.getByRole('button', { name: 'The newest value' })
    await newest.hover()
    await page.mouse.down()
    await page.mouse.move(5, 100, { steps: 4 })
    await page.locator('.board-ghost').waitFor()
    await page.mouse.move(...(await centreOf(page.getByRole('button', { name: 'Write it back to B' }))))
    await page.mouse.up()
    await page.getByText('Now 3 replicas hold 205.').waitFor()

    await skipCoachButton(page).click()
    await openSecondLesson('Repeat the examples')
    await newest.press('Enter')
    await page.keyboard.press('Enter')
    await page.getByText('Now 3 replicas hold 205.').waitFor()
  })
})
