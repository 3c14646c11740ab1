// Adds new students to the roster and chooses an entry to evict when there is no room. One student can fill a roster
// with fake names. Limiting by IP address does not work, because a whole class may share one, and a script can pass
// any check that a page can. But a fake name is harmless until a real student finds no room, so every name is accepted
// and eviction happens only then.
//
// A disconnected student who was connected only briefly can be evicted to free a roster entry, or a seat in a full
// briefing. If the roster is full, which is rare in a real class, so can one who has been disconnected for a
// minute. Connected students are never evicted, because the network with the most names may be the school's. Neither
// are students who have acted, saved work or joined before a restart.
//
// Fake names that each hold a connection cannot be distinguished from students. No name is added while
// `STUDENTS_MAX` of them are connected. The instructor is warned then, and when the roster is full, and can remove one
// name together with the later ones from the same network (`findAlike`).
//
// All of this concerns typed names. Students on the class list have their own limit and are never evicted.

import { hashSecret, newSeatToken } from '#platform'
import { isAdmitted } from '#shared/classroom/admission.ts'
import { rejectChange } from '#shared/classroom/class-record.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { joinClass, addToRoster, areTypedNamesFull, claimOf, removeStudent } from '#shared/classroom/students.ts'
import { findFreeSeat, isBriefingFull, isListed, seatOf } from '#shared/classroom/seats.ts'
import type { ClassChange, ClassRecord, JoinedBy, Student } from '#shared/classroom/class-record.ts'
import type { JoinOptions, MessagesToClient } from '#shared/wire/messages.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ClassContext } from '../context.ts'
import { studentAuthor } from '../reply.ts'
import { findStudentByToken } from './admission.ts'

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
  /** The page load that added the student, and the token that was issued to it. */
  firstJoin: { load: string | undefined; token: string }
}

/** Somebody who typed a name. `isClaim` means that they say they are the absent student who has this name. */
export interface Newcomer {
  name: string
  joinedBy: Exclude<JoinedBy, 'list'>
  isClaim: boolean
}

type Dependencies = Pick<ClassContext, 'record' | 'recordStore' | 'log' | 'connectedIds' | 'connections'>

/** The result of adding a student. `evictedId` is the student who was evicted to make room, if any. */
type JoinResult = { ok: true; id: string; token: string; evictedId: string | null } | { ok: false; reason: ServerError }

export class Newcomers {
  readonly #context: Dependencies
  readonly #now: () => number
  readonly #attendances = new Map<string, Attendance>()
  /** The students whose join is being written. */
  readonly #joiningIds = new Set<string>()

  constructor(context: Dependencies, now: () => number) {
    this.#context = context
    this.#now = now
  }

  /** Returns whether a newcomer can join the game, if necessary by an eviction. */
  hasRoom(record: ClassRecord): boolean {
    if (this.#isCrowded(record)) return false
    return (!areTypedNamesFull(record) && !isBriefingFull(record)) || this.#findEvictable(record, true) !== null
  }

  /** Returns whether as many typed names are connected, or about to be, as can play at once. */
  #isCrowded({ students }: ClassRecord): boolean {
    const pages = this.#context.connections.students
    const isPresent = (id: string): boolean =>
      pages.has(id) || this.#joiningIds.has(id) || this.#attendances.get(id)?.isConnected === true
    return students.filter(student => !isListed(student) && isPresent(student.id)).length >= STUDENTS_MAX
  }

