import { CLOSE_CODE_BUSY, decodeProbeNumber, PREFLIGHT_PATH, encodeProbe } from '#shared/wire/preflight.ts'
import type { ConnectionMeasurement } from './findings.ts'
import { getColyseusEndpoint } from '../../link/room/join-room.ts'
import { pathTo } from '../../link/page/paths.ts'

/** An endpoint that needs no authentication and is not logged. */
const HTTP_PROBE_PATH = pathTo('/api/ping')
const HTTP_TIMEOUT_MS = 8_000
const OPEN_TIMEOUT_MS = 6_000
/** Shorter than the game's own ping interval. */
const PING_INTERVAL_MS = 200
/**
 * Pinging pauses at this many unanswered pings. After a stall they arrive together, and the server closes a connection
 * that sends too many at once.
 */
const PENDING_PINGS_MAX = 10
/**
 * After a dropped connection, the server is polled at this interval until the timeout, which is long enough for a
 * restart.
 */
const RECONNECT_INTERVAL_MS = 1_500
const RECONNECT_TIMEOUT_MS = 20_000

/**
 * Estimates this computer's clock minus the server's from an HTTP `Date` header, to within half a second. `atMs` is the
 * local time of the measurement. Resolves to null if the server does not respond.
 */
export async function measureClockOffset(): Promise<{ atMs: number; clockOffsetMs: number | null } | null> {
  const requestedAtMs = Date.now()
  try {
    const response = await fetch(HTTP_PROBE_PATH, { cache: 'no-store', signal: AbortSignal.timeout(HTTP_TIMEOUT_MS) })
    const serverMs = Date.parse(response.headers.get('date') ?? '')
    // Reject anything that answers in the server's place, such as a captive portal.
    if (!response.ok || response.headers.get('content-type')?.includes('json') !== true) return null
    const atMs = (requestedAtMs + Date.now()) / 2
    return { atMs, clockOffsetMs: Number.isNaN(serverMs) ? null : atMs - serverMs - 500 }
  } catch {
    return null
  }
}

/**
 * Opens a WebSocket as the game does and pings over it until stopped. A dropped connection is reopened once, because a
 * second drop points to the network. Returns a getter for the measurements so far, and a function that stops the test.
 */
export function probeConnection(): { measurement(): ConnectionMeasurement; stop(): void } {
  const roundTripsMs: number[] = []
  const pendingPings = new Map<number, number>()
  let state: ConnectionMeasurement['state'] = 'opening'
  let openedMs = 0
  let endedMs = 0
  let pingCount = 0
  let socket: WebSocket | null = null
  let droppedAfterMs: number | null = null
  let stopped = false
  let pingTimer: ReturnType<typeof setInterval> | undefined
  let openTimer: ReturnType<typeof setTimeout> | undefined
  let reconnectTimer: ReturnType<typeof setTimeout> | undefined
  const end = (next: ConnectionMeasurement['state']): void => {
    clearInterval(pingTimer)
    clearTimeout(openTimer)
    if (state === 'opening' || state === 'open') {
      state = next
      endedMs = performance.now()
    }
    socket?.close()
  }
  const ping = (): void => {
    if (pendingPings.size >= PENDING_PINGS_MAX) return
    pendingPings.set(++pingCount, performance.now())
    socket?.send(encodeProbe(pingCount))
  }
  const open = (): void => {
    socket = new WebSocket(getColyseusEndpoint().replace(/^http/, 'ws') + PREFLIGHT_PATH)
    socket.binaryType = 'arraybuffer'
    openTimer = setTimeout(() => end(droppedAfterMs === null ? 'shut' : 'cut'), OPEN_TIMEOUT_MS)
    socket.onopen = () => {
      clearTimeout(openTimer)
      state = 'open'
      openedMs = performance.now()
      pingTimer = setInterval(ping, PING_INTERVAL_MS)
    }
    socket.onmessage = ({ data }) => {
      const number = data instanceof ArrayBuffer ? decodeProbeNumber(data) : 0
      const sentMs = pendingPings.get(number)
      if (sentMs !== undefined) roundTripsMs.push(performance.now() - sentMs)
      pendingPings.delete(number)
    }
    socket.onclose = ({ code }) => {
      if (code === CLOSE_CODE_BUSY) end('busy')
      else if (state === 'open' && droppedAfterMs === null) reconnect()
      else end(state === 'open' || droppedAfterMs !== null ? 'cut' : 'shut')
    }
  }
  const reconnect = (): void => {
    const droppedAtMs = performance.now()
    clearInterval(pingTimer)
    // Pings in flight were lost with the connection and must not count as waiting.
    pendingPings.clear()
    droppedAfterMs = droppedAtMs - openedMs
    openedMs = 0
    state = 'opening'
    const pollServer = (): void => {
      void measureClockOffset().then(response => {
        if (stopped) return
        if (response !== null) open()
        else if (performance.now() - droppedAtMs > RECONNECT_TIMEOUT_MS) end('silent')
        else reconnectTimer = setTimeout(pollServer, RECONNECT_INTERVAL_MS)
      })
    }
    reconnectTimer = setTimeout(pollServer, RECONNECT_INTERVAL_MS)
  }
  void measureClockOffset().then(response => {
    if (!stopped) {
      if (response === null) end('silent')
      else open()
    }
  })
  return {
    measurement: () => {
      const nowMs = endedMs === 0 ? performance.now() : endedMs
      const [oldestMs = nowMs] = pendingPings.values()
      return {
        state,
        roundTripsMs,
        oldestPendingMs: nowMs - oldestMs,
        openMs: openedMs === 0 ? 0 : nowMs - openedMs,
        droppedAfterMs,
      }
    },
    stop: () => {
      stopped = true
      clearInterval(pingTimer)
      clearTimeout(openTimer)
      clearTimeout(reconnectTimer)
      // Freeze the measurements, so that this deliberate close does not count as a drop.
      endedMs ||= performance.now()
      if (socket !== null) {
        socket.onclose = null
        socket.close()
      }
    },
  }
}
