import type { Badge, GlobalNodeState, GlobalState } from '../sim/model/shown/screen.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { Simulation } from '../sim/simulation.ts'
import { closes, linkEffectOf } from '../faults/effects.ts'

/**
 * Returns the true current state of all nodes and links. It aliases the world, so read it before the simulation
 * advances.
 */
export function truthOf(sim: Simulation): GlobalState {
  const { world, ids } = sim
  return {
    nodes: world.nodes.map(({ isUp: up, pausedAtMs }, seat) => ({
      self: sim.self(seat),
      state: !up ? 'crashed' : pausedAtMs === null ? 'ok' : 'paused',
    })),
    link(from, to) {
      const closing =
        from === to
          ? []
          : world.faults.map(fault => linkEffectOf(fault, from, to, { ids, phase: fault.phase })).filter(closes)
      return closing.length === 0 ? 'open' : closing.every(effect => effect?.hold === true) ? 'held' : 'cut'
    },
  }
}

/** A snapshot of a cluster for drawing. */
export interface TrueMap {
  atMs: SimMs
  nodes: readonly (Badge & { id: NodeId; state: GlobalNodeState['state']; isBot: boolean })[]
  /** Directed links that deliver nothing. */
  closed: readonly (readonly [from: NodeId, to: NodeId])[]
}

/** Returns a snapshot of the cluster that stays valid when the simulation advances. */
export function mapOf(mission: Mission, sim: Simulation): TrueMap {
  const truth = truthOf(sim)
  return {
    atMs: sim.world.nowMs,
    nodes: truth.nodes.map(({ self, state }, seat) => ({
      ...mission.badge(self, self),
      id: self.id,
      state,
      isBot: sim.world.nodes[seat]?.playedBy === 'bot',
    })),
    closed: sim.ids.flatMap(from =>
      sim.ids.filter(to => truth.link(from, to) !== 'open').map(to => [from, to] as const),
    ),
  }
}

export const isClosed = ({ closed }: TrueMap, from: NodeId, to: NodeId): boolean =>
  closed.some(link => link[0] === from && link[1] === to)

/** Returns true if the link is blocked in either direction. */
export const isParted = (map: TrueMap, a: NodeId, b: NodeId): boolean => isClosed(map, a, b) || isClosed(map, b, a)
