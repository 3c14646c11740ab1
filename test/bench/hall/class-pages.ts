// The real pages of a measured class. The instructor view and the projector view share one Chromium, as on the
// instructor's laptop. One student has another, so that the first one's CPU time is that of the two views alone.

import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { KEYS_HEADER } from '#shared/wire/headers.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import type { LoadInstructor } from '../delay/load-instructor.ts'
import { heapMb, openPage } from '../page/browser.ts'
import { sleep } from '../server-process.ts'

export const SHOTS_FOLDER = join('.cache', 'shots')
/** How often the student presses the card's first option. */
const PRESS_EVERY_MS = 4_000
const TIMEOUT_MS = 120_000
/** After a pause, the pages have this long to finish their updates, and are then measured for this long. */
const PAUSE_MS = { settling: 3_000, measured: 10_000 }

export interface Browsers {
  instructor: Browser
  student: Browser
}

/** Joins in a browser, and returns the public URLs that the page downloads until it is idle in the lobby. */
async function joinInBrowser(page: Page, url: string, code: string): Promise<string[]> {
  const urls = new Set<string>()
  page.on('response', response => {
    const request = response.request()
    const hasKey = KEYS_HEADER.toLowerCase() in request.headers()
    if (request.method() === 'GET' && !hasKey && response.status() === 200) urls.add(response.url())
  })
  await page.goto(`${url}/${code}`)
  await page.getByRole('button', { name: 'Join the class' }).click()
  await page.locator('.meet-node').waitFor()
  await page.waitForLoadState('networkidle')
  return [...urls].filter(item => item.startsWith(url))
}

/** Resolves in the first frame that has the element. A locator would check only twice a second. */
const appears = (page: Page, selector: string): Promise<unknown> =>
  page.waitForFunction(text => document.querySelector(text) !== null, selector)

/** Returns the percentage of one core that all processes of a browser use during the next `durationMs`. */
async function measureCpuPercent(browser: Browser, durationMs: number): Promise<number> {
  const cdp = await browser.newBrowserCDPSession()
  const before = await cdp.send('SystemInfo.getProcessInfo')
  await sleep(durationMs)
  const after = await cdp.send('SystemInfo.getProcessInfo')
  const earlier = new Map(before.processInfo.map(({ id, cpuTime }) => [id, cpuTime]))
  const seconds = after.processInfo.reduce((sum, { id, cpuTime }) => sum + cpuTime - (earlier.get(id) ?? 0), 0)
  return (100 * seconds) / (durationMs / 1_000)
}

/** Opens the three pages in the lobby of a class. `size` names the screenshots. */
export async function openClassPages(browsers: Browsers, url: string, { code, secret }: CreatedClass, size: number) {
  const { page: instructor, cdp, context } = await openPage(browsers.instructor)
  // Only a page of the same context can follow a projected cluster.
  const projector = await context.newPage()
  const { page: student } = await openPage(browsers.student)
  const pages = Object.entries({ instructor, projector, student })
  const errors: string[] = []
  for (const [name, page] of pages)
    page.on('pageerror', ({ message }) => errors.push(`${name}: ${message}`)).setDefaultTimeout(TIMEOUT_MS)
  const takeShots = async (moment: string): Promise<void> => {
    for (const [name, page] of pages)
      await page.screenshot({ path: join(SHOTS_FOLDER, `hall-${size}-${moment}-${name}.png`) })
  }
  await instructor.goto(`${url}/instructor#${code}.${secret}`)
  await projector.goto(`${url}/projector#${code}.${secret}`)
  return {
    errors,
    takeShots,
    /** The URLs that a student's browser downloads. */
    files: await joinInBrowser(student, url, code),

    /** Puts the first cluster of the running round on the projector, where it stays until the round ends. */
    async projectCluster(): Promise<void> {
      await instructor.locator('.stage-head').getByRole('button', { name: 'Show on projector' }).click()
      await appears(projector, '.projector-cluster .stage[aria-busy=false]')
      // A busy projector view answers late, and the instructor view has then entered one-screen mode.
      if ((await instructor.locator('.stage-head').count()) === 0) await instructor.keyboard.press('w')
    },

    /** Plays as the student for a time. */
    async measurePlay(durationMs: number) {
      for (const [name, page] of pages) page.on('websocket', () => errors.push(`${name}: reconnected`))
      const pressing = setInterval(() => void student.keyboard.press('1').catch(() => {}), PRESS_EVERY_MS).unref()
      const [viewsCpuPercent, studentCpuPercent] = await Promise.all([
        measureCpuPercent(browsers.instructor, durationMs),
        measureCpuPercent(browsers.student, durationMs),
      ])
      clearInterval(pressing)
      return { viewsCpuPercent, studentCpuPercent }
    },

    /** Pauses the round, and leaves it paused. */
    async measurePause(control: LoadInstructor) {
      await takeShots('round')
      await control.command({ kind: 'pause' })
      await sleep(PAUSE_MS.settling)
      const pausedViewsCpuPercent = await measureCpuPercent(browsers.instructor, PAUSE_MS.measured)
      return { pausedViewsCpuPercent, instructorHeapMb: await heapMb(cdp) }
    },

    /** Follows a round that has just ended to its debrief. `timeOf` returns the ms from the end until `done`. */
    async measureDebrief(control: LoadInstructor, timeOf: (done: Promise<unknown>) => Promise<number>) {
      const show = (part: 'chart' | 'cause') => control.command({ kind: 'show', slide: { kind: 'result', part } })
      const chart = appears(projector, '.projector-chart')
      const [chartMs, causeMs, studentMs] = await Promise.all([
        timeOf(chart),
        timeOf(chart.then(() => show('cause')).then(() => appears(projector, '.projector-vote'))),
        timeOf(appears(student, '.debrief-screen[data-step]')),
      ])
      await takeShots('cause')
      await show('chart')
      await appears(projector, '.projector-chart')
      await takeShots('chart')
      return { chartMs, causeMs, studentMs }
    },

    /** Resolves once the student's page shows what the class votes on. */
    waitForVote: () => appears(student, '.story-vote .seq-drawing'),
  }
}
