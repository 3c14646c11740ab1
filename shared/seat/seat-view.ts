import type { Operation } from 'fast-json-patch'
import { isNodeDownBy } from '../faults/effects.ts'
import type { Fact } from '../sim/model/facts.ts'
import { ALWAYS_MIN_RNG } from '../sim/engine/rng.ts'
import { cloneJson } from '../util/json.ts'
import type { Mission } from '../sim/model/mission.ts'
import { isGuided } from '../sim/model/stages.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { NodeWorld } from '../sim/model/world.ts'
import type { FactNo, Self, MissionTypes } from '../sim/model/types.ts'
import { addToTally, EMPTY_TALLY } from './client-tally.ts'
import type { ClientTally } from './client-tally.ts'
import { diffJson } from './json-patch.ts'
import { visibleTo, withoutHiddenFields } from './visibility.ts'
import type { PressVerdict, VisibleFact } from './visibility.ts'
import type { SeatMessages, SelfSnapshot } from './messages.ts'
import { toLocalAction } from '../sim/node/student-action.ts'

/** A cluster that is being played, on the server or locally in the browser. */
export interface LiveCluster {
  readonly header: { readonly round: number; readonly missionId: string }
  readonly mission: Mission
  readonly sim: Simulation
  /** The round's score, which must get each fact before a view does. Without it, a page gets no verdicts. */
  readonly results?: { readonly quality: { answerAt(seat: number, press: FactNo): PressVerdict | null } } | undefined
}
/** The recipient of a seat's updates. */
export interface SeatUpdateSink {
  send<K extends keyof SeatMessages>(type: K, body: SeatMessages[K]): void
}

/** The number of recent facts that a page receives when it reconnects. */
export const RECENT_FACTS_MAX = 60

/**
 * Decides what is sent to the student at one seat, and when. An update is sent only after a step of the student's own
 * node, so its timing reveals nothing about other nodes. Each update has the facts that `visibleTo` allows and a patch
 * of `self`, the node's local state.
 */
export class SeatView {
  readonly #cluster: LiveCluster
  readonly #seat: number
  #visibleFacts: VisibleFact[] = []
  #tally: ClientTally
  #unsent: VisibleFact[] = []
  /** Whether the node has taken a step since the last flush. */
  #stepped = false
  /** The state that the page holds, or null if it needs a full snapshot. */
  #sentState: Self | null = null
  #sentRestartCount = 0
  #sentFrozen = false
  #sentDown = false

  /** `visibleFacts` and `tally` hold the node's past, for a view that is created in the middle of a round. */
  constructor(cluster: LiveCluster, seat: number, visibleFacts: readonly VisibleFact[] = [], tally = EMPTY_TALLY) {
    this.#cluster = cluster
    this.#seat = seat
    this.#tally = tally
    this.#visibleFacts = visibleFacts.slice(-RECENT_FACTS_MAX)
  }

  /** Whether the node has taken a step since the last `flush`. */
  get hasUpdates(): boolean {
    return this.#stepped
  }

