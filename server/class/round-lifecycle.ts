import { debrief } from '#shared/classroom/class-phases.ts'
import type { Playing } from '#shared/classroom/class-record.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { scenarios } from '#shared/missions/index.ts'
import { journal } from '../infra/journal.ts'
import { runInSlices } from '../infra/time-slices.ts'
import type { Replayer } from '../round/cluster/cluster.ts'
import { createRecordings, keepFacts } from '../round/recordings.ts'
import type { OwnedClass } from '../round/recordings.ts'
import { Round } from '../round/round.ts'
import type { RoundPorts } from '../round/round.ts'
import { ignoreNotStored } from '../round/round-log.ts'
import type { Logged } from '../round/round-log.ts'
import { ownPlanOf } from './commands/plan-commands.ts'
import type { ClassContext } from './context.ts'
import type { Failures } from './failures.ts'
import type { IdleStudents } from './attendance/idle-students.ts'
import type { Questions } from './questions.ts'
import type { Scores } from './scores.ts'
import type { Seats } from './attendance/seats.ts'

interface Needs extends Omit<ClassContext, 'round'>, OwnedClass {
  readonly failures: Failures
  readonly questions: Questions
  readonly scores: Scores
  readonly idle: IdleStudents
  readonly seats: Seats
}

/** The rounds of a class, one after the other: each is taken up, played, and over once its recordings are kept. */
export class RoundLifecycle {
  /** The round that is being played, or was played last, while it is in memory. */
  current: Round | null = null
  readonly #class: Needs
  readonly #now: () => number
  /** Rounds that are over, and whose facts are being kept. */
  #closing = 0
  readonly #cutShort = new WeakSet<Round>()

  constructor(context: Needs, now: () => number) {
    this.#class = context
    this.#now = now
  }

  get isClosing(): boolean {
    return this.#closing > 0
  }

  /** A round, new or from the log; paused, and not yet shown to anybody. */
  make(playing: Playing, logged: readonly Logged[], replayer?: Replayer): Round {
    const ports: RoundPorts = {
      log: this.#class.log,
      now: () => this.#now(),
      pageAt: (cluster, seat) => {
        const student = this.#class.record.clusters[cluster]?.seats[seat] ?? null
        return student === null ? null : (this.#class.connections.students.get(student) ?? null)
      },
      changed: () => {
        this.#class.changed()
        ports.passed()
      },
      passed: () => {
        this.#class.scores.tellLive(this.#now())
        this.#class.idle.look(this.#now())
      },
      handed: (cluster, seat, to) =>
        journal.info(
          { class: this.#class.id, cluster, seat },
          to === 'bot' ? 'A bot plays this seat now.' : 'This seat has its student again.',
        ),
      over: () => {
        // A round that left the memory in its last moment is closed when it is read back.
        if (this.current !== round) return
        this.#closing++
        this.#over()
          .finally(() => this.#closing--)
          .catch((error: unknown) => this.#class.failures.mistake('The round', error))
      },
      broke: (cluster, error) => this.#class.failures.mistake(`Cluster ${cluster}`, error),
    }
    const { scenario, level } = playing.setUp
    const round = new Round(logged, scenarios[scenario]?.speed(level) ?? 1, ownPlanOf(playing), ports, replayer)
    return round
  }

  /** Makes it the round of the class, and shows it to all who are here. */
  takeUp(round: Round): void {
    this.current?.dispose()
    // Who let a bot play in the last round plays this one.
    this.#class.seats.standIns.clear()
    this.#class.idle.clear()
    this.current = round
    this.#class.scores.follow(round)
    for (const page of this.#class.connections.hosts.values()) round.showCockpit(page)
    for (const id of this.#class.connections.students.keys()) this.#class.seats.show(id)
  }

  /** Takes up a round that was read from the log. Students may have come, gone or been removed meanwhile. */
  takeBack(round: Round, logged: readonly Logged[]): void {
    const { record, connections, questions, scores, seats } = this.#class
    this.takeUp(round)
    questions.recall(logged)
    if (record.question !== undefined) questions.tellAll()
    scores.tellAll()
    if (record.phase !== 'round') return
    round.closeEnded()
    for (const [cluster, seated] of record.clusters.entries()) {
      for (const [seat, student] of seated.seats.entries()) {
        if (student !== null && !connections.students.has(student)) seats.expect(student)
        else this.#unawaited(seats.handOver({ cluster, seat }))
      }
    }
  }

  /** Pauses the round, and lets go of it. The scores of one that is over stay. */
  drop(): void {
    const round = this.current
    if (round === null) return
    if (round.running) this.#unawaited(round.pause(null))
    if (this.#class.record.phase === 'debrief') this.#class.scores.keepResults()
    else this.#class.scores.follow(null)
    round.dispose()
    this.current = null
  }

  /** Ends the round though nobody asked for it, and tells everybody why. */
  cutShort(text: string): void {
    const round = this.current
    const { connections } = this.#class
    if (round === null || round.over || this.#cutShort.has(round)) return
    this.#cutShort.add(round)
    // Not from within the write that went beyond a limit: that one keeps its place in the order.
    const ended = Promise.resolve().then(() => round.end(null))
    this.#unawaited(
      ended.then(
        () => {
          connections.tellHost({ text, kind: 'warning' })
          connections.tellStudents({ text, kind: 'warning' })
        },
        (error: unknown) => {
          this.#cutShort.delete(round)
          throw error
        },
      ),
    )
  }

  /** A write that nobody waits for, and that the disk may refuse. */
  #unawaited(write: Promise<void>): void {
    write.catch(ignoreNotStored).catch((error: unknown) => this.#class.failures.mistake('The round', error))
  }

  async #over(): Promise<void> {
    this.#class.connections.expectNobody()
    journal.info({ class: this.#class.id, round: this.current?.number ?? 0 }, 'A round is over.')
    const wasAsked = this.#class.record.question !== undefined
    await createRecordings(this.#class, this.#class.record.playing)
    await this.#class.recordStore.change(debrief)
    // To keep the facts of a large class takes seconds.
    this.#class.changed()
    if (this.current !== null) await keepFacts(this.#class.store, this.#class.record.playing, this.current.clusters)
    if (this.current !== null) await runInSlices(this.#class.scores.foldAhead(this.current))
    this.tellRecordings()
    this.#class.scores.tellAll()
    if (wasAsked) this.#class.questions.tellAll()
    this.#class.changed()
  }

  /** The round was ended while it was not in memory. */
  tellEnded(): void {
    this.tellRecordings()
    this.#class.questions.tellAll()
    this.#class.changed()
  }

  /** After a round: where to watch it. A student is told of their own cluster alone. */
  tellRecordings(): void {
    const { phase, playing } = this.#class.record
    if (phase !== 'debrief' || playing === null) return
    const all = playing.clusters.map(({ name, recordingId }, cluster) => ({ cluster, name, id: recordingId }))
    const { scenario, position } = playing.setUp
    const played = { round: playing.round, scenario, ...(position === undefined ? {} : { position }) }
    this.#class.connections.toHosts('recordings', { ...played, recordings: all })
    for (const [id, page] of this.#class.connections.students) {
      const at = seatOf(this.#class.record, id)
      page.send('recordings', { ...played, recordings: all.filter(one => one.cluster === at?.cluster) })
    }
  }
}
