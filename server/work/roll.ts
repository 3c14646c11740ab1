import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { distinctName } from '#shared/classroom/distinct-name.ts'
import { cleanName } from '#shared/classroom/names.ts'
import { addToRoster, removeStudent, renewToken } from '#shared/classroom/students.ts'
import { CLOSE_CODES, JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { StudentCredentials } from '#shared/wire/work.ts'
import type { ClassSession } from '../class/class-session.ts'
import { seatsOf, seeOff } from '../class/commands/roster.ts'
import type { Gone } from '../class/commands/roster.ts'
import { NOT_WRITTEN, recordOf } from '../class/record-store.ts'
import { hashOf, newSeatToken } from '../infra/secrets.ts'
import { COMING_BACK } from '../ownership/classes.ts'
import type { Classes } from '../ownership/classes.ts'
import type { Store } from '../store/types.ts'
import { notInClass, UNFIT, WorkRefused } from './refusal.ts'

/** The context of a work request: a snapshot of the class when the request arrived, and the requester's network. */
export interface Visit {
  readonly code: string
  readonly open: boolean
  readonly record: ClassRecord
  readonly network: string
}

const refusalOf = (reason: string): WorkRefused =>
  new WorkRefused(reason === NOT_WRITTEN ? JOIN_ERROR_CODES.unavailable : UNFIT, reason)

function studentIn({ students }: ClassRecord, id: string): StudentCredentials['student'] {
  const student = students.find(one => one.id === id)
  if (student === undefined) throw notInClass()
  return { id, name: student.name }
}

/**
 * Returns the student with exactly this name after cleaning, if any. Throws `WorkRefused` if the name is invalid or
 * only resembles one on the roster: enrolling it would append a number, and every retry would add another student.
 */
export function namesake({ students }: ClassRecord, rawName: string): Student | undefined {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) throw refusalOf(cleaned.reason)
  const same = students.find(({ name }) => name === cleaned.name)
  const alike = students.find(({ name }) => distinctName(cleaned.name, [name]) !== cleaned.name)
  if (same === undefined && alike !== undefined)
    throw refusalOf(`The list has a name like this one: ${alike.name}. Choose that student, or write another name.`)
  return same
}

/** Roster operations for the work routes, on a class that is served, dormant or closed. They throw `WorkRefused`. */
export class Roll {
  readonly #classes: Classes
  readonly #store: Store

  constructor(classes: Classes, store: Store) {
    this.#classes = classes
    this.#store = store
  }

  /**
   * Returns the session that writes for a class, waking it if it is dormant. Null for a closed class, which has none.
   */
  async owner({ code, open, network }: Visit): Promise<ClassSession | null> {
    if (!open) return null
    const refusal = await this.#classes.wake(code, network)
    const session = this.#classes.find(code)
    if (session === null) throw new WorkRefused(JOIN_ERROR_CODES.unavailable, refusal ?? COMING_BACK)
    return session
  }

  /**
   * Runs `write` if the student is on the roster, and otherwise throws. If the student is removed concurrently, the
   * deletion of their work is ordered after the write.
   */
  async whileListed(visit: Visit, id: string, write: (ownerEpoch: number | null) => Promise<void>): Promise<void> {
    const session = await this.owner(visit)
    if (session === null)
      return this.#classes.inTurn(visit.code, async () => {
        studentIn(await this.#recordOf(visit.code), id)
        await write(null)
      })
    // There must be no `await` between this check and the write.
    studentIn(session.record, id)
    session.newcomers.played(id)
    return write(session.ownerEpoch)
  }

  /** Adds a student to the roster without a seat. In an open class, the entry can be evicted like any newcomer's. */
  async enrol(visit: Visit, name: string): Promise<StudentCredentials> {
    const session = await this.owner(visit)
    if (session === null) {
      const { id, token } = newSeatToken()
      const record = await this.change(visit, now => addToRoster(now, id, name, hashOf(token)))
      return { student: studentIn(record, id), token }
    }
    const listed = await session.newcomers.enrol(name, visit.network)
    if (!listed.ok) throw refusalOf(listed.reason)
    if (listed.gaveWay !== null) session.dismiss(listed.gaveWay, 'gaveWay')
    session.changed()
    return { student: studentIn(session.record, listed.id), token: listed.token }
  }

  /** Issues a new token to a student and disconnects any page that uses the old one. */
  async renew(visit: Visit, id: string): Promise<StudentCredentials> {
    const { token } = newSeatToken(id)
    const record = await this.change(visit, now => renewToken(now, id, hashOf(token)))
    this.#classes
      .find(visit.code)
      ?.connections.students.get(id)
      ?.close(CLOSE_CODES.removed, 'Your instructor has made a new link to this seat. Ask for it.')
    return { student: studentIn(record, id), token }
  }

  /** Removes students from the roster and deletes their work. Unknown ids are ignored. */
  async takeOff(visit: Visit, ids: readonly string[]): Promise<void> {
    const session = await this.owner(visit)
    let gone: readonly Gone[] = []
    const reckon = (record: ClassRecord): ClassChange => {
      gone = seatsOf(
        record,
        record.students.map(({ id }) => id).filter(id => ids.includes(id)),
      )
      return gone.reduce<ClassChange>(
        (now, { id }) => (now.ok ? removeStudent(now.record, id) : now),
        acceptChange(record),
      )
    }
    const result = await (session?.recordStore.change(reckon) ??
      this.#changeEnded(visit.code, reckon, async ({ students }, ownerEpoch) => {
        const listed = students.map(({ id }) => id)
        let hasMore = true
        while (hasMore) hasMore = await this.#store.trimWork(visit.code, ownerEpoch, listed)
      }))
    if (!result.ok) throw refusalOf(result.reason)
    if (session !== null) await seeOff(session, gone)
  }

  /** Changes the record of an open or closed class and returns it once it is persisted. */
  async change(visit: Visit, reckon: (record: ClassRecord) => ClassChange): Promise<ClassRecord> {
    const session = await this.owner(visit)
    const result = await (session?.recordStore.change(reckon) ?? this.#changeEnded(visit.code, reckon))
    if (!result.ok) throw refusalOf(result.reason)
    return result.record
  }

  /**
   * Changes the record of a closed class. The change is tried before ownership is acquired, because otherwise invalid
   * requests could keep taking the class from a server that is deleting it. The record is read again afterwards, so
   * that an erasure of names is either seen here or fences the write. `afterPersist` runs under the same epoch.
   */
  #changeEnded(
    code: string,
    reckon: (record: ClassRecord) => ClassChange,
    also?: (record: ClassRecord, ownerEpoch: number) => Promise<void>,
  ): Promise<ClassChange> {
    return this.#classes.inTurn(code, async () => {
      const tried = reckon(await this.#recordOf(code))
      if (!tried.ok) return tried
      const { ownerEpoch } = await this.#classes.acquire(code)
      const change = reckon(await this.#recordOf(code))
      if (!change.ok) return change
      await this.#store.updateBody(code, ownerEpoch, change.record, this.#classes.clock.nowMs())
      await also?.(change.record, ownerEpoch)
      return change
    })
  }

  async #recordOf(code: string): Promise<ClassRecord> {
    const row = await this.#store.readClass(code)
    const record = row === null ? null : recordOf(row)
    if (record === null) throw new WorkRefused(JOIN_ERROR_CODES.noClass, 'This code has no class.')
    return record
  }
}
