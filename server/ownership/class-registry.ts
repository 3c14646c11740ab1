import { matchMaker } from '@colyseus/core'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { hasHomework } from '#shared/classroom/class-record.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import { isListed } from '#shared/classroom/seats.ts'
import { lessonsOf } from '#shared/lesson/sessions/ending.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { ClassSummary, CreatedClass } from '#shared/wire/messages.ts'
import { cleanTitle } from '#shared/classroom/names.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { firstMission } from '#shared/missions/index.ts'
import { ClassSession } from '../class/class-session.ts'
import { createDiskLimits } from '../class/resources/disk-quota.ts'
import { MemoryBudget } from '../class/resources/memory-budget.ts'
import { hashSecret, hashDerivedKeys, newCode, newSecret } from '../infra/secrets.ts'
import { logger } from '../infra/logger.ts'
import { recordOf } from '../class/record-store.ts'
import { KeyedQueues } from '../infra/keyed-queues.ts'
import { chooseClassToEvict } from './eviction.ts'
import type { Lease } from './lease.ts'
import { restoreClass } from './restore.ts'
import { DAY_MS, WallClock } from './wall-clock.ts'
import { deleteExpiredClasses, deleteExpiredShares, DEFAULT_RETENTION_DAYS, workRetentionDays } from './retention.ts'
import type { SharedOptions, ClassTimingOptions } from './restore.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'

/** The name of the only Colyseus room type. */
export const CLASS_ROOM_NAME = 'class'
/** Maximum number of classes in memory. Further open classes are dormant: they stay on disk until requested. */
const CLASSES_MAX = 200
/** How long a request for a class counts as recent. By then the browser has connected or given up. */
const RECENT_REQUEST_MS = 20_000
/** Maximum number of attempts to generate an unused class code. */
const CODE_ATTEMPTS_MAX = 20
/** Minimum age at which an empty class is closed automatically. */
const CLASS_LIFE_MS = 36 * 3_600_000
const SWEEP_MS = 3_600_000
/** Minimum time since its last use before an empty class is closed automatically. */
const CLASS_EMPTY_MS = 2 * SWEEP_MS

export const CLASS_RESTORING: ServerError = { code: 'class-restoring' }
const SERVER_FULL: ServerError = { code: 'server-full', max: CLASSES_MAX }

interface LoadedClass {
  session: ClassSession
  createdAtMs: number
  /** When the class was loaded or last requested, on the clock of `performance.now()`. */
  requestedAtMs: number
}

export type CreateClassResult = { ok: true; opened: CreatedClass } | { ok: false; status: number; reason: ServerError }

/**
 * The registry of the classes that this server owns, by class code. It creates and restores classes, evicts them from
 * memory when the server is full, and periodically closes and deletes old ones.
 */
export class ClassRegistry {
  /** Days after its last use until a class is deleted. */
  readonly retentionDays: number
  /** The wall clock for retention. */
  readonly clock: WallClock
  readonly #store: Store
  readonly #sessionlessQueues = new KeyedQueues()
  readonly #sharedOptions: SharedOptions
  /** This server's lease, or null if the store is not shared with other servers. */
  readonly #lease: Lease | null
  readonly #open = new Map<string, LoadedClass>()
  /** Codes of the classes that are being created or restored. */
  readonly #loading = new Set<string>()
  /** Codes of the classes whose restore failed because of a bug. They are not retried. */
  readonly #broken = new Set<string>()
  /** Codes of the open classes that this server owns but does not hold in memory. */
  readonly #dormant = new Set<string>()
  /** Restores of dormant classes in progress, by code. All students join at once, and their requests share one. */
  readonly #waking = new Map<string, Promise<ServerError | null>>()
  #sweeper: NodeJS.Timeout | null = null
  #disposed = false

