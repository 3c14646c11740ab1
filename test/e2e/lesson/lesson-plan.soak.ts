import { describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { openClassAt } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { openLessonPlans } from '../instructor/steps.ts'

describe.skipIf(isMissing('chromium'))('a lesson plan', () => {
  const app = setUpApp('session-plan')

  test('is edited, shared as a file and run by keyboard on one screen, and an invalid file is rejected', async () => {
    const [mine, theirs] = [await openClassAt(app.served.url), await openClassAt(app.served.url)]
    const page = await app.visit(`/instructor#${mine.code}.${mine.secret}`)
    await openLessonPlans(page)
    await page
      .getByRole('dialog')
      .locator('input[type=file]')
      .setInputFiles({ name: 'old.json', mimeType: 'application/json', buffer: Buffer.from('{"steps":[]}') })
    await page.getByText('old.json: This is not a lesson').waitFor()
    await page.getByRole('button', { name: 'Edit: Concepts lecture, 60 minutes' }).click()
    await page.getByLabel('Lesson title').fill('Tuesday')
    await page.getByRole('radio', { name: /^Join, / }).check()
    await page.getByRole('button', { name: 'Remove: Step 1' }).click()
    await page.getByRole('button', { name: 'Remove: Step 1' }).click()
    await page.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('textbox', { name: 'Say' }).fill('Good morning.')
    await page.getByRole('radio', { name: 'Quorums', exact: true }).check()
    await page.getByRole('button', { name: 'Move up: Quorums' }).click()
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await page.getByText('Saved under').waitFor()
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Export a file' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Lessons', exact: true }).click()
    await page.getByRole('button', { name: 'Delete: Tuesday, 55 minutes' }).waitFor()

    const other = await app.visit(`/instructor#${theirs.code}.${theirs.secret}`)
    await openLessonPlans(other)
    await other
      .getByRole('dialog')
      .locator('input[type=file]')
      .setInputFiles(await (await download).path())
    await other.getByRole('button', { name: 'Start: Tuesday, 55 minutes' }).click()
    await other.getByText('Good morning.').waitFor()
    await other.locator('[data-card=illusions]').waitFor()
    await other.keyboard.press('l')
    await other.locator('[data-card=silence]').waitFor()
    await other.keyboard.press('w')
    await other.locator('.one-screen [data-card=silence]').waitFor()
    for (const label of ['Start the vote', 'Show the votes', 'Show the answer', 'Take the question off', 'Quorums']) {
      await other.locator('.one-screen > footer button', { hasText: `Space ${label}` }).waitFor()
      await other.keyboard.press('Space')
    }
    await other.locator('.one-screen [data-card=quorum]').waitFor()
    await other.keyboard.press('b')
    await other.locator('.one-screen .slide-blank').waitFor()
    expect(await other.getByText('Good morning.').count()).toBe(0)
  })
})
