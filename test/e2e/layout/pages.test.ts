import { basename } from 'node:path'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { forEachOverlay, LARGE_FONT_LAPTOP, NARROW_PHONE, ZOOMED_LAPTOP } from '../../shots/layout-problems.ts'
import { runTour } from '../../shots/tour.ts'
import type { TourPart, TourStop } from '../../shots/tour.ts'
import { readFiles } from '../../tidy/sources.ts'
import { setUpApp } from '../browser.ts'
import { expectGoodLayout } from './steps.ts'

/** The parts of the tour that do not race a running round. */
const PARTS: TourPart[] = ['idle', 'dialogs', 'aside', 'cards', 'course', 'sheets', 'term', 'grades', 'homework']
const SCREENS = [NARROW_PHONE, ZOOMED_LAPTOP, LARGE_FONT_LAPTOP]
/** The check cannot run without scripts, and paper has one size. */
const SKIPPED_STOPS = new Set(['no-script', 'report-paper'])

/** Lists the pages and the dialogs in the source. `demo-view` only loads other pages into the demo's frames. */
const listPagesAndDialogs = (): string[] => [
  ...readFiles('client/*.html')
    .map(({ path }) => `page ${basename(path, '.html')}`)
    .filter(name => name !== 'page demo-view'),
  ...readFiles('client/**/*.tsx').flatMap(({ text }) =>
    [...text.matchAll(/<Dialog\s+(?:name="([\w-]+)")?|data-dialog="([\w-]+)"/g)].map(
      match => `dialog ${match[1] ?? match[2] ?? 'whose first property is not its name'}`,
    ),
  ),
]

describe.skipIf(isMissing('chromium'))('the layout of the pages', () => {
  const app = setUpApp('page-layout', () => ({ newSeed: () => 1 }))
  const unchecked = new Set(listPagesAndDialogs())
  const seenOpeners = new Set<string>()

  async function check({ name, page, sizes = SCREENS }: TourStop): Promise<void> {
    await expectGoodLayout(name, page, sizes)
    unchecked.delete(`page ${/\w+/.exec(new URL(page.url()).pathname)?.[0] ?? 'index'}`)
    for (const dialog of await page.locator('dialog[open]').all())
      unchecked.delete(`dialog ${await dialog.getAttribute('data-dialog')}`)
  }

  async function checkWithOverlays(stop: TourStop): Promise<void> {
    if (SKIPPED_STOPS.has(stop.name)) return
    await check(stop)
    await forEachOverlay(stop.page, seenOpeners, label => check({ ...stop, name: `${stop.name} > ${label}` }))
  }

  test.each(PARTS)('is readable when narrow, zoomed and with a large font: %s', part =>
    runTour(app.browser, app.served.url, checkWithOverlays, '', [part]),
  )

  test('was checked in every page and dialog by the tests above', () => {
    expect([...unchecked], 'give its button `opensDialog`, or add a stop to the tour').toEqual([])
  })
})
