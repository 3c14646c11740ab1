import { journal } from '../infra/journal.ts'
import type { SeenDates, Store } from '../store/types.ts'

/**
 * The date of a machine is wrong now and then: an empty battery, a slip in the settings, an evening of trying things
 * out. Nothing may be lost because a clock says so once. But a server that was off over the summer meets the same leap
 * of its date, and nobody can tell the two apart on the first day. So this is the rule:
 *
 * A date that is far from when the server last ran is doubted, and nothing is deleted by it. It is believed when the
 * server has run on three days by it, each later than the one before; or the clock is put right, and no more is said.
 *
 * Days and not hours, since a laptop that is used for one lesson a week runs for an hour at a time; and three, since
 * somebody who corrects a date may well get it wrong twice. So names stay two days longer after the holidays, and on
 * that laptop two weeks. Only a clock that begins anew at every start, because its battery is empty, gets nowhere:
 * there nothing is deleted by date until somebody sets it, and each start says so.
 *
 * Where several servers share a database, those that are right keep the one that is wrong from being believed: its days
 * are counted from the beginning after each look of another.
 */

export const DAY_MS = 86_400_000
/** Two weeks without a lesson are nothing special. */
const AHEAD_MS_MAX = 15 * DAY_MS
const BELIEVED_DAYS = 3

/**
 * Whether a clock can say `nowMs` when it said `thenMs` before. Several servers' clocks differ, so it may go back a
 * little.
 */
const follows = (thenMs: number, nowMs: number): boolean => nowMs >= thenMs - DAY_MS && nowMs <= thenMs + AHEAD_MS_MAX

/**
 * What is remembered once a clock says `nowMs`; `before`: null in a store that no server has looked after yet.
 *
 * `ranMs`: when a server last ran, by a date that is believed. `sureMs`: when it last ran on a day before that one, so
 * a date from which the clock has gone on for a day. `dayMs`: when the latest day began, believed or not.
 * `doubtedDays`: on how many days the date was doubted; 0: it is believed.
 */
export function seen(before: SeenDates | null, nowMs: number): SeenDates {
  if (before === null) return { ranMs: nowMs, sureMs: nowMs, dayMs: nowMs, doubtedDays: 0 }
  const { ranMs, sureMs, dayMs, doubtedDays } = before
  const isLaterDay = nowMs >= dayMs + DAY_MS
  const wentBack = nowMs < dayMs - DAY_MS
  // Also a clock that was ahead by a few days, which nobody doubted, and is put right on the same day.
  if (follows(ranMs, nowMs) || follows(sureMs, nowMs)) {
    if (doubtedDays === 0 && !isLaterDay && !wentBack) return { ...before, ranMs: nowMs }
    return {
      ranMs: nowMs,
      sureMs: follows(ranMs, nowMs) ? Math.min(ranMs, nowMs) : sureMs,
      dayMs: nowMs,
      doubtedDays: 0,
    }
  }
  if (doubtedDays === 0 || wentBack) return { ...before, dayMs: nowMs, doubtedDays: 1 }
  if (!isLaterDay) return before
  if (doubtedDays + 1 < BELIEVED_DAYS) return { ...before, dayMs: nowMs, doubtedDays: doubtedDays + 1 }
  return { ranMs: nowMs, sureMs: Math.min(ranMs, nowMs), dayMs: nowMs, doubtedDays: 0 }
}

/** A date that is doubted, and the one when the server last ran, in ms since 1970. */
export interface Doubt {
  readonly saysMs: number
  readonly ranMs: number
}

const dayOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10)

/** For whoever runs the server. */
export const sentenceOf = ({ saysMs, ranMs }: Doubt): string =>
  `The clock of this machine says ${dayOf(saysMs)}, but Netsplit last ran on ${dayOf(ranMs)}: nothing is deleted by date until the clock is right, or has said so on ${BELIEVED_DAYS} days.`

/** The date by which classes and links are kept, and whether it is believed. */
export class WallClock {
  readonly #store: Store
  readonly #wallMs: () => number
  #seen: SeenDates | null = null

  /** `wallMs`: the machine's own clock, in ms since 1970. */
  constructor(store: Store, wallMs: () => number = Date.now) {
    this.#store = store
    this.#wallMs = wallMs
  }

  /** Compares the date with when a server last ran, and notes that one runs now. To be called now and then. */
  async look(): Promise<void> {
    const wasDoubted = (this.#seen?.doubtedDays ?? 0) > 0
    this.#seen = seen(await this.#store.readDates(), this.#wallMs())
    await this.#store.noteDates(this.#seen)
    const { doubt } = this
    if (doubt !== null && !wasDoubted) journal.warn({}, sentenceOf(doubt))
    if (doubt === null && wasDoubted) journal.warn({}, `The date ${dayOf(this.#wallMs())} is believed.`)
  }

  /** Null while the date is believed. A clock that was set a moment ago is doubted before anybody has looked. */
  get doubt(): Doubt | null {
    const saysMs = this.#wallMs()
    const now = this.#seen === null ? null : seen(this.#seen, saysMs)
    return now === null || now.doubtedDays === 0 ? null : { saysMs, ranMs: now.ranMs }
  }

  /**
   * The date to write down and to compare with. A clock that went back is not followed while it is doubted: what is
   * used or shared meanwhile would else be too old as soon as it is put right.
   */
  nowMs(): number {
    const { doubt } = this
    return doubt === null ? this.#wallMs() : Math.max(doubt.saysMs, doubt.ranMs)
  }

  /** A date from which the clock has gone on for a day. */
  get sureMs(): number {
    return this.#seen?.sureMs ?? 0
  }
}
