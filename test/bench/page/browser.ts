import { chromium } from 'playwright-core'
import type { Browser, BrowserContext, CDPSession, Page } from 'playwright-core'
import { browserPath } from '../../helpers/needs.ts'

/** Launches Chromium configured like a school laptop: with software rendering. */

const VIEWPORT = { width: 1366, height: 768 }
const FLAGS = [
  '--no-sandbox',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--enable-unsafe-swiftshader',
  '--js-flags=--expose-gc',
]

export function launchBrowser(): Promise<Browser> {
  return chromium.launch({ executablePath: browserPath('chromium'), args: FLAGS })
}

export interface PageSession {
  context: BrowserContext
  page: Page
  cdp: CDPSession
}

/** Opens a page in a new context with an empty cache. `prepare` runs before the page's own scripts. */
export async function openPage(browser: Browser, prepare?: () => void): Promise<PageSession> {
  const context = await browser.newContext({ viewport: VIEWPORT })
  const page = await context.newPage()
  const cdp = await context.newCDPSession(page)
  if (prepare !== undefined) await page.addInitScript(prepare)
  return { context, page, cdp }
}

/** Makes a page's CPU four times slower, like that of an old laptop. */
export const slowDown = ({ cdp }: PageSession): Promise<unknown> =>
  cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 })

/** Returns the size of the JavaScript heap after garbage collection. */
export async function heapMb(cdp: CDPSession): Promise<number> {
  await cdp.send('HeapProfiler.collectGarbage')
  const { usedSize } = await cdp.send('Runtime.getHeapUsage')
  return usedSize / 1_048_576
}
