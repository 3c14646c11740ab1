import { setTimeout as rest } from 'node:timers/promises'
import { seatOf, takeSeat } from '#shared/classroom/seats.ts'
import { yes } from '#shared/classroom/class-record.ts'
import type { ClassRecord, Playing } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { REFUSED } from '#shared/wire/messages.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import type { FromPage } from '#shared/wire/parse.ts'
import { journal } from '../infra/journal.ts'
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
import { authorOf, hostAuthor } from './reply.ts'
import { DiskQuota } from './resources/disk-quota.ts'
import type { DiskLimits } from './resources/disk-quota.ts'
import type { MemoryBudget } from './resources/memory-budget.ts'
import { Residency } from './resources/residency.ts'
import { RoundLifecycle } from './round-lifecycle.ts'
import { Scores } from './scores.ts'
import { Survey } from './survey.ts'
import { Seats } from './attendance/seats.ts'

/** A page waits at the door for so long while its round is read, in ms. Then it comes in, and is told so. */
const DOOR_MS_MAX = 1_000

export interface ClassParts {
  store: Store
  classId: string
  ownerEpoch: number
  hostSecretHash: string
  record: ClassRecord
  /** Both are shared by all classes of a server. */
  memory: MemoryBudget
  disk: DiskLimits
  now(): number
  /** A student who is gone gives way to the bot after so long, in wall ms. */
  dropMs: number
  /** The luck of each new round; absent: drawn. */
  newSeed?: () => Seed
  /** The date by which classes are kept, in ms since 1970; absent: this machine's. */
  wallMs?: () => number
}

/** What the room around it does. */
export interface ClassEvents {
  /** The lobby shows something else now. */
  changed(): void
  /** The class has ended, or is another server's: let its room go. */
  gone(): void
}

