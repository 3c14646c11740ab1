import { setTimeout as rest } from 'node:timers/promises'
import { seatOf, takeSeat } from '#shared/classroom/seats.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassRecord, RoundRecord } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import { logger } from '../infra/journal.ts'
import { hashOf, keysOf, newSeed } from '../infra/secrets.ts'
import { ClassLog } from '../round/class-log.ts'
import type { Page } from '../round/page.ts'
import type { Round } from '../round/round.ts'
import { headersOf } from '../round/recordings.ts'
import { readInParts } from '../store/read-in-parts.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import { admits, JoinRefused } from './attendance/admission.ts'
import type { Admission, Who } from './attendance/admission.ts'
import { Allowances } from './attendance/allowances.ts'
import { CommandNumbers } from './commands/command-numbers.ts'
import type { Commandable } from './commands/run-command.ts'
import { SessionTeller } from './commands/session-teller.ts'
import { Connections } from './attendance/connections.ts'
import type { DISMISSED } from './attendance/connections.ts'
import { Failures } from './failures.ts'
import { IdleStudents } from './attendance/idle-students.ts'
import { Newcomers } from './attendance/newcomers.ts'
import { Questions } from './questions.ts'
import { RecordStore } from './record-store.ts'
import { receive } from './receive.ts'
import { authorOf, instructorAuthor } from './reply.ts'
import { DiskQuota } from './resources/disk-quota.ts'
import type { DiskLimits } from './resources/disk-quota.ts'
import type { MemoryBudget } from './resources/memory-budget.ts'
import { Residency } from './resources/residency.ts'
import { RoundLifecycle } from './round-lifecycle.ts'
import { Scores } from './scores.ts'
import { Survey } from './survey.ts'
import { Seats } from './attendance/seats.ts'

/** Longest time a join waits for its round to load, in ms. After that the page joins and sees that it is loading. */
const DOOR_MS_MAX = 1_000

export interface ClassParts {
  store: Store
  classId: string
  ownerEpoch: number
  instructorSecretHash: string
  record: ClassRecord
  /** The memory budget and the disk limits are shared by all classes on the server. */
  memory: MemoryBudget
  disk: DiskLimits
  now(): number
  /** Time after which a bot replaces a disconnected student, in wall-clock ms. */
  dropMs: number
  /** Source of seeds for new rounds. Defaults to random seeds. */
  newSeed?: () => Seed
  /** The clock used for retention, in ms since 1970. Defaults to `Date.now`. */
  wallMs?: () => number
}

/** Callbacks to the Colyseus room that holds the class's connections. */
export interface ClassEvents {
  /** Called when the lobby state has changed. */
  changed(): void
  /** Called when the class has ended or moved to another server, so that the room can be disposed. */
  gone(): void
}

/**
 * The live state of one class: its connected users, the instructor's commands and the current round. It communicates
 * through `Page` objects and does not depend on the socket layer.
 */
export class ClassSession implements Commandable {
  readonly id: string
  readonly recordStore: RecordStore
  readonly log: ClassLog
  readonly store: Store
  readonly ownerEpoch: number
  events: ClassEvents = { changed() {}, gone() {} }
  readonly connections = new Connections()
  readonly allowances = new Allowances()
  readonly questions = new Questions(this)
  readonly survey = new Survey(this)
  readonly scores = new Scores(this)
  readonly failures = new Failures(this)
  readonly newcomers: Newcomers
  readonly seats: Seats
  readonly idle: IdleStudents
  readonly #parts: ClassParts
  readonly #sessionTeller = new SessionTeller(this)
  readonly commandNumbers: CommandNumbers
  readonly #rounds: RoundLifecycle
  readonly residency: Residency
  readonly quota: DiskQuota
  /**
   * The network whose share of server resources the class uses: that of its creator or, after a restart, of the first
   * page to join. Empty until known.
   */
  network = ''
  /** Whether the store has log records of this class that `log` has not yet read. */
  #isLogUnread: boolean
  #recalling: Promise<void> | null = null
  #hasEnded = false

