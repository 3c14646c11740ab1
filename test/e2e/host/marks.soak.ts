import { describe, expect, test } from 'vitest'
import { fetchClassWork, gradeSubmission, createPieceWriter } from '#client/link/api/work.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { needs } from '../../needs.ts'
import { joinAt } from '../../server/harness/classroom.ts'
import { aSheet } from '../../server/harness/sheet.ts'
import { classAtWork, ITEM, routeFetchTo, sure } from '../../server/work/class-at-work.ts'
import { site } from '../browser.ts'

const STUDENTS = 40

describe.skipIf(needs('chromium'))('grading a whole class', () => {
  const at = site('marks-class')

  test('grades forty sheets with forty key presses, each applied to the displayed sheet', async () => {
    routeFetchTo(() => at.served.url)
    const { instructor, students } = await classAtWork(at.served.url, STUDENTS)
    for (const [n, student] of students.entries())
      await sure(createPieceWriter(student, ITEM, 0).submit(aSheet(`Sheet ${n}.`)))
    const page = await at.visit(`/marks?class=${instructor.code}#${instructor.key}`)
    await page.getByText('Sheet 0.').waitFor()
    const beganMs = performance.now()
    for (const n of students.keys()) {
      await page.getByText(`Sheet ${n}.`).waitFor()
      await page.keyboard.press(n % 3 === 0 ? '4' : '2')
    }
    await page.getByText('All are marked.').waitFor()
    await page.getByText('All marks are saved.').waitFor()
    console.log(`${STUDENTS} sheets were shown, marked and saved in ${Math.round(performance.now() - beganMs)} ms`)
    const { pieces } = await sure(fetchClassWork(instructor))
    expect(students.map(({ id }) => pieces.find(({ student }) => student === id)?.grade?.level)).toEqual(
      students.map((_, n) => (n % 3 === 0 ? 'excellent' : 'minimum')),
    )
  })

  test('restores a seat after the class has ended, with its sheet and grade on the new laptop', async () => {
    routeFetchTo(() => at.served.url)
    const { instructor, students } = await classAtWork(at.served.url, 1)
    const { code } = instructor
    await sure(createPieceWriter(students[0]!, ITEM, 0).submit(aSheet('My text')))
    await (await joinAt(at.served.url, code, { role: 'host', secret: instructor.key })).command({ kind: 'close' })
    await sure(
      gradeSubmission(
        instructor,
        { student: students[0]!.id, item: ITEM },
        { of: 1, level: 'target', line: 'Well put' },
      ),
    )
    const page = await at.visit(`/host#${code}.${instructor.key}`)
    await page.getByText('The class is over').waitFor()
    await page.goto(at.served.url + (await page.getByRole('link', { name: 'Marks' }).getAttribute('href')))
    await page.getByRole('radio', { name: 'Students' }).click()
    await page.getByRole('button', { name: 'Give the seat back' }).click()
    await page.getByRole('button', { name: 'Make the link' }).click()
    const link = await page.getByRole('textbox', { name: 'Link to the seat' }).inputValue()
    const laptop = await at.visit(link.slice(link.indexOf('/play')))
    await laptop.getByRole('button', { name: /Student 1/ }).click()
    await laptop.getByRole('link', { name: 'Worksheets' }).waitFor()
    await expect.poll(() => laptop.evaluate(key => localStorage.getItem(key), `netsplit-seat-${code}`)).not.toBeNull()
    await laptop.goto(`${at.served.url}/sheet?class=${code}&sheet=explain`)
    await laptop.getByText('Well put').waitFor()
  })

  test('removes a flood of fake names from the roster, from a given one onwards', async () => {
    routeFetchTo(() => at.served.url)
    const { instructor } = await classAtWork(at.served.url, STUDENTS_MAX)
    const page = await at.visit(`/marks?class=${instructor.code}&tab=students#${instructor.key}`)
    await page.getByRole('checkbox', { name: 'Student 3', exact: true }).check()
    await page.getByRole('button', { name: 'Tick all who came later' }).click()
    await page.getByRole('button', { name: `Take ${STUDENTS_MAX - 2} off the list` }).click()
    await page.getByRole('button', { name: 'Yes, take them off' }).click()
    await page.getByRole('heading', { name: '2 students', exact: true }).waitFor()
    expect((await sure(fetchClassWork(instructor))).students.map(({ name }) => name)).toEqual([
      'Student 1',
      'Student 2',
    ])
  })
})
