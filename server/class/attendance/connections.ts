import { CLOSE_CODES } from '#shared/wire/messages.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { Identity } from './admission.ts'
import type { Connection } from '../../round/connection.ts'
import type { CancelTimer, Clock } from '../../infra/clock.ts'

/** Maximum number of notices buffered while no instructor is connected. The oldest are dropped. */
const BUFFERED_NOTICES_MAX = 5
/** Close reasons shown to a student who is removed from the roster. */
export const REMOVAL_REASONS = {
  merged: { code: 'unavailable' },
  removed: { code: 'removed' },
  evicted: { code: 'evicted' },
  trialEnded: { code: 'trial-ended' },
} as const

/**
 * The open connections of a class: one per student and one per instructor device. A newer connection
 * replaces an older one.
 */
export class Connections {
  readonly #students = new Map<string, Connection>()
  readonly #graceTimers = new Map<string, CancelTimer>()
  readonly #instructors = new Map<string, Connection>()
  #bufferedNotices: MessagesToClient['notice'][] = []
  readonly #clock: Clock

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The instructors' connections, by device name. */
  get instructors(): ReadonlyMap<string, Connection> {
    return this.#instructors
  }
  get students(): ReadonlyMap<string, Connection> {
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
    const connection = this.#students.get(student)
    return connection !== undefined && connection.load !== load
  }

  /** Registers a connection. One that it replaces is closed, and stays closed only if it is another tab's. */
  register(who: Identity, connection: Connection): void {
    const [connections, key] = this.#entryOf(who)
    const previous = connections.get(key) ?? null
    connections.set(key, connection)
    if (who.role === 'student') this.cancelGracePeriod(who.id)
    closeReplaced(previous, connection, {
      code: who.role === 'instructor' ? 'instructor-page-replaced' : 'seat-replaced',
    })
  }

  #entryOf(who: Identity): [connections: Map<string, Connection>, key: string] {
    return who.role === 'instructor' ? [this.#instructors, who.device] : [this.#students, who.id]
  }

  /** Notifies the user's current page that it replaced another one, which may have belonged to a different person. */
  notifyOfReplacement(who: Identity): void {
    const [connections, key] = this.#entryOf(who)
    const connection = connections.get(key)
    if (who.role === 'student')
      connection?.send('notice', { reason: { code: 'other-seat-page-closed' }, kind: 'warning' })
    else connection?.send('notice', { reason: { code: 'other-instructor-page-closed' }, kind: 'info' })
  }

  /** Unregisters a connection. Returns false if a newer one has already replaced it. */
  unregister(who: Identity, connection: Connection): boolean {
    const [connections, key] = this.#entryOf(who)
    return connections.get(key) === connection && connections.delete(key)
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
    const connection = this.#students.get(student)
    this.#students.delete(student)
    this.cancelGracePeriod(student)
    connection?.close(CLOSE_CODES[why], REMOVAL_REASONS[why])
  }

  /** Sends a notice to all instructors, or buffers it until one connects. */
  notifyInstructors(notice: MessagesToClient['notice']): void {
    if (this.#instructors.size === 0)
      this.#bufferedNotices = [...this.#bufferedNotices, notice].slice(-BUFFERED_NOTICES_MAX)
    else this.sendToInstructors('notice', notice)
  }

  /** Sends a message to all instructor pages. */
  sendToInstructors<K extends keyof MessagesToClient>(type: K, body: MessagesToClient[K]): void {
    for (const connection of this.#instructors.values()) connection.send(type, body)
  }

  /** Sends the notices that were buffered while no instructor was connected. */
  flushNotices(): void {
    const bufferedNotices = this.#bufferedNotices
    this.#bufferedNotices = []
    for (const notice of bufferedNotices) this.notifyInstructors(notice)
  }

  notifyStudents(notice: MessagesToClient['notice']): void {
    for (const connection of this.#students.values()) connection.send('notice', notice)
  }

  closeAll(): void {
    for (const connection of [...this.#instructors.values(), ...this.#students.values()])
      connection.close(CLOSE_CODES.ended, { code: 'class-ended' })
  }
}

function closeReplaced(previous: Connection | null, { load }: Connection, reason: ServerError): void {
  if (previous === null) return
  if (load !== undefined && load === previous.load)
    return previous.close(CLOSE_CODES.duplicate, { code: 'unavailable' })
  previous.send('notice', { reason, kind: 'warning' })
  previous.close(CLOSE_CODES.replaced, reason)
}
