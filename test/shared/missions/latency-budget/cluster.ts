import { watchResult } from '#shared/analysis/round-result.ts'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { RequestId } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'

const mission = missions['latency-budget']!

/** Starts a round without faults for five students. */
export function startCluster() {
  const round = { seed: 1, settings: createSettings(mission, 1, 5, 7_200_000, 'L2', Array(5).fill('student')) }
  const watcher = watchResult(mission, round, () => sim)
  const sink = (fact: Fact): void => watcher.onFact(fact)
  const sim: Simulation = startSimulation({ mission, faults, sink }, round.seed, round.settings)
  return {
    sim,
    watcher,
    act: (seat: number, action: RecordedAction) => sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action }),
    after(ms: number): void {
      sim.runUntil(sim.world.nowMs + ms)
    },
    /** Runs until A has a client request, and returns its id. */
    awaitRequest(): RequestId {
      while (sim.self(0).requests.length === 0) sim.runUntil(sim.world.nowMs + 100)
      return sim.world.nodes[0]!.requestIds[sim.self(0).requests[0]!.n]!
    },
  }
}
