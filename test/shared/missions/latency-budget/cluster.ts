import { createMetricFolds, foldMissionMetrics, metricValues } from '#shared/analysis/mission-metrics.ts'
import { watchResult } from '#shared/analysis/stars.ts'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { Level, RequestId } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'

const mission = missions['latency-budget']!

/**
 * Starts a round without faults for students at every seat. At L3, `watcher` receives no facts, which keeps long runs
 * quick.
 */
export function startCluster(level: Level = 'L3', nodes = 5) {
  const round = { seed: 1, settings: createSettings(mission, 1, nodes, 7_200_000, level, Array(nodes).fill('student')) }
  const folds = createMetricFolds(mission, round)
  const watcher = watchResult(mission, round, () => sim)
  const facts: Fact[] = []
  const sink = (fact: Fact): void => {
    facts.push(fact)
    foldMissionMetrics(folds, fact)
    if (level !== 'L3') watcher.onFact(fact)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink }, round.seed, round.settings)
  return {
    sim,
    facts,
    watcher,
    p99Ms: () => metricValues(folds, sim.world.nowMs)['p99'],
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
