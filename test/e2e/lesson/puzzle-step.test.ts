import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { findAxeViolations } from '../../shots/axe.ts'
import { findLayoutProblems } from '../../shots/layout-problems.ts'
import { PHONE_VIEWPORT, setUpApp } from '../browser.ts'
import { pressSpaceFor } from '../instructor/steps.ts'
import { joinByLink, openClass } from '../journeys/steps.ts'

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).first().click()

describe('the puzzle step of a lesson', () => {
  const app = setUpApp('puzzle-step')

  test('counts a win, shows it, lets the class predict it on the fix, and uncovers the result', async () => {
    const { code, secret } = await openClass(app)
    const ada = await joinByLink(app, code, 'Ada')
    const ben = await joinByLink(app, code, 'Ben')
    const instructor = await app.visit(`/instructor#${code}.${secret}`)
    const projector = await app.visit(`/projector#${code}.${secret}`)
    await ben.setViewportSize(PHONE_VIEWPORT)
    async function checkScreens(phase: string): Promise<void> {
      for (const [name, page] of Object.entries({ instructor, projector, laptop: ada, phone: ben })) {
        await page.locator('.seq-drawing').waitFor()
        expect.soft(await findLayoutProblems(page, page === projector), `${phase}, ${name}`).toEqual([])
        expect.soft(await findAxeViolations(page), `${phase}, ${name}`).toEqual([])
      }
    }
    const sentences = projector.locator('.sequence-figure ol')

    await pressSpaceFor(instructor, 'Start the puzzle')
    await projector.getByText('0 of 2 have solved it').waitFor()
    for (const node of ['B', 'C']) await press(ada, `Drop “store 200” from A to ${node}`)
    await ada.getByText('Your attack was counted').waitFor()
    await projector.getByText('1 of 2 has solved it').waitFor()
    await ada.reload()
    await ada.getByText('Your attack was counted').waitFor()
    await checkScreens('attack')

    await press(instructor, 'See a solution')
    await instructor.getByRole('dialog').getByText('What went wrong').waitFor()
    expect(await projector.getByText('What went wrong').count()).toBe(0)
    await instructor.keyboard.press('Escape')

    await pressSpaceFor(instructor, 'Show an attack')
    await ben.reload()
    for (const page of [projector, ada, ben]) await page.getByText('Drop A→C “store 200”', { exact: true }).waitFor()
    await checkScreens('shown')

    await pressSpaceFor(instructor, 'Ask for a prediction')
    await projector.getByText('What does the read return now?').waitFor()
    const key = await ada.getByRole('button', { name: '200', exact: true }).getAttribute('aria-keyshortcuts')
    await ada.keyboard.press(key!)
    await press(ben, 'no reply')
    await projector.getByText('2 of 2 have answered').waitFor()
    await instructor.locator('.notes .is-right', { hasText: '200' }).waitFor()
    expect(await sentences.textContent()).not.toContain('x?')
    await checkScreens('predict')

    await pressSpaceFor(instructor, 'Show what happens')
    for (const page of [projector, ada, ben]) {
      await page.locator('.vote .is-right', { hasText: /200.*50/ }).waitFor()
      await page.getByText('gets “200” instead of “100”').waitFor()
    }
    expect(await sentences.textContent()).toContain('x?')
    await checkScreens('answer')

    for (const heading of ['This attack succeeds', 'Break it:']) {
      await instructor.keyboard.press('ArrowLeft')
      for (const page of [projector, instructor]) await page.getByText(heading).waitFor()
    }

    await press(instructor, 'Skip the vote')
    await projector.getByText('New, then old').waitFor()
    await projector.getByText('0 of 2 have solved it').waitFor()
    await checkScreens('second attack')
    await pressSpaceFor(instructor, 'Show an attack')
    await pressSpaceFor(instructor, 'Ask for a prediction')
    await projector.getByText(/What does the \w+ read return now/).waitFor()
    await pressSpaceFor(instructor, 'Show what happens')
    await projector.locator('.vote .is-right').waitFor()
    await checkScreens('second answer')

    await press(instructor, 'Skip this step')
    await projector.getByText('Your mission').waitFor()
    await ada.locator('.puzzle-screen').waitFor({ state: 'detached' })
  })
})