  constructor(parts: ClassParts) {
    this.#parts = parts
    this.id = parts.classId
    this.store = parts.store
    this.ownerEpoch = parts.ownerEpoch
    this.recordStore = new RecordStore(
      parts.store,
      parts.classId,
      parts.ownerEpoch,
      parts.record,
      why => this.lose(why),
      parts.wallMs,
    )
    this.quota = new DiskQuota(parts.disk, {
      low: text => this.connections.notifyInstructors({ text, kind: 'warning' }),
      exceeded: text => this.#rounds.cutShort(text),
    })
    this.#isLogUnread = parts.record.round > 0
    this.log = new ClassLog(parts.store, parts.classId, parts.ownerEpoch, {
      admit: records => this.quota.admit(records, this.network, parts.now()),
      failed: why => this.failures.diskFailed(why),
      recovered: wasFull => this.failures.diskRecovered(wasFull),
      lost: why => this.lose(why),
    })
    this.newcomers = new Newcomers(this, parts.now)
    this.seats = new Seats(this, parts.dropMs, error => this.failures.mistake('A seat', error))
    this.idle = new IdleStudents(this)
    this.commandNumbers = new CommandNumbers(this)
    this.#rounds = new RoundLifecycle(this, () => parts.now())
    this.residency = new Residency(this, this.#rounds, parts.memory, () => parts.now())
  }

  get record(): ClassRecord {
    return this.recordStore.record
  }
  get round(): Round | null {
    return this.#rounds.current
  }
  get here(): ReadonlySet<string> {
    return new Set(this.connections.students.keys())
  }
  get absent(): ReadonlySet<string> {
    return this.seats.absent
  }
  get instructorSecretHash(): string {
    return this.#parts.instructorSecretHash
  }
  get isServed(): boolean {
    return !this.#hasEnded
  }
  get isEmpty(): boolean {
    return this.connections.isEmpty
  }
  changed(): void {
    this.#sessionTeller.sendIfChanged()
    this.events.changed()
  }
  newSeed(): Seed {
    return (this.#parts.newSeed ?? newSeed)()
  }

  // Joining and leaving.

  /** Checks whether a join would be admitted. Has no side effects. */
  admits(options: JoinOptions): Admission {
    return admits(this.record, this.#parts.instructorSecretHash, options, {
      absent: this.absent,
      devices: [...this.connections.instructors.keys()],
      makesRoom: () => this.newcomers.givesWay(this.record) !== null,
      isElsewhere: (student, load) => this.connections.isElsewhere(student, load),
    })
  }

  /**
   * Returns the identity under which a join is admitted, or throws `JoinRefused`. Call it again after every `await`,
   * because the student may have been removed in the meantime.
   */
  #admitted(options: JoinOptions): Extract<Admission, { ok: true }>['who'] {
    const admission = this.admits(options)
    if (!admission.ok) throw new JoinRefused(admission.code, admission.reason)
    return admission.who
  }

  /** Admits a page and sends it the current state. Throws `JoinRefused`. */
  async join(options: JoinOptions, page: Page): Promise<Who> {
    if (this.record.round > 0 && this.admits(options).ok) await this.#prepareFor(options.role)
    const who = this.#admitted(options)
    this.network ||= page.network ?? ''
    if (who.role === 'host') await this.#admitInstructor(who, page, options)
    else if (who.role === 'student') await this.#seatStudent(who.id, page, options)
    else return this.#seatNewcomer(who.name, page)
    return who
  }

