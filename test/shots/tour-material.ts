// Tours the course material: the concept cards, the worksheets and their grading.
import { partitionTableWorksheet } from '#shared/lesson/sheets/partition-table/sheet.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { playPartitionedRound, storeSeat } from '../e2e/lesson/partitioned-class.ts'
import { expectOk } from '../server/harness/classroom.ts'
import { httpRequest, playedClass } from '../server/harness/played-class.ts'
import type { TourContext } from './tour-context.ts'

/**
 * Tours the concept cards: the overview, a single card, the longest notes in Spanish, the reading list and the
 * glossary.
 */
export async function tourConceptCards({ capture, visit }: TourContext): Promise<void> {
  const page = await visit('/cards')
  await page.locator('.cards-name a[href="#cap"]').waitFor()
  await capture('cards-all', page)
  await page.locator('.cards-name a[href="#cap"]').click()
  await page.getByText(/Card \d+ of/).waitFor()
  await capture('cards-one', page, true)
  await page.getByRole('link', { name: 'To read' }).click()
  await page.getByRole('heading', { name: 'To read', level: 1 }).waitFor()
  await capture('cards-reading', page)
  await page.getByRole('link', { name: 'Glossary' }).click()
  await page.getByRole('searchbox').fill('lease')
  await page.getByText('The right to serve requests').waitFor()
  await capture('cards-terms', page)
  const spanish = await visit('/cards?lang=es&notes#vectors')
  await spanish.getByRole('button', { name: 'Claro' }).click()
  await capture('cards-notes-light-es', spanish, true)
  await spanish.goto(spanish.url().replace('#vectors', '#compared'))
  await spanish.getByRole('table').waitFor()
  await capture('cards-compared-notes-es', spanish, true)
}

/** Tours the worksheets: a half-finished sheet about a round, a version conflict, the list and the text sheets. */
export async function tourSheets(tour: TourContext): Promise<void> {
  const { url, capture, visit } = tour
  const played = await playPartitionedRound(url, tour.clock)
  const path = `/sheet?class=${played.code}`
  const page = await visit('/healthz')
  await storeSeat(page, played)
  await page.goto(`${url}/play?code=${played.code}`)
  await page.getByRole('link', { name: 'Your worksheet' }).waitFor()
  await capture('sheet-links', page)
  await page.goto(`${url}${path}&sheet=partition-table&until=${Date.now() + 340_000}`)
  await page.getByText('you were A').first().waitFor()
  await page.keyboard.type('1Nothing. A read that asks 3 copies meets it, and writes it back.\n2Finish the write.\n')
  await page.getByText('Saved.', { exact: true }).waitFor()
  await capture('sheet-partition-table', page)

  const other = await visit(`${path}&sheet=partition-table&lang=es#name=Ana&seat=${played.token}`)
  await other.getByText('eras A').first().waitFor()
  await page.keyboard.type('1')
  await page.getByText('Saving.').waitFor()
  await page.getByText('Saved.', { exact: true }).waitFor()
  await other.keyboard.type('2')
  await other.getByRole('button', { name: 'Tomar la otra' }).waitFor()
  await other.evaluate(() => (document.documentElement.dataset['theme'] = 'light'))
  await capture('sheet-two-versions-light-es', other)

  for (const sheet of ['explain', 'reflection']) {
    await page.goto(`${url}${path}&sheet=${sheet}`)
    await page.getByRole('button', { name: 'Example' }).waitFor()
    await capture(`sheet-${sheet}`, page)
  }
  await page.goto(url + path)
  await page.getByRole('link', { name: 'After round 1' }).waitFor()
  await capture('sheet-list', page)
  await tourDiagramSheets(tour)
}

/** Fills each sheet that has a diagram by keyboard, and waits for its counter to confirm the input. */
async function tourDiagramSheets({ url, capture, visit }: TourContext): Promise<void> {
  const filled = [
    ['time-budget', '250\tNetwork\t80\t1,000\t\t\tDatabase\t20x0\t50', 'limits: 280 of 250 ms'],
    ['leader-map', 't\tHeartbeats of two terms.\ta p\to', '1 of 5 say who sees it'],
    ['stamps', '1\t0\t1\t0\t3\t2\t1\t0', '2 of 4 vectors filled in'],
    ['detector', 'trusted\tsuspected\t\t\t\t\tt\ts\tsilent for 18 s\t\ts\tt\ta heartbeat', 'into suspicion and back'],
  ] as const
  const page = await visit('/healthz')
  for (const [sheet, keys, count] of filled) {
    await page.goto(`${url}/sheet?sheet=${sheet}`)
    await page.locator('.ws-form .ws-input').first().focus()
    for (const field of keys.split('\t')) {
      await page.keyboard.type(field)
      await page.keyboard.press('Tab')
    }
    await page.getByText(count).waitFor()
    await capture(`sheet-${sheet}`, page)
  }
}

const STUDENTS = 14
const SUBMISSION_COUNT = 11

/** Tours the grading page: empty, partly graded, in Spanish with the light theme, and the students. */
export async function tourGrading({ url, capture, visit }: TourContext): Promise<void> {
  const { opened, tokens, recordings } = await playedClass(url, STUDENTS, instructor =>
    expectOk(instructor.command({ kind: 'pause' })),
  )
  const { code, secret } = opened
  const page = await visit(`/grades?class=${code}#${secret}`)
  await page.getByText('No worksheet from a lesson').waitFor()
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
  await page.getByText(`Handed in: ${SUBMISSION_COUNT}`).waitFor()
  for (const key of ['3', '4', '2', '1']) {
    await page.locator('.marking-sheet .ws-paper').waitFor()
    await page.keyboard.press(key)
  }
  await page.getByText(/^Not tested/).waitFor()
  await capture('grades-sheet', page, true)
  await page.evaluate(() => localStorage.setItem('netsplit-theme', 'light'))
  await page.goto(`${url}/grades?class=${code}&lang=es#${secret}`)
  await page.getByRole('button', { name: 'Atrás' }).click()
  await page.getByText('Según la ficha:').waitFor()
  await capture('grades-sheet-light-es', page, true)
  await page.goto(`${url}/instructor?lang=es#${code}.${secret}`)
  await page.getByRole('button', { name: 'Inicio de la clase' }).click()
  await page.locator('.home-work').first().waitFor()
  await capture('grades-way-es', page)
}
