import { deriveKeys, hashSecret, logger, newSeed, sleep } from '#platform'
import { isListed, seatOf, takeSeat, withSeat } from '#shared/classroom/seats.ts'
import { clearExpiredTables } from '#shared/classroom/tables.ts'
import { withoutRemovedVoters } from '#shared/classroom/questions/questions.ts'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassRecord, RoundRecord } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import { KeyedQueues } from '../infra/keyed-queues.ts'
import { PUBLIC_LINK_NETWORK } from '../infra/networks.ts'
import { ClassLog } from '../round/class-log.ts'
import type { Connection } from '../round/connection.ts'
import type { Round } from '../round/round.ts'
import { readInBatches } from '../store/read-in-batches.ts'
import { StoreError } from '../store/types.ts'
import type { ClassStore } from '../store/types.ts'
import { checkAdmission, JoinRefused } from './attendance/admission.ts'
import type { Admission, Identity } from './attendance/admission.ts'
import { UserRateLimits } from './attendance/user-rate-limits.ts'
import { CommandDeduplicator, instructorAuthor, studentAuthor } from './commands/command-deduplicator.ts'
import { deleteOrphanedWork, endTrial } from './commands/roster.ts'
import type { CommandContext } from './commands/run-command.ts'
import { planMessageOf } from './commands/setup-commands.ts'
import { Connections } from './attendance/connections.ts'
import type { REMOVAL_REASONS } from './attendance/connections.ts'
import { AutoResume } from './auto-resume.ts'
import { ChallengeRunner } from './challenge-runner.ts'
import { Challenges } from './challenges.ts'
import { FailureHandler } from './failures.ts'
import { IdleStudents } from './attendance/idle-students.ts'
import { Newcomers } from './attendance/newcomers.ts'
import { LessonTimeout } from './lesson-timeout.ts'
import { Questions } from './questions.ts'
import { RecordStore } from './record-store.ts'
import { handleMessage } from './receive.ts'
import { DiskQuota, CLASS_BYTES_MAX } from './resources/disk-quota.ts'
import type { MemoryBudget } from './resources/memory-budget.ts'
import { RoundLoader } from './resources/round-loader.ts'
import { RoundLifecycle } from './round-lifecycle.ts'
import type { RoundListener } from './round-lifecycle.ts'
import type { StoryReader } from './story-vote.ts'
import { Scores } from './scores.ts'
import { Seats } from './attendance/seats.ts'
import { isFirstLinkUse, recordLinkUse } from '#shared/classroom/tokens.ts'
import type { Clock } from '../infra/clock.ts'

/**
 * Longest time a join waits for its round to load, in ms. After that the join completes, and the browser shows that the
 * round is still loading.
 */
const JOIN_WAIT_MS_MAX = 1_000

export interface ClassSessionOptions {
  store: ClassStore
  classId: string
  ownerEpoch: number
  instructorSecretHash: string
  record: ClassRecord
  /** The memory budget and the disk limits are shared by all classes on the server. */
  memory: MemoryBudget
  /** Replaces the default limit on the size of the class's log and recordings. */
  diskBytesMax?: number | undefined
  clock: Clock
  /** Time after which a bot replaces a disconnected student, in wall-clock ms. */
  gracePeriodMs: number
  /** For a restored class in a round: when its log was last written, on `clock`. */
  interruptedAtMs?: number
  /** Source of seeds for new rounds. Defaults to random seeds. */
  newSeed?: () => Seed
  /** The clock used for retention, in ms since 1970. Defaults to `Date.now`. */
  wallMs?: () => number
  /** Called when a round of the class has ended without its results being stored. */
  onResultsMissing?: (classId: string) => void
  roundListener?: RoundListener
  /** Without it, students vote on a story without its diagram. */
  readStory?: StoryReader
  /** A server's classes share one that uses worker threads. The default, for the demo class, uses time slices. */
  challengeRunner?: ChallengeRunner
}

/** Callbacks to the Colyseus room that holds the class's connections. */
export interface ClassEvents {
  /** Called when the lobby state has changed. With `soon`, pages may learn of it a moment later. */
  changed(when?: 'soon'): void
  /** Called when the class has ended or moved to another server, so that the room can be disposed. */
  gone(): void
}

