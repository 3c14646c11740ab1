import { basename } from 'node:path'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { TestClock } from '../../server/harness/clock.ts'
import type { TourContext } from '../../shots/tour-context.ts'
import { createTour, PAGE_PARTS } from '../../shots/tour.ts'
import { readFiles } from '../../tidy/sources.ts'
import { setUpApp } from '../browser.ts'

/** Lists the pages and the dialogs in the source. `demo-view` only loads other pages into the demo's frames. */
const listPagesAndDialogs = (): string[] => [
  ...readFiles('client/*.html')
    .map(({ path }) => `page ${basename(path, '.html')}`)
    .filter(name => name !== 'page demo-view'),
  ...readFiles('client/**/*.tsx').flatMap(({ text }) =>
    [...text.matchAll(/<Dialog(?:Button)?\s+(?!\{\.\.\.dialog\})(?:name="([\w-]+)")?|data-dialog="([\w-]+)"/g)].map(
      match => `dialog ${match[1] ?? match[2] ?? 'whose first property is not its name'}`,
    ),
  ),
]

describe.skipIf(isMissing('chromium'))('the tour', { timeout: 900_000 }, () => {
  const clock = new TestClock()
  const app = setUpApp('page-layout', () => ({ clock, newSeed: () => 1 }))
  const unchecked = new Set(listPagesAndDialogs())
  let tour: TourContext
  beforeAll(() => {
    tour = createTour({ browser: app.browser, url: app.served.url, clock, onView })
  })

  async function onView(name: string, page: Page, problems: string[]): Promise<void> {
    expect.soft(problems, name).toEqual([])
    unchecked.delete(`page ${/\w+/.exec(new URL(page.url()).pathname)?.[0] ?? 'index'}`)
    const dialogs = await page.evaluate(() =>
      Array.from(document.querySelectorAll('dialog[open]'), dialog => dialog.getAttribute('data-dialog')),
    )
    for (const dialog of dialogs) unchecked.delete(`dialog ${dialog}`)
  }

  test.each(Object.entries(PAGE_PARTS))('finds the screens readable and accessible: %s', (_, part) => part(tour))

  test('has shown every page and dialog in the tests above', () => {
    expect([...unchecked], 'give its button `opensDialog`, or add a stop to the tour').toEqual([])
  })
})
