// Saves a screenshot of everything that the tour checks, and prints its problems:
// `npm run shots -- pages [TEXT] [--part NAME] [--to FOLDER]`. TEXT selects stops by name, and adds a contact sheet.
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import type { Page } from 'playwright-core'
import { fail } from '#shared/sim/model/assert.ts'
import { openCleanupScope } from '../helpers/cleanup.ts'
import { launch } from '../e2e/browser.ts'
import { drawing } from '../e2e/page-pool.ts'
import { startTestServer } from '../server/harness/classroom.ts'
import { TestClock } from '../server/harness/clock.ts'
import { createTour, TOUR_PARTS } from './tour.ts'

const SHEET_WIDTH_PX = 2_200
const SHEET_STYLE = `body { background: #555; color: #eee; font: 14px sans-serif; display: flex; flex-wrap: wrap; gap: 12px }
figure { margin: 0 } img { max-width: 683px; margin-right: 4px }`
/** Long enough for the stage, which redraws ten times a second, to adapt to a new size. */
const REDRAW_MS = 350

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { part: { type: 'string', multiple: true }, to: { type: 'string' } },
})
const [only = ''] = positionals
const partNames = Object.keys(TOUR_PARTS)
const parts = (values.part ?? partNames).map(name => TOUR_PARTS[name] ?? fail(`the parts are ${partNames.join(', ')}`))
const folder = resolve(values.to ?? mkdtempSync(join(tmpdir(), 'netsplit-shots-')))
const figures: string[] = []
let problemCount = 0

/** Scrolls a page to its start or end, and returns whether it is scrolled. */
const scrollPage = (page: Page, to: 'start' | 'end'): Promise<boolean> =>
  page.evaluate(isEnd => {
    scrollTo(0, isEnd ? document.documentElement.scrollHeight : 0)
    return scrollY > 0
  }, to === 'end')

async function onView(name: string, page: Page, problems: string[]): Promise<void> {
  const stem = name.replaceAll(/[^\p{L}\d]+/gu, '-').slice(-200)
  async function save(file: string): Promise<string> {
    await page.screenshot({ path: join(folder, file), caret: 'initial' })
    return `<img src="${file}" alt="">`
  }
  await page.waitForTimeout(REDRAW_MS)
  let images = await save(`${stem}.png`)
  if (await scrollPage(page, 'end')) images += await save(`${stem}-scrolled.png`)
  await scrollPage(page, 'start')
  problemCount += problems.length
  process.stdout.write(`${[`${stem}.png`, ...problems].join('\n    ')}\n`)
  const notes = problems.map(problem => `<p>${problem.replaceAll('<', '&lt;')}</p>`).join('')
  figures.push(`<figure><figcaption>${stem}</figcaption>${images}${notes}</figure>`)
}

mkdirSync(folder, { recursive: true })
drawing.everyFrame = true
const clock = new TestClock()
const server = await startTestServer({ clock, newSeed: () => 1 })
const browser = await launch()
try {
  const tour = createTour({ browser, url: server.url, clock, only, onView })
  for (const part of parts) {
    const closePages = openCleanupScope()
    await part(tour).finally(closePages)
  }
} finally {
  const index = join(folder, 'index.html')
  writeFileSync(index, `<!doctype html><meta charset="utf-8"><style>${SHEET_STYLE}</style>${figures.join('\n')}`)
  if (only !== '') {
    const sheet = await browser.newPage({ viewport: { width: SHEET_WIDTH_PX, height: 100 } })
    await sheet.goto(pathToFileURL(index).href)
    await sheet.screenshot({ path: join(folder, `contact-sheet-${only}.png`), fullPage: true })
  }
  await browser.close()
  await server.stop()
}
process.stdout.write(`Saved ${figures.length} pictures in ${folder}. Problems: ${problemCount}.\n`)
process.exit(problemCount > 0 ? 1 : process.exitCode)
