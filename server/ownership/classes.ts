import { matchMaker } from '@colyseus/core'
import { hasHomework, newClass } from '#shared/classroom/class-record.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import type { ClassGlance, OpenedClass } from '#shared/wire/messages.ts'
import { cleanTitle } from '#shared/classroom/names.ts'
import { ClassSession } from '../class/class-session.ts'
import { diskLimits } from '../class/resources/disk-quota.ts'
import { MemoryBudget } from '../class/resources/memory-budget.ts'
import { hashOf, keysOf, newCode, newSecret } from '../infra/secrets.ts'
import { journal } from '../infra/journal.ts'
import { recordOf } from '../class/record-store.ts'
import { KeyedQueues } from '../infra/keyed-queues.ts'
import { whoGivesWay } from './giving-way.ts'
import type { Lease } from './lease.ts'
import { restoreClass } from './restore.ts'
import { DAY_MS, WallClock } from './wall-clock.ts'
import { forgetOldClasses, forgetOldShares, KEEP_DAYS_USUAL, keepWorkDaysOf } from './retention.ts'
import type { ServerParts, Timing } from './restore.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'

/** Name of the one kind of room. */
export const ROOM = 'class'
/** Classes that one server has in memory. Any more that are open are dormant: on disk, until somebody comes. */
const CLASSES_MAX = 200
/** A page that has knocked has its line within so long, in ms, or has given up. */
const ASKED_FOR_MS = 20_000
/** A code that is taken is drawn again; this often in a row happens to nobody. */
const DRAWS_MAX = 20
/** A class that nobody is in and that was opened longer ago than this is over. */
const CLASS_LIFE_MS = 36 * 3_600_000
const SWEEP_MS = 3_600_000
/** And that was used within so long is not over yet. */
const CLASS_EMPTY_MS = 2 * SWEEP_MS

export const COMING_BACK = 'This class is being brought back. Wait a moment.'
const FULL = `This server has ${CLASSES_MAX} classes open and takes no more. Close one.`

interface Open {
  session: ClassSession
  createdAtMs: number
  /** When it came here, or somebody last asked for a way into it, by `performance.now`. */
  askedAtMs: number
}

export type Opened = { ok: true; opened: OpenedClass } | { ok: false; status: number; reason: string }

/** All classes that this server serves, by code. */
export class Classes {
  /** A class that was not used for so long is deleted. */
  readonly keepDays: number
  /** By which they are kept. */
  readonly clock: WallClock
  readonly #store: Store
  readonly #unserved = new KeyedQueues()
  readonly #parts: ServerParts
  /** On a store that several servers share: this server's lease on its classes. */
  readonly #lease: Lease | null
  readonly #open = new Map<string, Open>()
  /** Codes of classes that are being opened or brought back. */
  readonly #coming = new Set<string>()
  /** Classes that a mistake of ours keeps from coming back: not tried again. */
  readonly #broken = new Set<string>()
  /** Codes of our classes that are open and have no place in memory. */
  readonly #dormant = new Set<string>()
  /** By code: a whole class knocks in the same moment. */
  readonly #waking = new Map<string, Promise<string | null>>()
  #sweeper: NodeJS.Timeout | null = null
  #disposed = false

  constructor(
    store: Store,
    timing: Timing,
    lease: Lease | null = null,
    keepDays = KEEP_DAYS_USUAL,
    clock = new WallClock(store),
  ) {
    this.keepDays = keepDays
    this.clock = clock
    this.#store = store
    this.#lease = lease
    // Without a lease the time of a class stands still: its world goes on where the log has it, here or at another
    // server.
    this.#parts = {
      ...timing,
      memory: new MemoryBudget(),
      disk: diskLimits(),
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
    return this.#open.size + this.#coming.size >= CLASSES_MAX
  }

  /** Whether those of the store were brought back, and none is being let go. */
  get served(): boolean {
    return this.#sweeper !== null
  }

  /**
   * Brings back these classes, one after the other. One that cannot be brought back keeps none of the others from it,
   * and one that is here already stays as it is. Those for which there is no place are dormant.
   */
  async bringBack(classIds: readonly string[]): Promise<void> {
    for (const classId of classIds) {
      if (!this.isDormant(classId)) await this.#restore(classId)
    }
  }

  /** Dormant classes that are not among these are another server's now, or closed. */
  keepDormant(owned: ReadonlyMap<string, unknown>): void {
    for (const classId of this.#dormant) if (!owned.has(classId)) this.#dormant.delete(classId)
  }

  #mayRestore(classId: string): boolean {
    // A room that was ours until just now takes leave of its pages first.
    const isHere =
      this.#open.has(classId) || this.#coming.has(classId) || matchMaker.getLocalRoomById(classId) !== undefined
    return !isHere && !this.#broken.has(classId) && this.#lease?.runs !== false && !this.#disposed
  }

