import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'

export const laptop = { width: 1366, height: 768 }
export const low = { width: 1366, height: 600 }
/** What a page needs at most for anything, in ms, on a machine that does ten things at once. */
export const WAIT_MS = 45_000

/**
 * Laptops that students and instructors take in turn. Each page is in a context of its own, so none sees another's
 * storage; after its test it is wiped and used again. A page that is opened anew in a process that has run ours before
 * costs a third.
 */
const idle: Page[] = []

/** Whether pages that are opened from now on draw every frame, as they do for people. */
export const drawing = { everyFrame: false }
/** What draws or looks all the time does so at one beat, so many ms apart. */
const BEAT_MS = 500

/**
 * Runs in a page before anything of ours: whoever asks for frame after frame draws all the time, and gets two a
 * second, as does whoever looks ten times a second whether something has changed. All do so at the same beat, so that
 * one frame shows it all. Without a graphics card every page that shows a round would take a quarter of a core.
 */
function drawSeldom(beatMs: number): void {
  // A card that slides in costs ten frames, and at four times the pace one always does. Under reduced motion the page
  // has to stand still by itself.
  const sudden = new CSSStyleSheet({ media: '(prefers-reduced-motion: no-preference)' })
  sudden.replaceSync(':root { --m-tap: 0ms; --m-move: 0ms; --m-arrive: 0ms; --m-breach: 0ms }')
  document.adoptedStyleSheets = [sudden]
  const repeat = window.setInterval.bind(window)
  const stop = window.clearInterval.bind(window)
  const onBeat = new Map<number, () => void>()
  repeat(() => {
    // Each by itself: one may fail, or stop another.
    for (const id of onBeat.keys()) queueMicrotask(() => onBeat.get(id)?.())
  }, beatMs)
  window.setInterval = ((callback: () => void, ms = 0) => {
    if (ms > beatMs) return repeat(callback, ms)
    // A number that no other timer has.
    const id = repeat(callback, ms)
    stop(id)
    onBeat.set(id, callback)
    return id
  }) as typeof setInterval
  window.clearInterval = ((id: number) => {
    onBeat.delete(id)
    stop(id)
  }) as typeof clearInterval
  const ask = requestAnimationFrame.bind(window)
  const forget = cancelAnimationFrame.bind(window)
  const waiting = new Map<number, () => void>()
  let ids = 0
  /** How many frames led to this moment, each asked for in the one before. Two show a change. */
  let inRow = 0
  window.requestAnimationFrame = callback => {
    const id = ++ids
    const before = inRow
    const next = (): void => {
      const frame = ask(atMs => {
        waiting.delete(id)
        inRow = before + 1
        try {
          callback(atMs)
        } finally {
          inRow = 0
        }
      })
      waiting.set(id, () => forget(frame))
    }
    if (before > 1) {
      const timer = setInterval(() => {
        clearInterval(timer)
        next()
      })
      waiting.set(id, () => clearInterval(timer))
    } else next()
    return id
  }
  window.cancelAnimationFrame = id => {
    waiting.get(id)?.()
    waiting.delete(id)
  }
}

/** What the pages of one laptop share: storage, a size, and how seldom they draw. Who asks for it closes it. */
export async function newContext(browser: Browser, options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: laptop, ...options })
  context.setDefaultTimeout(WAIT_MS)
  if (!drawing.everyFrame) await context.addInitScript(drawSeldom, BEAT_MS)
  return context
}

/** A page as on a laptop of its own. An error in it, or a try at what our headers forbid, fails the test. */
export async function newLaptop(browser: Browser): Promise<Page> {
  const context = await newContext(browser)
  context.on('weberror', error => {
    throw error.error()
  })
  context.on('console', message => {
    if (message.text().includes('Content Security Policy')) throw new Error(message.text())
  })
  return context.newPage()
}

/** One that is idle, or a new one. */
export async function takeLaptop(browser: Browser): Promise<Page> {
  for (let page = idle.pop(); page !== undefined; page = idle.pop())
    if (!page.isClosed() && page.context().browser() === browser) return page
  return newLaptop(browser)
}

/** Makes a laptop as good as new for the next one who takes it. `url`: of the server whose pages it had open. */
export async function giveBack(page: Page, url: string): Promise<void> {
  const context = page.context()
  try {
    await context.setOffline(false)
    for (const other of context.pages()) if (other !== page) await other.close()
    await page.unrouteAll({ behavior: 'ignoreErrors' })
    // Nothing of ours runs there, and both storages can be reached.
    await page.goto(`${url}/healthz`)
    await page.evaluate(() => sessionStorage.clear())
    const tools = await context.newCDPSession(page)
    await tools.send('Storage.clearDataForOrigin', { origin: url, storageTypes: 'all' })
    await tools.detach()
    await page.emulateMedia({ media: null, colorScheme: null, reducedMotion: null, forcedColors: null })
    await page.setViewportSize(laptop)
    idle.push(page)
  } catch {
    // It was closed by its test, or its server is gone: the next one gets another.
    await context.close().catch(() => {})
  }
}
