// Turns the measurements of the preflight test into verdicts and advice. The functions are pure, so that every case can
// be tested without a real network.

import { texts } from '#text/preflight'
import { formatSeconds } from '#shared/i18n/format.ts'
import { texts as boot } from '#text/boot'
import { basePath } from '../../navigation/paths.ts'
import { BROWSER_VERSIONS_MIN } from '../../boot/browser-versions.ts'

/**
 * State of the test WebSocket. `silent`: the server does not even answer HTTP. `shut`: HTTP works, but the WebSocket
 * does not open. `cut`: it was dropped. `busy`: the server is running too many tests.
 */
export interface ConnectionMeasurement {
  readonly state: 'opening' | 'open' | 'silent' | 'shut' | 'cut' | 'busy'
  readonly roundTripsMs: readonly number[]
  /** Age of the oldest unanswered ping. */
  readonly oldestPendingMs: number
  readonly openMs: number
  /** How long the first connection lasted before it was dropped, or null if it has not been dropped. */
  readonly droppedAfterMs: number | null
}
export interface RenderingMeasurement {
  readonly renderer: 'webgl' | 'canvas' | null
  readonly framesPerSecond: number | null
  readonly failed: boolean
}
export interface ClockMeasurement {
  /** This computer's clock minus the server's, to within a second. Null until measured. */
  readonly clockOffsetMs: number | null
  readonly jumpedMs: number
  /** Longest delay of the page's timers. */
  readonly longestStallMs: number
  /** Whether the page was hidden at some point, in which case browsers throttle it. */
  readonly wasHidden: boolean
}
/**
 * Result of the test join. `proxy`: a proxy interfered. `unreachable`: the seat reservation or the connection failed.
 * `failed`: the page's own code threw.
 */
export interface JoinMeasurement {
  readonly state: 'joining' | 'joined' | 'proxy' | 'unreachable' | 'failed'
  readonly errorText: string
  readonly missingFeatures: readonly string[]
  readonly isStorageBlocked: boolean
}

/**
 * The result of trying one server's route. `silent`: no server answers. `misrouted`: another one does. `shut`: HTTP
 * works, but the WebSocket does not open. `problem`: both work, but the server has logged a problem with its cluster.
 */
export type RouteState = 'waiting' | 'good' | 'silent' | 'misrouted' | 'shut' | 'problem'
export type RoutesMeasurement = readonly { readonly name: string; readonly state: RouteState }[]

export interface Measurements {
  /** Absent or null unless the server belongs to a cluster. */
  readonly routes?: RoutesMeasurement | null
  readonly join: JoinMeasurement
  readonly line: ConnectionMeasurement
  readonly picture: RenderingMeasurement
  readonly clock: ClockMeasurement
}

/** `untested` means that the test was inconclusive. */
export type PreflightVerdict = 'good' | 'fair' | 'untested' | 'bad'
/** The result of one check. `advice` says what to do or whom to ask, and is null if nothing is wrong. */
export interface Finding {
  readonly verdict: PreflightVerdict | 'measuring'
  readonly summary: string
  readonly details: string | null
  readonly advice: string | null
}

export const INITIAL_MEASUREMENTS: Measurements = {
  join: { state: 'joining', errorText: '', missingFeatures: [], isStorageBlocked: false },
  line: { state: 'opening', roundTripsMs: [], oldestPendingMs: 0, openMs: 0, droppedAfterMs: null },
  picture: { renderer: null, framesPerSecond: null, failed: false },
  clock: { clockOffsetMs: null, jumpedMs: 0, longestStallMs: 0, wasHidden: false },
}

/** A page treats its connection as lost after six seconds without a response. Half of that is noticeable. */
const STALL_MS_MAX = 3_000
/** Round-trip time above which the game's connection badge shows "slow". */
const SLOW_RTT_MS = 400
/** The stage is readable at 6 frames per second, and smooth above this rate. */
const FPS_MIN = 15
/** Tolerance for networks that drop connections after a fixed time. */
const DROP_MARGIN_MS = 3_000
const TIMER_STALL_MS_MAX = 1_500
const CLOCK_JUMP_MS_MAX = 1_000
const CLOCK_OFFSET_MS_MAX = 60_000

const finding = (
  verdict: Finding['verdict'],
  summary: string,
  advice: string | null = null,
  details: string | null = null,
): Finding => ({ verdict, summary, details, advice })

