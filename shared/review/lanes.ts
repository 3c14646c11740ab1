// Divides each node's round into segments in which its state stays the same, for the overview of a round.

import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { LaneBadge } from '../sim/model/view/screen.ts'
import { isCardNote } from '../sim/model/wait.ts'
import type { Simulation } from '../sim/simulation.ts'
import { cloneJson, sameJson } from '../util/json.ts'

/** A time in which a node had one state. It excludes `toMs`, except at the round's end. */
export interface Segment {
  node: NodeId
  fromMs: SimMs
  toMs: SimMs
  /** Null while the node is down. A paused node keeps its state. */
  state: LaneBadge | null
  /** The node's first fact at `fromMs`, which need not be the cause of the change. Null for the first segment. */
  firstFact: Fact | null
}

/** The segments of one node, in time order and without gaps. */
export type NodeLane = readonly Segment[]

/** Reads the lanes off a running simulation, without modifying it. */
export class LaneRecorder {
  readonly #mission: Pick<Mission, 'view'>
  readonly #getSim: () => Simulation
  readonly #lanes: Omit<Segment, 'toMs'>[][] = []
  /** The first fact of each node that has had any in the current instant. */
  readonly #firstFacts = new Map<NodeId, Fact>()

  constructor(mission: Pick<Mission, 'view'>, getSim: () => Simulation) {
    this.#mission = mission
    this.#getSim = getSim
  }

  /** Call from the simulation's sink with every fact. */
  onFact(fact: Fact): void {
    if (fact.node === null || this.#firstFacts.has(fact.node)) return
    if (fact.kind !== 'acted' || !isCardNote(fact.action)) this.#firstFacts.set(fact.node, fact)
  }

  /** Call as the simulation's `onInstantEnd`. A fact comes in the middle of a step, when the state is not yet final. */
  onInstantEnd(): void {
    if (this.#firstFacts.size === 0 && this.#lanes.length > 0) return
    const { nodes, nowMs } = this.#getSim().world
    for (const [seat, { self, isUp }] of nodes.entries()) {
      const lane = (this.#lanes[seat] ??= [])
      const firstFact = this.#firstFacts.get(self.id) ?? null
      const last = lane.at(-1)
      if (last !== undefined && firstFact === null) continue
      // The summary may refer to the node's memory, which changes in place.
      const state = isUp ? cloneJson(this.#mission.view.lane(self)) : null
      if (last === undefined) lane.push({ node: self.id, fromMs: 0, state, firstFact: null })
      else if (!sameJson(last.state, state)) lane.push({ node: self.id, fromMs: nowMs, state, firstFact })
    }
    this.#firstFacts.clear()
  }

  /** Returns the lanes up to the simulation's time, by seat. */
  lanes(): NodeLane[] {
    this.onInstantEnd()
    const endMs = this.#getSim().world.nowMs
    return this.#lanes.map(lane =>
      lane.map((segment, index) => ({ ...segment, toMs: lane[index + 1]?.fromMs ?? endMs })),
    )
  }
}
