// Makes the network take no time on a page's clock, so that the page's requests do not depend on the machine's speed.
// A page repeats a download, a join or a connection that seems stuck, and on a busy machine any of them can seem so.
// Here no timer of a second or more runs while the page waits for the server. Long timers run only in `passTime`.

import type { Page } from 'playwright-core'

declare global {
  var instantNetwork: { idle(): Promise<void>; pass(ms: number): Promise<void> }
}

/** Runs in the page before its scripts. */
function install(): void {
  /** Shorter timers only pace the page's own work. */
  const WATCHDOG_MS_MIN = 1_000
  /** Timers up to this length keep real time. They would have to run thousands of times in `pass`. */
  const SHORT_MS_MAX = 3_000
  /** One response leads to the next request within this time, by way of a render and its effects. */
  const QUIET_MS = 300
  const POLL_MS = 50
  const { fetch, setTimeout, setInterval, clearInterval } = window
  const sleep = (ms: number) => new Promise(resolve => void setTimeout(resolve, ms))

  /** The requests, and the sockets that await their first message or a pong. */
  const awaited = new Set<unknown>()
  let requestCount = 0
  window.fetch = (...args) => {
    const response = fetch(...args)
    const forget = (): boolean => awaited.delete(response)
    requestCount++
    awaited.add(response)
    response.then(it => it.clone().blob()).then(forget, forget)
    return response
  }
  const mentions = (data: unknown, type: string): boolean =>
    new TextDecoder()
      .decode(data as ArrayBuffer)
      .slice(0, 8)
      .includes(type)
  let isPinged = false
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL) {
      super(url)
      requestCount++
      awaited.add(this)
      this.addEventListener('close', () => awaited.delete(this))
      this.addEventListener('message', ({ data }) => {
        isPinged &&= !mentions(data, 'pong')
        if (!isPinged) awaited.delete(this)
      })
    }

    override send(data: ArrayBuffer): void {
      isPinged ||= mentions(data, 'ping')
      if (isPinged) awaited.add(this)
      super.send(data)
    }
  }

  async function idle(): Promise<void> {
    for (let count = -1; count < requestCount || awaited.size > 0;) {
      while (awaited.size > 0) await sleep(POLL_MS)
      count = requestCount
      await document.fonts.ready
      await new Promise(requestAnimationFrame)
      await sleep(QUIET_MS)
    }
  }

  const timers = new Map<number, { run: () => void; dueAtMs: number; periodMs: number }>()
  const cleared = new Set<number>()
  let nowMs = 0
  const hold = (start: Window['setTimeout'], isRepeated: boolean) =>
    function (callback: () => void, ms = 0, ...values: []): number {
      const run = (): void => callback(...values)
      if (ms < WATCHDOG_MS_MIN) return start(run, ms)
      // An interval skips its turn, and a timeout is put off.
      const runUnlessWaiting = (): void => {
        if (cleared.has(id)) return
        if (awaited.size === 0) run()
        else if (!isRepeated) setTimeout(runUnlessWaiting, POLL_MS)
      }
      const id: number = ms <= SHORT_MS_MAX ? start(runUnlessWaiting, ms) : setTimeout(() => {})
      if (ms > SHORT_MS_MAX) timers.set(id, { run, dueAtMs: nowMs + ms, periodMs: isRepeated ? ms : Infinity })
      return id
    }
  // `clearInterval` clears timeouts too, but `clearTimeout` misses the intervals of `throttleRendering`.
  const clear = (id: number): void => void (timers.delete(id), cleared.add(id), clearInterval(id))
  Object.assign(window, { setTimeout: hold(setTimeout, false), setInterval: hold(setInterval, true) })
  Object.assign(window, { clearTimeout: clear, clearInterval: clear })

  async function pass(ms: number): Promise<void> {
    await idle()
    for (const endMs = nowMs + ms; nowMs < endMs; nowMs += SHORT_MS_MAX)
      for (const timer of timers.values()) {
        if (timer.dueAtMs > nowMs) continue
        timer.dueAtMs += timer.periodMs
        timer.run()
        do await sleep(POLL_MS)
        while (awaited.size > 0)
      }
  }
  window.instantNetwork = { idle, pass }
}

/** Prepares a blank page for the other functions of this module. */
export async function withInstantNetwork(page: Page): Promise<void> {
  await page.addInitScript(install)
}

/** Waits until the page has received all that it asked for, and asks for nothing more. */
export const waitUntilIdle = (page: Page): Promise<void> => page.evaluate(() => instantNetwork.idle())

/** Waits until the page is idle, and then runs its long timers as if `ms` had passed. */
export const passTime = (page: Page, ms: number): Promise<void> => page.evaluate(it => instantNetwork.pass(it), ms)