/** Assesses the WebSocket connection. `done` is true once the measurements are final. */
export function assessConnection(
  { state, roundTripsMs, oldestPendingMs, openMs, droppedAfterMs }: ConnectionMeasurement,
  serverAddress: string,
  done: boolean,
): Finding {
  const t = texts.line
  const sorted = [...roundTripsMs].sort((a, b) => a - b)
  const median = sorted[sorted.length >> 1]
  const worstMs = Math.max(oldestPendingMs, sorted.at(-1) ?? 0)
  const details =
    median === undefined ? null : t.metrics({ median: String(Math.round(median)), worst: String(Math.round(worstMs)) })
  const droppedFinding = finding(
    'bad',
    t.dropped({ seconds: formatSeconds(droppedAfterMs ?? openMs, 'whole') }),
    t.droppedAdvice({ hostname: serverAddress }),
    details,
  )
  switch (state) {
    // A connection that has not opened by the end counts as blocked.
    case 'opening':
      if (droppedAfterMs !== null)
        return done
          ? droppedFinding
          : finding('measuring', t.tryingAgain({ seconds: formatSeconds(droppedAfterMs, 'whole') }), null, details)
      return done
        ? finding('bad', t.shut, t.blockedAdvice({ hostname: serverAddress }))
        : finding('measuring', t.opening)
    case 'silent':
      return finding('bad', t.silent, t.silentAdvice({ hostname: serverAddress }))
    case 'shut':
      return finding('bad', t.shut, t.blockedAdvice({ hostname: serverAddress }))
    case 'busy':
      return finding('untested', t.busy, t.busyAdvice)
    case 'cut':
      return droppedFinding
    case 'open':
      if (median === undefined)
        return oldestPendingMs > STALL_MS_MAX || done
          ? finding('bad', t.mute, t.muteAdvice({ hostname: serverAddress }))
          : finding('measuring', t.opening)
      if (worstMs > STALL_MS_MAX)
        return finding('fair', t.stalls({ seconds: formatSeconds(worstMs, 'whole') }), t.slowNetworkAdvice, details)
      if (droppedAfterMs !== null)
        return finding(
          done ? 'fair' : 'measuring',
          t.back({ seconds: formatSeconds(droppedAfterMs, 'whole') }),
          done ? t.reconnectedAdvice : null,
          details,
        )
      if (median > SLOW_RTT_MS) return finding('fair', t.slow, t.slowNetworkAdvice, details)
      return done ? finding('good', t.good, null, details) : finding('measuring', t.open, null, details)
  }
}

/**
 * Returns how much longer the connection must be observed. A second connection must outlast the first, or a network
 * that drops every connection after a fixed time would pass.
 */
export const remainingWatchMs = ({ state, openMs, droppedAfterMs }: ConnectionMeasurement): number =>
  droppedAfterMs === null || (state !== 'open' && state !== 'opening') ? 0 : droppedAfterMs + DROP_MARGIN_MS - openMs

/**
 * Assesses the test join. If the connection itself failed, its finding has the reason and joining counts as untested.
 */
function assessJoin(
  { state, errorText, missingFeatures, isStorageBlocked }: JoinMeasurement,
  connection: Finding,
  done: boolean,
): Finding {
  const t = texts.join
  const upgradeAdvice = boot.supportedBrowsers({
    chrome: BROWSER_VERSIONS_MIN.chrome,
    firefox: BROWSER_VERSIONS_MIN.firefox,
    safari: BROWSER_VERSIONS_MIN.safari,
  })
  if (missingFeatures.length > 0)
    return finding('bad', boot.missingFeatures({ names: missingFeatures.join(', ') }), upgradeAdvice)
  if (state === 'failed') return finding('bad', t.failed, upgradeAdvice, errorText)
  if (state === 'proxy') return finding('bad', t.proxy, errorText)
  if (state === 'joined')
    return isStorageBlocked ? finding('fair', t.storageUnavailable, t.storageAdvice) : finding('good', t.good)
  if (!done) return finding('measuring', t.joining)
  if (connection.verdict === 'bad' || connection.verdict === 'untested') return finding('untested', t.noConnection)
  return state === 'joining' ? finding('untested', t.late) : finding('bad', t.unreachable, t.unreachedAdvice, errorText)
}

const hasOpened = ({ state }: RoutesMeasurement[number]): boolean => state === 'good' || state === 'problem'

/** Assesses the servers' routes. If no WebSocket opens anywhere, the finding on the connection has the reason. */
function assessRoutes(routes: RoutesMeasurement, connection: ConnectionMeasurement): Finding {
  const t = texts.routes
  const carriesWebSockets = connection.roundTripsMs.length > 0 || routes.some(hasOpened)
  const failures = routes.flatMap(({ name, state }) =>
    state === 'waiting' || state === 'good' || (state === 'shut' && !carriesWebSockets)
      ? []
      : { state, sentence: t[state]({ name, route: `${basePath}/servers/${name}/` }) },
  )
  if (failures.length > 0) {
    const verdict = failures.every(({ state }) => state === 'problem') ? 'fair' : 'bad'
    return finding(verdict, failures.map(({ sentence }) => sentence).join(' '), t.forward)
  }
  if (routes.some(({ state }) => state === 'waiting')) return finding('measuring', t.waiting)
  if (!routes.some(hasOpened)) return finding('untested', texts.join.noConnection)
  return finding('good', t.good({ names: routes.map(({ name }) => name) }))
}