/**
 * The live state of one class: its connected users, the instructor's commands and the current round. It communicates
 * through `Connection` objects and does not depend on the socket layer.
 */
export class ClassSession implements CommandContext {
  readonly id: string
  readonly recordStore: RecordStore
  readonly log: ClassLog
  readonly store: ClassStore
  readonly ownerEpoch: number
  readonly clock: Clock
  events: ClassEvents = { changed() {}, gone() {} }
  readonly connections: Connections
  readonly rateLimits = new UserRateLimits()
  readonly questions: Questions = new Questions(this)
  readonly challenges: Challenges
  readonly scores = new Scores(this)
  readonly failures: FailureHandler = new FailureHandler(this)
  readonly autoResume: AutoResume = new AutoResume(this)
  readonly newcomers: Newcomers = new Newcomers(this)
  readonly seats: Seats
  readonly idle: IdleStudents = new IdleStudents(this)
  /** The joins of one page load run in order, so that each sees the student whom an earlier one added. */
  readonly #joinQueues = new KeyedQueues()
  readonly #config: ClassSessionOptions
  /** The progress of the lesson that the instructors know. It starts as the stored one, which a join sends. */
  #sentLesson: ClassRecord['session']
  readonly commandDeduplicator: CommandDeduplicator = new CommandDeduplicator(this)
  readonly rounds: RoundLifecycle = new RoundLifecycle(this)
  readonly roundLoader: RoundLoader
  readonly lessonTimeout: LessonTimeout = new LessonTimeout(this)
  readonly quota: DiskQuota
  /**
   * The client network (derived from an IP address) to which this class's memory usage is charged: that of the
   * class's creator or, after a restart, of the first connection to join. Empty until known.
   */
  network = ''
  /**
   * Present if the disk was too full to claim the class. Tries again, and returns whether it still is. A claim changes
   * the epoch, after which the class must be loaded again.
   */
  awaitsClaim?: () => Promise<boolean>
  /** Whether the store has log records of this class that `log` has not yet read. */
  #isLogUnread: boolean
  #logLoading: Promise<void> | null = null
  #hasEnded = false

  constructor(config: ClassSessionOptions) {
    this.#config = config
    this.#sentLesson = config.record.session
    this.id = config.classId
    this.store = config.store
    this.clock = config.clock
    this.ownerEpoch = config.ownerEpoch
    this.connections = new Connections(config.clock)
    this.challenges = new Challenges(this, config.challengeRunner ?? new ChallengeRunner())
    this.recordStore = new RecordStore(
      this,
      config.record,
      why => this.stopServing(why),
      config.wallMs,
      record => this.questions.withResult(withoutRemovedVoters(this.record, record)),
    )
    this.quota = new DiskQuota(config.diskBytesMax ?? CLASS_BYTES_MAX, {
      low: reason => this.connections.notifyInstructors({ reason, kind: 'warning' }),
      exceeded: reason => this.rounds.endEarly(reason),
    })
    this.#isLogUnread = config.record.round > 0
    this.log = new ClassLog(config.store, config.classId, config.ownerEpoch, {
      appending: records => this.quota.charge(records),
      failed: (why, isRefusal) => this.failures.diskFailed(why, isRefusal),
      recovered: wasFull => this.failures.diskRecovered(wasFull),
      lost: why => this.stopServing(why),
    })
    this.seats = new Seats(this, config.gracePeriodMs, error => this.failures.reportBug('A seat', error))
    this.roundLoader = new RoundLoader(this, config.memory, config.interruptedAtMs)
  }

