import { texts } from '../../texts/preflight.ts'
import { inSeconds } from '#shared/i18n/format.ts'
import { texts as boot } from '../../texts/boot.ts'
import { OLDEST } from '../../boot/oldest.ts'

/**
 * What the test of a laptop has seen, and what that means: a function of measurements, so that each case can be tried
 * without its network.
 */

/**
 * `silent`: not even a page comes from the server. `shut`: pages come, and the line does not open. `busy`: the server
 * tests too many.
 */
export interface LineSeen {
  readonly state: 'opening' | 'open' | 'silent' | 'shut' | 'cut' | 'busy'
  readonly roundTripsMs: readonly number[]
  /** The oldest question without an answer has waited so long. */
  readonly waitsMs: number
  readonly openMs: number
  /** The first line was cut after so long, and a second one tried; null while there was one only. */
  readonly cutAfterMs: number | null
}
export interface PictureSeen {
  readonly renderer: 'webgl' | 'canvas' | null
  readonly framesPerSecond: number | null
  readonly failed: boolean
}
export interface ClockSeen {
  /** Ahead of the server's clock; null while not compared. Right to a second. */
  readonly aheadMs: number | null
  readonly jumpedMs: number
  /** The longest time for which no timer of the page went off. */
  readonly heldUpMs: number
  /** Somebody looked at something else meanwhile: browsers then slow a page down, rightly. */
  readonly wasAway: boolean
}
/** `unreached`: no place, or no line to it. `failed`: the page's own code threw. `why`: what the error said. */
export interface JoinSeen {
  readonly state: 'joining' | 'joined' | 'proxy' | 'unreached' | 'failed'
  readonly why: string
  /** Names of what the browser lacks. */
  readonly lacks: readonly string[]
  readonly keepsNothing: boolean
}

export interface Seen {
  readonly join: JoinSeen
  readonly line: LineSeen
  readonly picture: PictureSeen
  readonly clock: ClockSeen
}

/** `untested`: the test itself came to nothing, which says neither good nor bad of the laptop. */
export type Verdict = 'good' | 'fair' | 'untested' | 'bad'
/** `ask`: what to do, or whom to ask for what; null where nothing is wrong. */
export interface Finding {
  readonly verdict: Verdict | 'measuring'
  readonly says: string
  readonly figures: string | null
  readonly ask: string | null
}

export const NOTHING_SEEN: Seen = {
  join: { state: 'joining', why: '', lacks: [], keepsNothing: false },
  line: { state: 'opening', roundTripsMs: [], waitsMs: 0, openMs: 0, cutAfterMs: null },
  picture: { renderer: null, framesPerSecond: null, failed: false },
  clock: { aheadMs: null, jumpedMs: 0, heldUpMs: 0, wasAway: false },
}

/** A page takes its line for broken after six seconds without an answer; half of that is felt. */
const stallMsMax = 3_000
/** From here on the game's own badge calls a network slow. */
const slowMs = 400
/** The picture reads well at six frames a second, and is smooth above this. */
const framesPerSecondMin = 15
/** Networks cut a line after a set time, give or take this. */
const cutMarginMs = 3_000
const heldUpMsMax = 1_500
const jumpMsMax = 1_000
const wrongMsMax = 60_000

const finding = (
  verdict: Finding['verdict'],
  says: string,
  ask: string | null = null,
  figures: string | null = null,
): Finding => ({ verdict, says, figures, ask })

/** `host`: the server as the page names it. `done`: nothing more will be seen. */
export function lineFinding(
  { state, roundTripsMs, waitsMs, openMs, cutAfterMs }: LineSeen,
  host: string,
  done: boolean,
): Finding {
  const words = texts.line
  const sorted = [...roundTripsMs].sort((a, b) => a - b)
  const median = sorted[sorted.length >> 1]
  const worstMs = Math.max(waitsMs, sorted.at(-1) ?? 0)
  const figures = median === undefined ? null : words.figures(String(Math.round(median)), String(Math.round(worstMs)))
  const cut = finding('bad', words.cut(inSeconds(cutAfterMs ?? openMs, 'whole')), words.askCut(host), figures)
  switch (state) {
    // Once the time is over, a line that never opened is shut.
    case 'opening':
      if (cutAfterMs !== null)
        return done ? cut : finding('measuring', words.tryingAgain(inSeconds(cutAfterMs, 'whole')), null, figures)
      return done ? finding('bad', words.shut, words.askShut(host)) : finding('measuring', words.opening)
    case 'silent':
      return finding('bad', words.silent, words.askSilent(host))
    case 'shut':
      return finding('bad', words.shut, words.askShut(host))
    case 'busy':
      return finding('untested', words.busy, words.askBusy)
    case 'cut':
      return cut
    case 'open':
      if (median === undefined)
        return waitsMs > stallMsMax || done
          ? finding('bad', words.mute, words.askMute(host))
          : finding('measuring', words.opening)
      if (worstMs > stallMsMax)
        return finding('fair', words.stalls(inSeconds(worstMs, 'whole')), words.askBetter, figures)
      if (cutAfterMs !== null)
        return finding(
          done ? 'fair' : 'measuring',
          words.back(inSeconds(cutAfterMs, 'whole')),
          done ? words.askBack : null,
          figures,
        )
      if (median > slowMs) return finding('fair', words.slow, words.askBetter, figures)
      return done ? finding('good', words.good, null, figures) : finding('measuring', words.open, null, figures)
  }
}

