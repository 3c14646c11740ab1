import { createServer } from 'node:net'
import { chromium } from 'playwright-core'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, expect } from 'vitest'
import type { StartOptions } from '#server/start.ts'
import { startTestServer } from '../server/harness/classroom.ts'
import type { TestServer } from '../server/harness/classroom.ts'
import { browserPath } from '../helpers/needs.ts'
import { drawing, releasePage, newPage, acquirePage } from './page-pool.ts'
import { findLayoutProblems } from '../shots/layout-problems.ts'
import { browsers, findBrowser } from '../helpers/browsers.ts'
import { waitForStage } from './instructor/round-steps.ts'
import { closeLater, temporaryFolder } from '../helpers/cleanup.ts'
import { watchContext } from './watch-pages.ts'

/**
 * Shared fixtures for browser tests: a browser without background networking, a server per suite, and pages whose
 * errors fail the test.
 */

export { LAPTOP_VIEWPORT, PHONE_VIEWPORT, SHORT_VIEWPORT, WAIT_MS } from './page-pool.ts'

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
  // `AvoidUnnecessaryBeforeUnloadCheckSync` onwards. Unlike Playwright's, they leave storage partitioned by site.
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
  ].join()}`,
]

const defaultBrowserPath = (): string => findBrowser(browsers.headless) ?? browserPath('chromium')

/** Launches a browser. In a test, all its pages are watched for problems, however the test opens them. */
async function launchWith(executablePath: string, args: string[]): Promise<Browser> {
  const browser = await chromium.launch({ executablePath, args })
  const newContext = browser.newContext.bind(browser)
  if (process.env['VITEST'] !== undefined) browser.newContext = options => newContext(options).then(watchContext)
  return browser
}

/** Launches a dedicated browser, preferring the headless shell. The caller closes it. */
export function launch(executablePath = defaultBrowserPath()): Promise<Browser> {
  return launchWith(executablePath, FLAGS)
}

/** Launches a browser with its optimising compilers, for a page that simulates a whole class. It is closed later. */
export async function launchForSimulation(): Promise<Browser> {
  const flags = SHORT_LIVED_FLAGS.filter(flag => !flag.startsWith('--js-flags'))
  const browser = await launchWith(defaultBrowserPath(), [...FLAGS, ...flags])
  closeLater(() => browser.close())
  return browser
}

/** Launches a browser whose storage is in the directory `profile`, and outlasts it. It is closed later. */
export async function launchWithProfile(profile: string): Promise<BrowserContext> {
  const args = [...FLAGS, ...SHORT_LIVED_FLAGS]
  const context = await chromium.launchPersistentContext(profile, { executablePath: defaultBrowserPath(), args })
  closeLater(() => context.close())
  return watchContext(context)
}

let sharedInstance: Promise<Browser> | null = null

/**
 * Returns the browser shared by all test files in this process. Pages are still isolated by context. It exits with the
 * process.
 */
async function sharedBrowser(): Promise<Browser> {
  if (sharedInstance !== null && !(await sharedInstance).isConnected()) sharedInstance = null
  sharedInstance ??= launchWith(defaultBrowserPath(), [...FLAGS, ...SHORT_LIVED_FLAGS])
  return sharedInstance
}

/** Port of the previous server. Reusing it lets pooled pages reuse their HTTP and code caches, which are per origin. */
let lastPort = 0

/** Starts a server on the previous port if it is still free. */
async function serveOnLastPort(options: Partial<StartOptions>): Promise<TestServer> {
  const server = await startTestServer({ ...options, port: (await isPortFree(lastPort)) ? lastPort : 0 })
  lastPort = server.running.port
  return server
}

const isPortFree = (port: number): Promise<boolean> =>
  new Promise(resolve => {
    const probe = createServer()
    probe.once('error', () => resolve(false)).listen(port, '127.0.0.1', () => probe.close(() => resolve(true)))
  })

/** Opens `url` in a fresh, unpooled page, for tests that change the page irreversibly. The caller closes it. */
export async function visit(browser: Browser, url: string): Promise<Page> {
  const page = await newPage(browser)
  await page.goto(url)
  return page
}

/**
 * Asserts that nothing is clipped, covered or too small at each size, allowing time for relayout. With `forbidScroll`,
 * the page must not scroll either.
 */
export async function expectLayoutFits(
  page: Page,
  sizes: readonly { width: number; height: number }[],
  forbidScroll = true,
): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size)
    await page.evaluate(
      () =>
        new Promise(resolve => {
          requestAnimationFrame(() => requestAnimationFrame(resolve))
        }),
    )
    await expect
      .poll(() => findLayoutProblems(page, forbidScroll), { message: `${size.width}x${size.height}` })
      .toEqual([])
  }
}

/** Draws a partition on the instructor view's stage: a slanted line, which separates A and E from five nodes. */
export async function drawPartition(page: Page): Promise<void> {
  await waitForStage(page)
  const stage = await page.locator('.stage-container').boundingBox()
  if (stage === null) throw new Error('no stage')
  await page.mouse.move(stage.x + stage.width * 0.3, stage.y + 20)
  await page.mouse.down()
  await page.mouse.move(stage.x + stage.width * 0.44, stage.y + stage.height / 2, { steps: 4 })
  await page.mouse.move(stage.x + stage.width * 0.58, stage.y + stage.height - 20, { steps: 4 })
  await page.mouse.up()
}

/**
 * Fixtures of a test suite: a server with its own data directory, and a browser. They are available from the first test
 * on.
 */
export interface TestApp {
  served: TestServer
  browser: Browser
  folder: string
  /** Takes a blank, isolated page from the pool until the test ends. */
  laptop(): Promise<Page>
  /** Like `laptop`, then navigates to `path` on the server. */
  visit(path: string): Promise<Page>
}

/**
 * Registers hooks that start and stop a `TestApp` around the enclosing `describe`. `options` configures the server.
 * `drawsEveryFrame` uses a normal browser without throttling.
 */
export function setUpApp(
  name: string,
  options: () => Partial<StartOptions> | Promise<Partial<StartOptions>> = () => ({}),
  { drawsEveryFrame = false } = {},
): TestApp {
  const state: Partial<TestApp> = {}
  const get = <K extends keyof TestApp>(key: K): TestApp[K] => {
    const value = state[key]
    if (value === undefined) throw new Error(`the site has no ${key} yet`)
    return value
  }
  const laptop = async (): Promise<Page> => {
    const page = await acquirePage(get('browser'))
    closeLater(() => releasePage(page, get('served').url))
    return page
  }
  beforeAll(async () => {
    drawing.everyFrame = drawsEveryFrame
    state.folder = temporaryFolder(name)
    state.served = await serveOnLastPort({ folder: state.folder, ...(await options()) })
    state.browser = await (drawsEveryFrame ? launch() : sharedBrowser())
  })
  afterAll(async () => {
    drawing.everyFrame = false
    if (drawsEveryFrame) await state.browser?.close()
    await state.served?.stop()
  })
  return {
    get served() {
      return get('served')
    },
    set served(server) {
      state.served = server
    },
    get browser() {
      return get('browser')
    },
    get folder() {
      return get('folder')
    },
    laptop,
    async visit(path) {
      const page = await laptop()
      await page.goto(get('served').url + path)
      return page
    },
  }
}
