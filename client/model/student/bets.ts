import type { Level, Self, SimMs } from '#shared/sim/model/types.ts'
import { QUIET_MS } from '#shared/seat/bet.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { openQuestions } from '#shared/analysis/decisions/open-questions.ts'

/**
 * When a student is asked to bet. All that decides it is on the student's own screen, so the question tells nothing.
 * Times are simulated ms of the round: a node's own clock may jump.
 */

/** A student who had so many things in the last minute, or before whom a key waits, is left alone for longer. */
const BUSY_COUNT = 6
const BUSY_QUIET_MS = 25_000
/** After a crash or a pause there is so long to look around. */
const WAKING_MS = 6_000
/** A bet that has stood for so long gives way to the next decision. */
const STALE_MS = 8_000

interface AskedBet {
  bet: string
  values: readonly number[]
  askedMs: SimMs
  /** The moment that it is about: now, for as long as the question fits the screen; then it `isPast`. */
  aboutMs: SimMs
  isPast: boolean
}

/** A question with the numbers of this moment, so that it never contradicts the screen beside it. */
function followed({ bets }: Scenario, asked: AskedBet, self: Self, nowMs: SimMs): AskedBet {
  const spec = bets?.[asked.bet]
  const values = asked.isPast ? null : (spec?.values(self) ?? null)
  return values === null || (spec?.isAboutPeer === true && values[0] !== asked.values[0])
    ? { ...asked, isPast: true }
    : { ...asked, values, aboutMs: nowMs }
}

export interface BetWatch {
  /** Looks at the node, a few times a second; `self` null while it does not run. Returns what is new on its screen. */
  see(level: Level, self: Self | null, nowMs: SimMs): 'decision' | 'bet' | null
  /** The last question. It has no deadline, and stays until something else is asked, or until the node stops. */
  asked(): AskedBet | null
}

/** Watches one seat from `fromMs` on. No bet is asked that the round's end, at `endMs()`, would leave open. */
export function watchBets(scenario: Scenario, fromMs: SimMs, endMs: () => SimMs): BetWatch {
  let asked: AskedBet | null = null
  let lastBet = ''
  let open: readonly string[] = []
  let thingsMs: SimMs[] = []
  let stoppedMs = -Infinity
  /** Never the same bet twice in a row, unless there is no other. */
  const nextBet = (self: Self, askedMs: SimMs): AskedBet | null => {
    const possible = Object.entries(scenario.bets ?? {}).flatMap(([bet, spec]) => {
      const values = spec.values(self)
      return values === null || askedMs + (spec.offsetMs?.(values) ?? 0) > endMs()
        ? []
        : [{ bet, values, askedMs, aboutMs: askedMs, isPast: false }]
    })
    return possible.find(({ bet }) => bet !== lastBet) ?? possible[0] ?? null
  }
  return {
    asked: () => asked,
    see(level, self, nowMs) {
      if (self === null || level === 'L3') {
        asked = null
        stoppedMs = nowMs
        return null
      }
      asked &&= followed(scenario, asked, self, nowMs)
      const questions = openQuestions(scenario, level, self).filter(({ isHandWork }) => !isHandWork)
      const isNew = questions.some(({ key }) => !open.includes(key))
      const recentMs = thingsMs.filter(ms => nowMs - ms < 60_000)
      const isBusy = recentMs.length >= BUSY_COUNT || questions.some(({ action }) => action !== null)
      const isQuiet = nowMs - (thingsMs.at(-1) ?? fromMs) >= (isBusy ? BUSY_QUIET_MS : QUIET_MS)
      open = questions.map(({ key }) => key)
      const bet = !isNew && isQuiet && nowMs - stoppedMs >= WAKING_MS ? nextBet(self, nowMs) : null
      if (!isNew && bet === null) return null
      thingsMs = [...recentMs, nowMs]
      asked = bet ?? (asked !== null && nowMs - asked.askedMs < STALE_MS ? asked : null)
      lastBet = bet?.bet ?? lastBet
      return isNew ? 'decision' : 'bet'
    },
  }
}
