import type { Walk } from '../../shots/tour-class.ts'
import { answerTerm, MOODLE_LIST, TERM_PATH } from './long-term.ts'

/** The gradebook part of the screenshot tour, including its exports. */
export async function term({ url, look, visit }: Walk): Promise<void> {
  const page = await visit('/privacy')
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  await answerTerm(page, 4, 1)
  await page.goto(url + TERM_PATH)
  await page.getByText('Working out par').waitFor()
  await look('term', page, true)
  await press('Points')
  await look('term-points', page)
  await page.keyboard.press('Escape')
  await press('CSV')
  await look('term-csv', page)
  await page.keyboard.press('Escape')
  await press('Gradebook')
  await look('term-gradebook', page)
  await page
    .getByLabel('Choose the list')
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(MOODLE_LIST) })
  await page.getByText('A list for Moodle').waitFor()
  await look('term-gradebook-matches', page)
  await page.evaluate(() => localStorage.setItem('netsplit-language', 'es'))
  await page.reload()
  await page.getByRole('radio', { name: 'Grupo frente al par' }).click()
  await page.evaluate(() => (document.documentElement.dataset['theme'] = 'light'))
  await look('term-par-spanish', page, true)
}
