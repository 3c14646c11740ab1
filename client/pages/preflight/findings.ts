import { texts } from '../../texts/preflight.ts'
import { formatSeconds } from '#shared/i18n/format.ts'
import { texts as boot } from '../../texts/boot.ts'
import { OLDEST } from '../../boot/oldest.ts'

/**
 * Turns the measurements of the preflight test into verdicts and advice. The functions are pure, so that every case can
 * be tested without a real network.
 */

/**
 * State of the test WebSocket. `silent`: the server does not even answer HTTP. `shut`: HTTP works, but the WebSocket
 * does not open. `cut`: it was dropped. `busy`: the server is running too many tests.
 */
export interface LineSeen {
  readonly state: 'opening' | 'open' | 'silent' | 'shut' | 'cut' | 'busy'
  readonly roundTripsMs: readonly number[]
  /** Age of the oldest unanswered ping. */
  readonly waitsMs: number
  readonly openMs: number
  /** How long the first connection lasted before it was dropped, or null if it has not been dropped. */
  readonly cutAfterMs: number | null
}
export interface PictureSeen {
  readonly renderer: 'webgl' | 'canvas' | null
  readonly framesPerSecond: number | null
  readonly failed: boolean
}
export interface ClockSeen {
  /** This computer's clock minus the server's, to within a second. Null until measured. */
  readonly aheadMs: number | null
  readonly jumpedMs: number
  /** Longest delay of the page's timers. */
  readonly heldUpMs: number
  /** Whether the page was hidden at some point, in which case browsers throttle it. */
  readonly wasAway: boolean
}
/** `unreached`: the seat reservation or the connection failed. `failed`: the page's own code threw. */
export interface JoinSeen {
  readonly state: 'joining' | 'joined' | 'proxy' | 'unreached' | 'failed'
  readonly why: string
  readonly lacks: readonly string[]
  readonly keepsNothing: boolean
}

export interface Seen {
  readonly join: JoinSeen
  readonly line: LineSeen
  readonly picture: PictureSeen
  readonly clock: ClockSeen
}

/** `untested` means that the test was inconclusive. */
export type Verdict = 'good' | 'fair' | 'untested' | 'bad'
/** The result of one check. `advice` says what to do or whom to ask, and is null if nothing is wrong. */
export interface Finding {
  readonly verdict: Verdict | 'measuring'
  readonly says: string
  readonly details: string | null
  readonly advice: string | null
}

export const NOTHING_SEEN: Seen = {
  join: { state: 'joining', why: '', lacks: [], keepsNothing: false },
  line: { state: 'opening', roundTripsMs: [], waitsMs: 0, openMs: 0, cutAfterMs: null },
  picture: { renderer: null, framesPerSecond: null, failed: false },
  clock: { aheadMs: null, jumpedMs: 0, heldUpMs: 0, wasAway: false },
}

/** A page treats its connection as lost after six seconds without a response. Half of that is noticeable. */
const stallMsMax = 3_000
/** Round-trip time above which the game's connection badge shows "slow". */
const slowMs = 400
/** The stage is readable at 6 frames per second, and smooth above this rate. */
const framesPerSecondMin = 15
/** Tolerance for networks that drop connections after a fixed time. */
const cutMarginMs = 3_000
const heldUpMsMax = 1_500
const jumpMsMax = 1_000
const wrongMsMax = 60_000

const finding = (
  verdict: Finding['verdict'],
  says: string,
  advice: string | null = null,
  details: string | null = null,
): Finding => ({ verdict, says, details, advice })

/** Assesses the WebSocket connection. `done` is true once the measurements are final. */
export function lineFinding(
  { state, roundTripsMs, waitsMs, openMs, cutAfterMs }: LineSeen,
  serverAddress: string,
  done: boolean,
): Finding {
  const t = texts.line
  const sorted = [...roundTripsMs].sort((a, b) => a - b)
  const median = sorted[sorted.length >> 1]
  const worstMs = Math.max(waitsMs, sorted.at(-1) ?? 0)
  const details = median === undefined ? null : t.metrics(String(Math.round(median)), String(Math.round(worstMs)))
  const cut = finding(
    'bad',
    t.cut(formatSeconds(cutAfterMs ?? openMs, 'whole')),
    t.droppedAdvice(serverAddress),
    details,
  )
  switch (state) {
    // A connection that has not opened by the end counts as blocked.
    case 'opening':
      if (cutAfterMs !== null)
        return done ? cut : finding('measuring', t.tryingAgain(formatSeconds(cutAfterMs, 'whole')), null, details)
      return done ? finding('bad', t.shut, t.blockedAdvice(serverAddress)) : finding('measuring', t.opening)
    case 'silent':
      return finding('bad', t.silent, t.silentAdvice(serverAddress))
    case 'shut':
      return finding('bad', t.shut, t.blockedAdvice(serverAddress))
    case 'busy':
      return finding('untested', t.busy, t.busyAdvice)
    case 'cut':
      return cut
    case 'open':
      if (median === undefined)
        return waitsMs > stallMsMax || done
          ? finding('bad', t.mute, t.muteAdvice(serverAddress))
          : finding('measuring', t.opening)
      if (worstMs > stallMsMax)
        return finding('fair', t.stalls(formatSeconds(worstMs, 'whole')), t.slowNetworkAdvice, details)
      if (cutAfterMs !== null)
        return finding(
          done ? 'fair' : 'measuring',
          t.back(formatSeconds(cutAfterMs, 'whole')),
          done ? t.reconnectedAdvice : null,
          details,
        )
      if (median > slowMs) return finding('fair', t.slow, t.slowNetworkAdvice, details)
      return done ? finding('good', t.good, null, details) : finding('measuring', t.open, null, details)
  }
}

