import { waitsFor } from '#shared/analysis/decisions/waiting.ts'
import type { Waits } from '#shared/analysis/decisions/waiting.ts'
import { awaitedMilestone } from '#shared/chaos/awaited.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { STAND_IN_S_USUAL } from '#shared/classroom/limits.ts'
import type { IdleSeat, ToClient } from '#shared/wire/messages.ts'
import type { Cluster } from '../../round/cluster/cluster.ts'
import type { ClassContext } from '../context.ts'
import type { Seats } from './seats.ts'

/**
 * Two looks may lie further apart than this, in wall ms, when the server stood still. That was not the students' doing.
 */
const LOOK_MS_MAX = 2_000
/** Who lets things wait for less thinks. The instructor is told of nobody before, in wall ms. */
const TOLD_FROM_MS = 10_000
/** The instructor is told how long it is in steps of so much, in wall ms: it is no clock. */
const TOLD_STEP_MS = 5_000

/**
 * While the plan of a start position waits for a milestone, a node plays by its rules after so long at most, in wall
 * ms. Such a story goes from seat to seat, so the waits for idle students add up.
 */
const AWAITED_MS_MAX = 15_000

/** Who let things wait is idle still for so long after the last of them was gone, in wall ms: it is no flicker. */
const STAYS_MS = 20_000

/**
 * `forMs`: how long something waited since the student last touched a key, by the wall's clock. That a customer had
 * enough and left does not make it less. `waits`: what waits now. `calmMs`: for how long nothing has.
 */
interface Idle {
  forMs: number
  waits: Waits
  calmMs: number
  /** Whether the node plays by its rules by now. */
  isStoodIn: boolean
}
const NOTHING: Waits = { letters: 0, requests: 0, rule: null }

type Needs = Pick<ClassContext, 'record' | 'round' | 'connections'> & { readonly seats: Seats }

/**
 * Students who are here, have something to decide, and do nothing. Three of them stop a cluster of five. So the
 * instructor sees them, and after a while their node plays by its rules until they touch a key.
 */
export class IdleStudents {
  readonly #context: Needs
  readonly #idle = new Map<string, Idle>()
  #lookedMs = 0
  #told = ''

  constructor(context: Needs) {
    this.#context = context
  }

  /** Looks at all seats. Called now and then while a round is played. */
  look(wallMs: number): void {
    const passedMs = Math.min(wallMs - this.#lookedMs, LOOK_MS_MAX)
    const { record, round, connections } = this.#context
    this.#lookedMs = wallMs
    if (record.phase !== 'round' || round === null) this.#idle.clear()
    else if (round.running) {
      for (const id of this.#idle.keys()) if (!connections.students.has(id)) this.#idle.delete(id)
      for (const id of connections.students.keys()) {
        const at = seatOf(record, id)
        const cluster = at === null ? undefined : round.clusters[at.cluster]
        if (at !== null && cluster !== undefined) this.#lookAt(id, cluster, at.seat, passedMs)
      }
    }
    this.#tellIfNew()
  }

  #lookAt(student: string, cluster: Cluster, seat: number, passedMs: number): void {
    const { seats, record } = this.#context
    const node = cluster.sim.world.nodes[seat]
    const before = this.#idle.get(student)
    const standIn = seats.standIns.get(student)
    const afterS = record.standInAfterS ?? STAND_IN_S_USUAL
    // A student who was given the node back begins anew.
    const isBack = standIn === undefined && before?.isStoodIn === true
    if (node === undefined || cluster.ended || standIn === 'wished' || isBack) {
      this.#idle.delete(student)
      return
    }
    if (standIn === 'idle') {
      const forMs = (before?.forMs ?? afterS * 1_000) + passedMs
      this.#idle.set(student, { forMs, waits: NOTHING, calmMs: 0, isStoodIn: true })
      if (afterS === 0) seats.takeBack(student)
      return
    }
    // Nobody can act at a node that stands still.
    if (node.pausedAtMs !== null) return
    const waits = node.up ? waitsFor(cluster.scenario, node.level, cluster.sim.self(seat)) : NOTHING
    const forMs = (before?.forMs ?? 0) + (waits.rule === null ? 0 : passedMs)
    const isAwaited = awaitedMilestone(cluster.plans, cluster.nowMs, name => cluster.sim.hasReached(name)) !== null
    const isStoodIn = afterS > 0 && forMs >= Math.min(afterS * 1_000, isAwaited ? AWAITED_MS_MAX : Infinity)
    this.#idle.set(student, {
      forMs,
      waits,
      calmMs: waits.rule === null ? (before?.calmMs ?? 0) + passedMs : 0,
      isStoodIn,
    })
    if (isStoodIn) seats.standIn(student)
  }

  /** A round begins: nobody has let anything wait in it. */
  clear(): void {
    this.#idle.clear()
    this.#tellIfNew()
  }

  /** A student has touched a key. */
  acted(student: string): void {
    this.#idle.delete(student)
  }

  /** What an instructor's page is told. */
  get told(): ToClient['idle'] {
    const seats = [...this.#idle].flatMap(([student, { forMs, waits, calmMs, isStoodIn }]): IdleSeat[] => {
      const at = seatOf(this.#context.record, student)
      return at === null || forMs < TOLD_FROM_MS || calmMs > STAYS_MS
        ? []
        : [{ ...at, ...waits, isStoodIn, forMs: Math.floor(forMs / TOLD_STEP_MS) * TOLD_STEP_MS }]
    })
    return { seats }
  }

  #tellIfNew(): void {
    const { told } = this
    const text = JSON.stringify(told)
    if (text === this.#told) return
    this.#told = text
    this.#context.connections.toHosts('idle', told)
  }
}
