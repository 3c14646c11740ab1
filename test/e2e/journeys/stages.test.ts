import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { expectOk, joinAt, openClassAt, until } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp } from '../browser.ts'
import { pressSpaceFor } from '../instructor/steps.ts'
import { chooseMenuItem, leaveBriefing, pressUntil, startSoloRound, waitForDebrief } from '../student/steps.ts'

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()

/** Ends a solo round early, and goes to the last screen of its debrief. */
async function endRound(page: Page): Promise<void> {
  await chooseMenuItem(page, 'End the round')
  await waitForDebrief(page)
  await pressUntil(page, '.debrief-buttons .button:last-child', '[data-step="closing"]')
}

describe('the stages of a mission', () => {
  const app = setUpApp('stages')

  test('a student goes from the guided round to the challenge, misses its goal and then meets it', async () => {
    const page = await app.visit('/solo?mission=quorum-store&seed=1')
    await startSoloRound(page)
    await endRound(page)
    expect(await page.locator('.debrief-buttons .button-primary').innerText()).toBe('Play again')
    await press(page, 'Next stage: On your own')
    await page.getByText('no rule and give no warning').waitFor()
    expect(page.url()).toMatch(/stage=unguided.*seed=2/)
    await leaveBriefing(page)
    await endRound(page)
    await press(page, 'Next stage: Challenge')
    await page.getByRole('list', { name: 'Goal' }).waitFor()
    await leaveBriefing(page)
    await expectLayoutFits(page, [PHONE_VIEWPORT, LAPTOP_VIEWPORT])

    await press(page, 'Run the round')
    await page.getByText(/Safety violations 0/).waitFor()
    await press(page, 'Skip to the result')
    await waitForDebrief(page)
    await page.getByRole('heading', { name: 'Goal missed' }).waitFor()
    expect(await page.getByText('W = 2 avoids').isVisible()).toBe(false)
    expect(await findAxeViolations(page)).toEqual([])

    await press(page, 'Try again')
    await page.locator('.dials input').first().fill('4')
    await page.locator('.dials input').last().fill('2')
    await press(page, 'Run the round')
    await press(page, 'Skip to the result')
    await waitForDebrief(page)
    await page.getByRole('heading', { name: 'Goal met' }).waitFor()
    await press(page, 'Another mission')
    await page.getByRole('radio', { name: /Guided.*On your own.*Challenge 3/ }).waitFor()
  })

  test('a class sets its sliders before the instructor runs the challenge', async () => {
    const { url } = app.served
    const { code, secret } = await openClassAt(url)
    const control = await joinAt(url, code, { role: 'instructor', secret, device: 'control' })
    const ada = await joinAt(url, code, { role: 'student', name: 'Ada' })
    const page = await app.visit(`/instructor#${code}.${secret}`)
    const projector = await app.visit(
      (await page.getByRole('link', { name: 'Open the projector' }).getAttribute('href')) ?? '',
    )
    await page.getByRole('radio', { name: /^Single round/ }).check()
    await page.getByRole('radio', { name: 'Challenge', exact: true }).click()
    await until('the stage', () => control.lobby.stage === 'challenge')
    await press(page, 'Start the briefing')
    await projector.getByRole('list', { name: 'Goal' }).waitFor()
    await press(page, 'Start the round')
    await until('the waiting round', () => control.lobby.phase === 'round' && control.lobby.paused)
    await expectOk(ada.act({ kind: 'set-quorum-sizes', readQuorum: 4, writeQuorum: 2 }))
    await pressSpaceFor(page, 'Run the round')
    await ada.first('metrics', ({ challenge }) => challenge?.objectives.every(({ value }) => value !== null) === true)
    await expectOk(control.command({ kind: 'end' }))
    await projector.getByRole('columnheader', { name: 'Safety violations' }).waitFor()
  })
})
