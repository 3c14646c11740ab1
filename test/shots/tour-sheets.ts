import { cutClass, holdSeat } from '../e2e/lesson/cut-class.ts'
import type { Walk } from './tour-class.ts'

/** The worksheets: one about a round, half done and in two versions; the list; and those that are a text. */
export async function sheets({ url, look, visit }: Walk): Promise<void> {
  const played = await cutClass(url),
    path = `/sheet?class=${played.code}`,
    page = await visit('/sheet')
  await holdSeat(page, played)
  await page.goto(`${url}${path}&sheet=partition-table&until=${Date.now() + 340_000}`)
  await page.getByText('you were A').first().waitFor()
  await page.keyboard.type('1Nothing. A read that asks 3 copies meets it, and writes it back.\n2Finish the write.\n')
  await page.getByText('Saved.', { exact: true }).waitFor()
  await look('sheet-partition-table', page)
  await page.getByRole('button', { name: 'Example' }).click()
  await look('sheet-example', page)
  await page.keyboard.press('Escape')

  const other = await visit(`${path}&sheet=partition-table&lang=es#name=Ana&seat=${played.token}`)
  await other.getByText('eras A').first().waitFor()
  await page.keyboard.type('1')
  await page.getByText('Saving.').waitFor()
  await page.getByText('Saved.', { exact: true }).waitFor()
  await other.keyboard.type('2')
  await other.getByRole('button', { name: 'Tomar la otra' }).waitFor()
  await other.evaluate(() => (document.documentElement.dataset['theme'] = 'light'))
  await look('sheet-two-versions-light-es', other)

  for (const sheet of ['explain', 'reflection']) {
    await page.goto(`${url}${path}&sheet=${sheet}`)
    await page.getByRole('button', { name: 'Example' }).waitFor()
    await look(`sheet-${sheet}`, page)
  }
  await page.goto(url + path)
  await page.getByRole('link', { name: 'After round 1' }).waitFor()
  await look('sheet-list', page)
}
