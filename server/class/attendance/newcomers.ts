import { joinClass, listStudent, removeStudent } from '#shared/classroom/students.ts'
import { hasSeat, seatOf } from '#shared/classroom/seats.ts'
import type { Change, ClassRecord } from '#shared/classroom/class-record.ts'
import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import type { ClassContext } from '../context.ts'
import { hashOf, newSeatToken } from '../../infra/secrets.ts'

/** Whoever was here for less only passed by. Longer than the server takes to notice that a line is dead. */
const PASSED_BY_MS = 20_000
/** So long a name is kept for whoever was here for longer: their network is back by then, or a page is loaded again. */
const COMES_BACK_MS = 60_000

/**
 * What is known of a name since it came. `isHere`: whether somebody stands behind it, and `sinceMs` for how long that
 * is so. `hereMs`: how long somebody did before.
 */
interface Stay {
  network: string
  isHere: boolean
  sinceMs: number
  hereMs: number
  hasPlayed: boolean
}

type Wants = 'seat' | 'list'

type Needs = Pick<ClassContext, 'record' | 'recordStore' | 'here' | 'absent' | 'connections'>

/** A new name on the list, with the token of its student. `gaveWay`: who is not on it any more. */
type Listed = { ok: true; id: string; token: string; gaveWay: string | null } | { ok: false; reason: string }

/**
 * Names that came new, and who of them gives way when the list of a class is full. One student can invent as many names
 * as a list holds. Neither visits nor names can be limited by address, since forty students may share one, and nothing
 * that a page proves a program cannot prove too. But an invented name costs a class nothing until somebody real finds
 * no place: so names are taken as they come, and a full list, which no real class has, makes room for the next one.
 *
 * Whoever only passed by gives way to the next who finds no place, on the list or in a round. On a full list so does
 * whoever has been away for a minute. Nobody who is here gives way: the network with the most names may be the school.
 * Whoever has made a single move or written any work stays on the list, and so does everybody who was here before a
 * restart; their seat in a round a latecomer may have once a bot plays it, and who comes back then takes another one.
 *
 * What is left: names with a line each look like students. The instructor is told that the list is full, and takes one
 * off with all that came after it (`alike`).
 */
export class Newcomers {
  readonly #context: Needs
  readonly #now: () => number
  readonly #stays = new Map<string, Stay>()

  constructor(context: Needs, now: () => number) {
    this.#context = context
    this.#now = now
  }

  /** Who makes room on the list for somebody new; null for nobody. `wants`: a seat too, or the list alone. */
  givesWay(record: ClassRecord, wants: Wants = 'seat'): string | null {
    const isFull = record.students.length >= STUDENTS_MAX
    const needsSeat = wants === 'seat' && !hasSeat(record, this.#context.absent)
    if (!isFull && !needsSeat) return null
    const all = record.students.flatMap(({ id }) => {
      const stay = this.#stays.get(id)
      if (stay === undefined || stay.hasPlayed) return []
      return needsSeat && seatOf(record, id) === null ? [] : [{ id, ...stay }]
    })
    const away = all.filter(
      ({ isHere, hereMs, sinceMs }) =>
        !isHere && (hereMs < PASSED_BY_MS || (isFull && this.#now() - sinceMs >= COMES_BACK_MS)),
    )
    return away.length === 0 ? null : away.reduce((least, one) => (one.hereMs < least.hereMs ? one : least)).id
  }

  /** A student with all who came after them from the same network and have not played: what one hand typed in. */
  alike(record: ClassRecord, student: string): string[] {
    const first = record.students.findIndex(({ id }) => id === student)
    const network = this.#stays.get(student)?.network
    return record.students
      .slice(Math.max(0, first))
      .map(({ id }) => id)
      .filter(id => {
        const stay = this.#stays.get(id)
        return id === student || (stay !== undefined && stay.network === network && !stay.hasPlayed)
      })
  }

  /** How many names `alike` gives now, and behind how many of them somebody is here: to be asked before they go. */
  countAlike(student: string): ToClient['alike'] {
    const { record, here } = this.#context
    const all = this.alike(record, student)
    return { student, names: all.length, here: all.filter(id => here.has(id)).length }
  }

  /** Puts a new name on the list, perhaps in the place of another one, or says why it could not be. */
  join(name: string, network: string): Promise<Listed> {
    return this.#list(name, network, 'seat')
  }

  /** The same for somebody who is not here and takes no seat: they only hand in work. */
  enrol(name: string, network: string): Promise<Listed> {
    return this.#list(name, network, 'list')
  }

  async #list(name: string, network: string, wants: Wants): Promise<Listed> {
    const { id, token } = newSeatToken()
    const { recordStore } = this.#context
    let gaveWay: string | null = null
    const kept = await recordStore.change((record): Change => {
      gaveWay = this.givesWay(record, wants)
      const room = gaveWay === null ? null : removeStudent(record, gaveWay)
      const before = room?.ok === true ? room.record : record
      return wants === 'seat'
        ? joinClass(before, id, name, hashOf(token), this.#context.absent)
        : listStudent(before, id, name, hashOf(token))
    })
    if (!kept.ok) return kept
    // Somebody stands at the door, though not yet in the class.
    this.#stays.set(id, { network, isHere: wants === 'seat', sinceMs: this.#now(), hereMs: 0, hasPlayed: false })
    if (gaveWay === null && kept.record.students.length === STUDENTS_MAX)
      this.#context.connections.tellHost({
        text: 'The list of this class is full. If names are invented, remove the first one and all like it. Names that have work you remove in Marks, under Students.',
        kind: 'warning',
      })
    return { ok: true, id, token, gaveWay }
  }

  enter(id: string): void {
    const stay = this.#stays.get(id)
    if (stay === undefined || stay.isHere) return
    stay.isHere = true
    stay.sinceMs = this.#now()
  }

  leave(id: string): void {
    const stay = this.#stays.get(id)
    if (stay === undefined || !stay.isHere) return
    stay.hereMs += this.#now() - stay.sinceMs
    stay.isHere = false
    stay.sinceMs = this.#now()
  }

  /** Somebody who plays, or writes work, is no invention. */
  played(id: string): void {
    const stay = this.#stays.get(id)
    if (stay !== undefined) stay.hasPlayed = true
  }

  /** One who is off the list is nobody. */
  forget(id: string): void {
    this.#stays.delete(id)
  }
}
