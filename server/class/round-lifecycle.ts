import { logger, missions, nextTurn } from '#platform'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { startDebrief } from '#shared/classroom/class-phases.ts'
import type { RoundRecord } from '#shared/classroom/class-record.ts'
import { ownSeatsOf } from '#shared/classroom/own-seats.ts'
import { isPracticeRound } from '#shared/classroom/practice.ts'
import { withLongestStreak, withResults } from '#shared/classroom/round-results.ts'
import { lastHandoverOf, seatingOf } from '#shared/classroom/seatings.ts'
import { ABANDONED_AFTER_MS } from '#shared/lesson/plans/clock.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { ServerReason } from '#shared/wire/errors.ts'
import { runInSlices } from '../infra/time-slices.ts'
import type { Connection } from '../round/connection.ts'
import { createRecordings, cacheFacts, recordingHeadersOf, storeResults } from '../round/recordings.ts'
import type { OwnedClass } from '../round/recordings.ts'
import { Round } from '../round/round.ts'
import type { RoundDependencies } from '../round/round.ts'
import type { ClusterLog } from '../round/class-log.ts'
import type { RoundKey } from '../store/types.ts'
import { initialPlanOf } from './commands/plan-commands.ts'
import type { ClassContext } from './context.ts'
import type { FailureHandler } from './failures.ts'
import type { IdleStudents } from './attendance/idle-students.ts'
import type { Questions } from './questions.ts'
import type { Scores } from './scores.ts'
import type { Seats } from './attendance/seats.ts'

interface Dependencies extends Omit<ClassContext, 'round'>, OwnedClass {
  readonly failures: FailureHandler
  readonly questions: Questions
  readonly scores: Scores
  readonly idle: IdleStudents
  readonly seats: Seats
  readonly roundListener: RoundListener | undefined
  requestBackfill(): void
}

/** Follows the rounds of all classes on a server. */
export interface RoundListener {
  /** Called when a round starts, or is reloaded before its end. */
  onRoundStarted?(missionId: string): void
  /** Called with each cluster's results when a round that was not practice has ended in memory. */
  onRoundEnded(round: RoundKey, results: readonly ResultWatcher[]): void
}

/** Creates, activates and finishes the successive rounds of a class. */
export class RoundLifecycle {
  /** The current or most recent round, or null if it is not in memory. */
  current: Round | null = null
  /** Called when a round has ended and its results are in the class record. */
  onResultsStored = (): void => {}
  /** Resolves once the students' results of the last finished round are stored, or have failed to be. */
  studentResultsStored: Promise<void> = Promise.resolve()
  /** Resolves once the results and facts of all finished rounds are stored, or have failed to be. */
  factsCached: Promise<void> = Promise.resolve()
  readonly #class: Dependencies
  /** Number of finished rounds whose results are still being stored. */
  #closing = 0
  readonly #endEarly = new WeakSet<Round>()

  constructor(context: Dependencies) {
    this.#class = context
  }

  /** Whether the results of a finished round are still being stored and sent. */
  get isClosing(): boolean {
    return this.#closing > 0
  }

