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
 * What the tests of the pages share: a browser that touches no network but ours, pages whose errors fail the test, and
 * a hand for the mouse.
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
  // Letters as a browser with windows draws them; without this the headless shell draws them wider.
  '--font-render-hinting=slight',
]
/**
 * A page under test lives for seconds, so what a browser invests in a page never pays: code is not optimized, garbage
 * has more room, and a new address keeps the frame of the old one. That spares 10 to 30% of the processor's time.
 */
const SHORT_LIVED_FLAGS = [
  // Without a graphics card every stage would start WebGL, find it slow, and take a canvas.
  '--disable-3d-apis',
  '--js-flags=--no-opt --no-maglev --max-lazy --min-semi-space-size=16 --single-threaded-gc --no-memory-reducer',
  // Each list takes the place of Playwright's own, whose entries are those from `CDPScreenshotNewSurface` and
  // `AvoidUnnecessaryBeforeUnloadCheckSync` on.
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

const usualBrowser = (): string => findBrowser(browsers.headless) ?? browserPath('chromium')

/** Starts a browser of the caller's own, who closes it: one without windows where there is one. */
export function launch(executablePath = usualBrowser()): Promise<Browser> {
  return chromium.launch({ executablePath, args: FLAGS })
}

let ours: Promise<Browser> | null = null

/**
 * The browser that all test files of this process share; each page is as on another laptop all the same. Nobody closes
 * it: it ends with the process.
 */
async function sharedBrowser(): Promise<Browser> {
  if (ours !== null && !(await ours).isConnected()) ours = null
  ours ??= chromium.launch({ executablePath: usualBrowser(), args: [...FLAGS, ...SHORT_LIVED_FLAGS] })
  return ours
}

/** The port of the last site. Laptops keep what they loaded and compiled from one address, and from no other. */
let lastPort = 0

/** Starts a site's server where the last one was, if that port is still free. */
async function serveAsBefore(options: Partial<StartOptions>): Promise<Served> {
  const served = await serve({ ...options, port: (await isFree(lastPort)) ? lastPort : 0 })
  lastPort = served.running.port
  return served
}

const isFree = (port: number): Promise<boolean> =>
  new Promise(tell => {
    const trial = createServer()
    trial.once('error', () => tell(false)).listen(port, '127.0.0.1', () => trial.close(() => tell(true)))
  })

/** A page of its own at an address, for a test that does to it what cannot be undone; who asks for it closes it. */
export async function visit(browser: Browser, url: string): Promise<Page> {
  const page = await newLaptop(browser)
  await page.goto(url)
  return page
}

/**
 * Nothing of a page is cut off, covered or too small at these sizes. It may take its time to lay itself out anew.
 * `whole`: it must not scroll either.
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

/** Draws a cut down the cockpit's stage, left of its middle and a little aslant. */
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
 * What the tests of one page share: a server with a folder of its own, and a browser. Each is there from the first test
 * on.
 */
export interface Site {
  served: Served
  browser: Browser
  folder: string
  /** A laptop until the test is over, with one page and no address yet. */
  laptop(): Promise<Page>
  /** A page at a path of the server, as on another laptop, until its test is over. */
  visit(path: string): Promise<Page>
}

/**
 * A site for the tests of the `describe` that calls this; it goes when they are through. `options`: how its server is
 * started. `asForPeople`: for tests that judge speed, in a browser that spares nothing and draws every frame.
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
