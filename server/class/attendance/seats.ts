import { seatOf } from '#shared/classroom/seats.ts'
import type { Place } from '#shared/classroom/seats.ts'
import type { PlayedBy, SeatReason } from '#shared/sim/model/types.ts'
import { NotStored } from '../../round/class-log.ts'
import type { ClassContext } from '../context.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'

type Needs = Pick<ClassContext, 'record' | 'round' | 'connections' | 'isServed'>

/** Who plays the seats of a round: their students, and a bot for whoever is away or wants one. */
export class Seats {
  /**
   * Students who are here and whose node plays by its rules: because the instructor wished it, or because they let
   * things wait. It ends when they touch a key, and with the round; a restart gives them their seats back.
   */
  readonly standIns = new Map<string, 'wished' | 'idle'>()
  readonly #context: Needs
  /** A student who is gone gives way to the bot after so long, in wall ms. */
  readonly #dropMs: number
  readonly #broke: (error: unknown) => void

  /** `broke` hears of our own mistakes. */
  constructor(context: Needs, dropMs: number, broke: (error: unknown) => void) {
    this.#context = context
    this.#dropMs = dropMs
    this.#broke = broke
  }

  /** Who plays a student's seat in the round; null when there is none. */
  #playedBy(student: string): PlayedBy | null {
    const { record, round } = this.#context
    const at = seatOf(record, student)
    return at === null || record.phase !== 'round' || round === null ? null : round.playedBy(at.cluster, at.seat)
  }

  /** Students who are gone for so long that a bot plays their node. A page that reloads is still waited for. */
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

  /** A student came: the bot gives their seat back. `isNew`: the seat was not theirs before. */
  enter(student: string, isNew: boolean): void {
    if (isNew) this.standIns.delete(student)
    if (this.#playedBy(student) !== 'bot' || this.standIns.has(student)) return
    this.#hand(student, 'student', isNew ? 'latecomer' : undefined)
    if (isNew) this.#tellOfLatecomer(student)
  }

  /** The instructor learns that a seat has another student. */
  #tellOfLatecomer(student: string): void {
    const { record, connections } = this.#context
    const at = seatOf(record, student)
    if (at === null) return
    const node = NODE_IDS[at.seat]
    const cluster = record.clusters[at.cluster]?.name
    connections.toHosts('notice', { text: `A latecomer now plays node ${node} of ${cluster}.`, kind: 'info' })
  }

  /** A student is gone: their node's steps wait for nobody, and after a while the bot plays. */
  leave(student: string): void {
    const at = seatOf(this.#context.record, student)
    if (at !== null) this.#context.round?.seatPages.leave(at.cluster, at.seat)
    this.expect(student)
  }

  /** Waits for a student who is not here; then the bot plays. */
  expect(student: string): void {
    if (this.#context.record.phase !== 'round' || !this.#context.isServed) return
    this.#context.connections.expect(student, this.#dropMs, () => {
      if (this.#playedBy(student) === 'student') this.#hand(student, 'bot', 'absent')
    })
  }

  /**
   * Gives a student's seat to them or to the bot, and looks again when that is written down: they may have come or gone
   * meanwhile.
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
        // A busy disk: looked at again after a while.
        else if (reason === 'idle') this.standIns.delete(student)
        else if (to === 'bot') this.expect(student)
      },
    )
  }

  /** Puts a seat into the hands of whom it belongs to now. */
  async handOver({ cluster, seat }: Place): Promise<void> {
    const { record, round, connections } = this.#context
    const who = record.clusters[cluster]?.seats[seat] ?? null
    const to = who !== null && connections.students.has(who) && !this.standIns.has(who) ? 'student' : 'bot'
    if (round !== null && round.playedBy(cluster, seat) !== to) await round.hand(cluster, seat, to)
  }

  /** A student lets things wait: their node plays by its rules from now on. */
  standIn(student: string): void {
    this.standIns.set(student, 'idle')
    this.#hand(student, 'bot', 'idle')
  }

  /**
   * A student plays their own node again. The change takes its place in the order at once, before what they do next.
   * If a busy disk refuses it, their next key tries again.
   */
  takeBack(student: string): void {
    const wasStoodIn = this.standIns.delete(student)
    const playedBy = this.#playedBy(student)
    if (playedBy === 'bot' || (wasStoodIn && playedBy !== null)) this.#hand(student, 'student')
  }

  /** Tells a student's page what their node knows, if there is a round. */
  show(student: string): void {
    const { record, round, connections } = this.#context
    const page = connections.students.get(student)
    const at = seatOf(record, student)
    if (page !== undefined && at !== null && record.phase === 'round') round?.seatPages.show(at.cluster, at.seat, page)
  }
}
