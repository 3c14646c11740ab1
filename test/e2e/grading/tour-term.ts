import type { TourContext } from '../../shots/tour-context.ts'
import { mockTermApi, MOODLE_LIST, TERM_PATH } from './long-term.ts'

/** The gradebook part of the screenshot tour, including its exports. */
export async function tourTerm({ url, capture, visit }: TourContext): Promise<void> {
  const page = await visit('/healthz')
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  await mockTermApi(page, 4)
  await page.goto(url + TERM_PATH)
  await page.locator('.term-round a').first().waitFor()
  // The small screens and the dialogs follow in Spanish, which has the longer texts.
  await capture('term', page, true, [])
  await press('Gradebook')
  await page
    .getByLabel('Choose the list')
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(MOODLE_LIST) })
  await page.getByText('40 people').waitFor()
  await capture('term-gradebook-columns', page)
  await press('Use these columns')
  await page.getByText('A list for Moodle').waitFor()
  await capture('term-gradebook-matches', page)
  await page.evaluate(() => localStorage.setItem('netsplit-language', 'es'))
  await page.reload()
  await page.locator('.term-round a').first().waitFor()
  await page.evaluate(() => (document.documentElement.dataset['theme'] = 'light'))
  await capture('term-spanish', page, true)
}