  get record(): ClassRecord {
    return this.recordStore.record
  }
  get round(): Round | null {
    return this.rounds.current
  }
  get connectedIds(): ReadonlySet<string> {
    return new Set(this.connections.students.keys())
  }
  get instructorSecretHash(): string {
    return this.#config.instructorSecretHash
  }
  get isServed(): boolean {
    return !this.#hasEnded
  }
  get isEmpty(): boolean {
    return this.connections.isEmpty
  }
  get roundListener(): RoundListener | undefined {
    return this.#config.roundListener
  }
  get readStory(): StoryReader | undefined {
    return this.#config.readStory
  }
  changed(when?: 'soon'): void {
    if (this.#sentLesson !== this.record.session) this.#sendPlans(this.connections.instructors.values())
    this.#sentLesson = this.record.session
    this.challenges.update(when)
    this.events.changed(when)
  }
  requestBackfill(): void {
    this.#config.onResultsMissing?.(this.id)
  }
  newSeed(): Seed {
    return (this.#config.newSeed ?? newSeed)()
  }

  // Joining and leaving.

  /** Checks whether a join would be admitted. Has no side effects. */
  checkAdmission(options: JoinOptions): Admission {
    return checkAdmission(this.record, this.#config.instructorSecretHash, this.newcomers.withIssuedToken(options), {
      connectedIds: this.connectedIds,
      devices: [...this.connections.instructors.keys()],
      hasRoom: () => this.newcomers.hasRoom(this.record),
      isConnectedElsewhere: (student, load) => this.connections.isConnectedElsewhere(student, load),
    })
  }

  /**
   * Returns the identity under which a join is admitted, or throws `JoinRefused`. Call it again after every `await`,
   * because the student may have been removed in the meantime.
   */
  #requireAdmission(options: JoinOptions): Extract<Admission, { ok: true }>['who'] {
    const admission = this.checkAdmission(options)
    if (!admission.ok) throw new JoinRefused(admission.code, admission.reason)
    return admission.who
  }

  /** Admits a page and sends it the current state. Throws `JoinRefused`. */
  join(options: JoinOptions, connection: Connection): Promise<Identity> {
    const admit = (): Promise<Identity> => this.#admit(this.newcomers.withIssuedToken(options), connection)
    return connection.load === undefined ? admit() : this.#joinQueues.run(connection.load, admit)
  }