  #isFull(record: ClassRecord): boolean {
    return areTypedNamesFull(record) || this.#isCrowded(record)
  }

  /**
   * Returns the id of the student to evict for a newcomer, or null if there is room or no candidate. `wantsSeat` says
   * whether the newcomer needs a seat as well as a roster entry.
   */
  #findEvictable(record: ClassRecord, wantsSeat: boolean): string | null {
    const isFull = areTypedNamesFull(record)
    const needsSeat = wantsSeat && isBriefingFull(record)
    if (!isFull && !needsSeat) return null
    const all = record.students.flatMap(student => {
      const { id } = student
      const attendance = this.#attendanceIfUnproven(student)
      if (attendance === undefined) return []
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
      .filter(entry => {
        const attendance = this.#attendanceIfUnproven(entry)
        return entry.id === student || (attendance !== undefined && attendance.network === network)
      })
      .map(({ id }) => id)
  }

  /**
   * Returns a student's attendance, unless they have acted or saved work, or an instructor has confirmed who they are.
   */
  #attendanceIfUnproven(student: Student): Attendance | undefined {
    const attendance = this.#attendances.get(student.id)
    const isConfirmed = isListed(student) || student.otherTokens !== undefined
    return isConfirmed || attendance?.hasPlayed === true ? undefined : attendance
  }

  /**
   * Returns the id of the student whose seat a listed student takes when none is free, or null. It is the latest typed
   * name with a seat. During a round that happens only if the class no longer admits that name, or if the typed names
   * are full, which suggests fake names.
   */
  findDisplaceable(record: ClassRecord): string | null {
    const isFullRound = record.phase === 'round' && findFreeSeat(record) === null
    if (!isFullRound && !isBriefingFull(record)) return null
    const isFull = this.#isFull(record)
    // Whoever has played keeps their seat for the round, or the latecomer would be credited with their moves.
    const hasInputs = ({ id }: Student): boolean => this.#context.log.nextSeq(studentAuthor(id)) > 1
    const mayLoseSeat = (student: Student): boolean =>
      !isListed(student) && (!isFullRound || ((isFull || !isAdmitted(record, student)) && !hasInputs(student)))
    return record.students.findLast(student => mayLoseSeat(student) && seatOf(record, student.id) !== null)?.id ?? null
  }

  /** Counts the students that `findAlike` selects and how many are connected, so that a removal can be confirmed. */
  countAlike(student: string): MessagesToClient['alike'] {
    const { record, connectedIds } = this.#context
    const all = this.findAlike(record, student)
    return { student, names: all.length, connectedCount: all.filter(id => connectedIds.has(id)).length }
  }

  /**
   * Adds a student to the roster, evicting another if necessary. Only one who joins a game gets a seat. On failure the
   * result has the reason.
   */
  async add({ name, joinedBy, isClaim }: Newcomer, network: string, load?: string): Promise<JoinResult> {
    const { id, token } = newSeatToken()
    const { recordStore } = this.#context
    const wantsSeat = joinedBy === 'game'
    let evictedId: string | null = null
    if (wantsSeat) this.#joiningIds.add(id)
    const result = await recordStore.changeInBatch('join', (record): ClassChange => {
      if (wantsSeat && this.#isCrowded(record)) return rejectChange({ code: 'no-free-seat' })
      evictedId = this.#findEvictable(record, wantsSeat)
      const removal = evictedId === null ? null : removeStudent(record, evictedId)
      const before = removal?.ok === true ? removal.record : record
      const claim = isClaim ? claimOf(before, name, this.#context.connectedIds) : {}
      const details = { joinedBy, joinedAtMs: recordStore.wallMs(), ...claim }
      return wantsSeat
        ? joinClass(before, id, name, hashSecret(token), details)
        : addToRoster(before, id, name, hashSecret(token), details)
    })
    this.#joiningIds.delete(id)
    if (!result.ok) return result
    // A joining student counts as connected already, although their page is not yet registered.
    this.#attendances.set(id, {
      network,
      isConnected: wantsSeat,
      sinceMs: this.#now(),
      connectedMs: 0,
      hasPlayed: false,
      firstJoin: { load, token },
    })
    const isLastOfBatch = result.record.students.at(-1)?.id === id
    if (evictedId === null && isLastOfBatch && this.#isFull(result.record))
      this.#context.connections.notifyInstructors({
        reason: { code: 'roster-full' },
        kind: 'warning',
      })
    return { ok: true, id, token, evictedId }
  }

  /**
   * Adds the token to a first join that a page repeats because it got no response. Otherwise the page would be added
   * twice, and find its name and seat taken. Returns any other join unchanged.
   */
  withIssuedToken(options: JoinOptions): JoinOptions {
    if (options.role !== 'student' || options.token !== undefined || options.pageLoadId === undefined) return options
    for (const { firstJoin } of this.#attendances.values()) {
      if (firstJoin.load !== options.pageLoadId) continue
      const student = findStudentByToken(this.#context.record, firstJoin.token)
      if (student !== null && !isListed(student)) return { ...options, token: firstJoin.token }
    }
    return options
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
