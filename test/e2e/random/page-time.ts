// Pages whose clock stands still between the user's steps, so that a round of minutes takes seconds.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser, BrowserContext, BrowserContextOptions, Page, Request } from 'playwright-core'
import { closeLater } from '../../helpers/cleanup.ts'
import { until } from '../../server/harness/classroom.ts'
import { newContext } from '../page-pool.ts'

/** A page in a class pings on its own clock, but the server limits its messages in real time. */
const CLASS_TIME_FACTOR_MAX = 20

/** The requests in flight of each context that has a fake clock. */
const pendingRequests = new WeakMap<BrowserContext, Set<Request>>()

/** Opens a page with a fake clock until the test ends. The clock cannot be removed, so the page is not pooled. */
export async function visitWithFakeClock(browser: Browser, url: string, options: BrowserContextOptions): Promise<Page> {
  const context = await newContext(browser, options)
  closeLater(() => context.close())
  const pending = new Set<Request>()
  pendingRequests.set(context, pending)
  context.on('request', request => {
    // The requests of a document that is replaced may never be reported as finished.
    if (request.isNavigationRequest()) pending.clear()
    pending.add(request)
  })
  context.on('requestfinished', request => pending.delete(request))
  context.on('requestfailed', request => pending.delete(request))
  context.on('page', page => page.on('close', () => pending.clear()))
  await context.clock.pauseAt(Date.now())
  // The test advances this clock together with the server's, so the countdowns follow it.
  await context.addInitScript(() => void (globalThis.classClock = undefined))
  const page = await context.newPage()
  await page.goto(url)
  return page
}

/** Advances a page's fake clock, if it has one. It first waits for the page's requests, which would time out. */
export async function passTime(page: Page, ms: number): Promise<void> {
  const pending = pendingRequests.get(page.context())
  if (pending === undefined) return
  await until('the requests of the page', () => pending.size === 0)
  const pauseMs = page.url().includes('/play?') ? ms / CLASS_TIME_FACTOR_MAX : 0
  await Promise.all([page.clock.fastForward(ms), sleep(pauseMs)])
}
