import { debrief } from '../../shared/classroom/class-phases.ts'
import { seatOf } from '../../shared/classroom/seats.ts'
import { scenarios } from '../../shared/scenarios/index.ts'
import { journal } from '../infra/journal.ts'
import { NO_PLAN } from '../round/cluster/cluster-plans.ts'
import { createRecordings, keepFacts } from '../round/recordings.ts'
import type { OwnedClass } from '../round/recordings.ts'
import { Round } from '../round/round.ts'
import type { RoundPorts } from '../round/round.ts'
import type { Logged } from '../round/round-log.ts'
import { ownPlanOf } from './commands/plan-commands.ts'
import type { ClassContext } from './context.ts'
import type { Failures } from './failures.ts'
import type { IdleStudents } from './attendance/idle-students.ts'
import type { Questions } from './questions.ts'
import type { Scores } from './scores.ts'
import type { Seats } from './attendance/seats.ts'

interface Playing extends Omit<ClassContext, 'round'>, OwnedClass {
  readonly failures: Failures
  readonly questions: Questions
  readonly scores: Scores
  readonly idle: IdleStudents
  readonly seats: Seats
}

/** The rounds of a class, one after the other: each is taken up, played, and over once its recordings are kept. */
export class RoundLifecycle {
  /** The round that is being played, or was played last. */
  current: Round | null = null
  readonly #class: Playing
  readonly #now: () => number

  constructor(playing: Playing, now: () => number) {
    this.#class = playing
    this.#now = now
  }

  /** Takes up a round, new or from the log; paused. */
  takeUp(logged: readonly Logged[]): Round {
    const { playing } = this.#class.record
    const setUp = playing?.setUp ?? this.#class.record.setUp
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
        this.#over().catch((error: unknown) => this.#class.failures.mistake('The round', error))
      },
      broke: (cluster, error) => this.#class.failures.mistake(`Cluster ${cluster}`, error),
    }
    this.current?.dispose()
    // Who let a bot play in the last round plays this one.
    this.#class.seats.standIns.clear()
    this.#class.idle.clear()
    const scenario = scenarios[setUp.scenario]
    this.current = new Round(
      logged,
      scenario?.speed(setUp.level) ?? 1,
      playing === null ? NO_PLAN : ownPlanOf(playing),
      ports,
    )
    this.#class.scores.follow(this.current)
    this.#class.questions.recall(logged)
    for (const page of this.#class.connections.hosts.values()) this.current.showCockpit(page)
    for (const id of this.#class.connections.students.keys()) this.#class.seats.show(id)
    return this.current
  }

  /** Lets go of a round that cannot be played. */
  drop(): void {
    this.current?.dispose()
    this.current = null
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
    this.tellRecordings()
    this.#class.scores.tellAll()
    if (wasAsked) this.#class.questions.tellAll()
    this.#class.changed()
  }

  /** After a round: where to watch it. A student is told of their own cluster alone. */
  tellRecordings(): void {
    const { phase, playing } = this.#class.record
    if (phase !== 'debrief' || playing === null) return
    const all = playing.clusters.map(({ name, recordingId }, cluster) => ({ cluster, name, id: recordingId }))
    this.#class.connections.toHosts('recordings', { round: playing.round, recordings: all })
    for (const [id, page] of this.#class.connections.students) {
      const at = seatOf(this.#class.record, id)
      page.send('recordings', { round: playing.round, recordings: all.filter(one => one.cluster === at?.cluster) })
    }
  }
}