export function assessRendering({ renderer, framesPerSecond, failed }: RenderingMeasurement, done: boolean): Finding {
  const t = texts.picture
  if (failed) return finding('bad', t.failed, t.failedAdvice)
  if (done && renderer === null) return finding('untested', t.late, t.lateAdvice)
  if (renderer === null || framesPerSecond === null)
    return finding(done ? 'fair' : 'measuring', done ? t.slow : t.loading, done ? t.slowAdvice : null)
  const details = t.metrics({ frames: String(Math.round(framesPerSecond)), how: t.how[renderer] })
  const isSlow = framesPerSecond < FPS_MIN
  return done
    ? finding(isSlow ? 'fair' : 'good', isSlow ? t.slow : t.good, isSlow ? t.slowAdvice : null, details)
    : finding('measuring', t.counting, null, details)
}

export function assessClock(
  { clockOffsetMs, jumpedMs, longestStallMs, wasHidden }: ClockMeasurement,
  done: boolean,
): Finding {
  const t = texts.clock
  const details =
    clockOffsetMs === null ? t.unknown : t.metrics({ seconds: formatSeconds(Math.abs(clockOffsetMs), 'whole') })
  if (!done) return finding('measuring', t.watching, null, clockOffsetMs === null ? null : details)
  if (wasHidden) return finding('fair', t.away, t.awayAdvice, details)
  // Check for a jump first: a laptop that slept also stalls its timers, and the jump is more informative.
  if (jumpedMs > CLOCK_JUMP_MS_MAX)
    return finding('fair', t.jumped({ seconds: formatSeconds(jumpedMs, 'whole') }), t.jumpedAdvice, details)
  if (longestStallMs > TIMER_STALL_MS_MAX)
    return finding('fair', t.heldUp({ seconds: formatSeconds(longestStallMs, 'whole') }), t.heldUpAdvice, details)
  if (clockOffsetMs !== null && Math.abs(clockOffsetMs) > CLOCK_OFFSET_MS_MAX)
    return finding('fair', t.wrong, t.wrongAdvice, details)
  return finding('good', t.good, null, details)
}

export type Findings = { readonly [Part in keyof Measurements]: Finding }

/** Returns each part of the test with its finding, in the order in which they are shown. */
export const listFindings = (findings: Findings) => Object.entries(findings) as [keyof Findings, Finding][]

export function assessMeasurements(measurements: Measurements, serverAddress: string, done: boolean): Findings {
  const { routes = null } = measurements
  const isShut = measurements.line.state === 'shut'
  // Do not blame the network if a proxy breaks the join too, or if another WebSocket opens.
  const line =
    isShut && measurements.join.state === 'proxy'
      ? finding('untested', texts.join.proxy)
      : isShut && routes?.some(hasOpened) === true
        ? finding('untested', texts.routes.onlyRoutes, texts.routes.forward)
        : assessConnection(measurements.line, serverAddress, done)
  return {
    line,
    join: assessJoin(measurements.join, line, done),
    ...(routes !== null && { routes: assessRoutes(routes, measurements.line) }),
    picture: assessRendering(measurements.picture, done),
    clock: assessClock(measurements.clock, done),
  }
}

/** Returns the worst verdict, or null if a check is still running and none is bad. */
export function overallVerdict(findings: Findings): PreflightVerdict | null {
  const verdicts = Object.values(findings).map(({ verdict }) => verdict)
  return verdicts.includes('bad')
    ? 'bad'
    : verdicts.includes('measuring')
      ? null
      : verdicts.includes('untested')
        ? 'untested'
        : verdicts.includes('fair')
          ? 'fair'
          : 'good'
}

/** Formats the findings as plain text, to be sent to an administrator. */
export function formatPreflightReport(
  findings: Findings,
  serverAddress: string,
  userAgent: string,
  date: Date,
): string {
  const overall = overallVerdict(findings)
  return [
    `${texts.reportTitle}: ${serverAddress}, ${date.toISOString().slice(0, 16).replace('T', ' ')} UTC`,
    ...(overall === null ? [] : [texts.overall[overall]]),
    '',
    ...listFindings(findings).flatMap(([part, { verdict, summary, details, advice }]) => [
      `${texts.parts[part]}: ${texts.verdicts[verdict]}. ${summary}${details === null ? '' : ` (${details})`}`,
      ...(advice === null ? [] : [`  ${advice}`]),
    ]),
    '',
    `${texts.browser}: ${userAgent}`,
  ].join('\n')
}
