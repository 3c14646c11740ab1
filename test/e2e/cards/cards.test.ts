import { describe, expect, test } from 'vitest'
import { CONCEPT_CARD_IDS } from '#shared/lesson/cards/ids.ts'
import { setUpApp } from '../browser.ts'
import { findVisualDefects } from './visual-defects.ts'

describe('the concept cards', () => {
  const app = setUpApp('cards')

  test('have no overflowing or overlapping text and no yellow, in either language', async () => {
    const page = await app.laptop()
    for (const language of ['es', 'en']) {
      await page.goto(`${app.served.url}/cards?lang=${language}`)
      await page
        .locator('.concept-card')
        .nth(CONCEPT_CARD_IDS.length - 1)
        .waitFor()
      await page.evaluate(() => document.fonts.ready)
      expect(await findVisualDefects(page)).toEqual([])
    }
    // The same check must find planted defects.
    await page.evaluate(() => {
      const [bank, holds, take] = ['Bank', 'holds 100', 'take 80'].map(label =>
        [...document.querySelectorAll('[data-card="cap"] text')].find(element => element.textContent === label),
      )
      holds?.setAttribute('y', bank?.getAttribute('y') ?? '')
      take?.replaceChildren('take eighty of them all')
      take?.setAttribute('fill', 'var(--accent)')
      document.querySelector('[data-card="tail"] .concept-ask')?.append(' And how many of them are fast?')
    })
    expect(await findVisualDefects(page)).toEqual([
      'cap: "Bank" lies on "holds 100"',
      'cap: "take eighty of them all" is too wide for its packet',
      'cap: has yellow',
      expect.stringMatching(/^tail: .* leaves its place$/),
    ])
  })
})
