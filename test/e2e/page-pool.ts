import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { HOLD_CLASS_CLOCK } from '../helpers/held-pages.ts'
import { WAIT_MS } from '../helpers/wait-limit.ts'
import { watchContext } from './watch-pages.ts'

export const LAPTOP_VIEWPORT = { width: 1366, height: 768 }
export const SHORT_VIEWPORT = { width: 1366, height: 600 }
export const PHONE_VIEWPORT = { width: 390, height: 844 }
export const TABLET_VIEWPORT = { width: 820, height: 1180 }
export { WAIT_MS }

/**
 * Pool of pages. Each has its own context, and therefore its own storage, and is wiped after its test. Reusing a warm
 * renderer process costs a third as much as a new one.
 */
const idlePages: Page[] = []

/** Whether pages opened from now on draw every frame instead of being throttled. */
export const drawing = { everyFrame: false }
/** Period to which animation loops and fast intervals are throttled. */
const TICK_MS = 500

/**
 * Runs in the page before the app. Throttles animation loops and fast intervals to one shared tick, so that a single
 * frame shows all changes. Without a GPU, each page that shows a round would otherwise use a quarter of a core.
 */
function throttleRendering(tickMs: number): void {
  // Disable transitions: each costs ten frames, and at 4x speed one is always running. Leave reduced motion alone, so
  // that tests check the page's own handling of it.
  const noTransitions = new CSSStyleSheet({ media: '(prefers-reduced-motion: no-preference)' })
  noTransitions.replaceSync(':root { --m-tap: 0ms; --m-move: 0ms; --m-arrive: 0ms; --m-violation: 0ms }')
  document.adoptedStyleSheets = [noTransitions]
  const nativeSetInterval = window.setInterval.bind(window)
  const nativeClearInterval = window.clearInterval.bind(window)
  const tickCallbacks = new Map<number, () => void>()
  nativeSetInterval(() => {
    // One microtask each, because a callback may throw or clear another.
    for (const id of tickCallbacks.keys()) queueMicrotask(() => tickCallbacks.get(id)?.())
  }, tickMs)
  window.setInterval = ((callback: () => void, ms = 0) => {
    if (ms > tickMs) return nativeSetInterval(callback, ms)
    // Obtain an id that no other timer has.
    const id = nativeSetInterval(callback, ms)
    nativeClearInterval(id)
    tickCallbacks.set(id, callback)
    return id
  }) as typeof setInterval
  window.clearInterval = ((id: number) => {
    tickCallbacks.delete(id)
    nativeClearInterval(id)
  }) as typeof clearInterval
  const nativeRequestFrame = requestAnimationFrame.bind(window)
  const nativeCancelFrame = cancelAnimationFrame.bind(window)
  const cancellers = new Map<number, () => void>()
  let lastId = 0
  /**
   * Number of consecutive frames that each requested the next. The first two are not throttled, which is enough to show
   * a change.
   */
  let chainLength = 0
  window.requestAnimationFrame = callback => {
    const id = ++lastId
    const previousLength = chainLength
    const next = (): void => {
      const frame = nativeRequestFrame(atMs => {
        cancellers.delete(id)
        chainLength = previousLength + 1
        try {
          callback(atMs)
        } finally {
          chainLength = 0
        }
      })
      cancellers.set(id, () => nativeCancelFrame(frame))
    }
    if (previousLength > 1) {
      const timer = setInterval(() => {
        clearInterval(timer)
        next()
      })
      cancellers.set(id, () => clearInterval(timer))
    } else next()
    return id
  }
  window.cancelAnimationFrame = id => {
    cancellers.get(id)?.()
    cancellers.delete(id)
  }
}

/** Creates a browser context with the default viewport, timeout and throttling. The caller closes it. */
export async function newContext(browser: Browser, options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: LAPTOP_VIEWPORT, ...options })
  context.setDefaultTimeout(WAIT_MS)
  await context.addInitScript(HOLD_CLASS_CLOCK)
  if (!drawing.everyFrame) await context.addInitScript(throttleRendering, TICK_MS)
  return watchContext(context)
}

/** Opens a page in a new context. */
export async function newPage(browser: Browser): Promise<Page> {
  return (await newContext(browser)).newPage()
}

/** Returns an idle page from the pool, or a new one. */
export async function acquirePage(browser: Browser): Promise<Page> {
  for (let page = idlePages.pop(); page !== undefined; page = idlePages.pop())
    if (!page.isClosed() && page.context().browser() === browser) return page
  return newPage(browser)
}

/** Resets a page and returns it to the pool. `url` is the origin whose storage is cleared. */
export async function releasePage(page: Page, url: string): Promise<void> {
  const context = page.context()
  try {
    await context.setOffline(false)
    for (const other of context.pages()) if (other !== page) await other.close()
    await page.unrouteAll({ behavior: 'ignoreErrors' })
    // This path runs no app code but has access to the origin's storage.
    await page.goto(`${url}/healthz`)
    await page.evaluate(() => sessionStorage.clear())
    const cdp = await context.newCDPSession(page)
    await cdp.send('Storage.clearDataForOrigin', { origin: url, storageTypes: 'all' })
    await cdp.detach()
    await page.emulateMedia({ media: null, colorScheme: null, reducedMotion: null, forcedColors: null })
    await page.setViewportSize(LAPTOP_VIEWPORT)
    idlePages.push(page)
  } catch {
    // The test closed the page, or its server is gone, so discard it.
    await context.close().catch(() => {})
  }
}