  constructor(
    store: Store,
    timing: ClassTimingOptions,
    lease: Lease | null = null,
    retentionDays = DEFAULT_RETENTION_DAYS,
    clock = new WallClock(store),
  ) {
    this.retentionDays = retentionDays
    this.clock = clock
    this.#store = store
    this.#lease = lease
    // A class's clock stops when the lease expires. Its simulation later resumes from the log, here or on another
    // server.
    this.#sharedOptions = {
      ...timing,
      memory: new MemoryBudget(),
      disk: createDiskLimits(),
      now: () => Math.min(timing.now(), lease?.untilMs ?? Infinity),
      wallMs: () => clock.nowMs(),
    }
  }

  get size(): number {
    return this.#open.size
  }
  get sessions(): ClassSession[] {
    return [...this.#open.values()].map(({ session }) => session)
  }

  find(code: string): ClassSession | null {
    return this.#open.get(code)?.session ?? null
  }

  isDormant(code: string): boolean {
    return this.#dormant.has(code)
  }

  get #isFull(): boolean {
    return this.#open.size + this.#loading.size >= CLASSES_MAX
  }

  /** Whether the server is ready: the stored classes have been restored, and shutdown has not begun. */
  get isReady(): boolean {
    return this.#sweeper !== null
  }

  /**
   * Restores the given classes one at a time, skipping those that are already loaded or dormant. One failure does not
   * affect the others. Classes that do not fit in memory become dormant.
   */
  async restoreAll(classIds: readonly string[]): Promise<void> {
    for (const classId of classIds) {
      if (!this.isDormant(classId)) await this.#restore(classId)
    }
  }

  /**
   * Call before reading the epochs from the store, and pass them to the returned function. It drops the classes that
   * were held at the first call and have since been lost, logging `why`, and returns the sessions that are still owned.
   * A class that is acquired between the two calls is left alone, because the epochs may predate it.
   */
  startEpochCheck(why: string): (epochs: ReadonlyMap<string, number>) => ClassSession[] {
    const { sessions } = this
    const dormantIds = [...this.#dormant]
    return epochs => {
      const owned: ClassSession[] = []
      for (const session of sessions) {
        if (session.record.phase === 'closed' || this.find(session.id) !== session) continue
        if (epochs.get(session.id) === session.ownerEpoch) owned.push(session)
        else session.stopServing(why)
      }
      for (const classId of dormantIds) if (!epochs.has(classId)) this.#dormant.delete(classId)
      return owned
    }
  }

  #mayRestore(classId: string): boolean {
    // If this server has just dropped the class, its old room must finish disconnecting first.
    const isLoaded =
      this.#open.has(classId) || this.#loading.has(classId) || matchMaker.getLocalRoomById(classId) !== undefined
    return !isLoaded && !this.#broken.has(classId) && this.#lease?.isValid !== false && !this.#disposed
  }

  async #restore(classId: string, network = ''): Promise<void> {
    if (!this.#mayRestore(classId)) return
    try {
      if (this.#isFull) {
        // Requests are routed by lease, so a dormant class must be acquired too.
        if (this.#lease !== null) await this.acquire(classId)
        this.#dormant.add(classId)
        return
      }
      this.#loading.add(classId)
      const restored = await restoreClass(this.#store, classId, this.#sharedOptions, this.#lease)
      if (restored !== null) await this.#serve(restored.session, restored.createdAtMs, network)
      this.#dormant.delete(classId)
    } catch (error) {
      if (!(error instanceof StoreError && (error.isTransient || error.isRefusal))) this.#dormant.delete(classId)
      if (error instanceof StoreError && (error.code === 'leased' || error.code === 'unknown-class')) return
      if (!(error instanceof StoreError)) {
        this.#broken.add(classId)
        // Release the class: another server, perhaps with another version, may be able to restore it.
        if (this.#lease !== null) await this.#store.acquire(classId).catch(() => {})
      }
      logger.error({ class: classId, err: error }, 'Failed to restore a class.')
    } finally {
      this.#loading.delete(classId)
    }
  }

  /**
   * Records a request for a class from `network`, and restores the class if it is dormant. Returns a message for the
   * user if it is still dormant afterwards, otherwise null.
   */
  async wake(code: string, network: string): Promise<ServerError | null> {
    const open = this.#open.get(code)
    if (open !== undefined) open.requestedAtMs = performance.now()
    if (!this.isDormant(code)) return null
    const waking = this.#waking.get(code) ?? this.#wake(code, network).finally(() => this.#waking.delete(code))
    this.#waking.set(code, waking)
    return waking
  }

  async #wake(code: string, network: string): Promise<ServerError | null> {
    if (this.#mayRestore(code) && !this.#makeRoom(network)) return SERVER_FULL
    await this.#restore(code, network)
    return this.isDormant(code) ? CLASS_RESTORING : null
  }

  /** Serialises changes to a class that has no session, because each `acquire` invalidates the previous epoch. */
  runExclusive<T>(classId: string, work: () => Promise<T>): Promise<T> {
    return this.#sessionlessQueues.run(classId, work)
  }

  /** Takes ownership of a class that has no session on this server, and returns the new epoch. */
  acquire(classId: string, store = this.#store): Promise<{ readonly ownerEpoch: number }> {
    return store.acquire(classId, this.#lease?.serverId)
  }

  /** Starts the sweep that closes and deletes old classes. It runs now and then every hour. */
  startSweeping(): void {
    const sweep = (): void => {
      this.#sweep().catch((error: unknown) =>
        logger.warn({ err: error }, 'Failed to delete expired classes and links.'),
      )
    }
    this.#sweeper = setInterval(sweep, SWEEP_MS).unref()
    sweep()
  }

  async #serve(session: ClassSession, createdAtMs: number, network: string): Promise<void> {
    await matchMaker.createRoom(CLASS_ROOM_NAME, { session })
    session.network = network
    this.#open.set(session.id, { session, createdAtMs, requestedAtMs: performance.now() })
    this.#loading.delete(session.id)
    const { gone } = session.events
    session.events.gone = () => {
      if (this.find(session.id) === session) {
        this.#open.delete(session.id)
        // Without a lease no other server takes the class, so the next request must read it from the store again.
        if (session.wasDropped && this.#lease === null) this.#dormant.add(session.id)
      }
      gone()
    }
  }

  /**
   * Closes old, empty classes, and deletes expired share links and classes. Nothing expires while the system date is
   * distrusted (see `WallClock`).
   *
   * Closing is irreversible, and a system date that is only a few days ahead is still trusted. A class's age is
   * therefore measured against the confirmed date (`sureMs`): the last time that a server ran on an earlier day.
   * Starting once with a wrong date moves the confirmed date only up to the previous run. The cost is that a class
   * stays open up to a day longer, or a week longer on a server that runs weekly. A date that stays wrong for more than
   * a day still closes it.
   */
  async #sweep(): Promise<void> {
    const { clock } = this
    await clock.check()
    for (const { session, createdAtMs } of [...this.#open.values()]) {
      if (!session.isEmpty) await session.recordStore.touch()
      else if (await this.#shouldClose(session.id, createdAtMs, session.record)) await this.#close(session)
    }
    for (const classId of [...this.#dormant]) await this.#sweepDormant(classId)
    if (clock.doubt === null) await deleteExpiredShares(this.#store, clock.nowMs())
    await deleteExpiredClasses(this.#store, this.retentionDays, clock)
  }

  async #shouldClose(classId: string, createdAtMs: number, record: ClassRecord | null): Promise<boolean> {
    const { clock } = this
    if (clock.doubt !== null || clock.sureMs - createdAtMs < CLASS_LIFE_MS) return false
    // Check the last use too, because every class is empty just after a restart.
    const { usedAtMs } = (await this.#store.readRetention(classId)) ?? { usedAtMs: null }
    // A class with work, homework, a class list or a lesson will meet again, so it stays open for its retention period.
    const hasWork = (await this.#store.sizeOfWork(classId)).handedIn > 0
    const isCourse =
      record !== null && (hasHomework(record) || record.students.some(isListed) || lessonsOf(record).length > 0)
    const openDays = hasWork ? workRetentionDays(this.retentionDays) : isCourse ? this.retentionDays : 0
    return usedAtMs === null || clock.sureMs - usedAtMs >= Math.max(CLASS_EMPTY_MS, openDays * DAY_MS)
  }

  async #sweepDormant(classId: string): Promise<void> {
    const row = await this.#store.readClass(classId)
    if (row?.open === true && !(await this.#shouldClose(classId, row.createdAtMs, recordOf(row)))) return
    // A request may have started to restore the class during the awaits above.
    if (this.#waking.has(classId) || !this.#dormant.delete(classId) || row?.open !== true) return
    await this.#store.closeClass(classId, (await this.acquire(classId)).ownerEpoch, this.clock.nowMs())
  }

  async #close(session: ClassSession): Promise<void> {
    await this.#store.closeClass(session.id, session.ownerEpoch, this.clock.nowMs())
    session.disconnectAll()
  }

  /**
   * Returns whether there is room for another class from `network`, making a class dormant if necessary. It never
   * closes a class, because one prepared for tomorrow is indistinguishable from an abandoned one.
   */
  #makeRoom(network: string): boolean {
    if (!this.#isFull) return true
    const occupants = [...this.#open.values()].map(({ session, requestedAtMs }) => ({
      session,
      network: session.network,
      isIdle: session.isEmpty && session.round === null,
      isRecentlyRequested: performance.now() - requestedAtMs < RECENT_REQUEST_MS,
      hasPlayed: session.record.round > 0,
      students: session.connections.students.size,
    }))
    const session = chooseClassToEvict(occupants, network)?.session
    if (session === undefined) return false
    this.#dormant.add(session.id)
    session.stopServing('it is dormant, since the server is full.')
    return !this.#isFull
  }

  /**
   * Creates a class and its room for a request from `network`. The secret is returned once; only its hash is stored.
   */
  async open(rawTitle: string, network: string): Promise<CreateClassResult> {
    const title = cleanTitle(rawTitle, TITLE_LENGTH_MAX)
    if (!title.ok) return { ok: false, status: 400, reason: title.reason }
    if (!this.#makeRoom(network)) return { ok: false, status: 503, reason: SERVER_FULL }
    const secret = newSecret()
    const instructorSecretHash = hashSecret(secret)
    const record = createClassRecord(firstMission, title.name, hashDerivedKeys(secret))
    for (let attempt = 0; attempt < CODE_ATTEMPTS_MAX; attempt++) {
      const code = newCode()
      const createdAtMs = this.clock.nowMs()
      this.#loading.add(code)
      try {
        const { ownerEpoch } = await this.#store.createClass(
          { classId: code, createdAtMs, instructorSecretHash, body: record },
          this.#lease?.serverId,
        )
        this.#lease?.logOwnership(code, ownerEpoch)
        await this.#serve(
          new ClassSession({
            store: this.#store,
            classId: code,
            ownerEpoch,
            instructorSecretHash,
            record,
            ...this.#sharedOptions,
          }),
          createdAtMs,
          network,
        )
        return { ok: true, opened: { code, secret } }
      } catch (error) {
        if (!(error instanceof StoreError)) throw error
        if (error.isRefusal)
          return { ok: false, status: JOIN_ERROR_CODES.storageRefused, reason: { code: 'storage-refused' } }
        if (error.code !== 'class-taken') return { ok: false, status: 503, reason: { code: 'storage-unavailable' } }
      } finally {
        this.#loading.delete(code)
      }
    }
    return { ok: false, status: 503, reason: { code: 'no-free-class-code' } }
  }

  /** Returns the summary of an open or closed class for the join page, or null if the code is unknown. */
  async summarize(code: string): Promise<ClassSummary | null> {
    const session = this.find(code)
    const isDormant = this.isDormant(code)
    const row = session === null ? await this.#store.readClass(code) : null
    const record = session?.record ?? (isDormant && row?.open === true ? recordOf(row) : null)
    if (record !== null) {
      const seats = record.clusters.reduce((sum, { seats: clusterSeats }) => sum + clusterSeats.length, 0)
      const { title, phase, realNames } = record
      const connectedCount = session?.connectedIds.size ?? 0
      return { code, title, connectedCount, seats, phase, ...(realNames === true && { realNames }) }
    }
    return row === null || row.open ? null : { code, title: '', connectedCount: 0, seats: 0, phase: 'closed' }
  }

  dispose(): void {
    this.#disposed = true
    if (this.#sweeper !== null) clearInterval(this.#sweeper)
    this.#sweeper = null
  }
}
