import { watchResult } from '#shared/analysis/round-result.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Self } from '#shared/missions/sharding/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { Level, PlayedBy } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'

export const sharding = missions['sharding']!
export const A = 0
export const B = 1
export const E = 4

/** Starts a cluster and runs it for 20 s without student input. A student plays A, and `others` plays the rest. */
export function startCluster(
  nodes = 5,
  seed = 3,
  others: PlayedBy = 'student',
  level: Level = 'L2',
  mission = sharding,
) {
  const facts: Fact[] = []
  const playedBy = nodeIds(nodes).map((_, seat) => (seat === A ? 'student' : others))
  const settings = createSettings(sharding, seed, nodes, 300_000, level, playedBy)
  const watcher = watchResult(sharding, { seed, settings }, () => sim)
  const sink = (fact: Fact): void => {
    facts.push(fact)
    watcher.onFact(fact)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink }, seed, settings)
  const wait = (ms: number): void => sim.runUntil(sim.world.nowMs + ms)
  const act = (seat: number, action: RecordedAction): void =>
    sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action })
  wait(20_000)
  return {
    sim,
    facts,
    watcher,
    wait,
    act,
    self: (seat: number) => sim.self(seat) as Self,
    moveShard(shardId: number, to = 'E'): void {
      act(B, { kind: 'move-shard', shardId: String(shardId), to })
    },
    /** Makes the node at `seat` respond to the latest MOVE that was delivered. */
    respondToMove(kind: 'install-shard' | 'ack-move', seat = E): void {
      const move = facts.findLast(fact => fact.kind === 'delivered' && fact.body.kind === 'move')
      act(seat, { kind, message: move?.kind === 'delivered' ? move.message : '' })
    },
    injectFault(type: 'power-cut' | 'crash', node: string): void {
      sim.submit({ kind: 'fault', atMs: sim.world.nowMs, id: type, type, params: { nodes: [node] }, durationMs: 2_000 })
    },
  }
}