/**
 * How long the line must still be watched, in ms: a second one longer than the first lasted, or a network that cuts
 * every line after as long would pass.
 */
export const lineNeedsMs = ({ state, openMs, cutAfterMs }: LineSeen): number =>
  cutAfterMs === null || (state !== 'open' && state !== 'opening') ? 0 : cutAfterMs + cutMarginMs - openMs

/** `line`: what was found of the connection. Where that fails, it says why, and joining has nothing to add. */
function joinFinding({ state, why, lacks, keepsNothing }: JoinSeen, line: Finding, done: boolean): Finding {
  const words = texts.join
  const another = boot.take(OLDEST.chrome, OLDEST.firefox, OLDEST.safari)
  if (lacks.length > 0) return finding('bad', boot.lacks(lacks.join(', ')), another)
  if (state === 'failed') return finding('bad', words.failed, another, why)
  if (state === 'proxy') return finding('bad', words.proxy, why)
  if (state === 'joined')
    return keepsNothing ? finding('fair', words.keepsNothing, words.askKeeps) : finding('good', words.good)
  if (!done) return finding('measuring', words.joining)
  if (line.verdict === 'bad' || line.verdict === 'untested') return finding('untested', words.noLine)
  return state === 'joining'
    ? finding('untested', words.late)
    : finding('bad', words.unreached, words.askUnreached, why)
}

export function pictureFinding({ renderer, framesPerSecond, failed }: PictureSeen, done: boolean): Finding {
  const words = texts.picture
  if (failed) return finding('bad', words.failed, words.askFailed)
  if (done && renderer === null) return finding('untested', words.late, words.askLate)
  if (renderer === null || framesPerSecond === null)
    return finding(done ? 'fair' : 'measuring', done ? words.slow : words.loading, done ? words.askSlow : null)
  const figures = words.figures(String(Math.round(framesPerSecond)), words.how[renderer])
  const isSlow = framesPerSecond < framesPerSecondMin
  return done
    ? finding(isSlow ? 'fair' : 'good', isSlow ? words.slow : words.good, isSlow ? words.askSlow : null, figures)
    : finding('measuring', words.counting, null, figures)
}

export function clockFinding({ aheadMs, jumpedMs, heldUpMs, wasAway }: ClockSeen, done: boolean): Finding {
  const words = texts.clock
  const figures = aheadMs === null ? words.unknown : words.figures(inSeconds(Math.abs(aheadMs), 'whole'))
  if (!done) return finding('measuring', words.watching, null, aheadMs === null ? null : figures)
  if (wasAway) return finding('fair', words.away, words.askAway, figures)
  // A laptop that slept held its page up too: the jump says more.
  if (jumpedMs > jumpMsMax) return finding('fair', words.jumped(inSeconds(jumpedMs, 'whole')), words.askJumped, figures)
  if (heldUpMs > heldUpMsMax)
    return finding('fair', words.heldUp(inSeconds(heldUpMs, 'whole')), words.askHeldUp, figures)
  if (aheadMs !== null && Math.abs(aheadMs) > wrongMsMax) return finding('fair', words.wrong, words.askWrong, figures)
  return finding('good', words.good, null, figures)
}

export type Findings = { readonly [Part in keyof Seen]: Finding }

export function findingsOf(seen: Seen, host: string, done: boolean): Findings {
  // A proxy that spoils the join shuts the line too: the network is not to blame.
  const line =
    seen.join.state === 'proxy' && seen.line.state === 'shut'
      ? finding('untested', texts.join.proxy)
      : lineFinding(seen.line, host, done)
  return {
    line,
    join: joinFinding(seen.join, line, done),
    picture: pictureFinding(seen.picture, done),
    clock: clockFinding(seen.clock, done),
  }
}

/** The worst of them; null while one is still being measured and none is bad. */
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

/** All of it as plain text, for a mail to whoever can help. `browser`: as it names itself. */
export function reportOf(findings: Findings, host: string, browser: string, at: Date): string {
  const overall = overallOf(findings)
  return [
    `${texts.reportTitle}: ${host}, ${at.toISOString().slice(0, 16).replace('T', ' ')} UTC`,
    ...(overall === null ? [] : [texts.overall[overall]]),
    '',
    ...(Object.keys(findings) as (keyof Findings)[]).flatMap(part => {
      const { verdict, says, figures, ask } = findings[part]
      return [
        `${texts.parts[part]}: ${texts.verdicts[verdict]}. ${says}${figures === null ? '' : ` (${figures})`}`,
        ...(ask === null ? [] : [`  ${ask}`]),
      ]
    }),
    '',
    `${texts.browser}: ${browser}`,
  ].join('\n')
}
