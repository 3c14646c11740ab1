import { describe, expect, test } from 'vitest'
import { fetchClassWork, createPieceWriter } from '#client/api/work.ts'
import { texts } from '#text/grades'
import { makeWorksheet } from '../../server/harness/sheet.ts'
import { createClassWithStudents, ITEM, routeFetchTo, unwrap } from '../../server/coursework/work-fixtures.ts'
import { setUpApp } from '../browser.ts'
import { isMissing } from '../../helpers/needs.ts'

describe.skipIf(isMissing('headless'))('the grading page', () => {
  const app = setUpApp('grading')

  test('grades with one key, saves a comment, and refuses to grade a worksheet that has changed', async () => {
    routeFetchTo(() => app.served.url)
    const { instructor, students } = await createClassWithStudents(app.served.url, 3)
    const writers = students.map(student => createPieceWriter(student, ITEM, 0))
    const submit = (n: number, text: string) => unwrap(writers[n]!.submit(makeWorksheet(text)))
    const fetchGrades = async () => {
      const { pieces } = await unwrap(fetchClassWork(instructor))
      return students.map(({ id }) => pieces.find(({ student }) => student === id)?.grade)
    }
    await submit(0, 'The first text')
    await submit(1, 'The second text')
    const page = await app.visit(`/grades?class=${instructor.code}#${instructor.key}`)
    const press = async (key: string, shows: string): Promise<void> => {
      await page.keyboard.press(key)
      await page.getByText(shows).waitFor()
    }
    await page.getByText('The first text').waitFor()
    await page.getByText(texts.sheets.unassigned).waitFor()
    await press('2', 'The second text')
    await press('ArrowLeft', 'The first text')
    await page.keyboard.press('l')
    await page.keyboard.type('Say 1 cost')
    await page.keyboard.press('Enter')
    await press('3', 'The second text')
    await submit(1, 'Better now')
    await submit(2, 'The third text')
    // The page polls at once when it becomes visible.
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    await page.getByText(texts.sheets.submitted({ count: 3 })).waitFor()
    // The displayed version is no longer the submitted one, so the key does nothing.
    await press('1', 'The second text')
    await page.getByRole('button', { name: texts.sheets.readNew }).click()
    await page.getByText('Better now').waitFor()
    await press('4', 'The third text')
    await press('1', texts.sheets.allGraded)
    await expect.poll(fetchGrades).toMatchObject([
      { level: 'target', line: 'Say 1 cost' },
      { level: 'excellent', line: '', of: 2 },
      { level: 'not-yet', line: '' },
    ])
  })
})
