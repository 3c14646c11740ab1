// Measures for how much of a round a student was away. In a class, a bot stands in for a student who leaves or idles.
// A solo round has no stand-in, so a student also counts as away while they leave their cards unanswered.

import type { SimMs } from '../../sim/model/types.ts'

/** A student is idle once cards have needed an answer for this long in all since their last press on one. */
export const IDLE_AFTER_MS = 20_000
/** Half of that is enough for a student who has pressed nothing for this long, and has not come back. */
const GONE_AFTER_MS = 60_000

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
  #awayMs = 0
  /** The student's time since the first card after their last press. Null until there is such a card. */
  #silentMs: number | null = null
  /** The part of that time in which a card needed an answer. */
  #neededMs = 0

  /** Accounts for the time up to `nowMs`. `player` has the seat from then on. */
  advance(nowMs: SimMs, player: 'student' | 'stand-in' | 'bot'): void {
    const elapsedMs = nowMs - this.#nowMs
    if (this.#player !== 'bot') this.#seatedMs += elapsedMs
    if (this.#player === 'stand-in') this.#awayMs += elapsedMs
    if (this.#player === 'student' && this.#silentMs !== null) this.#silentMs += elapsedMs
    if (player !== this.#player) this.endSilence()
    this.#nowMs = nowMs
    this.#player = player
  }

  /** Records that a card awaits the student at `atMs`, and that an answer has been needed for another `neededMs`. */
  onCard(atMs: SimMs, neededMs: number): void {
    this.#silentMs ??= this.#nowMs - atMs
    this.#neededMs += neededMs
  }

  /** Records a press on a card. */
  endSilence(): void {
    this.#awayMs += this.#idleMs(IDLE_AFTER_MS)
    this.#silentMs = null
    this.#neededMs = 0
  }

  /** Returns the attendance so far. An idle student has been away since the first card that they left unanswered. */
  result(): Attendance {
    const neededMsMin = (this.#silentMs ?? 0) >= GONE_AFTER_MS ? IDLE_AFTER_MS / 2 : IDLE_AFTER_MS
    return { seatedMs: this.#seatedMs, awayMs: this.#awayMs + this.#idleMs(neededMsMin) }
  }

  #idleMs(neededMsMin: number): number {
    return this.#neededMs >= neededMsMin ? (this.#silentMs ?? 0) : 0
  }
}