/**
 * One class: who is here, what the instructor asks for, and the round that is being played. It knows pages, not
 * sockets.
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
  /** Whose share of the server it uses: of whoever opened it, after a restart of whoever comes first; '' until then. */
  network = ''
  /** Whether the store has records of it that the log has not seen. */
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
      low: text => this.connections.tellHost({ text, kind: 'warning' }),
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
  get hostSecretHash(): string {
    return this.#parts.hostSecretHash
  }
  get isServed(): boolean {
    return !this.#hasEnded
  }
  get isEmpty(): boolean {
    return this.connections.isEmpty
  }
  changed(): void {
    this.#sessionTeller.tellNews()
    this.events.changed()
  }
  newSeed(): Seed {
    return (this.#parts.newSeed ?? newSeed)()
  }

  // Coming and going.

  /** Whether somebody may come in, without changing anything. */
  admits(options: JoinOptions): Admission {
    return admits(this.record, this.#parts.hostSecretHash, options, {
      absent: this.absent,
      devices: [...this.connections.hosts.keys()],
      makesRoom: () => this.newcomers.givesWay(this.record) !== null,
      isElsewhere: (student, load) => this.connections.isElsewhere(student, load),
    })
  }

  /** As whom somebody comes in now. Asked again after every wait: they may have been removed meanwhile. */
  #admitted(options: JoinOptions): Extract<Admission, { ok: true }>['who'] {
    const admission = this.admits(options)
    if (!admission.ok) throw new JoinRefused(admission.code, admission.reason)
    return admission.who
  }

  /** Lets somebody in and tells them where they are. Throws `JoinRefused`. */
  async join(options: JoinOptions, page: Page): Promise<Who> {
    if (this.record.round > 0 && this.admits(options).ok) await this.#prepareFor(options.role)
    const who = this.#admitted(options)
    this.network ||= page.network ?? ''
    if (who.role === 'host') await this.#seatHost(who, page, options)
    else if (who.role === 'student') await this.#seatStudent(who.id, page, options)
    else return this.#seatNewcomer(who.name, page)
    return who
  }

  /** Reads what a page is going to be told, as far as it is not in memory. Throws `JoinRefused`. */
  async #prepareFor(role: JoinOptions['role']): Promise<void> {
    try {
      await this.recallLog()
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      throw new JoinRefused(REFUSED.unavailable, 'The server cannot do this at the moment. Try again.')
    }
    this.residency.want(role)
    const { reading } = this.residency
    if (reading !== null) await Promise.race([reading, rest(DOOR_MS_MAX, null, { ref: false })])
  }

  /** Goes through what an owner before us logged, once. Rejects with `StoreError`; the next call goes on from there. */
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

  async #seatHost(who: Extract<Who, { role: 'host' }>, page: Page, options: JoinOptions): Promise<void> {
    const links = who.rank === 'host' && options.role === 'host' ? keysOf(options.secret) : null
    if (links !== null && this.record.keys === undefined)
      await this.recordStore.change(record =>
        yes({ ...record, keys: { coHash: hashOf(links.co), wallHash: hashOf(links.wall) } }),
      )
    this.#admitted(options)
    if (!this.allowances.takeOpening(who.rank, performance.now()))
      throw new JoinRefused(REFUSED.full, 'This class was opened too often. Wait a few seconds, then try again.')
    const before = this.connections.hosts.get(who.device)
    if (before !== undefined) this.round?.leaveCockpit(before)
    this.connections.enter(who, page)
    page.send('hostWelcome', {
      nextSeq: this.commandNumbers.next(hostAuthor(who.device)),
      title: this.record.title,
      links,
    })
    this.#tellHostsCount()
    page.send('plan', { plan: this.record.plan ?? null })
    this.#sessionTeller.tell(page)
    this.connections.tellNews()
    this.round?.showCockpit(page)
    this.questions.tellHost(page)
    this.survey.tellHost(page)
    page.send('idle', this.idle.told)
    this.#rounds.tellRecordings()
  }

  #tellHostsCount(): void {
    this.connections.toHosts('hosts', { pages: this.connections.hosts.size })
  }

  async #seatNewcomer(name: string, page: Page): Promise<Who> {
    const listed = await this.newcomers.join(name, page.network ?? '')
    if (!listed.ok) {
      // Somebody else may have had the last seat meanwhile; if not, it was the disk.
      const now = this.admits({ role: 'student', name })
      throw new JoinRefused(now.ok ? REFUSED.unavailable : now.code, listed.reason)
    }
    const { id, token, gaveWay } = listed
    if (gaveWay !== null) this.dismiss(gaveWay, 'gaveWay')
    await this.#seatStudent(id, page, { role: 'student', name, token }, true)
    return { role: 'student', id }
  }

  async #seatStudent(id: string, page: Page, options: JoinOptions, isNewcomer = false): Promise<void> {
    const token = options.role === 'student' ? (options.token ?? '') : ''
    const hadSeat = seatOf(this.record, id) !== null
    // Refused when every seat is taken: then there is none in this round, and the page is told so by hearing of none.
    if (!hadSeat && this.record.clusters.length > 0)
      await this.recordStore.change(record => takeSeat(record, id, this.absent))
    this.#admitted(options)
    this.connections.enter({ role: 'student', id }, page)
    this.newcomers.enter(id)
    page.send('welcome', { token, student: id, nextSeq: this.log.nextSeq(authorOf(id)) })
    this.seats.show(id)
    if (this.record.question !== undefined) this.questions.enter(id)
    this.survey.enter(page, token)
    this.scores.tellAnew(id)
    this.#rounds.tellRecordings()
    this.changed()
    this.seats.enter(id, isNewcomer || !hadSeat)
  }

  /** A page is gone. If a newer one has its place, nothing happens. */
  leave(who: Who, page: Page): void {
    if (!this.connections.leave(who, page)) return
    if (who.role === 'host') {
      this.round?.leaveCockpit(page)
      return this.#tellHostsCount()
    }
    this.newcomers.leave(who.id)
    this.seats.leave(who.id)
    this.changed()
  }

  /** Ends a student's line, whose seat is not theirs any more. */
  dismiss(id: string, why: keyof typeof DISMISSED = 'removed'): void {
    this.newcomers.forget(id)
    this.allowances.forget(id)
    this.connections.dismiss(id, why)
    this.changed()
  }

  /** Does what a page asks, and answers it. */
  receive(who: Who, page: Page, message: FromPage): Promise<void> {
    return receive(this, who, page, message)
  }

  /** Takes up a new round; paused. */
  begin(playing: Playing): Round {
    const round = this.#rounds.make(
      playing,
      headersOf(playing).map(header => ({ header, entries: [] })),
    )
    this.#rounds.takeUp(round)
    this.residency.hold()
    return round
  }

  // The end.

  /** The class is another server's, or is gone: pages look for it elsewhere. */
  lose(why: string): void {
    if (this.#hasEnded) return
    journal.warn({ class: this.id }, `The class is not served here any more: ${why}`)
    this.residency.dispose()
    this.round?.dispose()
    this.events.gone()
  }

  /** Sends everybody home: the class is over for good. */
  sendHome(): void {
    this.connections.sendHome()
    this.events.gone()
  }

  /** Lets go of timers, and lets what waits for the disk be written. */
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