  /**
   * Creates a round, either new or replayed from `logged`. It is paused and not yet visible to any page, and must not
   * be used until `steps` have run.
   */
  create(playing: RoundRecord, logged: readonly ClusterLog[]): { round: Round; steps: Iterator<void> } {
    const ports: RoundDependencies = {
      log: this.#class.log,
      clock: this.#class.clock,
      connectionAt: (cluster, seat) => {
        const student = this.#class.record.clusters[cluster]?.seats[seat] ?? null
        return student === null ? null : (this.#class.connections.students.get(student) ?? null)
      },
      handoverAt: (cluster, seat) => lastHandoverOf(seatingOf(this.#class.record, playing.round), cluster, seat)?.n,
      changed: when => {
        this.#class.changed(when)
        if (when !== 'soon') ports.timeAdvanced()
      },
      timeAdvanced: () => {
        this.#class.scores.sendLive(this.#class.clock.now())
        this.#class.idle.check(this.#class.clock.now())
      },
      playerChanged: (cluster, seat, to) =>
        logger.info(
          { class: this.#class.id, cluster, seat },
          to === 'bot' ? 'A bot took over the seat.' : 'The student took the seat back.',
        ),
      over: () => {
        // A round that was unloaded just as it ended is finished when it is reloaded.
        if (this.current !== round) return
        this.#closing++
        this.#over()
          .finally(() => this.#closing--)
          .catch((error: unknown) => this.#class.failures.reportBug('The round', error))
      },
      failed: (cluster, error) =>
        this.#class.failures.reportBug(`Cluster ${cluster}`, error, { code: 'paused-by-cluster-bug', cluster }),
    }
    const { missionId: mission, level } = playing.setup
    const speed = missions[mission]?.setup.speed(level) ?? 1
    const { round, steps } = Round.restore(logged, speed, initialPlanOf(playing), ports)
    return { round, steps }
  }

  /**
   * Creates a new round, paused, makes it the current one and sends it to all pages. That takes a lecture hall a few
   * hundred ms, so it runs in slices. Has no effect if the class stops being served before the round exists.
   */
  async begin(playing: RoundRecord): Promise<void> {
    // The record already names the new round, so nobody may be shown the previous one's time or scores.
    this.unload()
    await createRecordings(this.#class, playing)
    const logged = recordingHeadersOf(playing).map(header => ({ header, entries: [] }))
    const { round, steps } = this.create(playing, logged)
    await runInSlices(steps)
    await runInSlices(this.#class.scores.foldAhead(round))
    if (!this.#class.isServed) return
    this.#activate(round)
    this.#syncSeats()
    await runInSlices(this.#sendSnapshots())
  }

  /** Makes `round` the current round. */
  #activate(round: Round): void {
    this.current?.dispose()
    // Students who were replaced by a bot in the previous round play their own nodes again.
    this.#class.seats.standIns.clear()
    this.#class.idle.clear()
    this.current = round
    const { phase, setup } = this.#class.record
    if (phase === 'round') this.#class.roundListener?.onRoundStarted?.(setup.missionId)
    this.#class.scores.follow(round)
  }

  /** Sends the current round to the connected pages, and yields after each. */
  *#sendSnapshots(): Generator<void, void, void> {
    const { connections, seats } = this.#class
    for (const connection of connections.instructors.values()) yield this.current?.subscribeInstructor(connection)
    for (const id of connections.students.keys()) yield seats.sendSnapshot(id)
  }

  /** Activates a round that was reloaded from the log, and sends it to all pages. */
  reactivate(round: Round, logged: readonly ClusterLog[]): void {
    const { record, questions, scores } = this.#class
    this.#activate(round)
    runToCompletion(this.#sendSnapshots())
    questions.restoreAnswers(logged)
    if (record.question !== undefined) questions.sendToAll()
    scores.sendToAll()
    if (record.phase !== 'round') return
    round.closeEnded()
    this.#syncSeats()
  }

  /** Reassigns the seats, because students may have joined, left or been removed while the round was being built. */
  #syncSeats(): void {
    const { record, connections, seats } = this.#class
    for (const [cluster, seated] of record.clusters.entries()) {
      for (const [seat, student] of seated.seats.entries()) {
        const isAway = student !== null && !connections.students.has(student)
        if (isAway) seats.startGracePeriod(student)
        if (!isAway || this.current?.pendingHandover(cluster, seat) !== undefined)
          this.#class.failures.watchWrite(seats.syncPlayer({ cluster, seat }))
      }
    }
  }

  /** Pauses the round and unloads it. The scores of a finished round are retained. */
  unload(): void {
    const round = this.current
    if (round === null) return
    if (round.running) this.#class.failures.watchWrite(round.pause(null))
    if (this.#class.record.phase === 'debrief') this.#class.scores.retainResults()
    else this.#class.scores.follow(null)
    round.dispose()
    this.current = null
  }

  /** Ends the round on the server's initiative and sends `reason` to all instructors and students. */
  endEarly(reason: ServerReason): void {
    const round = this.current
    const { connections } = this.#class
    if (round === null || round.over || this.#endEarly.has(round)) return
    this.#endEarly.add(round)
    // Deferred, so that the write that exceeded the quota keeps its position in the log.
    const ended = Promise.resolve().then(() => round.end(null))
    this.#class.failures.watchWrite(
      ended.then(
        () => {
          connections.notifyInstructors({ reason, kind: 'warning' })
          connections.notifyStudents({ reason, kind: 'warning' })
        },
        (error: unknown) => {
          this.#endEarly.delete(round)
          throw error
        },
      ),
    )
  }

  async #over(): Promise<void> {
    this.#class.connections.cancelGracePeriods()
    logger.info({ class: this.#class.id, round: this.current?.number ?? 0 }, 'Round ended.')
    // The next round may start before the facts of this one are stored.
    const round = this.current
    const { playing } = this.#class.record
    const hadQuestion = this.#class.record.question !== undefined
    const results = this.#class.scores.chartResults()
    const { commandedAtMs = Infinity } = this.#class.record
    const details = {
      // The server may notice only days later that a round was abandoned.
      endedAtMs: Math.min(this.#class.recordStore.wallMs(), commandedAtMs + ABANDONED_AFTER_MS),
      mistakes: this.#class.scores.mistakeCounts(),
    }
    const streak = await this.#class.scores.longestStreak()
    await createRecordings(this.#class, playing)
    await this.#class.recordStore.change(record =>
      startDebrief(withLongestStreak(withResults(record, results, details), streak)),
    )
    this.onResultsStored()
    const clusters = round?.clusters ?? []
    if (playing !== null && !isPracticeRound(this.#class.record, playing.round))
      this.#class.roundListener?.onRoundEnded(
        { classId: this.#class.id, round: playing.round },
        clusters.map(cluster => cluster.results),
      )
    this.studentResultsStored = storeResults(this.#class.store, playing, clusters)
      .then(isComplete => (isComplete ? undefined : this.#class.requestBackfill()))
      .catch((error: unknown) => this.#class.failures.reportBug('The round', error))
    // Storing the facts of a large class takes seconds, and no debrief needs them.
    const caching = Promise.all([this.factsCached, this.studentResultsStored]).then(() =>
      cacheFacts(this.#class.store, playing, clusters),
    )
    this.factsCached = caching.catch((error: unknown) => this.#class.failures.reportBug('The round', error))
    this.#class.changed()
    // A practice round returns to its briefing, which does not form the clusters again.
    this.#class.failures.watchWrite(this.#class.seats.seatWaitingStudents())
    if (round !== null) await runInSlices(this.#class.scores.foldAhead(round))
    await runInSlices(this.#class.scores.sendInSteps())
    // Each of these steps writes to every student's socket.
    await nextTurn()
    this.sendRecordings()
    // After a practice round, the lesson may have moved on to a prepared question.
    if (hadQuestion || this.#class.record.question !== undefined) this.#class.questions.sendToAll()
    this.#class.changed()
    await this.factsCached
  }

  /** Notifies all pages that the round was ended while it was not in memory, and has it scored from its log. */
  notifyEnded(): void {
    this.#class.requestBackfill()
    this.#class.failures.watchWrite(this.#class.seats.seatWaitingStudents())
    this.sendRecordings()
    this.#class.questions.sendToAll()
    this.#class.changed()
  }

  /**
   * Sends the ids of the finished round's recordings to all pages, or `only` to one. A student receives just those in
   * which they had a seat.
   */
  sendRecordings(only?: Connection): void {
    const { phase, playing } = this.#class.record
    if (phase !== 'debrief' || playing === null) return
    const all = playing.clusters.map(({ name, recordingId }, cluster) => ({ cluster, name, id: recordingId }))
    const { missionId: mission, stage, position } = playing.setup
    const roundInfo = {
      round: playing.round,
      mission,
      ...(stage && { stage }),
      ...(position === undefined ? {} : { position }),
    }
    const isRecipient = (connection: Connection): boolean => only === undefined || connection === only
    for (const connection of [...this.#class.connections.instructors.values()].filter(isRecipient))
      connection.send('recordings', {
        ...roundInfo,
        ...(playing.chaos && playing.outage && { outage: playing.outage }),
        recordings: all,
      })
    for (const [id, connection] of this.#class.connections.students) {
      if (!isRecipient(connection)) continue
      const own = ownSeatsOf(this.#class.record, id)
      const recordings = own.flatMap(seats =>
        all.filter(({ cluster }) => cluster === seats.cluster).map(one => ({ ...one, ...seats })),
      )
      connection.send('recordings', { ...roundInfo, recordings })
    }
  }
}
