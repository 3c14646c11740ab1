import { seatOf } from '#shared/classroom/seats.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { PauseReason } from '#shared/wire/errors.ts'
import { PUBLIC_LINK_NETWORK } from '../infra/networks.ts'
import type { Round } from '../round/round.ts'
import { ignoreNotStored } from '../round/class-log.ts'
import type { ClusterLog } from '../round/class-log.ts'
import type { Seats } from './attendance/seats.ts'
import type { ClassContext } from './context.ts'
import type { FailureHandler } from './failures.ts'
import type { CancelTimer } from '../infra/clock.ts'

/** Longest interruption after which a round resumes by itself, in wall-clock ms. Later, the class has moved on. */
export const INTERRUPTION_MS_MAX = 60_000
/** The share of the students who were playing that must be connected again. */
const STUDENTS_BACK_MIN = 0.8

interface Dependencies extends Pick<ClassContext, 'record' | 'round' | 'clock' | 'connections' | 'changed'> {
  readonly failures: FailureHandler
  readonly seats: Pick<Seats, 'restartGracePeriod'>
}

interface Wait {
  readonly round: Round
  /** The ids of the students who were playing their own nodes, or of all who have a seat if none was. */
  readonly players: readonly string[]
  /** The reason to display if the round stays paused. */
  readonly reason: PauseReason
  readonly cancelTimer: CancelTimer
}

/** Returns whether a round was running at the end of its log. Only a deliberate pause is logged. */
export function wasRunning(logged: readonly ClusterLog[]): boolean {
  return logged.some(({ entries }) => {
    const last = inputsOf({ entries }).findLast(({ kind }) => kind === 'phase' || kind === 'end')
    return last?.kind === 'phase' && last.phase === 'running'
  })
}

/**
 * Resumes a round that was running when a restart, a failover, a storage failure or a broken tunnel interrupted it,
 * once most of its students are back. Any other pause in the meantime, such as the instructor's, ends the wait.
 */
export class AutoResume {
  readonly #class: Dependencies
  #wait: Wait | null = null

  constructor(context: Dependencies) {
    this.#class = context
  }

  /**
   * Starts to wait for the students of the current round. `interruptedAtMs` is on the class's clock. If they are not
   * back in time, the round stays paused with `reason`.
   */
  start(interruptedAtMs: number, reason: PauseReason): void {
    this.dispose()
    const { round } = this.#class
    if (round === null || round.over) return
    const leftMs = interruptedAtMs + INTERRUPTION_MS_MAX - this.#class.clock.now()
    if (leftMs <= 0) return this.#stayPaused(round, reason)
    const players = this.#playersOf(round)
    this.#wait = { round, players, reason, cancelTimer: this.#class.clock.after(leftMs, () => this.#giveUp()) }
    round.explain({ code: 'waiting-for-students' })
    this.#class.changed()
    this.check()
  }

  /**
   * Interrupts the round if the public link has lost all of its students, because their grades would count the time
   * until the tunnel is back. Call it when a student who came through the link has disconnected.
   */
  pauseIfLinkIsCut(): void {
    const { round, record, connections } = this.#class
    const isLinkInUse = [...connections.students.values()].some(({ network }) => network === PUBLIC_LINK_NETWORK)
    if (round?.running !== true || isLinkInUse) return
    const players = this.#playersOf(round)
    // One student who reloads is no broken tunnel.
    if (players.length < 2 || this.#areMostConnected(players)) return
    // Otherwise a stranger could pause the round by joining under a few names and leaving.
    const fromStart = players.filter(id => {
      const place = seatOf(record, id)
      return place !== null && record.playing?.clusters[place.cluster]?.playedBy[place.seat] === 'student'
    })
    if (fromStart.length > 0 && this.#areMostConnected(fromStart)) return
    round.freeze({ code: 'waiting-for-students' })
    this.start(this.#class.clock.now(), { code: 'paused-while-empty' })
  }

  /** Resumes the round if enough students are back. Call it when one has connected. */
  check(): void {
    if (this.#wait === null) return
    const { round, players, reason } = this.#wait
    // A question that was asked while the round was loading or the store was failing has not paused it.
    if (this.#class.record.question !== undefined) return this.#giveUp()
    if (!this.#areMostConnected(players)) return
    if (!this.#endWait()) return
    // Grace periods ran while the round waited, so a bot could otherwise replace a student who is about to reconnect.
    for (const id of players) this.#class.seats.restartGracePeriod(id)
    this.#class.failures.watchWrite(this.#resume(round, reason))
  }

  dispose(): void {
    this.#wait?.cancelTimer()
    this.#wait = null
  }

  #playersOf(round: Round): string[] {
    const seated = this.#class.record.clusters.flatMap(({ seats }, cluster) =>
      seats.flatMap((id, seat) => (id === null ? [] : { id, isPlaying: round.playedBy(cluster, seat) === 'student' })),
    )
    // Bots may have taken every seat during an earlier wait. The round must not resume for them alone.
    const playing = seated.filter(({ isPlaying }) => isPlaying)
    return (playing.length > 0 ? playing : seated).map(({ id }) => id)
  }

  #areMostConnected(players: readonly string[]): boolean {
    return players.filter(id => this.#class.connections.students.has(id)).length >= STUDENTS_BACK_MIN * players.length
  }

  /** Stops waiting, and returns whether the round was still paused only for that. */
  #endWait(): boolean {
    const round = this.#wait?.round
    this.dispose()
    return round === this.#class.round && round.isWaitingForStudents
  }

  async #resume(round: Round, reason: PauseReason): Promise<void> {
    await round.run(null).catch(ignoreNotStored)
    if (round.running)
      this.#class.connections.notifyInstructors({ reason: { code: 'resumed-after-interruption' }, kind: 'info' })
    else if (round.isWaitingForStudents) this.#stayPaused(round, reason)
  }

  #giveUp(): void {
    const wait = this.#wait
    if (wait !== null && this.#endWait()) this.#stayPaused(wait.round, wait.reason)
  }

  /** Logs the pause, so that a later restart does not resume the round either. */
  #stayPaused(round: Round, reason: PauseReason): void {
    this.#class.failures.watchWrite(round.pause(null))
    this.#class.failures.explainPause(reason)
  }
}
