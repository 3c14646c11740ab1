import { CLOSE_CODE_BUSY, decodeProbeNumber, PREFLIGHT_PATH, encodeProbe } from '#shared/wire/preflight.ts'
import type { LineSeen } from './findings.ts'
import { endpoint } from '../../link/room/join-room.ts'
import { pathTo } from '../../link/page/paths.ts'

/** An endpoint that needs no authentication and is not logged. */
const anyAnswer = pathTo('/api/addresses')
const answerMsMax = 8_000
const openMsMax = 6_000
/** Shorter than the game's own ping interval. */
const everyMs = 200
/**
 * Pinging pauses at this many unanswered pings. After a stall they arrive together, and the server closes a connection
 * that sends too many at once.
 */
const unansweredMax = 10
/**
 * After a dropped connection, the server is polled at this interval until the timeout, which is long enough for a
 * restart.
 */
const backEveryMs = 1_500
const backMsMax = 20_000

/**
 * Estimates this computer's clock minus the server's from an HTTP `Date` header, to within half a second. `atMs` is the
 * local time of the measurement. Resolves to null if the server does not respond.
 */
export async function serverClock(): Promise<{ atMs: number; aheadMs: number | null } | null> {
  const requestedAtMs = Date.now()
  try {
    const answer = await fetch(anyAnswer, { cache: 'no-store', signal: AbortSignal.timeout(answerMsMax) })
    const serverMs = Date.parse(answer.headers.get('date') ?? '')
    // Reject anything that answers in the server's place, such as a captive portal.
    if (!answer.ok || answer.headers.get('content-type')?.includes('json') !== true) return null
    const atMs = (requestedAtMs + Date.now()) / 2
    return { atMs, aheadMs: Number.isNaN(serverMs) ? null : atMs - serverMs - 500 }
  } catch {
    return null
  }
}

/**
 * Opens a WebSocket as the game does and pings over it until stopped. A dropped connection is reopened once, because a
 * second drop points to the network. Returns a getter for the measurements so far, and a function that stops the test.
 */
export function tryLine(): { seen(): LineSeen; stop(): void } {
  const roundTripsMs: number[] = []
  const pendingPings = new Map<number, number>()
  let state: LineSeen['state'] = 'opening'
  let openedMs = 0
  let endedMs = 0
  let n = 0
  let line: WebSocket | null = null
  let cutAfterMs: number | null = null
  let stopped = false
  let pingTimer: ReturnType<typeof setInterval> | undefined
  let late: ReturnType<typeof setTimeout> | undefined
  let back: ReturnType<typeof setTimeout> | undefined
  const end = (next: LineSeen['state']): void => {
    clearInterval(pingTimer)
    clearTimeout(late)
    if (state === 'opening' || state === 'open') {
      state = next
      endedMs = performance.now()
    }
    line?.close()
  }
  const ping = (): void => {
    if (pendingPings.size >= unansweredMax) return
    pendingPings.set(++n, performance.now())
    line?.send(encodeProbe(n))
  }
  const open = (): void => {
    line = new WebSocket(endpoint().replace(/^http/, 'ws') + PREFLIGHT_PATH)
    line.binaryType = 'arraybuffer'
    late = setTimeout(() => end(cutAfterMs === null ? 'shut' : 'cut'), openMsMax)
    line.onopen = () => {
      clearTimeout(late)
      state = 'open'
      openedMs = performance.now()
      pingTimer = setInterval(ping, everyMs)
    }
    line.onmessage = ({ data }) => {
      const number = data instanceof ArrayBuffer ? decodeProbeNumber(data) : 0
      const sentMs = pendingPings.get(number)
      if (sentMs !== undefined) roundTripsMs.push(performance.now() - sentMs)
      pendingPings.delete(number)
    }
    line.onclose = ({ code }) => {
      if (code === CLOSE_CODE_BUSY) end('busy')
      else if (state === 'open' && cutAfterMs === null) again()
      else end(state === 'open' || cutAfterMs !== null ? 'cut' : 'shut')
    }
  }
  const again = (): void => {
    const cutMs = performance.now()
    clearInterval(pingTimer)
    // Pings in flight were lost with the connection and must not count as waiting.
    pendingPings.clear()
    cutAfterMs = cutMs - openedMs
    openedMs = 0
    state = 'opening'
    const look = (): void => {
      void serverClock().then(answer => {
        if (stopped) return
        if (answer !== null) open()
        else if (performance.now() - cutMs > backMsMax) end('silent')
        else back = setTimeout(look, backEveryMs)
      })
    }
    back = setTimeout(look, backEveryMs)
  }
  void serverClock().then(answer => {
    if (!stopped) {
      if (answer === null) end('silent')
      else open()
    }
  })
  return {
    seen: () => {
      const nowMs = endedMs === 0 ? performance.now() : endedMs
      const [oldestMs = nowMs] = pendingPings.values()
      return {
        state,
        roundTripsMs,
        waitsMs: nowMs - oldestMs,
        openMs: openedMs === 0 ? 0 : nowMs - openedMs,
        cutAfterMs,
      }
    },
    stop: () => {
      stopped = true
      clearInterval(pingTimer)
      clearTimeout(late)
      clearTimeout(back)
      // Freeze the measurements, so that this deliberate close does not count as a drop.
      endedMs ||= performance.now()
      if (line !== null) {
        line.onclose = null
        line.close()
      }
    },
  }
}
