// Decides when to ask a student for a bet: a guess about something that their node cannot see. It uses only what is on
// the student's screen, so the question leaks nothing. Times are the round's simulated ms, because a node's own clock
// may jump.

import type { Level, Self, SimMs } from '#shared/sim/model/types.ts'
import { QUIET_BEFORE_BET_MS } from '#shared/seat/bet.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { pendingTasks } from '#shared/analysis/decisions/pending-tasks.ts'

/**
 * A student counts as busy after this many prompts in the last minute, or while an action is pending. A busy student is
 * asked for a bet only after `BUSY_QUIET_MS` without a prompt.
 */
const BUSY_PROMPT_COUNT = 6
const BUSY_QUIET_MS = 25_000
/** No bet is asked for this long after a crash or pause. */
const RECOVERY_GRACE_MS = 6_000
/** A bet older than this is dismissed by the next decision. */
const STALE_MS = 8_000

/** A student who has chosen to wait on every card is asked after this long, however often new cards arrive. */
const WAITING_MS = 4_000

interface BetPrompt {
  bet: string
  values: readonly number[]
  promptedAtMs: SimMs
  /** The time that the bet refers to. It follows the current time until the question no longer applies (`isPast`). */
  aboutMs: SimMs
  isPast: boolean
}

/** Updates a prompt's values from the node's current state, so that it never contradicts the screen. */
function refreshPrompt({ play: { bets } }: Mission, prompt: BetPrompt, self: Self, nowMs: SimMs): BetPrompt {
  const spec = bets[prompt.bet]
  const values = prompt.isPast ? null : (spec?.values(self) ?? null)
  return values === null || (spec?.isAboutPeer === true && values[0] !== prompt.values[0])
    ? { ...prompt, isPast: true }
    : { ...prompt, values, aboutMs: nowMs }
}

export interface BetScheduler {
  /**
   * Call a few times a second, with null for `self` while the node is down. `isWaiting`: there are cards, and the
   * student waits on all of them. Returns what has newly appeared.
   */
  update(level: Level, self: Self | null, nowMs: SimMs, isWaiting?: boolean): 'decision' | 'bet' | null
  /** Returns the latest bet. It has no deadline, and remains until another prompt replaces it or the node stops. */
  currentPrompt(): BetPrompt | null
}

/** Schedules bets for one seat from `fromMs` on. Skips bets that could not be settled before `endMs()`. */
export function createBetScheduler(mission: Mission, fromMs: SimMs, endMs: () => SimMs): BetScheduler {
  let prompt: BetPrompt | null = null
  let lastBet = ''
  let openKeys: readonly string[] = []
  let promptTimesMs: SimMs[] = []
  let stoppedMs = -Infinity
  let lastBetMs = -Infinity
  let waitingSinceMs = Infinity
  /** Picks a bet, avoiding the previous one if there is another. */
  const nextBet = (self: Self, promptedAtMs: SimMs): BetPrompt | null => {
    const possible = Object.entries(mission.play.bets).flatMap(([bet, spec]) => {
      const values = spec.values(self)
      return values === null || promptedAtMs + (spec.offsetMs?.(values) ?? 0) > endMs()
        ? []
        : [{ bet, values, promptedAtMs, aboutMs: promptedAtMs, isPast: false }]
    })
    return possible.find(({ bet }) => bet !== lastBet) ?? possible[0] ?? null
  }
  return {
    currentPrompt: () => prompt,
    update(level, self, nowMs, isWaiting = false) {
      waitingSinceMs = isWaiting ? Math.min(waitingSinceMs, nowMs) : Infinity
      if (self === null || level === 'L3') {
        prompt = null
        stoppedMs = nowMs
        return null
      }
      prompt &&= refreshPrompt(mission, prompt, self, nowMs)
      const questions = pendingTasks(mission, level, self).filter(({ isMechanical }) => !isMechanical)
      const isNew = questions.some(({ key }) => !openKeys.includes(key))
      const recentMs = promptTimesMs.filter(ms => nowMs - ms < 60_000)
      const isBusy = recentMs.length >= BUSY_PROMPT_COUNT || questions.some(({ action }) => action !== null)
      const isQuiet = nowMs - (promptTimesMs.at(-1) ?? fromMs) >= (isBusy ? BUSY_QUIET_MS : QUIET_BEFORE_BET_MS)
      openKeys = questions.map(({ key }) => key)
      const hasWaited = nowMs - waitingSinceMs >= WAITING_MS && nowMs - lastBetMs >= QUIET_BEFORE_BET_MS
      const bet =
        !isNew && (isQuiet || hasWaited) && nowMs - stoppedMs >= RECOVERY_GRACE_MS ? nextBet(self, nowMs) : null
      if (!isNew && bet === null) return null
      promptTimesMs = [...recentMs, nowMs]
      prompt = bet ?? (prompt !== null && nowMs - prompt.promptedAtMs < STALE_MS ? prompt : null)
      lastBet = bet?.bet ?? lastBet
      lastBetMs = bet?.promptedAtMs ?? lastBetMs
      return isNew ? 'decision' : 'bet'
    },
  }
}
