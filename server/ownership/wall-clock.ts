// Protects retention against a wrong system date, for example after a dead battery or a mistake in the settings. One
// wrong reading must not delete data. But on the first day, it is indistinguishable from a server that was switched off
// over the summer.
//
// The rule: a date far from the server's last run is distrusted, and nothing is deleted by date meanwhile. It becomes
// trusted once the server has run with it on three successively later days. Correcting the clock also ends the
// distrust.
//
// The rule counts days instead of hours, because a laptop used for one lesson a week runs for an hour at a time. It
// requires three, because someone who corrects a date may get it wrong twice. As a result, personal data stays two days
// longer after the holidays, or two weeks longer on that laptop. A clock that resets on every boot never becomes
// trusted: nothing is deleted by date until it is set, and every start prints a warning.
//
// If several servers share a database, each check by a server with a correct clock resets the count, so a server with a
// wrong clock never becomes trusted.

import { logger } from '../infra/logger.ts'
import type { ClockHistory, Store } from '../store/types.ts'

export const DAY_MS = 86_400_000
/** The largest forward jump that is trusted at once. Two weeks without a lesson are normal. */
const AHEAD_MS_MAX = 15 * DAY_MS
const DAYS_UNTIL_TRUSTED = 3

/**
 * Returns whether `nowMs` is a plausible reading after `thenMs`. It may be up to a day earlier, because the clocks of
 * different servers differ.
 */
const isPlausibleAfter = (thenMs: number, nowMs: number): boolean =>
  nowMs >= thenMs - DAY_MS && nowMs <= thenMs + AHEAD_MS_MAX

/**
 * Returns the clock history after a reading of `nowMs`. `before` is null for a new store.
 *
 * - `ranMs`: when a server last ran with a trusted date.
 * - `sureMs`: the confirmed date, which is the last run on an earlier day. The clock has advanced a day beyond it.
 * - `dayMs`: when the latest counted day began, whether trusted or not.
 * - `doubtedDays`: on how many days the date has been distrusted, or 0 if it is trusted.
 */
export function updateClockHistory(before: ClockHistory | null, nowMs: number): ClockHistory {
  if (before === null) return { ranMs: nowMs, sureMs: nowMs, dayMs: nowMs, doubtedDays: 0 }
  const { ranMs, sureMs, dayMs, doubtedDays } = before
  const isLaterDay = nowMs >= dayMs + DAY_MS
  const wentBack = nowMs < dayMs - DAY_MS
  // The second test covers a clock that was a few days ahead, too little to be distrusted, and was corrected on the
  // same day.
  if (isPlausibleAfter(ranMs, nowMs) || isPlausibleAfter(sureMs, nowMs)) {
    if (doubtedDays === 0 && !isLaterDay && !wentBack) return { ...before, ranMs: nowMs }
    return {
      ranMs: nowMs,
      sureMs: isPlausibleAfter(ranMs, nowMs) ? Math.min(ranMs, nowMs) : sureMs,
      dayMs: nowMs,
      doubtedDays: 0,
    }
  }
  if (doubtedDays === 0 || wentBack) return { ...before, dayMs: nowMs, doubtedDays: 1 }
  if (!isLaterDay) return before
  if (doubtedDays + 1 < DAYS_UNTIL_TRUSTED) return { ...before, dayMs: nowMs, doubtedDays: doubtedDays + 1 }
  return { ranMs: nowMs, sureMs: Math.min(ranMs, nowMs), dayMs: nowMs, doubtedDays: 0 }
}

/** A distrusted clock reading, and the time when a server last ran, in Unix ms. */
export interface DistrustedClockReading {
  readonly clockMs: number
  readonly lastRunMs: number
}

const formatDate = (ms: number): string => new Date(ms).toISOString().slice(0, 10)

/** Formats the warning for the operator. */
export const formatClockWarning = ({ clockMs, lastRunMs }: DistrustedClockReading): string =>
  `The system clock says ${formatDate(clockMs)}, but Netsplit last ran on ${formatDate(lastRunMs)}: nothing is deleted by date until the clock is corrected, or has been consistent on ${DAYS_UNTIL_TRUSTED} days.`

/** The wall clock for the retention of classes and share links, with a check of whether its date can be trusted. */
export class WallClock {
  readonly #store: Store
  readonly #wallMs: () => number
  #history: ClockHistory | null = null

  /** `wallMs` reads the system clock, in Unix ms. */
  constructor(store: Store, wallMs: () => number = Date.now) {
    this.#store = store
    this.#wallMs = wallMs
  }

  /** Checks the date against the stored history, and records that a server is running now. Call it periodically. */
  async check(): Promise<void> {
    const wasDistrusted = (this.#history?.doubtedDays ?? 0) > 0
    this.#history = updateClockHistory(await this.#store.readDates(), this.#wallMs())
    await this.#store.writeDates(this.#history)
    const { doubt } = this
    if (doubt !== null && !wasDistrusted) logger.warn({}, formatClockWarning(doubt))
    if (doubt === null && wasDistrusted) logger.warn({}, `The date ${formatDate(this.#wallMs())} is now trusted.`)
  }

  /** Null while the date is trusted. Reads the clock afresh, so it detects a jump before the next `check`. */
  get doubt(): DistrustedClockReading | null {
    const readingMs = this.#wallMs()
    const now = this.#history === null ? null : updateClockHistory(this.#history, readingMs)
    return now === null || now.doubtedDays === 0 ? null : { clockMs: readingMs, lastRunMs: now.ranMs }
  }

  /**
   * Returns the time to store and to compare with, in Unix ms. While a backward jump is distrusted, returns the time of
   * the last run instead. Otherwise, classes used and links created meanwhile would expire as soon as the clock is
   * corrected.
   */
  nowMs(): number {
    const { doubt } = this
    return doubt === null ? this.#wallMs() : Math.max(doubt.clockMs, doubt.lastRunMs)
  }

  /** The confirmed date: the last run on an earlier day, which a single wrong reading cannot move forward. */
  get sureMs(): number {
    return this.#history?.sureMs ?? 0
  }
}
