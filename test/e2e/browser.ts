import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import type { StartOptions } from '#server/start.ts'
import { serve } from '../server/harness/classroom.ts'
import type { Served } from '../server/harness/classroom.ts'
import { browserPath } from '../needs.ts'
import { drawing, giveBack, newLaptop, takeLaptop } from './laptops.ts'
import { misfits } from '../shots/fits.ts'
import { browsers, findBrowser } from '../tools/browsers.ts'

/**
 * Shared fixtures for browser tests: a browser without background networking, a server per suite, and pages whose
 * errors fail the test.
 */

export { laptop, low, WAIT_MS } from './laptops.ts'

const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Render glyphs as a headed browser does; the headless shell otherwise draws them wider.
  '--font-render-hinting=slight',
]
/**
 * Pages under test live for seconds, so long-term optimisations never pay off. These flags disable the optimising
 * compilers, collect garbage less often and reuse the frame on navigation, saving 10 to 30% of CPU time.
 */
const SHORT_LIVED_FLAGS = [
  // Without a GPU, every stage would start WebGL, find it slow and fall back to a 2D canvas.
  '--disable-3d-apis',
  '--js-flags=--no-opt --no-maglev --max-lazy --min-semi-space-size=16 --single-threaded-gc --no-memory-reducer',
  // Each list replaces Playwright's own, whose entries are repeated here from `CDPScreenshotNewSurface` and
  // `AvoidUnnecessaryBeforeUnloadCheckSync` onwards.
  '--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface',
  `--disable-features=${[
    'RenderDocument',
    'ProactivelySwapBrowsingInstance',
    'SpareRendererForSitePerProcess',
    'AvoidUnnecessaryBeforeUnloadCheckSync',
    'AvoidCorsURLLoaderRestartOnRedirect',
    'HttpsUpgrades',
    'NetworkTimeServiceQuerying',
    'OptimizationHints',
    'PaintHolding',
    'ThirdPartyStoragePartitioning',
  ].join()}`,
]

const defaultBrowserPath = (): string => findBrowser(browsers.headless) ?? browserPath('chromium')

/** Launches a dedicated browser, preferring the headless shell. The caller closes it. */
export function launch(executablePath = defaultBrowserPath()): Promise<Browser> {
  return chromium.launch({ executablePath, args: FLAGS })
}

let ours: Promise<Browser> | null = null

/**
 * Returns the browser shared by all test files in this process. Pages are still isolated by context. It exits with the
 * process.
 */
async function sharedBrowser(): Promise<Browser> {
  if (ours !== null && !(await ours).isConnected()) ours = null
  ours ??= chromium.launch({ executablePath: defaultBrowserPath(), args: [...FLAGS, ...SHORT_LIVED_FLAGS] })
  return ours
}

/** Port of the previous server. Reusing it lets pooled pages reuse their HTTP and code caches, which are per origin. */
let lastPort = 0

/** Starts a server on the previous port if it is still free. */
async function serveAsBefore(options: Partial<StartOptions>): Promise<Served> {
  const served = await serve({ ...options, port: (await isFree(lastPort)) ? lastPort : 0 })
  lastPort = served.running.port
  return served
}

const isFree = (port: number): Promise<boolean> =>
  new Promise(resolve => {
    const trial = createServer()
    trial.once('error', () => resolve(false)).listen(port, '127.0.0.1', () => trial.close(() => resolve(true)))
  })

/** Opens `url` in a fresh, unpooled page, for tests that change the page irreversibly. The caller closes it. */
export async function visit(browser: Browser, url: string): Promise<Page> {
  const page = await newLaptop(browser)
  await page.goto(url)
  return page
}

/**
 * Asserts that nothing is clipped, covered or too small at each size, allowing time for relayout. With `forbidScroll`,
 * the page must not scroll either.
 */
export async function fitsAt(
  page: Page,
  sizes: readonly { width: number; height: number }[],
  whole = true,
): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size)
    await page.evaluate(
      () =>
        new Promise(resolve => {
          requestAnimationFrame(() => requestAnimationFrame(resolve))
        }),
    )
    await expect.poll(() => misfits(page, whole), { message: `${size.width}x${size.height}` }).toEqual([])
  }
}

/** Draws a partition on the instructor view's stage: a slightly slanted line left of the centre. */
export async function drawCut(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Draw a cut' }).click()
  await page.getByText('Press, draw a line').waitFor()
  const stage = await page.locator('.stage-host').boundingBox()
  if (stage === null) throw new Error('no stage')
  await page.mouse.move(stage.x + stage.width * 0.44, stage.y + 20)
  await page.mouse.down()
  await page.mouse.move(stage.x + stage.width * 0.42, stage.y + stage.height / 2, { steps: 4 })
  await page.mouse.move(stage.x + stage.width * 0.4, stage.y + stage.height - 20, { steps: 4 })
  await page.mouse.up()
}

/**
 * Fixtures of a test suite: a server with its own data directory, and a browser. They are available from the first test
 * on.
 */
export interface Site {
  served: Served
  browser: Browser
  folder: string
  /** Takes a blank, isolated page from the pool until the test ends. */
  laptop(): Promise<Page>
  /** Like `newPage`, then navigates to `path` on the server. */
  visit(path: string): Promise<Page>
}

/**
 * Registers hooks that start and stop a `TestApp` around the enclosing `describe`. `options` configures the server.
 * `realistic` uses a normal browser that draws every frame, for performance tests.
 */
export function site(
  name: string,
  options: () => Partial<StartOptions> | Promise<Partial<StartOptions>> = () => ({}),
  { asForPeople = false } = {},
): Site {
  const open: Page[] = []
  const made: Partial<Site> = {}
  const part = <K extends keyof Site>(key: K): Site[K] => {
    const found = made[key]
    if (found === undefined) throw new Error(`the site has no ${key} yet`)
    return found
  }
  const laptop = async (): Promise<Page> => {
    const page = await takeLaptop(part('browser'))
    open.push(page)
    return page
  }
  beforeAll(async () => {
    drawing.everyFrame = asForPeople
    made.folder = mkdtempSync(join(tmpdir(), `netsplit-${name}-`))
    made.served = await serveAsBefore({ folder: made.folder, ...(await options()) })
    made.browser = await (asForPeople ? launch() : sharedBrowser())
  })
  afterEach(async () => {
    await Promise.all(open.splice(0).map(page => giveBack(page, part('served').url)))
  })
  afterAll(async () => {
    drawing.everyFrame = false
    if (asForPeople) await made.browser?.close()
    await made.served?.stop()
    if (made.folder !== undefined) rmSync(made.folder, { recursive: true, force: true })
  })
  return {
    get served() {
      return part('served')
    },
    set served(served) {
      made.served = served
    },
    get browser() {
      return part('browser')
    },
    get folder() {
      return part('folder')
    },
    laptop,
    async visit(path) {
      const page = await laptop()
      await page.goto(part('served').url + path)
      return page
    },
  }
}