  get #node(): NodeWorld {
    return this.#cluster.sim.world.nodes[this.#seat] as NodeWorld
  }

  /** Accepts any fact of the cluster, and keeps it if this seat may see it. */
  observe(fact: Fact): void {
    const node = this.#node
    if (fact.node !== node.self.id) return
    this.#stepped = true
    const { hiddenFields } = this.#cluster.mission.protocol
    const visibleFacts = visibleTo(fact, { node: node.self.id, clock: node.clock, hiddenFields })
    if (visibleFacts === null) return
    this.#tally = addToTally(this.#cluster.mission, this.#tally, visibleFacts)
    this.#unsent.push(this.#withVerdict(visibleFacts, fact))
    this.#visibleFacts.push(visibleFacts)
    if (this.#visibleFacts.length > RECENT_FACTS_MAX * 2)
      this.#visibleFacts = this.#visibleFacts.slice(-RECENT_FACTS_MAX)
  }

  /** Adds how the score counts a press. Only the guided stage tells that during the round. */
  #withVerdict(visible: VisibleFact, { n }: Fact): VisibleFact {
    const { sim, results } = this.#cluster
    if (visible.kind !== 'acted' || visible.rule !== null || !isGuided(sim.world.settings.stage)) return visible
    const answer = results?.quality.answerAt(this.#seat, n)
    return answer ? { ...visible, verdict: { mistake: answer.mistake } } : visible
  }

  /** Sends the page what happened at its node since the last flush, if anything. */
  flush(page: SeatUpdateSink | null): void {
    if (!this.#stepped) return
    const visibleFacts = this.#unsent
    this.#stepped = false
    this.#unsent = []
    if (page === null || this.#sentState === null) {
      this.#sentState = null
      return
    }
    const node = this.#node
    if (!node.isUp) {
      // A node that restarted and crashed again between two flushes has a new restart time.
      if (!this.#sentDown || node.restartCount !== this.#sentRestartCount)
        page.send('crashed', { restartInMs: this.#restartInMs() })
      this.#sentDown = true
      this.#sentRestartCount = node.restartCount
      return
    }
    if (this.#sentDown || node.restartCount !== this.#sentRestartCount) return this.sendSnapshot(page)
    const frozen = node.pausedAtMs !== null
    // A paused node sends no steps, except for the facts from just before the pause.
    if (!frozen || visibleFacts.length > 0) {
      this.#sendStep(page, this.#sentState, visibleFacts)
    }
    if (frozen !== this.#sentFrozen) page.send('frozen', { frozen })
    this.#sentFrozen = frozen
  }

  /**
   * Resynchronises the page after simulated time has skipped ahead: its clock or, for a crashed node, the countdown to
   * the restart. A paused node's clock keeps its reading, but the duration of its pause is updated.
   */
  resyncClock(page: SeatUpdateSink | null): void {
    const node = this.#node
    if (page === null || this.#sentState === null) return
    if (!node.isUp) return page.send('crashed', { restartInMs: this.#restartInMs() })
    if (node.pausedAtMs !== null) return this.sendSnapshot(page)
    this.#sendStep(page, this.#sentState, [])
  }

  #sendStep(page: SeatUpdateSink, sentState: Self, visibleFacts: VisibleFact[]): void {
    const self = this.#selfNow()
    page.send('step', { patch: diffSelf(sentState, self), visibleFacts, clockMs: self.clockMs })
    this.#sentState = self
  }

  /** Sends a full snapshot. Used at the start of a round, after a gap in the updates, and after the node restarts. */
  sendSnapshot(page: SeatUpdateSink): void {
    const snapshot = this.snapshot()
    this.#sentState = snapshot.self
    this.#sentRestartCount = this.#node.restartCount
    this.#sentFrozen = snapshot.frozen
    this.#sentDown = snapshot.crashed !== null
    this.#stepped = false
    this.#unsent = []
    page.send('self', snapshot)
  }

  /** Marks the page as disconnected, so that the next one needs a full snapshot. */
  disconnect(): void {
    this.#sentState = null
  }

  snapshot(): SelfSnapshot {
    const { header, sim } = this.#cluster
    const node = this.#node
    return {
      round: header.round,
      mission: header.missionId,
      level: node.level,
      ...(sim.world.settings.stage && { stage: sim.world.settings.stage }),
      self: this.#selfNow(),
      visibleFacts: this.#visibleFacts.slice(-RECENT_FACTS_MAX),
      tally: this.#tally,
      frozen: node.pausedAtMs !== null,
      ...(node.pausedAtMs === null
        ? {}
        : { pause: { forMs: sim.world.nowMs - node.pausedAtMs, queuedActions: queuedActionsOf(node) } }),
      crashed: node.isUp ? null : { restartInMs: this.#restartInMs() },
    }
  }

  /**
   * Returns a snapshot of `self` as the node knows it now. A paused node's clock keeps its last reading, and a crashed
   * node has only its disk and fresh memory.
   */
  #selfNow(): Self {
    const { sim, mission } = this.#cluster
    const { isUp, pausedAtMs } = this.#node
    const self = { ...sim.snapshot(this.#seat) }
    if (!isUp) {
      // Use a constant generator, so that the page does not learn the draws that the restarted node will make.
      const fresh = mission.protocol.initialState({ ...self, restarted: true, rng: ALWAYS_MIN_RNG })
      self.memory = cloneJson(fresh.memory)
    } else if (pausedAtMs === null) self.clockMs = sim.self(this.#seat).clockMs
    return withoutHiddenFields(self, mission.protocol.hiddenFields)
  }

  /** Returns the time until the last fault that keeps the node down ends, or null if one of them has no fixed end. */
  #restartInMs(): number | null {
    const { faults: active, nowMs } = this.#cluster.sim.world
    const { ids } = this.#cluster.sim
    let restartInMs = 0
    for (const fault of active) {
      if (!isNodeDownBy(fault, this.#node.self.id, { ids, phase: fault.phase })) continue
      const { endsAtMs } = fault
      if (endsAtMs === null) return null
      restartInMs = Math.max(restartInMs, endsAtMs - nowMs)
    }
    return restartInMs
  }
}

/** Returns the student's actions in the node's backlog, with local numbers. The rest of the backlog stays hidden. */
function queuedActionsOf(node: NodeWorld): MissionTypes['action'][] {
  return node.backlog.flatMap(item => {
    if (item.kind !== 'act') return []
    const resolved = toLocalAction(node, item.action)
    return resolved.ok ? [{ ...resolved.local, kind: item.action.kind }] : []
  })
}

/**
 * Returns the patch that turns the snapshot `sentState` into `now`. Messages and requests that are gone are removed
 * first, because a diff by index would report all later ones as changed.
 */
export function diffSelf(sentState: Self, now: Self): Operation[] {
  const removed: Operation[] = []
  const remaining = <T extends { readonly n: number }>(name: string, before: T[], after: readonly T[]): T[] => {
    // Items are appended in order and never return, so those that remain are at the front of `after`.
    let count = 0
    return before.filter(({ n }) => {
      const remains = after[count]?.n === n
      if (remains) count++
      else removed.push({ op: 'remove', path: `/${name}/${count}` })
      return remains
    })
  }
  const retained = {
    ...sentState,
    inbox: remaining('inbox', sentState.inbox, now.inbox),
    requests: remaining('requests', sentState.requests, now.requests),
  }
  return [...removed, ...diffJson(retained, now)]
}
