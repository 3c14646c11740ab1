import type { Locator } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { decisionOption, openCoach, skipCoach, skipCoachButton } from './steps.ts'

async function centreOf(element: Locator): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await element.boundingBox())!
  return [x + width / 2, y + height / 2]
}

describe.skipIf(isMissing('chromium'))('the coach', () => {
  const app = setUpApp('coach')

  /** Joins a class whose next mission is the quorum store. */
  async function joinClass() {
    const { code, secret } = await openClassAt(app.served.url, 'A class')
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret })
    await expectOk(instructor.command({ kind: 'set-up', missionId: 'quorum-store', level: 'L2', clusterSize: 5 }))
    const page = await app.visit(`/?code=${code}`)
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.getByText('Three things to know').waitFor()
    return { page, instructor }
  }

  test("follows the mission's goal in a first briefing, and comes before the rules", async () => {
    const { page, instructor } = await joinClass()
    await expectOk(instructor.command({ kind: 'brief' }))
    await skipCoachButton(page).waitFor()
    expect(await page.locator('.briefing-goal').allInnerTexts()).toEqual(['Never return a stale value.'])
    expect(await page.locator('.coach-steps, .briefing-rules').count()).toBe(0)
    expect(await findAxeViolations(page)).toEqual([])
    await skipCoach(page)
    await page.reload()
    await page.locator('.briefing-rules').waitFor()
  })

  test('draws, explains and undoes a wrong pick, and is offered again after a reload', async () => {
    const { page, instructor } = await joinClass()
    await expectOk(instructor.command({ kind: 'brief' }))
    await page.getByText('Your mission').waitFor()
    await openCoach(page)
    const rule = page.locator('.decision-rule')
    const summary = page.locator('.live-board .sr-only')
    expect(await rule.innerText()).toBe('')
    expect(await summary.innerText()).toContain('C has not replied')
    await expect.poll(() => page.locator('.live-board .board-picture').count()).toBe(0)
    const pixels = () => page.locator('.live-board-canvas canvas').evaluate((it: HTMLCanvasElement) => it.toDataURL())
    const pixelsBefore = await pixels()

    await decisionOption(page, 'reply-value').click()
    await page.getByText('Two replies are not enough.').waitFor()
    expect(await rule.innerText()).toContain('After 3 replies')
    expect(await summary.innerText()).toContain('E holds 205')
    await expect.poll(async () => (await pixels()) === pixelsBefore).toBe(false)
    expect(await decisionOption(page, 'reply-value').getAttribute('class')).toContain('is-crossed')
    expect(await findAxeViolations(page)).toEqual([])

    await page.keyboard.press('0')
    await page.getByText('C had a newer value.').waitFor()
    expect(await summary.innerText()).toContain('E has not replied')
    for (const id of ['next', 'write-back', 'next', 'wait', 'next']) await decisionOption(page, id).click()
    await page.getByText('Your mission').waitFor()
    await page.reload()
    await page.getByRole('button', { name: 'Practise again' }).click()
    await page.getByText('Practice 1 of 3').waitFor()
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await page.getByText('Practice 1 of 3').waitFor({ state: 'detached' })
  })

  test("moves a board's handles by mouse, by two taps and by keyboard", async () => {
    const { page } = await joinClass()
    const openSecondLesson = async (button: string): Promise<void> => {
      await page.getByRole('button', { name: button }).click()
      for (const id of ['wait', 'next']) await decisionOption(page, id).click()
      await page.getByText('Practice 2 of 3').waitFor()
    }
    await openSecondLesson('Practise a few situations')
    const slider = page.getByRole('slider', { name: 'Any write quorum' })
    const expectValue = (value: number) => expect.poll(() => slider.getAttribute('aria-valuenow')).toBe(String(value))
    await expectValue(2)
    const [startX, y] = await centreOf(slider)
    await slider.press('ArrowLeft')
    await expectValue(1)
    const [x] = await centreOf(slider)
    const stepPx = startX - x
    expect(stepPx).toBeGreaterThan(100)
    await page.mouse.move(x, y)
    await page.mouse.down()
    await page.mouse.move(x - stepPx, y, { steps: 4 })
    await page.mouse.up()
    await expectValue(0)
    await slider.click()
    await page.mouse.click(x, y)
    await expectValue(1)
    await slider.press('Escape')
    await expectValue(2)

    const newest = page.getByRole('button', { name: 'The newest value' })
    await newest.hover()
    await page.mouse.down()
    await page.mouse.move(5, 100, { steps: 4 })
    await page.locator('.board-ghost').waitFor()
    await page.mouse.move(...(await centreOf(page.getByRole('button', { name: 'Write it back to B' }))))
    await page.mouse.up()
    await page.getByText('Now 3 replicas hold 205.').waitFor()

    await skipCoachButton(page).click()
    await openSecondLesson('Practise again')
    await newest.press('Enter')
    await page.keyboard.press('Enter')
    await page.getByText('Now 3 replicas hold 205.').waitFor()
  })
})
