import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { createPieceWriter, enrol } from '#client/link/api/work.ts'
import { makeWorksheet } from '../../server/harness/sheet.ts'
import { createClassWithStudents, ITEM, routeFetchTo, unwrap } from '../../server/work/work-fixtures.ts'
import { setUpApp } from '../browser.ts'

const CLASS_LIST = ['Wang\tYue\tyue@uni.example', 'Wang\tYu\tyu@uni.example', 'García\tAna\tana@uni.example'].join('\n')
/** Another export than the class list: it has other columns, and one more person. */
const GRADEBOOK = [
  'Student,ID,SIS Login ID,Section',
  '"Wang, Yue",101,yue@uni.example,A',
  '"Wang, Yu",102,yu@uni.example,A',
  '"García, Ana",103,ana@uni.example,A',
  '"Ek, Bo",104,bo@uni.example,A',
].join('\n')

describe('the class list', () => {
  const app = setUpApp('class-list')

  test('carries a grade from a personal link to the gradebook, and a typed name only once it is confirmed', async () => {
    const { url } = app.served
    routeFetchTo(() => url)
    const { instructor } = await createClassWithStudents(url, 0)
    const { code } = instructor
    const page = await app.visit(`/grades?class=${code}&tab=students#${instructor.key}`)
    const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
    const download = async (name: string): Promise<string[]> => {
      const [file] = await Promise.all([page.waitForEvent('download'), press(name)])
      return readFileSync(await file.path(), 'utf8')
        .trim()
        .split('\r\n')
    }
    const openGradebook = async (): Promise<void> => {
      await page.getByRole('radio', { name: 'Term overview' }).click()
      await press('Gradebook')
      await page
        .getByLabel('Choose the list')
        .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(GRADEBOOK) })
      await press('Use these columns')
    }

    await press('Add the class list')
    await page.getByLabel('Paste from a spreadsheet').fill(CLASS_LIST)
    await page.getByLabel('Full or given name').selectOption({ label: 'Column 2: Yue' })
    await page.getByLabel('Family name').selectOption({ label: 'Column 1: Wang' })
    await press('Add 3 students')
    const links = await download('Download the links')
    const link = new URL(links.find(line => line.startsWith('Yu Wang,yu@uni.example,'))?.split(',')[2] ?? '')

    const student = await app.laptop()
    const otherAddress = url.includes('localhost')
      ? url.replace('localhost', '127.0.0.1')
      : url.replace('127.0.0.1', 'localhost')
    await student.goto(`${otherAddress}${link.pathname}${link.search}${link.hash}`)
    await student.getByText('You are signed in as Yu Wang.').waitFor()
    await student.goto(`${otherAddress}/sheet?class=${code}&sheet=explain`)
    await student.getByRole('textbox').last().fill('Copy first, split later.')
    await student.getByRole('button', { name: /^Hand in/ }).click()
    await student.getByRole('button', { name: /^Hand in anyway/ }).click()
    await student.getByText(/^Handed in .+\.$/).waitFor()
    for (const name of ['Ana García', 'Ana Garcia', 'Bo Ek']) {
      const { token } = await unwrap(enrol(code, name))
      await unwrap(createPieceWriter({ code, key: token }, ITEM, 0).submit(makeWorksheet(`The text of ${name}`)))
    }
    await page.getByText('To confirm: 2').waitFor()
    await page.getByRole('heading', { name: '3 on the class list, and 3 unverified names' }).waitFor()
    expect(await page.getByLabel(/^Who is Ana García/).inputValue()).toBe('')

    await page.getByRole('radio', { name: 'Worksheets' }).click()
    await page.getByText('Handed in: 4 (3 on the class list)').waitFor()
    const gradeKeys = { 'Yu Wang': '4', 'Ana García': '1', 'Ana Garcia': '3', 'Bo Ek': '2' }
    for (const [name, key] of Object.entries(gradeKeys)) {
      await page.locator('.marking-list button', { hasText: name }).click()
      await page.getByText(name === 'Yu Wang' ? 'Copy first, split later.' : `The text of ${name}`).waitFor()
      await page.keyboard.press(key)
    }
    await page.getByText('All grades are saved.').waitFor()

    const pointsById = (lines: string[]): string[] => lines.slice(2).map(line => line.replace(/^".*",(\d+),.*,/, '$1:'))
    await openGradebook()
    await page.getByText(/Left out until you confirm them: Ana García.*; Ana Garcia; Bo Ek\./).waitFor()
    expect(pointsById(await download('Save the file for Canvas, without 3 students'))).toEqual([
      '101:',
      '102:100',
      '103:',
    ])
    await press('Confirm 1 clear match')
    await press('Yes, merge')
    await page.getByLabel('Who is Ana Garcia?').selectOption({ label: 'García, Ana (ana@uni.example)' })
    await press('Confirm: Ana Garcia')
    await press('Yes, merge')
    await page.getByText('To confirm: 1').waitFor()

    // The confirmations are on the server.
    await page.evaluate(() => localStorage.clear())
    await page.reload()
    await openGradebook()
    expect(pointsById(await download('Save the file for Canvas, without 1 student'))).toEqual([
      '101:',
      '102:100',
      '103:80',
      '104:60',
    ])
  })
})
