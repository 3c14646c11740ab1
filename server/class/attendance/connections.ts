import { CLOSE_CODES } from '#shared/wire/messages.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import type { Who } from './admission.ts'
import type { Page } from '../../round/page.ts'

/** Maximum number of notices buffered while no instructor is connected. The oldest are dropped. */
const NEWS_MAX = 5
/** Close reasons shown to a student who is removed from the roster. */
export const DISMISSED = {
  removed: 'The instructor took you off the list of this class.',
  gaveWay: 'This class was full, and somebody else has your place now. Join again with your name.',
} as const

/** The connected pages of a class: one per student and one per instructor device. A newer tab replaces an older one. */
export class Connections {
  readonly #students = new Map<string, Page>()
  readonly #awaited = new Map<string, NodeJS.Timeout>()
  readonly #instructors = new Map<string, Page>()
  #news: ToClient['notice'][] = []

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
   * Returns whether the student is connected from a page load other than `load`. A half-open earlier connection of the
   * same page load does not count.
   */
  isElsewhere(student: string, load: string | undefined): boolean {
    const page = this.#students.get(student)
    return page !== undefined && page.load !== load
  }

  /** Registers a page. A page that it replaces is notified and closed. */
  enter(who: Who, page: Page): void {
    if (who.role === 'host') {
      const before = this.#instructors.get(who.device) ?? null
      this.#instructors.set(who.device, page)
      evict(before, 'You opened this class in another tab. That one is in charge now.')
      return
    }
    const before = this.#students.get(who.id) ?? null
    this.#students.set(who.id, page)
    this.#expectNoMore(who.id)
    evict(before, 'You opened your seat in another tab. That one has it now.')
  }

  /** Notifies the user's current page that it replaced another one, which may have belonged to a different person. */
  notifyOfReplacement(who: Who): void {
    if (who.role === 'host')
      this.#instructors
        .get(who.device)
        ?.send('notice', { text: 'This class was open in another tab. That one is closed now.', kind: 'info' })
    else
      this.#students.get(who.id)?.send('notice', {
        text: 'Your seat was open in another tab, which is closed now. If that was not you, tell your instructor.',
        kind: 'warning',
      })
  }

  /** Unregisters a page. Returns false if a newer page has already replaced it. */
  leave(who: Who, page: Page): boolean {
    if (who.role === 'host') return this.#instructors.get(who.device) === page && this.#instructors.delete(who.device)
    return this.#students.get(who.id) === page && this.#students.delete(who.id)
  }

  /**
   * Calls `onExpired` unless the student reconnects within `ms`. Does nothing if a timer is already running for them.
   */
  expect(student: string, ms: number, then: () => void): void {
    if (this.#awaited.has(student)) return
    this.#awaited.set(
      student,
      setTimeout(() => {
        this.#awaited.delete(student)
        if (!this.#students.has(student)) then()
      }, ms),
    )
  }

  /** Returns whether a disconnected student's grace period is still running. */
  isExpected(student: string): boolean {
    return this.#awaited.has(student)
  }

  expectNobody(): void {
    for (const student of [...this.#awaited.keys()]) this.#expectNoMore(student)
  }

  #expectNoMore(student: string): void {
    clearTimeout(this.#awaited.get(student))
    this.#awaited.delete(student)
  }

  /** Disconnects a student who has been removed from the roster. */
  dismiss(student: string, why: keyof typeof DISMISSED): void {
    const page = this.#students.get(student)
    this.#students.delete(student)
    this.#expectNoMore(student)
    page?.close(CLOSE_CODES[why], DISMISSED[why])
  }

  /** Sends a notice to all instructors, or buffers it until one connects. */
  notifyInstructors(notice: ToClient['notice']): void {
    if (this.#instructors.size === 0) this.#news = [...this.#news, notice].slice(-NEWS_MAX)
    else this.sendToInstructors('notice', notice)
  }

  /** Sends a message to all instructor pages. */
  sendToInstructors<K extends keyof ToClient>(type: K, body: ToClient[K]): void {
    for (const page of this.#instructors.values()) page.send(type, body)
  }

  /** Sends the notices that were buffered while no instructor was connected. */
  flushNotices(): void {
    const news = this.#news
    this.#news = []
    for (const notice of news) this.notifyInstructors(notice)
  }

  notifyStudents(notice: ToClient['notice']): void {
    for (const page of this.#students.values()) page.send('notice', notice)
  }

  sendHome(): void {
    for (const page of [...this.#instructors.values(), ...this.#students.values()])
      page.close(CLOSE_CODES.ended, 'This class has ended.')
  }
}

function evict(page: Page | null, reason: string): void {
  page?.send('notice', { text: reason, kind: 'warning' })
  page?.close(CLOSE_CODES.replaced, reason)
}
