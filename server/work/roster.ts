import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, StoredToken, Student } from '#shared/classroom/class-record.ts'
import { findLookAlikes } from '#shared/classroom/distinct-name.ts'
import { cleanName } from '#shared/classroom/names.ts'
import { isListed } from '#shared/classroom/seats.ts'
import {
  addToClassList,
  addToRoster,
  claimOf,
  findAbsentNamesakes,
  removeStudent,
  renewToken,
  withToken,
} from '#shared/classroom/students.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { NamesakeChoice } from '#shared/wire/messages.ts'
import type { EnrolmentResult, ListedPerson, ListResult, StudentCredentials } from '#shared/wire/work.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { Newcomer } from '../class/attendance/newcomers.ts'
import type { ClassSession } from '../class/class-session.ts'
import { withSeatLocations, cleanUpRemoved } from '../class/commands/roster.ts'
import type { RemovedStudent } from '../class/commands/roster.ts'
import { recordOf } from '../class/record-store.ts'
import { derivePersonalToken, hashSecret, newSeatToken, newStudentId } from '../infra/secrets.ts'
import { CLASS_RESTORING } from '../ownership/class-registry.ts'
import type { ClassRegistry } from '../ownership/class-registry.ts'
import { homeworkRetentionEndMs } from '../ownership/retention.ts'
import type { Store } from '../store/types.ts'
import { notInClassError, UNPROCESSABLE, WorkRefused } from './refusal.ts'

/** The context of a work request: a snapshot of the class when the request arrived, and the requester's network. */
export interface WorkContext {
  readonly code: string
  readonly open: boolean
  readonly record: ClassRecord
  readonly network: string
}

const refusalOf = (reason: ServerError): WorkRefused =>
  new WorkRefused(reason.code === 'write-failed' ? JOIN_ERROR_CODES.unavailable : UNPROCESSABLE, reason)

const NOBODY: ReadonlySet<string> = new Set()

const toCredentials = (student: Student, coInstructorKey: string): StudentCredentials => ({
  student: { id: student.id, name: student.name },
  token: derivePersonalToken(coInstructorKey, student),
})

function requireStudent({ students }: ClassRecord, id: string): StudentCredentials['student'] {
  const student = students.find(candidate => candidate.id === id)
  if (student === undefined) throw notInClassError()
  return { id, name: student.name }
}

/**
 * Returns the student who has exactly this typed name after cleaning, if any. Throws `WorkRefused` if the name is
 * invalid, is on the class list or only resembles one on the roster: enrolling it would append a number, and every retry
 * would add another student.
 */
export function findStudentByName({ students }: ClassRecord, rawName: string): Student | undefined {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) throw refusalOf(cleaned.reason)
  const same = students.find(student => student.name === cleaned.name && !isListed(student))
  const [alike] = findLookAlikes(cleaned.name, students)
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

  /** Adds a typed name for an instructor who imports that student's work. This works even if the list is closed. */
  enrol(context: WorkContext, name: string): Promise<StudentCredentials> {
    return this.#addTypedName(context, { name, joinedBy: 'import', isClaim: false })
  }

  /**
   * Enrols somebody who typed their name to submit work. That is possible until the list is closed or the period for late
   * homework is over. In a class without homework, it is possible until the class ends.
   */
  async enrolSelf(context: WorkContext, name: string, namesake?: NamesakeChoice): Promise<EnrolmentResult> {
    const { code, open, record } = context
    const nowMs = this.#classes.clock.nowMs()
    const endMs = homeworkRetentionEndMs(record, nowMs)
    if (record.isListClosed === true) throw refusalOf({ code: 'list-closed' })
    if (endMs === null && !open) throw new WorkRefused(JOIN_ERROR_CODES.ended, { code: 'class-ended' })
    if (endMs !== null && nowMs > endMs) throw new WorkRefused(JOIN_ERROR_CODES.ended, { code: 'enrolment-ended' })
    const connectedIds = this.#classes.find(code)?.connectedIds ?? NOBODY
    if (namesake === 'ask' && findAbsentNamesakes(record, name, connectedIds).length > 0) return { hasNamesake: true }
    return this.#addTypedName(context, { name, joinedBy: 'work', isClaim: namesake === 'claim' })
  }

  /** Adds a student to the roster without a seat. In an open class, the entry can be evicted like any newcomer's. */
  async #addTypedName(context: WorkContext, newcomer: Newcomer): Promise<StudentCredentials> {
    const session = await this.owner(context)
    if (session === null) {
      const { name, joinedBy, isClaim } = newcomer
      const { id, token } = newSeatToken()
      const joinedAtMs = this.#classes.clock.nowMs()
      const record = await this.change(context, current => {
        const claim = isClaim ? claimOf(current, name, NOBODY) : {}
        return addToRoster(current, id, name, hashSecret(token), { joinedBy, joinedAtMs, ...claim })
      })
      return { student: requireStudent(record, id), token }
    }
    const added = await session.newcomers.add(newcomer, context.network)
    if (!added.ok) throw refusalOf(added.reason)
    if (added.evictedId !== null) session.disconnectStudent(added.evictedId, 'evicted')
    session.changed()
    return { student: requireStudent(session.record, added.id), token: added.token }
  }

  /** Adds people to the class list, and updates the names of those who are on it. */
  async addToList(context: WorkContext, people: readonly ListedPerson[], coInstructorKey: string): Promise<ListResult> {
    const newToken = (): StoredToken => {
      const id = newStudentId()
      return { id, tokenHash: hashSecret(derivePersonalToken(coInstructorKey, { id })) }
    }
    let before: readonly Student[] = []
    const { students } = await this.change(context, record => {
      before = record.students
      return addToClassList(record, people, newToken, this.#classes.clock.nowMs())
    })
    this.#classes.find(context.code)?.changed()
    return {
      added: students.length - before.length,
      renamed: before.filter(({ name }, index) => name !== students[index]?.name).length,
    }
  }

  /**
   * Returns the credentials for the personal links of all listed students. After the instructor's key was replaced, the
   * derived tokens differ from the earlier ones. They are then added, so that both the old and the new links work.
   */
  async personalLinks(context: WorkContext, coInstructorKey: string): Promise<StudentCredentials[]> {
    const tokenOf = (student: Student): string => derivePersonalToken(coInstructorKey, student)
    const withLink = (student: Student): Student =>
      isListed(student) ? withToken(student, hashSecret(tokenOf(student))) : student
    const { students } = context.record.students.every(student => withLink(student) === student)
      ? context.record
      : await this.change(context, record => acceptChange({ ...record, students: record.students.map(withLink) }))
    return students.filter(isListed).map(student => toCredentials(student, coInstructorKey))
  }

  /** Issues a new personal link to any student. Invalidates all their tokens, and disconnects a page that uses one. */
  async renewSeatToken(context: WorkContext, id: string, coInstructorKey: string): Promise<StudentCredentials> {
    const record = await this.change(context, current =>
      renewToken(current, id, student => hashSecret(derivePersonalToken(coInstructorKey, student))),
    )
    this.#classes
      .find(context.code)
      ?.connections.students.get(id)
      // Not `removed`, at which the browser deletes the student's drafts.
      ?.close(CLOSE_CODES.evicted, { code: 'seat-link-replaced' })
    const student = record.students.find(candidate => candidate.id === id)
    if (student === undefined) throw notInClassError()
    return toCredentials(student, coInstructorKey)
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