  /** Loads the log and, if needed, the round for a joining page. Throws `JoinRefused` if the store fails. */
  async #prepareFor(role: JoinOptions['role']): Promise<void> {
    try {
      await this.recallLog()
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      throw new JoinRefused(JOIN_ERROR_CODES.unavailable, 'The server cannot do this at the moment. Try again.')
    }
    this.residency.want(role)
    const { reading } = this.residency
    if (reading !== null) await Promise.race([reading, rest(DOOR_MS_MAX, null, { ref: false })])
  }

  /**
   * Reads the log that a previous owner wrote, once. Rejects with `StoreError`; the next call resumes where this one
   * failed.
   */
  async recallLog(): Promise<void> {
    if (!this.#isLogUnread) return
    await (this.#recalling ??= this.#readLog().finally(() => {
      this.#recalling = null
    }))
  }

  async #readLog(): Promise<void> {
    for await (const records of readInParts(part => this.store.read(this.id, part), this.log.lastSeq + 1)) {
      this.log.recall(records)
      this.quota.count(records)
    }
    this.#isLogUnread = false
  }

  async #admitInstructor(who: Extract<Who, { role: 'host' }>, page: Page, options: JoinOptions): Promise<void> {
    const links = who.rank === 'host' && options.role === 'host' ? keysOf(options.secret) : null
    if (links !== null && this.record.keys === undefined)
      await this.recordStore.change(record =>
        acceptChange({ ...record, keys: { coHash: hashOf(links.coInstructor), wallHash: hashOf(links.projector) } }),
      )
    this.#admitted(options)
    if (!this.allowances.takeOpening(who.rank, performance.now()))
      throw new JoinRefused(
        JOIN_ERROR_CODES.full,
        'This class was opened too often. Wait a few seconds, then try again.',
      )
    const before = this.connections.instructors.get(who.device)
    if (before !== undefined) this.round?.unsubscribeInstructor(before)
    this.connections.enter(who, page)
    page.send('hostWelcome', {
      nextSeq: this.commandNumbers.next(instructorAuthor(who.device)),
      title: this.record.title,
      links,
    })
    this.#sendInstructorCount()
    page.send('plan', { plan: this.record.plan ?? null })
    this.#sessionTeller.sendTo(page)
    this.connections.flushNotices()
    this.round?.subscribeInstructor(page)
    this.questions.sendToInstructor(page)
    this.survey.sendToInstructor(page)
    page.send('idle', this.idle.report)
    this.#rounds.sendRecordings()
  }

  #sendInstructorCount(): void {
    this.connections.sendToInstructors('hosts', { pages: this.connections.instructors.size })
  }

  async #seatNewcomer(name: string, page: Page): Promise<Who> {
    const listed = await this.newcomers.join(name, page.network ?? '')
    if (!listed.ok) {
      // Another student may have taken the last seat in the meantime. Otherwise the write failed.
      const now = this.admits({ role: 'student', name })
      throw new JoinRefused(now.ok ? JOIN_ERROR_CODES.unavailable : now.code, listed.reason)
    }
    const { id, token, gaveWay } = listed
    if (gaveWay !== null) this.dismiss(gaveWay, 'gaveWay')
    await this.#seatStudent(id, page, { role: 'student', name, token }, true)
    return { role: 'student', id }
  }

  async #seatStudent(id: string, page: Page, options: JoinOptions, isNewcomer = false): Promise<void> {
    const token = options.role === 'student' ? (options.token ?? '') : ''
    const hadSeat = seatOf(this.record, id) !== null
    // This fails if every seat is taken. The student then has no seat in this round, and the page receives none.
    if (!hadSeat && this.record.clusters.length > 0)
      await this.recordStore.change(record => takeSeat(record, id, this.absent))
    this.#admitted(options)
    this.connections.enter({ role: 'student', id }, page)
    this.newcomers.enter(id)
    page.send('welcome', { token, student: id, nextSeq: this.log.nextSeq(authorOf(id)) })
    this.seats.show(id)
    if (this.record.question !== undefined) this.questions.enter(id)
    this.survey.enter(page, token)
    this.scores.resendTo(id)
    this.#rounds.sendRecordings()
    this.changed()
    this.seats.enter(id, isNewcomer || !hadSeat)
  }

  /** Handles a disconnect. Does nothing if a newer page has replaced this one. */
  leave(who: Who, page: Page): void {
    if (!this.connections.leave(who, page)) return
    if (who.role === 'host') {
      this.round?.unsubscribeInstructor(page)
      return this.#sendInstructorCount()
    }
    this.newcomers.leave(who.id)
    this.seats.leave(who.id)
    this.changed()
  }

  /** Disconnects a student who has been removed from the roster. */
  dismiss(id: string, why: keyof typeof DISMISSED = 'removed'): void {
    this.newcomers.forget(id)
    this.allowances.forget(id)
    this.connections.dismiss(id, why)
    this.changed()
  }

  /** Handles a message from a page and replies to it. */
  receive(who: Who, page: Page, message: BrowserMessage): Promise<void> {
    return receive(this, who, page, message)
  }

  /** Creates a new round, paused, and makes it the current one. */
  begin(playing: RoundRecord): Round {
    const round = this.#rounds.make(
      playing,
      headersOf(playing).map(header => ({ header, entries: [] })),
    )
    this.#rounds.takeUp(round)
    this.residency.hold()
    return round
  }

  // Shutdown.

  /** Stops serving a class that was deleted or now belongs to another server. Its pages have to reconnect. */
  lose(why: string): void {
    if (this.#hasEnded) return
    logger.warn({ class: this.id }, `The class is not served here any more: ${why}`)
    this.residency.dispose()
    this.round?.dispose()
    this.events.gone()
  }

  /** Disconnects all pages because the class has been closed permanently. */
  sendHome(): void {
    this.connections.sendHome()
    this.events.gone()
  }

  /** Cancels all timers and waits for pending writes. */
  async dispose(): Promise<void> {
    this.#hasEnded = true
    this.residency.dispose()
    this.questions.dispose()
    this.round?.dispose()
    this.connections.expectNobody()
    await this.recordStore.settled()
    await this.log.close()
  }
}
