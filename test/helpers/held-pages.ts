// Holds the countdowns of a page whose server has a `TestClock`. They would otherwise follow real time, and a slow
// machine would show a later moment of the round than the server has reached. The server marks its responses, so the
// mark also passes a proxy, and the harnesses then define the `classClock` of client/room/class-time.ts.

import { subscribe } from 'node:diagnostics_channel'
import type { ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import type { Page } from 'playwright-core'

/** An entry of `Server-Timing`, the one header of its own response that a page can read. */
const MARK = 'held-clock'

/** The ports of this process's servers that have a `TestClock`. */
export const heldPorts = new Set<number>()

subscribe('http.server.request.start', message => {
  const { socket, response } = message as { socket: Socket; response: ServerResponse }
  if (heldPorts.has(socket.localPort ?? 0)) response.setHeader('Server-Timing', MARK)
})

/** Returns whether a response comes from a server with a `TestClock`. */
export const isFromHeldServer = ({ headers }: Response): boolean => headers.get('Server-Timing') === MARK

function holdClassClock(mark: string): void {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (navigation?.serverTiming.some(({ name }) => name === mark)) globalThis.classClock = { now: () => 0 }
}

/** Runs in a browser before the page's own scripts. */
export const HOLD_CLASS_CLOCK = `(${String(holdClassClock)})('${MARK}');`

/** Advances the held countdowns of a browser's page, for a screen that appears without a message from the server. */
export const advanceClassClock = (page: Page, ms: number): Promise<void> =>
  page.evaluate(byMs => {
    const nowMs = globalThis.classClock!.now() + byMs
    globalThis.classClock = { now: () => nowMs }
  }, ms)
