import { seatOf } from '#shared/classroom/seats.ts'
import type { SeatLocation } from '#shared/classroom/seats.ts'
import type { PlayedBy, SeatReason } from '#shared/sim/model/types.ts'
import { NotStored } from '../../round/class-log.ts'
import type { ClassContext } from '../context.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'

type Needs = Pick<ClassContext, 'record' | 'round' | 'connections' | 'isServed'>

/** Assigns each seat of a round to its student, or to a bot if the student is absent or has a stand-in. */
export class Seats {
  /**
   * Connected students whose node a bot plays, either on the instructor's request (`wished`) or because they were idle.
   * A stand-in ends when the student acts or the round ends. It is not persisted, so a restart also ends it.
   */
  readonly standIns = new Map<string, 'wished' | 'idle'>()
  readonly #context: Needs
  /** Time after which a bot replaces a disconnected student, in wall-clock ms. */
  readonly #dropMs: number
  readonly #broke: (error: unknown) => void

  /** `onError` receives unexpected errors, which indicate a bug. */
  constructor(context: Needs, dropMs: number, broke: (error: unknown) => void) {
    this.#context = context
    this.#dropMs = dropMs
    this.#broke = broke
  }

  /** Returns the current player of a student's seat, or null if the student has no seat or no round is in progress. */
  #playedBy(student: string): PlayedBy | null {
    const { record, round } = this.#context
    const at = seatOf(record, student)
    return at === null || record.phase !== 'round' || round === null ? null : round.playedBy(at.cluster, at.seat)
  }

  /**
   * Ids of disconnected students whose grace period has expired and whose node a bot plays. A student who is merely
   * reloading the page is not included.
   */
  get absent(): ReadonlySet<string> {
    const { record, round, connections } = this.#context
    const absent = new Set<string>()
    if (record.phase !== 'round' || round === null) return absent
    for (const [cluster, { seats }] of record.clusters.entries())
      for (const [seat, who] of seats.entries())
        if (
          who !== null &&
          !connections.students.has(who) &&
          !connections.isExpected(who) &&
          round.playedBy(cluster, seat) === 'bot'
        )
          absent.add(who)
    return absent
  }

  /** Returns the seat from the bot to a student who has connected. `isNew` means that the seat was just assigned. */
  enter(student: string, isNew: boolean): void {
    if (isNew) this.standIns.delete(student)
    if (this.#playedBy(student) !== 'bot' || this.standIns.has(student)) return
    this.#hand(student, 'student', isNew ? 'latecomer' : undefined)
    if (isNew) this.#notifyOfLatecomer(student)
  }

  /** Notifies the instructors that a latecomer has taken a seat. */
  #notifyOfLatecomer(student: string): void {
    const { record, connections } = this.#context
    const at = seatOf(record, student)
    if (at === null) return
    const node = NODE_IDS[at.seat]
    const cluster = record.clusters[at.cluster]?.name
    connections.sendToInstructors('notice', { text: `A latecomer now plays node ${node} of ${cluster}.`, kind: 'info' })
  }

  /** Handles a student's disconnect: stops sending the seat's updates and starts the grace period. */
  leave(student: string): void {
    const at = seatOf(this.#context.record, student)
    if (at !== null) this.#context.round?.seatPages.leave(at.cluster, at.seat)
    this.expect(student)
  }

  /** Starts the grace period of a disconnected student, after which a bot takes the seat. */
  expect(student: string): void {
    if (this.#context.record.phase !== 'round' || !this.#context.isServed) return
    this.#context.connections.expect(student, this.#dropMs, () => {
      if (this.#playedBy(student) === 'student') this.#hand(student, 'bot', 'absent')
    })
  }

  /**
   * Hands a student's seat to the student or the bot. Checks again once the change is persisted, because the student
   * may have connected or disconnected in the meantime.
   */
  #hand(student: string, to: PlayedBy, reason?: SeatReason): void {
    const { record, round, connections } = this.#context
    const at = seatOf(record, student)
    if (at === null || round === null) return
    round.hand(at.cluster, at.seat, to, reason).then(
      () => {
        const isHere = connections.students.has(student) && !this.standIns.has(student)
        if (isHere && to === 'bot') this.#hand(student, 'student')
        else if (!isHere && to === 'student') {
          if (this.standIns.has(student)) this.#hand(student, 'bot')
          else this.expect(student)
        }
      },
      (error: unknown) => {
        if (!(error instanceof NotStored)) this.#broke(error)
        // The write was refused. A handover to the bot is retried by the next idle check or after another grace period.
        else if (reason === 'idle') this.standIns.delete(student)
        else if (to === 'bot') this.expect(student)
      },
    )
  }

  /** Hands a seat to its student if they are connected and have no stand-in, and otherwise to the bot. */
  async handOver({ cluster, seat }: SeatLocation): Promise<void> {
    const { record, round, connections } = this.#context
    const who = record.clusters[cluster]?.seats[seat] ?? null
    const to = who !== null && connections.students.has(who) && !this.standIns.has(who) ? 'student' : 'bot'
    if (round !== null && round.playedBy(cluster, seat) !== to) await round.hand(cluster, seat, to)
  }

  /** Replaces an idle student with the bot. */
  standIn(student: string): void {
    this.standIns.set(student, 'idle')
    this.#hand(student, 'bot', 'idle')
  }

  /**
   * Returns control of a node to its student. The handover is queued immediately, so it precedes the student's next
   * action in the log. If the write is refused, the student's next action retries it.
   */
  takeBack(student: string): void {
    const wasStoodIn = this.standIns.delete(student)
    const playedBy = this.#playedBy(student)
    if (playedBy === 'bot' || (wasStoodIn && playedBy !== null)) this.#hand(student, 'student')
  }

  /** Sends a student's page a snapshot of their node, if a round is in progress. */
  show(student: string): void {
    const { record, round, connections } = this.#context
    const page = connections.students.get(student)
    const at = seatOf(record, student)
    if (page !== undefined && at !== null && record.phase === 'round') round?.seatPages.show(at.cluster, at.seat, page)
  }
}
