import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { partitionTableWorksheet } from '#shared/lesson/sheets/partition-table/sheet.ts'
import { httpRequest, playedClass } from '../../server/harness/played-class.ts'
import type { TourContext } from '../tour-context.ts'
import { showClassHome } from '../../e2e/instructor/steps.ts'

const STUDENTS = 14
const SUBMISSION_COUNT = 11

/** Tours the grading page: empty, partly graded, in Spanish with the light theme, and the students. */
export async function tourGrading({ url, capture, visit }: TourContext): Promise<void> {
  const { opened, tokens, recordings } = await playedClass(url, STUDENTS)
  const { code, secret } = opened
  const page = await visit(`/instructor#${code}.${secret}`)
  await showClassHome(page)
  const gradingLink = page.getByRole('link', { name: 'Worksheets' })
  await gradingLink.waitFor()
  await capture('grades-way', page)
  await page.goto(url + ((await gradingLink.getAttribute('href')) ?? ''))
  await page.getByText('No worksheet is handed in yet').waitFor()
  await capture('grades-none', page)
  const sheet = partitionTableWorksheet
  const content = {
    ...createSheetWork(sheet.id),
    from: { mission: 'election', recording: recordings[0], cluster: 'Heron', round: 1, node: 'C' },
    // Data that equals the example's would be labelled as the example.
    given: { states: sheet.examplePrefill.states.map(state => ({ ...state, atMs: state.atMs + 1 })) },
    answers: sheet.exampleAnswers(sheet.text.example),
  }
  for (const token of tokens.slice(0, SUBMISSION_COUNT)) {
    const body = { baseRevision: 0, writer: 'tour', count: 1, submit: true, content }
    await httpRequest(url, `/api/classes/${code}/work/own/sheet.${sheet.id}.r1`, { keys: [token], method: 'PUT', body })
  }
  await page.getByText(`Handed in: ${SUBMISSION_COUNT} of`).waitFor()
  for (const key of ['3', '4', '2', '1']) {
    await page.locator('.marking-sheet .ws-paper').waitFor()
    await page.keyboard.press(key)
  }
  await page.getByText(/\d of 3 stars/).waitFor()
  await capture('grades-sheet', page, true)
  await page.evaluate(() => localStorage.setItem('netsplit-theme', 'light'))
  await page.goto(`${url}/grades?class=${code}&lang=es`)
  await page.getByRole('button', { name: 'Atrás' }).click()
  await page.getByText('Según la hoja:').waitFor()
  await capture('grades-sheet-light-es', page, true)
  await page.getByRole('radio', { name: 'Estudiantes' }).click()
  await page.locator('li [aria-haspopup]').first().waitFor()
  await capture('grades-students', page)
  await page.goto(`${url}/instructor?lang=es#${code}`)
  await page.getByRole('button', { name: 'Inicio de la clase' }).click()
  await page.locator('.home-work').first().waitFor()
  await capture('grades-way-es', page)
}
