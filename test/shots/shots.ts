import { copyFileSync, existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { ensureBuilt } from '#server/tools/build.mjs'
import { launch } from '../e2e/browser.ts'
import { serve } from '../server/harness/classroom.ts'
import { barriers } from './axe.ts'
import { misfits } from './fits.ts'
import { ALL, tour } from './tour.ts'
import type { Stop } from './tour.ts'
import { naiveWalk } from './walk.ts'
import { drawing } from '../e2e/laptops.ts'

/**
 * `npm run shots -- [walk] [TEXT] [--to FOLDER] [--mock FOLDER]` takes screenshots, at four sizes, of every page and
 * state whose name contains TEXT, and reports layout and accessibility problems. `--mock` adds the matching mock-ups
 * from a folder. `walk` instead records a first-time user's path.
 */

const SIZES = [
  { width: 1366, height: 768 },
  { width: 1366, height: 600 },
  { width: 1024, height: 600 },
  { width: 1920, height: 1080 },
] as const
/** The mock-up that corresponds to each stop. */
const MOCKS: { readonly [stop: string]: string } = {
  'join-found': 'join',
  lobby: 'lobby',
  'round-hot-card': 'student-election',
  'round-request': 'student-election',
  'host-faults': 'cockpit',
  'host-breach': 'cockpit',
  'wall-lobby': 'projector',
  'wall-live': 'projector-live',
  'wall-scores': 'projector-live',
  replay: 'replay',
  'reveal-election': 'reveal',
  'reveal-quorum-store': 'reveal-halves',
  'wall-reveal-election': 'wall-reveal-answer',
  'bet-heartbeat': 'student-calm',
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
  to: string
  mock: string | null
}

function parseArgs(args: readonly string[]): Options {
  const value = (name: string): string | null => {
    const at = args.indexOf(name)
    return at < 0 ? null : (args[at + 1] ?? null)
  }
  const positional = args.filter((arg, at) => !arg.startsWith('--') && !(args[at - 1] ?? '').startsWith('--'))
  return {
    walk: positional[0] === 'walk',
    only: positional[0] === 'walk' ? '' : (positional[0] ?? ''),
    to: resolve(value('--to') ?? mkdtempSync(join(tmpdir(), 'netsplit-shots-'))),
    part: value('--part'),
    mock: value('--mock'),
  }
}

const { walk, only, part, to, mock } = parseArgs(process.argv.slice(2))
ensureBuilt()
mkdirSync(to, { recursive: true })
const served = await serve()
const browser = await launch()
const rows: string[] = []
let wrong = 0

async function shoot({ name, page, fits }: Stop): Promise<void> {
  const before = page.viewportSize()
  for (const size of SIZES) {
    await page.setViewportSize(size)
    // Wait for the stage, which redraws ten times a second, to adapt to the new size.
    await page.waitForTimeout(350)
    const file = `${name}-${size.width}x${size.height}.png`
    await page.screenshot({ path: join(to, file) })
    const found = name === 'no-script' ? [] : await misfits(page, fits && size.width === 1366)
    wrong += found.length
    process.stdout.write(`${file}${found.map(one => `\n    ${one}`).join('')}\n`)
    rows.push(
      `<figure><figcaption>${file}</figcaption><img loading="lazy" src="${file}" alt="">${found.map(one => `<p>${one.replaceAll('<', '&lt;')}</p>`).join('')}</figure>`,
    )
  }
  const twin = MOCKS[name]
  const picture = mock === null || twin === undefined ? null : join(mock, `${twin}.png`)
  if (picture !== null && existsSync(picture)) {
    copyFileSync(picture, join(to, `mock-${twin}.png`))
    rows.push(
      `<figure><figcaption>the mock: ${twin}</figcaption><img loading="lazy" src="mock-${twin}.png" alt=""></figure>`,
    )
  }
  if (name !== 'no-script')
    for (const one of await barriers(page)) {
      wrong++
      process.stdout.write(`    axe: ${one}\n`)
    }
  if (before !== null) await page.setViewportSize(before)
}

drawing.everyFrame = true
try {
  if (walk) await naiveWalk(browser, served.url, to)
  else
    await tour(
      browser,
      served.url,
      shoot,
      only,
      ALL.filter(one => one === (part ?? one)),
    )
} catch (error) {
  wrong++
  process.stderr.write(`The walk ended early: ${error instanceof Error ? error.stack : String(error)}\n`)
} finally {
  if (!walk)
    writeFileSync(
      join(to, 'index.html'),
      `<!doctype html><meta charset="utf-8"><title>Shots</title><style>body{background:#222;color:#eee;font:14px sans-serif;display:grid;grid-template-columns:1fr 1fr;gap:12px}img{max-width:100%}figure{margin:0}</style>${rows.join('\n')}\n`,
    )
  await browser.close()
  await served.stop()
}
process.stdout.write(
  `${rows.length} pictures in ${to}; ${wrong === 0 ? 'nothing wrong was found' : `${wrong} things to look at`}.\n`,
)
process.exit(wrong === 0 ? 0 : 1)
