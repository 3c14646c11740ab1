// The simulated students of the demo class. They join, act and vote with the same messages as a student's page, and
// follow the protocol from their own node's state. The tour makes one of them err.

import { createRandom, manualRulesOf, PacedStudent } from '#shared/analysis/paced-student.ts'
import { valuesOf } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { challengeSlideOf } from '#shared/lesson/plans/challenge-step.ts'
import { closingSettingOf, isFinished } from '#shared/lesson/plans/proposals.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { mapValues } from '#shared/util/map-values.ts'
import type { ClusterChallenge } from '#shared/wire/challenge.ts'
import type { MessagesToServer } from '#shared/wire/messages.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import type { ClassSession } from '../class/class-session.ts'
import type { Cluster } from '../round/cluster/cluster.ts'
import type { Connection } from '../round/connection.ts'

/** The range of the students' mean times for one decision. */
const PACE_MS = { min: 2_000, max: 6_000 }
const VOTE_DELAY_MS = { min: 1_000, max: 12_000 }
const PROPOSAL_INTERVAL_MS = { min: 4_000, max: 15_000 }
/** The share of students who know the answer in the first vote, and after a discussion. The others guess. */
const RIGHT_PERCENT = { first: 25, second: 70 }

/** A page that nobody looks at. */
export const createSilentConnection = (): Connection => ({ send() {}, close() {} })

/** A student's part in one round. `factCount` is the number of the cluster's facts that they have been shown. */
interface Part {
  cluster: Cluster
  seat: number
  factCount: number
  player: PacedStudent
}

export class SimulatedStudent {
  readonly id: string
  /** What the student's page would show of the latest challenge. */
  challenge: ClusterChallenge | null = null
  readonly #session: ClassSession
  readonly #index: number
  readonly #seed: Seed
  readonly #connection = createSilentConnection()
  /** Counts down from -1, so that it cannot collide with the numbers of the visitor's page in the same seat. */
  #seq = 0
  #part: Part | null = null
  #vote: { question: number; atMs: number } | null = null
  #proposalDueMs: number | null = null

  /** `index` is the student's position in the order of joining. */
  constructor(session: ClassSession, id: string, index: number, seed: Seed) {
    this.#session = session
    this.id = id
    this.#index = index
    this.#seed = seed
  }

  /** Does whatever is due at this wall time. */
  step(nowMs: number): void {
    this.#play(nowMs)
    this.#voteIfDue(nowMs)
    this.#proposeIfDue(nowMs)
  }

  #draw(purpose: string, n: number, { min, max }: { min: number; max: number }): number {
    return drawBetween(this.#seed, purpose, this.#index, n, min, max)
  }

  #send(message: BrowserMessage): void {
    this.#session
      .receive({ role: 'student', id: this.id }, this.#connection, message)
      .catch((error: unknown) => this.#session.failures.reportBug('A simulated student', error))
  }

  #play(nowMs: number): void {
    const { record, round } = this.#session
    const place = round?.running === true ? seatOf(record, this.id) : null
    const cluster = round?.clusters[place?.cluster ?? -1]
    if (place === null || cluster === undefined) return
    const { seat } = place
    if (this.#part?.cluster !== cluster || this.#part.seat !== seat) this.#part = this.#createPart(cluster, seat)
    const { player, factCount } = this.#part
    const simMs = cluster.displayMs(nowMs)
    for (const fact of cluster.facts.slice(factCount)) player.observe(fact)
    this.#part.factCount = cluster.facts.length
    player.step(simMs)
  }

  /** Sends an action for the student's node. */
  act(action: MessagesToServer['act']['action']): void {
    this.#send({ type: 'act', body: { seq: --this.#seq, action } })
  }

  #createPart(cluster: Cluster, seat: number): Part {
    const { mission, header, sim } = cluster
    const { level } = header.settings
    const player = new PacedStudent({
      mission,
      level,
      seat,
      sim: () => sim,
      rules: manualRulesOf(mission, level, 'good'),
      paceMs: this.#draw('pace', 0, PACE_MS) * mission.setup.speed(level),
      random: createRandom(this.#draw('decisions', header.round, { min: 1, max: 1_000_000 })),
      press: action => this.act(action),
    })
    return { cluster, seat, factCount: 0, player }
  }

  #voteIfDue(nowMs: number): void {
    const { question } = this.#session.record
    if (question?.open !== true) return
    const { n, options, right, first } = question
    if (this.#vote?.question !== n) this.#vote = { question: n, atMs: nowMs + this.#draw('delay', n, VOTE_DELAY_MS) }
    if (nowMs < this.#vote.atMs) return
    this.#vote.atMs = Infinity
    const knows = this.#draw('knows', n, { min: 1, max: 100 }) <= RIGHT_PERCENT[first ? 'second' : 'first']
    const option = (knows ? right?.option : undefined) ?? this.#draw('guess', n, { min: 0, max: options.length - 1 })
    this.#send({ type: 'answer', body: { seq: --this.#seq, question: n, option, confidence: null } })
  }

  #proposeIfDue(nowMs: number): void {
    const view = challengeSlideOf(this.#session.record) && this.challenge
    if (view?.status !== 'open' || isFinished(view.attempts)) return
    this.#proposalDueMs ??= nowMs + this.#draw('proposal', -this.#seq, PROPOSAL_INTERVAL_MS)
    if (nowMs < this.#proposalDueMs) return
    this.#proposalDueMs = null
    this.#propose(view).catch((error: unknown) => this.#session.failures.reportBug('A simulated student', error))
  }

  /** Backs the leading proposal, or else makes one at random. The visitor's cluster, the first, leaves that to them. */
  async #propose({ missionId, proposals, voters, attempts }: ClusterChallenge): Promise<void> {
    const leading = closingSettingOf({ proposals, attempts, voters: voters.map(({ id }) => id) })
    const challenge = await loadChallenge(missionId)
    if (challenge === null || (leading === null && seatOf(this.#session.record, this.id)?.cluster === 0)) return
    const seq = --this.#seq
    const guess = mapValues(challenge.sliders, (slider, id) => {
      const values = valuesOf(slider)
      return values[this.#draw(id, -seq, { min: 0, max: values.length - 1 })] ?? slider.min
    })
    this.#send({ type: 'propose', body: { seq, missionId, run: attempts.length + 1, setting: leading ?? guess } })
  }
}
