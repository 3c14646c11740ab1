import type { TourContext } from '../../shots/tour-context.ts'
import { mockTermApi, MOODLE_LIST, TERM_PATH } from './long-term.ts'

/** The gradebook part of the screenshot tour, including its exports. */
export async function tourTerm({ url, capture, visit }: TourContext): Promise<void> {
  const page = await visit('/privacy')
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  await mockTermApi(page, 4)
  await page.goto(url + TERM_PATH)
  await page.locator('.term-round a').first().waitFor()
  await capture('term', page, true)
  await press('Points')
  await capture('term-points', page)
  await page.keyboard.press('Escape')
  await press('CSV')
  await capture('term-csv', page)
  await page.keyboard.press('Escape')
  await press('Gradebook')
  await capture('term-gradebook', page)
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
  await page.getByRole('radio', { name: 'Estrellas del clúster' }).click()
  await page.evaluate(() => (document.documentElement.dataset['theme'] = 'light'))
  await capture('term-stars-spanish', page, true)
}