/**
 * Returns how much longer the connection must be observed. A second connection must outlast the first, or a network
 * that drops every connection after a fixed time would pass.
 */
export const lineNeedsMs = ({ state, openMs, cutAfterMs }: LineSeen): number =>
  cutAfterMs === null || (state !== 'open' && state !== 'opening') ? 0 : cutAfterMs + cutMarginMs - openMs

/**
 * Assesses the test join. If the connection itself failed, its finding has the reason and joining counts as untested.
 */
function joinFinding({ state, why, lacks, keepsNothing }: JoinSeen, line: Finding, done: boolean): Finding {
  const t = texts.join
  const another = boot.take(OLDEST.chrome, OLDEST.firefox, OLDEST.safari)
  if (lacks.length > 0) return finding('bad', boot.lacks(lacks.join(', ')), another)
  if (state === 'failed') return finding('bad', t.failed, another, why)
  if (state === 'proxy') return finding('bad', t.proxy, why)
  if (state === 'joined')
    return keepsNothing ? finding('fair', t.keepsNothing, t.storageAdvice) : finding('good', t.good)
  if (!done) return finding('measuring', t.joining)
  if (line.verdict === 'bad' || line.verdict === 'untested') return finding('untested', t.noLine)
  return state === 'joining' ? finding('untested', t.late) : finding('bad', t.unreached, t.unreachedAdvice, why)
}

export function pictureFinding({ renderer, framesPerSecond, failed }: PictureSeen, done: boolean): Finding {
  const t = texts.picture
  if (failed) return finding('bad', t.failed, t.failedAdvice)
  if (done && renderer === null) return finding('untested', t.late, t.lateAdvice)
  if (renderer === null || framesPerSecond === null)
    return finding(done ? 'fair' : 'measuring', done ? t.slow : t.loading, done ? t.slowAdvice : null)
  const details = t.metrics(String(Math.round(framesPerSecond)), t.how[renderer])
  const isSlow = framesPerSecond < framesPerSecondMin
  return done
    ? finding(isSlow ? 'fair' : 'good', isSlow ? t.slow : t.good, isSlow ? t.slowAdvice : null, details)
    : finding('measuring', t.counting, null, details)
}

export function clockFinding({ aheadMs, jumpedMs, heldUpMs, wasAway }: ClockSeen, done: boolean): Finding {
  const t = texts.clock
  const details = aheadMs === null ? t.unknown : t.metrics(formatSeconds(Math.abs(aheadMs), 'whole'))
  if (!done) return finding('measuring', t.watching, null, aheadMs === null ? null : details)
  if (wasAway) return finding('fair', t.away, t.awayAdvice, details)
  // Check for a jump first: a laptop that slept also stalls its timers, and the jump is more informative.
  if (jumpedMs > jumpMsMax) return finding('fair', t.jumped(formatSeconds(jumpedMs, 'whole')), t.jumpedAdvice, details)
  if (heldUpMs > heldUpMsMax)
    return finding('fair', t.heldUp(formatSeconds(heldUpMs, 'whole')), t.heldUpAdvice, details)
  if (aheadMs !== null && Math.abs(aheadMs) > wrongMsMax) return finding('fair', t.wrong, t.wrongAdvice, details)
  return finding('good', t.good, null, details)
}

export type Findings = { readonly [Part in keyof Seen]: Finding }

export function findingsOf(seen: Seen, serverAddress: string, done: boolean): Findings {
  // A proxy that breaks the join also blocks the WebSocket, so do not blame the network.
  const line =
    seen.join.state === 'proxy' && seen.line.state === 'shut'
      ? finding('untested', texts.join.proxy)
      : lineFinding(seen.line, serverAddress, done)
  return {
    line,
    join: joinFinding(seen.join, line, done),
    picture: pictureFinding(seen.picture, done),
    clock: clockFinding(seen.clock, done),
  }
}

/** Returns the worst verdict, or null if a check is still running and none is bad. */
export function overallOf(findings: Findings): Verdict | null {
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
export function reportOf(findings: Findings, serverAddress: string, browser: string, at: Date): string {
  const overall = overallOf(findings)
  return [
    `${texts.reportTitle}: ${serverAddress}, ${at.toISOString().slice(0, 16).replace('T', ' ')} UTC`,
    ...(overall === null ? [] : [texts.overall[overall]]),
    '',
    ...(Object.keys(findings) as (keyof Findings)[]).flatMap(part => {
      const { verdict, says, details, advice } = findings[part]
      return [
        `${texts.parts[part]}: ${texts.verdicts[verdict]}. ${says}${details === null ? '' : ` (${details})`}`,
        ...(advice === null ? [] : [`  ${advice}`]),
      ]
    }),
    '',
    `${texts.browser}: ${browser}`,
  ].join('\n')
}
