// The simulated students of the demo class. They join, act and vote with the same messages as a student's page, and
// decide from their own node's state. Only the time at which they may lose patience is scripted.

import { createRandom, manualRulesOf, PacedStudent } from '#shared/analysis/paced-student.ts'
import { valuesOf } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { challengeSlideOf } from '#shared/lesson/plans/challenge-step.ts'
import { closingSettingOf, isFinished } from '#shared/lesson/plans/proposals.ts'
import { activeRequests, preconditions } from '#shared/missions/quorum-store/protocol.ts'
import type { Action as QuorumStoreAction, Self as QuorumStoreSelf } from '#shared/missions/quorum-store/state.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { MissionTypes, Seed, SimMs } from '#shared/sim/model/types.ts'
import { mapValues } from '#shared/util/map-values.ts'
import type { ClusterChallenge } from '#shared/wire/challenge.ts'
import { DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import type { ClassSession } from '../class/class-session.ts'
import type { Cluster } from '../round/cluster/cluster.ts'
import type { Connection } from '../round/connection.ts'

/**
 * `careful` students follow the protocol. An `impatient` one stops waiting for a quorum, a `slipping` one now and then
 * refuses a request for no reason, and an `idle` one does nothing.
 */
type Behaviour = 'careful' | 'impatient' | 'slipping' | 'idle'

/** The students who are not careful, by their position in the order of joining, in round 1 and in later rounds. */
const BEHAVIOURS: { readonly [student: number]: readonly [first: Behaviour, later: Behaviour] } = {
  1: ['impatient', 'careful'],
  3: ['impatient', 'careful'],
  4: ['impatient', 'careful'],
  5: ['impatient', 'careful'],
  6: ['impatient', 'careful'],
  7: ['impatient', 'careful'],
  9: ['impatient', 'careful'],
  12: ['impatient', 'careful'],
  13: ['impatient', 'careful'],
  15: ['impatient', 'careful'],
  18: ['idle', 'careful'],
  19: ['impatient', 'impatient'],
  22: ['slipping', 'careful'],
  26: ['idle', 'idle'],
  27: ['careful', 'impatient'],
  36: ['slipping', 'slipping'],
  38: ['impatient', 'careful'],
}

/** The range of the students' mean times for one decision. */
const PACE_MS = { min: 2_000, max: 6_000 }
/** Short enough for a stale read to happen within a partition. */
const PATIENCE_MS = 8_000
const SLIP_PERCENT = 20
const VOTE_DELAY_MS = { min: 1_000, max: 12_000 }
const PROPOSAL_INTERVAL_MS = { min: 4_000, max: 15_000 }
/** The share of students who know the answer in the first vote, and after a discussion. The others guess. */
const RIGHT_PERCENT = { first: 25, second: 70 }

/** A page that nobody looks at. */
export const createSilentConnection = (): Connection => ({ send() {}, close() {} })

/** Goes ahead with each request of `quorum-store` that has waited too long for its quorum. */
class Impatience {
  /** When each phase of an operation was first seen waiting. Infinity once the student has gone ahead. */
  readonly #waitingSinceMs = new Map<string, SimMs>()

  actionsAt(self: QuorumStoreSelf, nowMs: SimMs): QuorumStoreAction[] {
    return activeRequests(self).flatMap((active): QuorumStoreAction[] => {
      const { operationId, phase } = active.coordination
      const key = `${operationId} ${phase}`
      const sinceMs = this.#waitingSinceMs.get(key) ?? nowMs
      const givesUp = nowMs - sinceMs >= PATIENCE_MS && !Object.values(preconditions).some(holds => holds(active))
      this.#waitingSinceMs.set(key, givesUp ? Infinity : sinceMs)
      if (!givesUp) return []
      const request = active.request.n
      if (active.request.operation.kind === 'read') return [{ kind: 'reply-value', request }]
      return [phase === 'store' ? { kind: 'reply-ok', request } : { kind: 'store', request, durable: true }]
    })
  }
}

/** A student's part in one round. `factCount` is the number of the cluster's facts that they have been shown. */
interface Part {
  cluster: Cluster
  seat: number
  factCount: number
  player: PacedStudent
  impatience: Impatience | null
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
    const { player, impatience, factCount } = this.#part
    const simMs = cluster.displayMs(nowMs)
    for (const fact of cluster.facts.slice(factCount)) player.observe(fact)
    this.#part.factCount = cluster.facts.length
    player.step(simMs)
    // The tour shows no violation before its partition, so students stay patient while only the adversary delays them.
    if (!cluster.sim.world.faults.some(({ type }) => type === 'partition')) return
    // The cast is safe because only students in that mission are impatient.
    for (const action of impatience?.actionsAt(cluster.sim.self(seat) as QuorumStoreSelf, simMs) ?? [])
      this.#act(action)
  }

  #act(action: MissionTypes['action']): void {
    this.#send({ type: 'act', body: { seq: --this.#seq, action } })
  }

  #createPart(cluster: Cluster, seat: number): Part {
    const { mission, header, sim } = cluster
    const { level } = header.settings
    const behaviour = BEHAVIOURS[this.#index]?.[header.round === 1 ? 0 : 1] ?? 'careful'
    const player = new PacedStudent({
      mission,
      level,
      seat,
      sim: () => sim,
      rules: behaviour === 'idle' ? [] : manualRulesOf(mission, level, 'good'),
      paceMs: this.#draw('pace', 0, PACE_MS) * mission.setup.speed(level),
      random: createRandom(this.#draw('decisions', header.round, { min: 1, max: 1_000_000 })),
      press: action => this.#act(action),
      slipPercent: behaviour === 'slipping' ? SLIP_PERCENT : 0,
    })
    const isImpatient = behaviour === 'impatient' && mission.id === DEMO_MISSION_ID
    return { cluster, seat, factCount: 0, player, impatience: isImpatient ? new Impatience() : null }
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
