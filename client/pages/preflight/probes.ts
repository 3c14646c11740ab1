// Measures the connection, the routes to a cluster's servers, the clock and the rendering. Each probe runs until its
// signal aborts, and returns a function that reads its measurement so far.

import {
  CLOSE_CODE_BUSY,
  decodeProbeNumber,
  PREFLIGHT_PATH,
  encodeProbe,
  STATUS_MISDIRECTED,
} from '#shared/wire/preflight.ts'
import type { ClusterStatus } from '#shared/wire/preflight.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/preflight'
import type {
  ConnectionMeasurement,
  RoutesMeasurement,
  RouteState,
  ClockMeasurement,
  RenderingMeasurement,
} from './findings.ts'
import { getColyseusEndpoint, opensWebSocket } from '../../room/join-room.ts'
import { pathTo } from '../../navigation/paths.ts'
import { sampleScene } from '../../phaser/sample.ts'
import type { StageHandle, StageScene } from '../../phaser/scene.ts'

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
async function measureClockOffset(): Promise<{ atMs: number; clockOffsetMs: number | null } | null> {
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
export function probeConnection(signal: AbortSignal): () => ConnectionMeasurement {
  const roundTripsMs: number[] = []
  const pendingPings = new Map<number, number>()
  let state: ConnectionMeasurement['state'] = 'opening'
  let openedMs = 0
  let endedMs = 0
  let pingCount = 0
  let socket: WebSocket | null = null
  let droppedAfterMs: number | null = null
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
        if (signal.aborted) return
        if (response !== null) open()
        else if (performance.now() - droppedAtMs > RECONNECT_TIMEOUT_MS) end('silent')
        else reconnectTimer = setTimeout(pollServer, RECONNECT_INTERVAL_MS)
      })
    }
    reconnectTimer = setTimeout(pollServer, RECONNECT_INTERVAL_MS)
  }
  void measureClockOffset().then(response => {
    if (!signal.aborted) {
      if (response === null) end('silent')
      else open()
    }
  })
  signal.addEventListener('abort', () => {
    clearInterval(pingTimer)
    clearTimeout(openTimer)
    clearTimeout(reconnectTimer)
    // Freeze the measurements, so that this deliberate close does not count as a drop.
    endedMs ||= performance.now()
    if (socket !== null) {
      socket.onclose = null
      socket.close()
    }
  })
  return () => {
    const nowMs = endedMs === 0 ? performance.now() : endedMs
    const [oldestMs = nowMs] = pendingPings.values()
    return {
      state,
      roundTripsMs,
      oldestPendingMs: nowMs - oldestMs,
      openMs: openedMs === 0 ? 0 : nowMs - openedMs,
      droppedAfterMs,
    }
  }
}

// In a cluster, a student's requests and WebSocket go to the route of one server, `/servers/NAME/`. The other probes
// use no route, so this one tries them all.

const TIMEOUT_MS = 5_000

/** Pings through a route. `cluster` is null unless a server of a cluster has answered, and `status` if nothing has. */
async function ping(route: string): Promise<{ status: number | null; cluster: ClusterStatus | null }> {
  const init = { cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) } as const
  const response = await fetch(pathTo(`${route}/api/ping`), init).catch(() => null)
  // A proxy may answer instead of the server, with anything.
  const body = (await response?.json().catch(() => null)) as ClusterStatus | null | undefined
  return { status: response?.status ?? null, cluster: Array.isArray(body?.servers) ? body : null }
}

async function checkRoute(name: string): Promise<RouteState> {
  const { status, cluster } = await ping(`/servers/${name}`)
  if (cluster === null) return status === STATUS_MISDIRECTED ? 'misrouted' : 'silent'
  if (cluster.server !== name) return 'misrouted'
  if (!(await opensWebSocket(pathTo(`/servers/${name}`)))) return 'shut'
  return cluster.problems > 0 ? 'problem' : 'good'
}

/** Tries the route of each running server. The measurement is null unless the server belongs to a cluster. */
export function probeRoutes(signal: AbortSignal): () => RoutesMeasurement | null {
  let routes: RoutesMeasurement | null = null
  void ping('').then(async ({ cluster }) => {
    if (cluster === null) return
    routes = cluster.servers.map(name => ({ name, state: 'waiting' }))
    // Browsers open one WebSocket per host at a time, so one that hangs would make the others time out.
    for (const name of cluster.servers) {
      if (signal.aborted) return
      const state = await checkRoute(name)
      routes = routes.map(route => (route.name === name ? { name, state } : route))
    }
  })
  return () => routes
}

const TICK_MS = 100
/** Frames in this initial period are not counted, because the stage is still choosing its renderer. */
const SETTLE_MS = 4_000

/** Measures clock offset, clock jumps and timer stalls until stopped. */
export function probeClock(signal: AbortSignal): () => ClockMeasurement {
  const difference = (): number => Date.now() - performance.now()
  const initialDifference = difference()
  let clockOffsetMs: number | null = null
  let jumpedMs = 0
  let longestStallMs = 0
  let wasHidden = document.hidden
  let lastMs = performance.now()
  void measureClockOffset().then(answer => {
    clockOffsetMs = answer?.clockOffsetMs ?? null
  })
  document.addEventListener('visibilitychange', () => (wasHidden ||= document.hidden), { signal })
  const timer = setInterval(() => {
    longestStallMs = Math.max(longestStallMs, performance.now() - lastMs - TICK_MS)
    jumpedMs = Math.max(jumpedMs, Math.abs(difference() - initialDifference))
    lastMs = performance.now()
  }, TICK_MS)
  signal.addEventListener('abort', () => clearInterval(timer))
  return () => ({ clockOffsetMs, jumpedMs, longestStallMs, wasHidden })
}

/** Returns a sample scene without faults, so that the user does not mistake them for test results. */
function faultFreeScene(): StageScene {
  const scene = sampleScene()
  return {
    ...scene,
    nodes: scene.nodes.map(node => ({
      ...node,
      state: 'ok' as const,
      selected: false,
      labelLines: [common.stage.bot],
    })),
    faults: [],
    packetKinds: [],
    partitions: [],
    packets: scene.packets
      .filter(({ fate }) => fate === 'delivered')
      .map(packet => ({ ...packet, label: texts.sampleMessage })),
  }
}

/** Draws the game's stage into `container` and measures its frame rate while the page is visible. */
export function probeRendering(container: HTMLElement, signal: AbortSignal): () => RenderingMeasurement {
  let stage: StageHandle | null = null
  let failed = false
  let frames = 0
  let countedMs = 0
  let lastMs: number | null = null
  let startMs = 0
  let frameRequest = 0
  const frame = (nowMs: number): void => {
    // Time during which the page was hidden is not counted.
    if (lastMs !== null && nowMs - startMs > SETTLE_MS) {
      frames += 1
      countedMs += nowMs - lastMs
    }
    lastMs = document.hidden ? null : nowMs
    frameRequest = requestAnimationFrame(frame)
  }
  document.addEventListener('visibilitychange', () => (lastMs = null), { signal })
  import('../../phaser/mount.ts')
    .then(({ mountStage }) => {
      if (signal.aborted) return
      stage = mountStage(container, { scene: faultFreeScene })
      startMs = performance.now()
      frameRequest = requestAnimationFrame(frame)
    })
    .catch(() => {
      failed = true
    })
  signal.addEventListener('abort', () => {
    cancelAnimationFrame(frameRequest)
    stage?.destroy()
  })
  return () => ({
    renderer: stage?.rendererName() ?? null,
    framesPerSecond: countedMs < 1_000 ? null : frames / (countedMs / 1_000),
    failed,
  })
}
