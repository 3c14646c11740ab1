import { yes } from '#shared/classroom/class-record.ts'
import type { Change, ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { distinctName } from '#shared/classroom/distinct-name.ts'
import { cleanName } from '#shared/classroom/names.ts'
import { listStudent, removeStudent, renewToken } from '#shared/classroom/students.ts'
import { CLOSED, REFUSED } from '#shared/wire/messages.ts'
import type { GivenSeat } from '#shared/wire/work.ts'
import type { ClassSession } from '../class/class-session.ts'
import { seatsOf, seeOff } from '../class/commands/roster.ts'
import type { Gone } from '../class/commands/roster.ts'
import { NOT_WRITTEN, recordOf } from '../class/record-store.ts'
import { hashOf, newSeatToken } from '../infra/secrets.ts'
import { COMING_BACK } from '../ownership/classes.ts'
import type { Classes } from '../ownership/classes.ts'
import type { Store } from '../store/types.ts'
import { notInClass, UNFIT, WorkRefused } from './refusal.ts'

/** A class as it was when a request came, and the network that it came from. */
export interface Visit {
  readonly code: string
  readonly open: boolean
  readonly record: ClassRecord
  readonly network: string
}

const refusalOf = (reason: string): WorkRefused =>
  new WorkRefused(reason === NOT_WRITTEN ? REFUSED.unavailable : UNFIT, reason)

function studentIn({ students }: ClassRecord, id: string): GivenSeat['student'] {
  const student = students.find(one => one.id === id)
  if (student === undefined) throw notInClass()
  return { id, name: student.name }
}

/**
 * Who has just this name on the list, once it is cleaned. Refuses one that only looks like another: it would get a
 * number, and another one each time that it is put in.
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

/** The list of a class as work needs it: of one that is served, dormant, or has ended. Refusals are `WorkRefused`. */
export class Roll {
  readonly #classes: Classes
  readonly #store: Store

  constructor(classes: Classes, store: Store) {
    this.#classes = classes
    this.#store = store
  }

  /** Who writes for a class: its session, woken if need be; null once it has ended, and is nobody's. */
  async owner({ code, open, network }: Visit): Promise<ClassSession | null> {
    if (!open) return null
    const refusal = await this.#classes.wake(code, network)
    const session = this.#classes.find(code)
    if (session === null) throw new WorkRefused(REFUSED.unavailable, refusal ?? COMING_BACK)
    return session
  }

  /** Writes work of a student who is on the list now: who is taken off later has it deleted after it is stored. */
  async whileListed(visit: Visit, id: string, write: (ownerEpoch: number | null) => Promise<void>): Promise<void> {
    const session = await this.owner(visit)
    if (session === null)
      return this.#classes.inTurn(visit.code, async () => {
        studentIn(await this.#recordOf(visit.code), id)
        await write(null)
      })
    // No wait between these and the write.
    studentIn(session.record, id)
    session.newcomers.played(id)
    return write(session.ownerEpoch)
  }

  /** Puts a name on the list, without a seat in any cluster. In an open class it gives way as any other new one. */
  async enrol(visit: Visit, name: string): Promise<GivenSeat> {
    const session = await this.owner(visit)
    if (session === null) {
      const { id, token } = newSeatToken()
      const record = await this.change(visit, now => listStudent(now, id, name, hashOf(token)))
      return { student: studentIn(record, id), token }
    }
    const listed = await session.newcomers.enrol(name, visit.network)
    if (!listed.ok) throw refusalOf(listed.reason)
    if (listed.gaveWay !== null) session.dismiss(listed.gaveWay, 'gaveWay')
    session.changed()
    return { student: studentIn(session.record, listed.id), token: listed.token }
  }

  /** Gives a student another token. A page that plays with the old one is sent away. */
  async renew(visit: Visit, id: string): Promise<GivenSeat> {
    const { token } = newSeatToken(id)
    const record = await this.change(visit, now => renewToken(now, id, hashOf(token)))
    this.#classes
      .find(visit.code)
      ?.connections.students.get(id)
      ?.close(CLOSED.removed, 'Your instructor has made a new link to this seat. Ask for it.')
    return { student: studentIn(record, id), token }
  }

  /** Takes students off the list, with their work. An id that is not on it is no mistake. */
  async takeOff(visit: Visit, ids: readonly string[]): Promise<void> {
    const session = await this.owner(visit)
    let gone: readonly Gone[] = []
    const reckon = (record: ClassRecord): Change => {
      gone = seatsOf(
        record,
        record.students.map(({ id }) => id).filter(id => ids.includes(id)),
      )
      return gone.reduce<Change>((now, { id }) => (now.ok ? removeStudent(now.record, id) : now), yes(record))
    }
    const kept = await (session?.recordStore.change(reckon) ??
      this.#changeEnded(visit.code, reckon, async ({ students }, ownerEpoch) => {
        const listed = students.map(({ id }) => id)
        let hasMore = true
        while (hasMore) hasMore = await this.#store.trimWork(visit.code, ownerEpoch, listed)
      }))
    if (!kept.ok) throw refusalOf(kept.reason)
    if (session !== null) await seeOff(session, gone)
  }

  /** Changes the record of a class, open or ended, and gives it once it is on disk. */
  async change(visit: Visit, reckon: (record: ClassRecord) => Change): Promise<ClassRecord> {
    const session = await this.owner(visit)
    const kept = await (session?.recordStore.change(reckon) ?? this.#changeEnded(visit.code, reckon))
    if (!kept.ok) throw refusalOf(kept.reason)
    return kept.record
  }

  /**
   * Read again once it is claimed: if the names are removed after that, the write is refused. What is refused claims
   * nothing, or anybody could take a class from another server that deletes it, for ever. `also`: with the same claim.
   */
  #changeEnded(
    code: string,
    reckon: (record: ClassRecord) => Change,
    also?: (record: ClassRecord, ownerEpoch: number) => Promise<void>,
  ): Promise<Change> {
    return this.#classes.inTurn(code, async () => {
      const tried = reckon(await this.#recordOf(code))
      if (!tried.ok) return tried
      const { ownerEpoch } = await this.#classes.claim(code)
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
    if (record === null) throw new WorkRefused(REFUSED.noClass, 'This code has no class.')
    return record
  }
}
