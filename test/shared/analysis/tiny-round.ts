import type { QualityOptions } from '#shared/analysis/decisions/decision-quality.ts'
import { waitActionFor, warnedActionFor } from '#shared/analysis/decisions/situations.ts'
import { watchResult } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import type { FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { MoveCounts } from '#shared/sim/model/results.ts'
import type { PlayedBy, SeatReason, Settings } from '#shared/sim/model/types.ts'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { NodeWorld } from '#shared/sim/model/world.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { partial } from '../../helpers/partial.ts'
import { factOf } from './facts.ts'
import { createTinyMission, requestOf, selfOf } from './tiny-mission.ts'
import type { TinySelf } from './tiny-mission.ts'

/**
 * A scored round of the tiny mission. The test takes the place of the simulation: it sets the state and emits facts.
 */
export class TinyRound {
  readonly mission = createTinyMission()
  readonly self = selfOf()
  /** Node A, which a student plays. */
  readonly node: NodeWorld
  /** Node B, which a bot plays. */
  readonly peer: NodeWorld
  readonly watcher: ResultWatcher
  #requestCount = 0

  constructor(
    { level = 'L2', ...stage }: Partial<Pick<Settings, 'level' | 'stage' | 'isSelfPaced' | 'isHomework'>> = {},
    options?: QualityOptions,
  ) {
    const nodeOf = (self: TinySelf, playedBy: PlayedBy) =>
      partial<NodeWorld>({
        self,
        requestIds: {},
        playedBy,
        level,
        isUp: true,
        pausedAtMs: null,
        processingMs: 0,
        backlog: [],
        misconception: null,
      })
    this.node = nodeOf(this.self, 'student')
    this.peer = nodeOf(selfOf({ id: 'B' }, { isReady: false }), 'bot')
    const nodes = [this.node, this.peer]
    const settings = { nodes: 2, level, syncMs: 30, ...stage }
    const sim = partial<Simulation>({
      ids: ['A', 'B'],
      world: { nodes, settings, faults: [] },
      self: seat => nodes[seat]!.self,
      snapshot: seat => structuredClone(nodes[seat]!.self),
    })
    this.watcher = watchResult(this.mission, { seed: 1, settings }, () => sim, options)
    this.advance(0)
  }

  get moves(): MoveCounts {
    return this.watcher.result().moves
  }

  emit<K extends FactKind>(kind: K, fields: Partial<FactOf<K>> = {}): FactOf<K> {
    const fact = factOf(kind, { n: this.watcher.trace.facts.length, atMs: this.self.clockMs, ...fields })
    this.watcher.onFact(fact)
    return fact
  }

  /** Lets time pass, and emits a fact that concerns no node. */
  advance(ms: number): void {
    this.self.clockMs += ms
    this.emit('fault-refused', { node: null })
  }

  /** Brings a request to node A. Requests are numbered from 1. */
  request(id = `c0/${this.#requestCount + 1}`): void {
    this.self.requests.push(requestOf(++this.#requestCount))
    this.emit('requested', { request: id, local: this.#requestCount })
  }

  /** Changes what node A knows, which gives its cards a new revision. */
  learn(isReady: boolean): void {
    this.emit('chosen')
    this.self.memory = { ...this.self.memory, isReady, revision: this.self.memory.revision + 1 }
  }

  /** Emits an action, by default of A's student. Its card stays. */
  press(action: PartialAction, fields: Partial<FactOf<'acted'>> = {}): FactOf<'acted'> {
    return this.emit('acted', { action, rule: null, message: null, request: null, ...fields })
  }

  /** Brings a new request, answers it and removes it. */
  answer(kind: 'accept' | 'refuse', id?: string): void {
    this.request(id)
    this.press({ kind, request: this.#requestCount })
    this.self.requests.pop()
  }

  /** Presses Wait on the first request. */
  wait(): void {
    this.press(waitActionFor(this.#card))
  }

  /** Meets a warning by pressing Accept on the first request. */
  meetWarning(): void {
    this.press(warnedActionFor(this.#card, 0))
  }

  handOver(playedBy: PlayedBy, reason?: SeatReason): void {
    this.node.playedBy = playedBy
    this.emit('seat-changed', { playedBy, ...(reason && { reason }) })
  }

  get #card() {
    return { key: 'request 1', revision: String(this.self.memory.revision) }
  }
}
