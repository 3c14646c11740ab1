// Measures for how much of a round a student was away. In a class, a bot stands in for a student who leaves or idles.
// A solo round has no stand-in, so a student also counts as away while they leave their cards unanswered.

import { STAND_IN_S_DEFAULT } from '../../classroom/limits.ts'
import type { SimMs } from '../../sim/model/types.ts'

/** A shorter time without a press is thinking. */
const SILENCE_MS_MIN = 30_000
/** A card that stays on screen for longer has been ignored. A slow student may miss one that leaves sooner. */
const READING_MS_MAX = 16_000
/** For how long cards must have needed an answer during a silence, with and without an ignored card. */
const NEEDED_MS_MIN = { ignored: 10_000, otherwise: 40_000 }
/** The idle time in a round that is forgiven if the student returns. A class waits as long before a bot stands in. */
const FORGIVEN_MS_MAX = 1_000 * STAND_IN_S_DEFAULT

/** The time for which a seat was a student's, and the part of it for which they were away. */
export interface Attendance {
  seatedMs: number
  awayMs: number
}

/** The attendance of one student. */
export class AttendanceTracker {
  #player: 'student' | 'stand-in' | 'bot' = 'bot'
  #nowMs: SimMs = 0
  #seatedMs = 0
  #standInMs = 0
  /** The total of the past silences in which the student was idle. */
  #idleMs = 0
  #forgivenMs = 0
  /** The student's time since the first card after their last press. Null until there is such a card. */
  #silentMs: number | null = null
  /** The part of that time in which a card needed an answer. */
  #neededMs = 0
  #shown: { key: string; forMs: number } | null = null
  #hasIgnoredCard = false

  /** Accounts for the time up to `nowMs`. `player` has the seat from then on. */
  advance(nowMs: SimMs, player: 'student' | 'stand-in' | 'bot'): void {
    const elapsedMs = nowMs - this.#nowMs
    if (this.#player !== 'bot') this.#seatedMs += elapsedMs
    if (this.#player === 'stand-in') this.#standInMs += elapsedMs
    if (this.#player === 'student' && this.#silentMs !== null) this.#silentMs += elapsedMs
    if (player !== this.#player) this.#endSilence()
    this.#nowMs = nowMs
    this.#player = player
  }

  /** Records that the card `key` is on screen from `atMs` for `forMs`, and whether any card needs an answer. */
  onCard(key: string, atMs: SimMs, forMs: number, isAnswerNeeded: boolean): void {
    this.#silentMs ??= this.#nowMs - atMs
    if (isAnswerNeeded) this.#neededMs += forMs
    this.#shown = { key, forMs: forMs + (this.#shown?.key === key ? this.#shown.forMs : 0) }
    this.#hasIgnoredCard ||= this.#shown.forMs > READING_MS_MAX
  }

  /** Records a press on a card, with which an idle student returns. */
  onPress(): void {
    this.onNothingDue()
    this.#forgivenMs = Math.min(this.#idleMs, FORGIVEN_MS_MAX)
  }

  /** Records that the student owes no answer. If one was needed only briefly, they were waiting and not away. */
  onNothingDue(): void {
    if (this.#neededMs <= READING_MS_MAX) this.#hasIgnoredCard = false
    this.#endSilence()
  }

  #endSilence(): void {
    this.#idleMs += this.#currentIdleMs()
    this.#silentMs = this.#shown = null
    this.#hasIgnoredCard = false
    this.#neededMs = 0
  }

  /** An idle student has been away since the first card that they left unanswered. */
  #currentIdleMs(): number {
    const silentMs = this.#silentMs ?? 0
    const isIdle =
      silentMs >= SILENCE_MS_MIN && this.#neededMs >= NEEDED_MS_MIN[this.#hasIgnoredCard ? 'ignored' : 'otherwise']
    return isIdle ? silentMs : 0
  }

  /** Returns the attendance so far. */
  result(): Attendance {
    const awayMs = this.#standInMs + this.#idleMs + this.#currentIdleMs() - this.#forgivenMs
    return { seatedMs: this.#seatedMs, awayMs }
  }
}
