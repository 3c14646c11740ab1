import { describe, expect, test } from 'vitest'
import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import { texts as surveyText } from '#text/lesson/survey'
import { createTestClass, expectOk } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { isMissing } from '../../needs.ts'

describe.skipIf(isMissing('headless'))('the survey before the course', () => {
  const app = setUpApp('survey')

  test('counts the answers of a student who is interrupted by a question and a reload', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 4)
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: true }))
    for (const other of students) {
      other.room.send('survey', { seq: 1, time: 'before', choices: CORRECT_OPTIONS })
      await expectOk(other.answer(1))
    }
    const page = await app.visit(`/play?code=${opened.code}#name=Ann`)
    for (const [n, id] of SURVEY_QUESTIONS.entries()) {
      if (n === 3) {
        await expectOk(instructor.command({ kind: 'ask', text: 'How many?', options: ['0', '1', '2'] }))
        await page.getByText('Press its key, or click.').waitFor()
        await page.keyboard.press('c')
        await page.keyboard.press('2')
        await page.getByRole('button', { name: /^2/, pressed: true }).waitFor()
        await expectOk(instructor.command({ kind: 'dismiss' }))
      }
      if (n === 5) await page.reload()
      await page.locator('h3:focus', { hasText: surveyText[id].question }).waitFor()
      const button = page.getByRole('button', { name: surveyText[id].options[CORRECT_OPTIONS[n]!]! })
      await page.keyboard.press((await button.getAttribute('aria-keyshortcuts'))!)
      await page.getByText('your answer', { exact: true }).waitFor()
      await page.keyboard.press('Enter')
    }
    await page.getByText('Your answers are counted.').waitFor()
    await expectOk(instructor.command({ kind: 'survey', time: 'before', open: false }))
    const sums = instructor.all('sittings').at(-1)?.before?.counts
    expect(CORRECT_OPTIONS.map((right, n) => sums?.[n]?.[right])).toEqual(Array(8).fill(5))
  })
})