  async #restore(classId: string, network = ''): Promise<void> {
    if (!this.#mayRestore(classId)) return
    try {
      if (this.#isFull) {
        // The lease is the way to a class, to a dormant one too.
        if (this.#lease !== null) await this.claim(classId)
        this.#dormant.add(classId)
        return
      }
      this.#coming.add(classId)
      const restored = await restoreClass(this.#store, classId, this.#parts, this.#lease)
      if (restored !== null) await this.#serve(restored.session, restored.createdAtMs, network)
      this.#dormant.delete(classId)
    } catch (error) {
      if (!(error instanceof StoreError && error.isPassing)) this.#dormant.delete(classId)
      if (error instanceof StoreError && (error.code === 'leased' || error.code === 'unknown-class')) return
      if (!(error instanceof StoreError)) {
        this.#broken.add(classId)
        // Another server, of another version perhaps, may do better.
        if (this.#lease !== null) await this.#store.claim(classId).catch(() => {})
      }
      journal.error({ class: classId, err: error }, 'A class cannot be brought back.')
    } finally {
      this.#coming.delete(classId)
    }
  }

  /** Brings a class back if it is dormant, for somebody of a network. Null unless it still is; then why. */
  async wake(code: string, network: string): Promise<string | null> {
    const open = this.#open.get(code)
    if (open !== undefined) open.askedAtMs = performance.now()
    if (!this.isDormant(code)) return null
    const waking = this.#waking.get(code) ?? this.#wake(code, network).finally(() => this.#waking.delete(code))
    this.#waking.set(code, waking)
    return waking
  }

  async #wake(code: string, network: string): Promise<string | null> {
    if (this.#mayRestore(code) && !this.#makeRoom(network)) return FULL
    await this.#restore(code, network)
    return this.isDormant(code) ? COMING_BACK : null
  }

  /** Runs the changes to a class that is not served one at a time: each claim ends the one before. */
  inTurn<T>(classId: string, work: () => Promise<T>): Promise<T> {
    return this.#unserved.run(classId, work)
  }

  /** Makes this server the owner of a class that it does not serve any more. */
  claim(classId: string): Promise<{ readonly ownerEpoch: number }> {
    return this.#store.claim(classId, this.#lease?.serverId)
  }

  /** Closes and forgets what is old, now and every hour. */
  sweepOn(): void {
    const sweep = (): void => {
      this.#sweep().catch((error: unknown) => journal.warn({ err: error }, 'Old classes and links were not swept up.'))
    }
    this.#sweeper = setInterval(sweep, SWEEP_MS).unref()
    sweep()
  }

  async #serve(session: ClassSession, createdAtMs: number, network: string): Promise<void> {
    await matchMaker.createRoom(ROOM, { session })
    session.network = network
    this.#open.set(session.id, { session, createdAtMs, askedAtMs: performance.now() })
    this.#coming.delete(session.id)
    const { gone } = session.events
    session.events.gone = () => {
      if (this.find(session.id) === session) this.#open.delete(session.id)
      gone()
    }
  }

  /**
   * Closes what was opened long ago and nobody is in, and forgets links that ended long ago and classes that were not
   * used for long. Nothing of this happens by a date that is doubted.
   *
   * A class that was closed never opens again, and a date that is ahead by a few days is not doubted. So the age goes
   * by the date of which the clock is sure: when a server last ran on an earlier day. One start with a wrong date
   * moves that no further than to the last run before it. The price: a class stays open for up to a day longer, and
   * where the server runs once a week, until the week after. A date that is wrong for more than a day still ends it.
   */
  async #sweep(): Promise<void> {
    const { clock } = this
    await clock.look()
    for (const { session, createdAtMs } of [...this.#open.values()]) {
      if (!session.isEmpty) await session.recordStore.noteUse()
      else if (await this.#isOver(session.id, createdAtMs, session.record)) await this.#close(session)
    }
    for (const classId of [...this.#dormant]) await this.#sweepDormant(classId)
    if (clock.doubt === null) await forgetOldShares(this.#store, clock.nowMs())
    await forgetOldClasses(this.#store, this.keepDays, clock)
  }

  async #isOver(classId: string, createdAtMs: number, record: ClassRecord | null): Promise<boolean> {
    const { clock } = this
    if (clock.doubt !== null || clock.sureMs - createdAtMs < CLASS_LIFE_MS) return false
    // After a restart nobody is back yet.
    const { usedAtMs } = (await this.#store.readKeeping(classId)) ?? { usedAtMs: null }
    // A class that has work to do meets again next week: it stays open for as long as it is kept.
    const hasWork = (await this.#store.sizeOfWork(classId)).handedIn > 0
    const openDays = hasWork ? keepWorkDaysOf(this.keepDays) : hasHomework(record) ? this.keepDays : 0
    return usedAtMs === null || clock.sureMs - usedAtMs >= Math.max(CLASS_EMPTY_MS, openDays * DAY_MS)
  }

  async #sweepDormant(classId: string): Promise<void> {
    const row = await this.#store.readClass(classId)
    if (row?.open === true && !(await this.#isOver(classId, row.createdAtMs, recordOf(row)))) return
    // Somebody may have come meanwhile.
    if (this.#waking.has(classId) || !this.#dormant.delete(classId) || row?.open !== true) return
    await this.#store.closeClass(classId, (await this.claim(classId)).ownerEpoch, this.clock.nowMs())
  }

  async #close(session: ClassSession): Promise<void> {
    await this.#store.closeClass(session.id, session.ownerEpoch, this.clock.nowMs())
    session.sendHome()
  }

  /**
   * Whether there is a place for one more class of a network, if need be that of a class which is dormant from now on.
   * None is closed for it: nobody can tell a class that was prepared for tomorrow from one that only takes up room.
   */
  #makeRoom(network: string): boolean {
    if (!this.#isFull) return true
    const occupants = [...this.#open.values()].map(({ session, askedAtMs }) => ({
      session,
      network: session.network,
      isIdle: session.isEmpty && session.round === null,
      isAskedFor: performance.now() - askedAtMs < ASKED_FOR_MS,
      hasPlayed: session.record.round > 0,
      students: session.connections.students.size,
    }))
    const session = whoGivesWay(occupants, network)?.session
    if (session === undefined) return false
    this.#dormant.add(session.id)
    session.lose('it is dormant, since the server is full.')
    return !this.#isFull
  }

  /** Opens a class and its room, for somebody of a network. The secret is said once; only its hash is kept. */
  async open(rawTitle: string, network: string): Promise<Opened> {
    const title = cleanTitle(rawTitle, TITLE_LENGTH_MAX)
    if (!title.ok) return { ok: false, status: 400, reason: title.reason }
    if (!this.#makeRoom(network)) return { ok: false, status: 503, reason: FULL }
    const secret = newSecret()
    const hostSecretHash = hashOf(secret)
    const { co, wall } = keysOf(secret)
    const record = newClass(title.name, { coHash: hashOf(co), wallHash: hashOf(wall) })
    for (let draw = 0; draw < DRAWS_MAX; draw++) {
      const code = newCode()
      const createdAtMs = this.clock.nowMs()
      this.#coming.add(code)
      try {
        const { ownerEpoch } = await this.#store.createClass(
          { classId: code, createdAtMs, hostSecretHash, body: record },
          this.#lease?.serverId,
        )
        this.#lease?.note(code, ownerEpoch)
        await this.#serve(
          new ClassSession({
            store: this.#store,
            classId: code,
            ownerEpoch,
            hostSecretHash,
            record,
            ...this.#parts,
          }),
          createdAtMs,
          network,
        )
        return { ok: true, opened: { code, secret } }
      } catch (error) {
        if (!(error instanceof StoreError)) throw error
        if (error.code !== 'class-taken')
          return { ok: false, status: 503, reason: 'The server cannot write this down at the moment. Try again.' }
      } finally {
        this.#coming.delete(code)
      }
    }
    return { ok: false, status: 503, reason: 'No free class code was found. Try again.' }
  }

  /** What the join page shows of a class, open or ended; null for a code without a class. */
  async glance(code: string): Promise<ClassGlance | null> {
    const session = this.find(code)
    const isDormant = this.isDormant(code)
    const row = session === null ? await this.#store.readClass(code) : null
    const record = session?.record ?? (isDormant && row?.open === true ? recordOf(row) : null)
    if (record !== null) {
      const seats = record.clusters.reduce((sum, { seats: one }) => sum + one.length, 0)
      return { code, title: record.title, here: session?.here.size ?? 0, seats, phase: record.phase }
    }
    return row === null || row.open ? null : { code, title: '', here: 0, seats: 0, phase: 'closed' }
  }

  dispose(): void {
    this.#disposed = true
    if (this.#sweeper !== null) clearInterval(this.#sweeper)
    this.#sweeper = null
  }
}
