// Adds new students to the roster and chooses an entry to evict when there is no room. One student can fill a roster
// with fake names. Limiting by IP address does not work, because forty students may share one, and a script can pass
// any check that a page can. But a fake name is harmless until a real student finds no room, so every name is accepted
// and eviction happens only then.
//
// A disconnected student who was connected only briefly can be evicted to free a roster entry or a seat. If the roster
// is full, which does not happen in a real class, so can one who has been disconnected for a minute. Connected students
// are never evicted, because the network with the most names may be the school's. Neither are students who have acted,
// saved work or joined before a restart. (A latecomer may still take their seat once a bot plays it, in which case they
// get another seat on returning.)
//
// Fake names that each hold a connection cannot be distinguished from students. The instructor is warned when the
// roster is full, and can remove one name together with the later ones from the same network (`findAlike`).

import { joinClass, addToRoster, removeStudent } from '#shared/classroom/students.ts'
import { canSeatNewStudent, seatOf } from '#shared/classroom/seats.ts'
import type { ClassChange, ClassRecord } from '#shared/classroom/class-record.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ClassContext } from '../context.ts'
import { hashSecret, newSeatToken } from '../../infra/secrets.ts'

/**
 * A student whose total connected time is below this counts as only briefly connected, and can be evicted as soon as
 * they disconnect. It is longer than it takes to detect a dead connection.
 */
const BRIEF_VISIT_MS = 20_000
/** How long a disconnected student who stayed longer is safe from eviction. Covers a network outage or a reload. */
const EVICTION_GRACE_MS = 60_000

/**
 * The attendance of a student since joining the roster. `sinceMs` is the time at which `isConnected` last changed, and
 * `connectedMs` is the total duration of the student's earlier connections.
 */
interface Attendance {
  network: string
  isConnected: boolean
  sinceMs: number
  connectedMs: number
  hasPlayed: boolean
}

type JoinKind = 'seat' | 'list'

type Dependencies = Pick<ClassContext, 'record' | 'recordStore' | 'connectedIds' | 'absent' | 'connections'>

/** The result of adding a student. `evictedId` is the student who was evicted to make room, if any. */
type JoinResult = { ok: true; id: string; token: string; evictedId: string | null } | { ok: false; reason: ServerError }

export class Newcomers {
  readonly #context: Dependencies
  readonly #now: () => number
  readonly #attendances = new Map<string, Attendance>()

  constructor(context: Dependencies, now: () => number) {
    this.#context = context
    this.#now = now
  }

  /**
   * Returns the id of the student to evict for a newcomer, or null if there is room or no candidate. `joinKind` says
   * whether the newcomer needs a seat as well as a roster entry.
   */
  findEvictable(record: ClassRecord, joinKind: JoinKind = 'seat'): string | null {
    const isFull = record.students.length >= STUDENTS_MAX
    const needsSeat = joinKind === 'seat' && !canSeatNewStudent(record, this.#context.absent)
    if (!isFull && !needsSeat) return null
    const all = record.students.flatMap(({ id }) => {
      const attendance = this.#attendances.get(id)
      if (attendance === undefined || attendance.hasPlayed) return []
      return needsSeat && seatOf(record, id) === null ? [] : [{ id, ...attendance }]
    })
    const evictable = all.filter(
      ({ isConnected, connectedMs, sinceMs }) =>
        !isConnected && (connectedMs < BRIEF_VISIT_MS || (isFull && this.#now() - sinceMs >= EVICTION_GRACE_MS)),
    )
    return evictable.length === 0
      ? null
      : evictable.reduce((shortest, candidate) => (candidate.connectedMs < shortest.connectedMs ? candidate : shortest))
          .id
  }

  /**
   * Returns `student` and all students who joined later from the same network and have not played. One person probably
   * entered all of these names.
   */
  findAlike(record: ClassRecord, student: string): string[] {
    const first = record.students.findIndex(({ id }) => id === student)
    const network = this.#attendances.get(student)?.network
    return record.students
      .slice(Math.max(0, first))
      .map(({ id }) => id)
      .filter(id => {
        const attendance = this.#attendances.get(id)
        return id === student || (attendance !== undefined && attendance.network === network && !attendance.hasPlayed)
      })
  }

  /** Counts the students that `findAlike` selects and how many are connected, so that a removal can be confirmed. */
  countAlike(student: string): MessagesToClient['alike'] {
    const { record, connectedIds } = this.#context
    const all = this.findAlike(record, student)
    return { student, names: all.length, connectedCount: all.filter(id => connectedIds.has(id)).length }
  }

  /** Adds a student to the roster, evicting another if necessary. On failure the result has the reason. */
  join(name: string, network: string): Promise<JoinResult> {
    return this.#addToRoster(name, network, 'seat')
  }

  /** Like `join`, for a student who only submits work and needs neither a connection nor a seat. */
  enrol(name: string, network: string): Promise<JoinResult> {
    return this.#addToRoster(name, network, 'list')
  }

  async #addToRoster(name: string, network: string, joinKind: JoinKind): Promise<JoinResult> {
    const { id, token } = newSeatToken()
    const { recordStore } = this.#context
    let evictedId: string | null = null
    const result = await recordStore.change((record): ClassChange => {
      evictedId = this.findEvictable(record, joinKind)
      const removal = evictedId === null ? null : removeStudent(record, evictedId)
      const before = removal?.ok === true ? removal.record : record
      return joinKind === 'seat'
        ? joinClass(before, id, name, hashSecret(token), this.#context.absent)
        : addToRoster(before, id, name, hashSecret(token))
    })
    if (!result.ok) return result
    // A joining student counts as connected already, although their page is not yet registered.
    this.#attendances.set(id, {
      network,
      isConnected: joinKind === 'seat',
      sinceMs: this.#now(),
      connectedMs: 0,
      hasPlayed: false,
    })
    if (evictedId === null && result.record.students.length === STUDENTS_MAX)
      this.#context.connections.notifyInstructors({
        reason: { code: 'roster-full' },
        kind: 'warning',
      })
    return { ok: true, id, token, evictedId }
  }

  recordConnect(id: string): void {
    const attendance = this.#attendances.get(id)
    if (attendance === undefined || attendance.isConnected) return
    attendance.isConnected = true
    attendance.sinceMs = this.#now()
  }

  recordDisconnect(id: string): void {
    const attendance = this.#attendances.get(id)
    if (attendance === undefined || !attendance.isConnected) return
    attendance.connectedMs += this.#now() - attendance.sinceMs
    attendance.isConnected = false
    attendance.sinceMs = this.#now()
  }

  /** Protects a student from eviction once they have acted or saved work. */
  markActive(id: string): void {
    const attendance = this.#attendances.get(id)
    if (attendance !== undefined) attendance.hasPlayed = true
  }

  /** Drops the state of a student who was removed from the roster. */
  forget(id: string): void {
    this.#attendances.delete(id)
  }
}
