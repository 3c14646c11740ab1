import { acceptChange, rejectChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { distinctName } from '#shared/classroom/distinct-name.ts'
import { cleanName } from '#shared/classroom/names.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { addToRoster, mergeStudents, removeStudent, renewToken } from '#shared/classroom/students.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { StudentCredentials, StudentMerge } from '#shared/wire/work.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ClassSession } from '../class/class-session.ts'
import { withSeatLocations, cleanUpRemoved } from '../class/commands/roster.ts'
import type { RemovedStudent } from '../class/commands/roster.ts'
import { recordOf } from '../class/record-store.ts'
import { hashSecret, newSeatToken } from '../infra/secrets.ts'
import { CLASS_RESTORING } from '../ownership/class-registry.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import type { ClassRow, Store } from '../store/types.ts'
import type { WorkFence } from '../store/work/types.ts'
import { notInClassError, UNPROCESSABLE, WorkRefused } from './refusal.ts'

/** The context of a work request: a snapshot of the class when the request arrived, and the requester's network. */
export interface WorkContext {
  readonly code: string
  readonly open: boolean
  readonly record: ClassRecord
  readonly network: string
  /**
   * Throws `WorkRefused` unless the request's key still proves the same identity in this state of the class. A key may
   * be replaced while a request waits, so every write calls this on the state that it changes.
   */
  requireAuthorized(state: ClassState): void
}

/** The stored values that determine which keys are valid. */
export type ClassState = Pick<ClassRow, 'instructorSecretHash'> & { readonly body: ClassRecord }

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
 * Merges two records of a student. Repeating a merge changes nothing. It is refused while `from` plays a round, whose
 * log lists that student as the author of inputs.
 */
export function applyMerge({ open }: WorkContext, record: ClassRecord, { from, into }: StudentMerge): ClassChange {
  const target = record.students.find(({ id }) => id === into)
  if (from !== into && target?.otherTokens?.some(({ id }) => id === from) === true) return acceptChange(record)
  if (open && record.phase === 'round' && seatOf(record, from) !== null) return rejectChange({ code: 'merge-during-round' })
  return mergeStudents(record, from, into)
}

/** Wraps an update of an open class so that it first checks the request's key against the record that it changes. */
function authorized(context: WorkContext, session: ClassSession, update: (record: ClassRecord) => ClassChange) {
  return (record: ClassRecord): ClassChange => {
    context.requireAuthorized({ body: record, instructorSecretHash: session.instructorSecretHash })
    return update(record)
  }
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
   * Runs `write` if the request is still authorised and the student is on the roster, and otherwise throws. `write` must
   * pass the fence to the store at once. The store then rejects the write if either fact has changed.
   */
  async writeIfAuthorized(context: WorkContext, id: string, write: (fence: WorkFence) => Promise<void>): Promise<void> {
    const session = await this.owner(context)
    if (session === null)
      return this.#classes.runExclusive(context.code, async () => {
        const state = await this.#stateOf(context)
        requireStudent(state.body, id)
        await write(state)
      })
    return session.recordStore.withRecord(record => {
      context.requireAuthorized({ body: record, instructorSecretHash: session.instructorSecretHash })
      requireStudent(record, id)
      session.newcomers.markActive(id)
      return write(session.ownerEpoch)
    })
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
    const result = await (session?.recordStore.change(authorized(context, session, update)) ??
      this.#changeClosedClass(context, update, async ({ students }, ownerEpoch) => {
        const listed = students.map(({ id }) => id)
        let hasMore = true
        while (hasMore) hasMore = await this.#store.trimWork(context.code, ownerEpoch, listed)
      }))
    if (!result.ok) throw refusalOf(result.reason)
    if (session !== null) await cleanUpRemoved(session, removed)
  }

  /** Throws `WorkRefused` if the request's key has been replaced since the request arrived. */
  async requireAuthorized(context: WorkContext): Promise<void> {
    await this.#stateOf(context)
  }

  /** Merges the record of `from` into that of `into`. A connected page of `from` reconnects as `into`. */
  async merge(context: WorkContext, merge: StudentMerge): Promise<void> {
    await this.change(context, record => applyMerge(context, record, merge))
    this.#classes.find(context.code)?.disconnectStudent(merge.from, 'merged')
  }

  /** Changes the record of an open or closed class and returns it once it is persisted. */
  async change(context: WorkContext, update: (record: ClassRecord) => ClassChange): Promise<ClassRecord> {
    const session = await this.owner(context)
    const result = await (session?.recordStore.change(authorized(context, session, update)) ?? this.#changeClosedClass(context, update))
    if (!result.ok) throw refusalOf(result.reason)
    return result.record
  }

  /**
   * Changes the record of a closed class. The change is tried before ownership is acquired, because otherwise invalid
   * requests could keep taking the class from a server that is deleting it. The record is read again afterwards, so
   * that an erasure of names is either seen here or fences the write. `afterPersist` runs under the same epoch.
   */
  #changeClosedClass(
    context: WorkContext,
    update: (record: ClassRecord) => ClassChange,
    afterPersist?: (record: ClassRecord, ownerEpoch: number) => Promise<void>,
  ): Promise<ClassChange> {
    const { code } = context
    return this.#classes.runExclusive(code, async () => {
      const dryRun = update((await this.#stateOf(context)).body)
      if (!dryRun.ok) return dryRun
      const { ownerEpoch } = await this.#classes.acquire(code)
      const change = update((await this.#stateOf(context)).body)
      if (!change.ok) return change
      await this.#store.updateBody(code, ownerEpoch, change.record, this.#classes.clock.nowMs())
      await afterPersist?.(change.record, ownerEpoch)
      return change
    })
  }

  /** Reads the stored state of the class, and checks that the request is authorised in it. */
  async #stateOf(context: WorkContext): Promise<ClassState> {
    const row = await this.#store.readClass(context.code)
    const body = row === null ? null : recordOf(row)
    if (row === null || body === null) throw new WorkRefused(JOIN_ERROR_CODES.noClass, { code: 'class-not-found' })
    const state = { body, instructorSecretHash: row.instructorSecretHash }
    context.requireAuthorized(state)
    return state
  }
}