  async #admit(options: JoinOptions, connection: Connection): Promise<Identity> {
    const ending = this.lessonTimeout.check()
    if (ending !== null) await Promise.race([ending, sleep(JOIN_WAIT_MS_MAX)])
    if (this.record.round > 0 && this.checkAdmission(options).ok) await this.#prepareFor(options.role)
    // The page gave up while it waited, and has probably started another join.
    if (connection.isClosed?.() === true) throw new JoinRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })
    const who = this.#requireAdmission(options)
    this.network ||= connection.network ?? ''
    if (who.role === 'instructor') await this.#admitInstructor(who, connection, options)
    else if (who.role === 'student') await this.#admitStudent(who.id, connection, options)
    else return this.#admitNewcomer(who.name, connection, options.role === 'student' && options.namesake === 'claim')
    return who
  }

  /** Loads the log and, if needed, the round for a joining page. Throws `JoinRefused` if the store fails. */
  async #prepareFor(role: JoinOptions['role']): Promise<void> {
    try {
      await this.loadLog()
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      if (error.isRefusal) throw new JoinRefused(JOIN_ERROR_CODES.storageRefused, { code: 'storage-refused' })
      throw new JoinRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })
    }
    this.roundLoader.request(role)
    const { loading } = this.roundLoader
    if (loading !== null) await Promise.race([loading, sleep(JOIN_WAIT_MS_MAX)])
  }

  /**
   * Reads the log records written before this server process took over the class. Does nothing once they are read.
   * Rejects with `StoreError`; the next call resumes where this one failed.
   */
  async loadLog(): Promise<void> {
    if (!this.#isLogUnread) return
    await (this.#logLoading ??= this.#readLog().finally(() => {
      this.#logLoading = null
    }))
  }

  async #readLog(): Promise<void> {
    for await (const records of readInBatches(range => this.store.read(this.id, range), this.log.lastSeq + 1)) {
      this.log.load(records)
      this.quota.count(records)
    }
    this.#isLogUnread = false
  }

  async #admitInstructor(
    who: Extract<Identity, { role: 'instructor' }>,
    connection: Connection,
    options: JoinOptions,
  ): Promise<void> {
    const links = who.rank === 'primary' && options.role === 'instructor' ? deriveKeys(options.secret) : null
    if (links !== null && this.record.keys === undefined)
      await this.recordStore.change(record =>
        acceptChange({
          ...record,
          keys: { coInstructorHash: hashSecret(links.coInstructor), projectorHash: hashSecret(links.projector) },
        }),
      )
    if (!(await this.rateLimits.takeOpening(who.rank)))
      throw new JoinRefused(JOIN_ERROR_CODES.full, { code: 'too-many-joins' })
    this.#requireAdmission(options)
    const before = this.connections.instructors.get(who.device)
    if (before !== undefined) this.round?.instructorFeed.unsubscribe(before)
    this.connections.register(who, connection)
    connection.send('instructorWelcome', {
      nextSeq: this.commandDeduplicator.nextSeq(instructorAuthor(who.device)),
      title: this.record.title,
      links,
    })
    this.#sendInstructorCount()
    this.#sendPlans([connection])
    this.connections.flushNotices()
    this.round?.subscribeInstructor(connection)
    this.questions.sendToInstructor(connection)
    this.challenges.update()
    connection.send('idle', this.idle.report)
    this.rounds.sendRecordings(connection)
  }

  /**
   * Sends instructors the progress of the lesson plan, with the fault plan that its step may set. Students see only
   * the current slide, never the plan.
   */
  #sendPlans(connections: Iterable<Connection>): void {
    const progress = { running: this.record.session ?? null, nowMs: this.recordStore.wallMs() }
    for (const connection of connections) {
      connection.send('plan', planMessageOf(this.record))
      connection.send('session', progress)
    }
  }

  #sendInstructorCount(): void {
    this.connections.sendToInstructors('instructors', { pages: this.connections.instructors.size })
  }

  async #admitNewcomer(name: string, connection: Connection, isClaim: boolean): Promise<Identity> {
    const result = await this.newcomers.add({ name, joinedBy: 'game', isClaim }, connection.load)
    if (!result.ok) {
      // Another student may have taken the last seat in the meantime. Otherwise the write failed.
      const now = this.checkAdmission({ role: 'student', name })
      const { storageRefused, unavailable } = JOIN_ERROR_CODES
      const writeCode = ['storage-refused', 'storage-full', 'storage-limit-reached'].includes(result.reason.code)
        ? storageRefused
        : unavailable
      throw new JoinRefused(now.ok ? writeCode : now.code, result.reason)
    }
    const { id, token } = result
    await this.#admitStudent(id, connection, { role: 'student', name, token }, true)
    return { role: 'student', id }
  }

  async #admitStudent(id: string, connection: Connection, options: JoinOptions, isNewcomer = false): Promise<void> {
    const token = options.role === 'student' ? (options.token ?? '') : ''
    if (isFirstLinkUse(this.record, id))
      await this.recordStore.changeInBatch('return', record => recordLinkUse(record, id))
    const nowMs = this.recordStore.wallMs()
    if (clearExpiredTables(this.record, nowMs) !== this.record)
      await this.recordStore.change(record => acceptChange(clearExpiredTables(record, nowMs)))
    const hadSeat = seatOf(this.record, id) !== null
    const isOnList = this.record.students.some(student => student.id === id && isListed(student))
    if (!hadSeat && this.record.clusters.length > 0) await this.#seatStudent(id)
    const who = this.#requireAdmission(options)
    // The student was merged into another in the meantime. The page retries, and then joins as that one.
    if (who.role !== 'student' || who.id !== id)
      throw new JoinRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })
    // A join from before a reload must not replace the reloaded page.
    if (connection.isClosed?.() === true && this.connections.students.has(id))
      throw new JoinRefused(JOIN_ERROR_CODES.unavailable, { code: 'unavailable' })
    this.connections.register({ role: 'student', id }, connection)
    this.newcomers.recordConnect(id)
    connection.send('welcome', {
      token,
      student: id,
      nextSeq: this.log.nextSeq(studentAuthor(id)),
      ...(isOnList && { isListed: true }),
    })
    this.seats.sendSnapshot(id)
    if (this.record.question !== undefined) this.questions.sendToStudent(id)
    // In a debrief, the recordings tell the page to which round the scores belong.
    this.rounds.sendRecordings(connection)
    this.scores.resendTo(id)
    this.changed('soon')
    this.seats.handleConnect(id, isNewcomer || !hadSeat)
    this.autoResume.check()
    this.failures.watchWrite(endTrial(this, id))
  }

  /** Seats a returning student. If there is no seat for them, they wait for one. */
  async #seatStudent(id: string): Promise<void> {
    let displacedId: string | null = null
    await this.recordStore.changeInBatch(
      'return',
      current => {
        const record = seatOf(current, id) === null ? this.newcomers.withoutAbandonedSeat(current) : current
        displacedId = seatOf(record, id) === null ? this.newcomers.findDisplaceable(record, id) : null
        const vacated = displacedId === null ? null : seatOf(record, displacedId)
        return takeSeat(vacated === null ? record : withSeat(record, vacated, null), id)
      },
      record => {
        const place = seatOf(record, id)
        if (displacedId === null || place === null) return
        this.round?.seatViews.leave(place.cluster, place.seat)
        this.connections.students.get(displacedId)?.close(CLOSE_CODES.unseated, { code: 'no-free-seat' })
      },
    )
  }

  /** Handles a disconnect. Does nothing if a newer connection has replaced this one. */
  leave(who: Identity, connection: Connection): void {
    if (!this.connections.unregister(who, connection)) return
    if (who.role === 'instructor') {
      this.round?.instructorFeed.unsubscribe(connection)
      return this.#sendInstructorCount()
    }
    this.newcomers.recordDisconnect(who.id)
    this.seats.handleDisconnect(who.id)
    if (connection.network === PUBLIC_LINK_NETWORK) this.autoResume.pauseIfLinkIsCut()
    this.changed('soon')
  }

  /** Disconnects students who have been removed from the roster. */
  disconnectStudents(ids: readonly string[], why: keyof typeof REMOVAL_REASONS = 'removed'): void {
    for (const id of ids) {
      this.newcomers.forget(id)
      this.rateLimits.forget(id)
      this.seats.standIns.delete(id)
      this.connections.disconnectStudent(id, why)
    }
    if (this.record.question !== undefined) this.questions.scheduleTallyUpdate()
    this.changed('soon')
  }

  /** Starts to delete the work of the students who are no longer on the roster. */
  deleteOrphanedWork(): void {
    deleteOrphanedWork(this).catch((error: unknown) => this.failures.reportBug('A removal', error))
  }

  /**
   * Closes the connection of a student who stays on the roster. They count as absent at once, even if their browser
   * never acknowledges the close.
   */
  signOut(id: string, closeCode: number, reason: ServerError): void {
    const connection = this.connections.students.get(id)
    if (connection === undefined) return
    connection.close(closeCode, reason)
    this.leave({ role: 'student', id }, connection)
  }

  /** Handles a message from a page and replies to it. */
  receive(who: Identity, connection: Connection, message: BrowserMessage): Promise<void> {
    if (message.type === 'command') this.lessonTimeout.recordCommand()
    return handleMessage(this, who, connection, message)
  }

  /** Creates a new round, paused, and makes it the current one. */
  async createRound(playing: RoundRecord): Promise<void> {
    // This comes first, or a page that joins now would load the round from the store.
    this.roundLoader.markLoaded()
    await this.rounds.begin(playing)
    // The memory budget may have evicted the class before its round existed.
    if (this.round !== null) this.roundLoader.markLoaded()
  }

  // Shutdown.

  /** Stops serving a class that was deleted or now belongs to another server. Its pages have to reconnect. */
  stopServing(why: string): void {
    if (this.#hasEnded) return
    logger.warn({ class: this.id }, `This server stopped hosting the class: ${why}`)
    this.roundLoader.dispose()
    this.round?.dispose()
    this.events.gone()
  }

  /** Disconnects all pages because the class has been closed permanently. */
  disconnectAll(): void {
    this.connections.closeAll()
    this.events.gone()
  }

  /** Cancels all timers and waits for pending writes. */
  async dispose(): Promise<void> {
    this.#hasEnded = true
    this.roundLoader.dispose()
    this.autoResume.dispose()
    this.questions.dispose()
    this.challenges.dispose()
    this.round?.dispose()
    this.connections.cancelGracePeriods()
    await this.recordStore.settled()
    await this.log.close()
    await this.rounds.factsCached
  }
}
