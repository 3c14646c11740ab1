import type { TourContext } from '../tour-context.ts'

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
