import { CLOSE_CODES } from '#shared/wire/messages.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { Identity } from './admission.ts'
import type { Page } from '../../round/connection.ts'
import type { CancelTimer, Clock } from '../../infra/clock.ts'

/** Maximum number of notices buffered while no instructor is connected. The oldest are dropped. */
const BUFFERED_NOTICES_MAX = 5
/** Close reasons shown to a student who is removed from the roster. */
export const REMOVAL_REASONS = {
  merged: { code: 'unavailable' },
  removed: { code: 'removed' },
  evicted: { code: 'evicted' },
} as const

/**
 * The open connections (`Page` objects) of a class: one per student and one per instructor device. A newer connection
 * replaces an older one.
 */
export class Connections {
  readonly #students = new Map<string, Page>()
  readonly #graceTimers = new Map<string, CancelTimer>()
  readonly #instructors = new Map<string, Page>()
  #bufferedNotices: MessagesToClient['notice'][] = []
  readonly #clock: Clock

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The instructors' pages, by device name. */
  get instructors(): ReadonlyMap<string, Page> {
    return this.#instructors
  }
  get students(): ReadonlyMap<string, Page> {
    return this.#students
  }
  get isEmpty(): boolean {
    return this.#instructors.size === 0 && this.#students.size === 0
  }

  /**
   * Returns whether the student has a connection whose page load id differs from `load`, which means that it comes from
   * another tab or from before a reload. A half-open earlier connection with the same id does not count.
   */
  isConnectedElsewhere(student: string, load: string | undefined): boolean {
    const page = this.#students.get(student)
    return page !== undefined && page.load !== load
  }

  /** Registers a page. A page that it replaces is closed, and stays closed only if it is another tab. */
  register(who: Identity, page: Page): void {
    const [pages, key] = this.#entryOf(who)
    const previous = pages.get(key) ?? null
    pages.set(key, page)
    if (who.role === 'student') this.cancelGracePeriod(who.id)
    closeReplaced(previous, page, { code: who.role === 'instructor' ? 'instructor-page-replaced' : 'seat-replaced' })
  }

  #entryOf(who: Identity): [pages: Map<string, Page>, key: string] {
    return who.role === 'instructor' ? [this.#instructors, who.device] : [this.#students, who.id]
  }

  /** Notifies the user's current page that it replaced another one, which may have belonged to a different person. */
  notifyOfReplacement(who: Identity): void {
    const [pages, key] = this.#entryOf(who)
    const page = pages.get(key)
    if (who.role === 'student') page?.send('notice', { reason: { code: 'other-seat-page-closed' }, kind: 'warning' })
    else page?.send('notice', { reason: { code: 'other-instructor-page-closed' }, kind: 'info' })
  }

  /** Unregisters a page. Returns false if a newer page has already replaced it. */
  unregister(who: Identity, page: Page): boolean {
    const [pages, key] = this.#entryOf(who)
    return pages.get(key) === page && pages.delete(key)
  }

  /**
   * Calls `onExpired` unless the student reconnects within `ms`. Does nothing if a timer is already running for them.
   */
  startGracePeriod(student: string, ms: number, onExpired: () => void): void {
    if (this.#graceTimers.has(student)) return
    this.#graceTimers.set(
      student,
      this.#clock.after(ms, () => {
        this.#graceTimers.delete(student)
        if (!this.#students.has(student)) onExpired()
      }),
    )
  }

  cancelGracePeriods(): void {
    for (const student of [...this.#graceTimers.keys()]) this.cancelGracePeriod(student)
  }

  /** Stops a student's grace period, if one runs, without calling its `onExpired`. */
  cancelGracePeriod(student: string): void {
    this.#graceTimers.get(student)?.()
    this.#graceTimers.delete(student)
  }

  /** Disconnects a student who has been removed from the roster. */
  disconnectStudent(student: string, why: keyof typeof REMOVAL_REASONS): void {
    const page = this.#students.get(student)
    this.#students.delete(student)
    this.cancelGracePeriod(student)
    page?.close(CLOSE_CODES[why], REMOVAL_REASONS[why])
  }

  /** Sends a notice to all instructors, or buffers it until one connects. */
  notifyInstructors(notice: MessagesToClient['notice']): void {
    if (this.#instructors.size === 0)
      this.#bufferedNotices = [...this.#bufferedNotices, notice].slice(-BUFFERED_NOTICES_MAX)
    else this.sendToInstructors('notice', notice)
  }

  /** Sends a message to all instructor pages. */
  sendToInstructors<K extends keyof MessagesToClient>(type: K, body: MessagesToClient[K]): void {
    for (const page of this.#instructors.values()) page.send(type, body)
  }

  /** Sends the notices that were buffered while no instructor was connected. */
  flushNotices(): void {
    const bufferedNotices = this.#bufferedNotices
    this.#bufferedNotices = []
    for (const notice of bufferedNotices) this.notifyInstructors(notice)
  }

  notifyStudents(notice: MessagesToClient['notice']): void {
    for (const page of this.#students.values()) page.send('notice', notice)
  }

  closeAll(): void {
    for (const page of [...this.#instructors.values(), ...this.#students.values()])
      page.close(CLOSE_CODES.ended, { code: 'class-ended' })
  }
}

function closeReplaced(previous: Page | null, { load }: Page, reason: ServerError): void {
  if (previous === null) return
  if (load !== undefined && load === previous.load)
    return previous.close(CLOSE_CODES.duplicate, { code: 'unavailable' })
  previous.send('notice', { reason, kind: 'warning' })
  previous.close(CLOSE_CODES.replaced, reason)
}
