import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { distinctName } from '#shared/classroom/distinct-name.ts'
import { cleanName } from '#shared/classroom/names.ts'
import { addToRoster, removeStudent, renewToken } from '#shared/classroom/students.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { StudentCredentials } from '#shared/wire/work.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ClassSession } from '../class/class-session.ts'
import { withSeatLocations, cleanUpRemoved } from '../class/commands/roster.ts'
import type { RemovedStudent } from '../class/commands/roster.ts'
import { recordOf } from '../class/record-store.ts'
import { hashSecret, newSeatToken } from '../infra/secrets.ts'
import { CLASS_RESTORING } from '../ownership/class-registry.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import type { Store } from '../store/types.ts'
import { notInClassError, UNPROCESSABLE, WorkRefused } from './refusal.ts'

/** The context of a work request: a snapshot of the class when the request arrived, and the requester's network. */
export interface WorkContext {
  readonly code: string
  readonly open: boolean
  readonly record: ClassRecord
  readonly network: string
  /** Aborts when the sender of the request has disconnected. */
  readonly signal: AbortSignal
}

const refusalOf = (reason: ServerError): WorkRefused =>
  new WorkRefused(reason.code === 'write-failed' ? JOIN_ERROR_CODES.unavailable : UNPROCESSABLE, reason)

function requireStudent({ students }: ClassRecord, id: string): StudentCredentials['student'] {
  const student = students.find(candidate => candidate.id === id)
  if (student === undefined) throw notInClassError()
  return { id, name: student.name }
}

/**
 * Returns the student with exactly this name after cleaning, if any. Throws `WorkRefused` if the name is invalid or
 * only resembles one on the roster: enrolling it would append a number, and every retry would add another student.
 */
export function findStudentByName({ students }: ClassRecord, rawName: string): Student | undefined {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) throw refusalOf(cleaned.reason)
  const same = students.find(({ name }) => name === cleaned.name)
  const alike = students.find(({ name }) => distinctName(cleaned.name, [name]) !== cleaned.name)
  if (same === undefined && alike !== undefined) throw refusalOf({ code: 'similar-name', name: alike.name })
  return same
}

/**
 * Roster operations for the work routes, on a class that is in memory, dormant (open but only on disk) or closed. They
 * throw `WorkRefused`.
 */
export class Roster {
  readonly #classes: ClassRegistry
  readonly #store: Store

  constructor(classes: ClassRegistry, store: Store) {
    this.#classes = classes
    this.#store = store
  }

  /**
   * Returns the session that writes for a class, waking it if it is dormant. Null for a closed class, which has none.
   */
  async owner({ code, open, network }: WorkContext): Promise<ClassSession | null> {
    if (!open) return null
    const refusal = await this.#classes.wake(code, network)
    const session = this.#classes.find(code)
    if (session === null) throw new WorkRefused(JOIN_ERROR_CODES.unavailable, refusal ?? CLASS_RESTORING)
    return session
  }

  /**
   * Runs `write` if the student is on the roster, and otherwise throws. If the student is removed concurrently, the
   * deletion of their work is ordered after the write.
   */
  async writeIfOnRoster(
    context: WorkContext,
    id: string,
    write: (ownerEpoch: number | null) => Promise<void>,
  ): Promise<void> {
    const session = await this.owner(context)
    if (session === null)
      return this.#classes.runExclusive(context.code, async () => {
        requireStudent(await this.#recordOf(context.code), id)
        await write(null)
      })
    // There must be no `await` between this check and the write.
    requireStudent(session.record, id)
    session.newcomers.markActive(id)
    return write(session.ownerEpoch)
  }

  /** Adds a student to the roster without a seat. In an open class, the entry can be evicted like any newcomer's. */
  async enrol(context: WorkContext, name: string): Promise<StudentCredentials> {
    const session = await this.owner(context)
    if (session === null) {
      const { id, token } = newSeatToken()
      const record = await this.change(context, current => addToRoster(current, id, name, hashSecret(token)))
      return { student: requireStudent(record, id), token }
    }
    const listed = await session.newcomers.enrol(name, context.network)
    if (!listed.ok) throw refusalOf(listed.reason)
    if (listed.evictedId !== null) session.disconnectStudent(listed.evictedId, 'evicted')
    session.changed()
    return { student: requireStudent(session.record, listed.id), token: listed.token }
  }

  /** Issues a new token to a student and disconnects any page that uses the old one. */
  async renewSeatToken(context: WorkContext, id: string): Promise<StudentCredentials> {
    const { token } = newSeatToken(id)
    const record = await this.change(context, current => renewToken(current, id, hashSecret(token)))
    this.#classes
      .find(context.code)
      ?.connections.students.get(id)
      ?.close(CLOSE_CODES.removed, { code: 'seat-link-replaced' })
    return { student: requireStudent(record, id), token }
  }

  /** Removes students from the roster and deletes their work. Unknown ids are ignored. */
  async remove(context: WorkContext, ids: readonly string[]): Promise<void> {
    const session = await this.owner(context)
    let removed: readonly RemovedStudent[] = []
    const update = (record: ClassRecord): ClassChange => {
      removed = withSeatLocations(
        record,
        record.students.map(({ id }) => id).filter(id => ids.includes(id)),
      )
      return removed.reduce<ClassChange>(
        (current, { id }) => (current.ok ? removeStudent(current.record, id) : current),
        acceptChange(record),
      )
    }
    const result = await (session?.recordStore.change(update) ??
      this.#changeClosedClass(context.code, update, async ({ students }, ownerEpoch) => {
        const listed = students.map(({ id }) => id)
        let hasMore = true
        while (hasMore) hasMore = await this.#store.trimWork(context.code, ownerEpoch, listed)
      }))
    if (!result.ok) throw refusalOf(result.reason)
    if (session !== null) await cleanUpRemoved(session, removed)
  }

  /** Changes the record of an open or closed class and returns it once it is persisted. */
  async change(context: WorkContext, update: (record: ClassRecord) => ClassChange): Promise<ClassRecord> {
    const session = await this.owner(context)
    const result = await (session?.recordStore.change(update) ?? this.#changeClosedClass(context.code, update))
    if (!result.ok) throw refusalOf(result.reason)
    return result.record
  }

  /**
   * Changes the record of a closed class. The change is tried before ownership is acquired, because otherwise invalid
   * requests could keep taking the class from a server that is deleting it. The record is read again afterwards, so
   * that an erasure of names is either seen here or fences the write. `afterPersist` runs under the same epoch.
   */
  #changeClosedClass(
    code: string,
    update: (record: ClassRecord) => ClassChange,
    afterPersist?: (record: ClassRecord, ownerEpoch: number) => Promise<void>,
  ): Promise<ClassChange> {
    return this.#classes.runExclusive(code, async () => {
      const dryRun = update(await this.#recordOf(code))
      if (!dryRun.ok) return dryRun
      const { ownerEpoch } = await this.#classes.acquire(code)
      const change = update(await this.#recordOf(code))
      if (!change.ok) return change
      await this.#store.updateBody(code, ownerEpoch, change.record, this.#classes.clock.nowMs())
      await afterPersist?.(change.record, ownerEpoch)
      return change
    })
  }

  async #recordOf(code: string): Promise<ClassRecord> {
    const row = await this.#store.readClass(code)
    const record = row === null ? null : recordOf(row)
    if (record === null) throw new WorkRefused(JOIN_ERROR_CODES.noClass, { code: 'class-not-found' })
    return record
  }
}
