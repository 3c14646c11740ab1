import { copyFileSync, existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { launch } from '../e2e/browser.ts'
import { startTestServer } from '../server/harness/classroom.ts'
import { findAxeViolations } from './axe.ts'
import { findLayoutProblems, forEachScreen, nameOfScreen } from './layout-problems.ts'
import { ALL_TOUR_PARTS, runTour } from './tour.ts'
import type { TourStop } from './tour.ts'
import { recordFirstUse } from './first-use.ts'
import { drawing } from '../e2e/page-pool.ts'

/**
 * `npm run shots -- [walk] [TEXT] [--to FOLDER] [--mock FOLDER]` takes screenshots, at several sizes, of every page and
 * state whose name contains TEXT, and reports layout and accessibility problems. `--mock` adds the matching mock-ups
 * from a folder. `walk` instead records a first-time user's path. With TEXT, it also saves a contact sheet.
 */

const SIZES = [
  { width: 1366, height: 768 },
  { width: 1366, height: 600 },
  { width: 1024, height: 600 },
  { width: 1920, height: 1080 },
] as const
/** The width of the contact sheet, and of the widest picture on it. */
const SHEET_PX = 2_200
const SHEET_PICTURE_PX_MAX = 683
/** The file name of the mock-up that corresponds to each stop. */
const MOCKS: { readonly [stop: string]: string } = {
  'join-found': 'join',
  lobby: 'lobby',
  'first-lesson-lobby': 'instructor-lobby',
  'first-lesson-vote': 'instructor-debrief',
  'instructor-faults': 'cockpit',
  'instructor-violation': 'cockpit',
  'projector-lobby': 'projector',
  'projector-live': 'projector-live',
  'projector-scores': 'projector-live',
  replay: 'replay',
  'projector-class-chart': 'projector-results-round-1',
  'projector-class-chart-arrows': 'projector-results',
  'projector-cause-quorum-store-question': 'projector-cause',
  'projector-cause-quorum-store-answer': 'projector-cause-answer',
  'projector-cause-replicated-log-question': 'projector-cause-raft',
  'projector-cause-replicated-log-answer': 'projector-cause-raft-answer',
  'asleep-election': 'student-asleep',
  'course-new': 'course',
  'sheet-partition-table': 'worksheet',
  'session-card': 'concept-cap-notes',
  styleguide: 'sheet',
}

interface Options {
  walk: boolean
  only: string
  /** `--part NAME` runs only that part of the tour. */
  part: string | null
  outputDir: string
  mock: string | null
}

function parseArgs(args: readonly string[]): Options {
  const value = (name: string): string | null => {
    const index = args.indexOf(name)
    return index < 0 ? null : (args[index + 1] ?? null)
  }
  const positional = args.filter((arg, index) => !arg.startsWith('--') && !(args[index - 1] ?? '').startsWith('--'))
  return {
    walk: positional[0] === 'walk',
    only: positional[0] === 'walk' ? '' : (positional[0] ?? ''),
    outputDir: resolve(value('--to') ?? mkdtempSync(join(tmpdir(), 'netsplit-shots-'))),
    part: value('--part'),
    mock: value('--mock'),
  }
}

const { walk, only, part, outputDir, mock } = parseArgs(process.argv.slice(2))
mkdirSync(outputDir, { recursive: true })
const server = await startTestServer()
const browser = await launch()
const rows: string[] = []
let problemCount = 0

/** Scrolls a page to its start or end, and returns whether it is scrolled. */
const scrollPage = (page: Page, to: 'start' | 'end'): Promise<boolean> =>
  page.evaluate(isEnd => {
    scrollTo(0, isEnd ? document.documentElement.scrollHeight : 0)
    return scrollY > 0
  }, to === 'end')

async function shoot({ name, page, forbidScroll, sizes }: TourStop): Promise<void> {
  await forEachScreen(page, sizes ?? SIZES, async (size, session) => {
    // Wait for the stage, which redraws ten times a second, to adapt to the new size.
    await page.waitForTimeout(350)
    const file = `${name}-${nameOfScreen(size)}.png`
    const save = async (fileName: string): Promise<string> => {
      // Playwright's own screenshot would ignore the emulated screen.
      writeFileSync(join(outputDir, fileName), (await session.send('Page.captureScreenshot')).data, 'base64')
      return `<img src="${fileName}" width="${Math.min(size.width, SHEET_PICTURE_PX_MAX)}" alt="">`
    }
    let images = await save(file)
    if (await scrollPage(page, 'end')) images += await save(file.replace('.png', '-scrolled.png'))
    await scrollPage(page, 'start')
    const mustFit = forbidScroll && (sizes !== undefined || size.width === 1366)
    const problems = name === 'no-script' ? [] : await findLayoutProblems(page, mustFit)
    problemCount += problems.length
    process.stdout.write(`${file}${problems.map(item => `\n    ${item}`).join('')}\n`)
    rows.push(
      `<figure><figcaption>${file}</figcaption>${images}${problems.map(item => `<p>${item.replaceAll('<', '&lt;')}</p>`).join('')}</figure>`,
    )
  })
  const mockName = MOCKS[name]
  const picture = mock === null || mockName === undefined ? null : join(mock, `${mockName}.png`)
  if (picture !== null && existsSync(picture)) {
    copyFileSync(picture, join(outputDir, `mock-${mockName}.png`))
    rows.push(
      `<figure><figcaption>the mock: ${mockName}</figcaption><img width="${SHEET_PICTURE_PX_MAX}" src="mock-${mockName}.png" alt=""></figure>`,
    )
  }
  if (name !== 'no-script')
    for (const item of await findAxeViolations(page)) {
      problemCount++
      process.stdout.write(`    axe: ${item}\n`)
    }
}

drawing.everyFrame = true
try {
  if (walk) await recordFirstUse(browser, server.url, outputDir)
  else
    await runTour(
      browser,
      server.url,
      shoot,
      only,
      ALL_TOUR_PARTS.filter(item => item === (part ?? item)),
    )
} catch (error) {
  problemCount++
  process.stderr.write(`The walk ended early: ${error instanceof Error ? error.stack : String(error)}\n`)
} finally {
  if (!walk)
    writeFileSync(
      join(outputDir, 'index.html'),
      `<!doctype html><meta charset="utf-8"><title>Shots</title><style>body{background:#555;color:#eee;font:14px sans-serif;display:flex;flex-wrap:wrap;gap:12px}img{margin-right:4px}figure{margin:0}</style>${rows.join('\n')}\n`,
    )
  if (only !== '') {
    const sheet = await browser.newPage({ viewport: { width: SHEET_PX, height: 100 } })
    await sheet.goto(pathToFileURL(join(outputDir, 'index.html')).href)
    await sheet.screenshot({ path: join(outputDir, `contact-sheet-${only}.png`), fullPage: true })
  }
  await browser.close()
  await server.stop()
}
process.stdout.write(
  `${rows.length} pictures in ${outputDir}; ${problemCount === 0 ? 'nothing wrong was found' : `${problemCount} things to look at`}.\n`,
)
process.exit(problemCount === 0 ? 0 : 1)
