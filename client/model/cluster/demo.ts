import type { FaultPlan } from '#shared/chaos/plan.ts'
import { faults } from '#shared/faults/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { StageScene } from '../../phaser/scene.ts'
import { createClusterObserver } from './observer.ts'

const SEED = 1
/** The round loops after this time. */
const DEMO_DURATION_MS = 180_000

/** Simulates a round of bots under `plan`. Returns a function from elapsed time, which only grows, to the scene. */
export function createDemoPlayer(mission: Mission, plan: FaultPlan): (elapsedMs: number) => StageScene {
  const { inputs, settings } = playHeadlessRound(
    mission,
    {
      seed: SEED,
      nodes: mission.setup.nodes.defaultCount,
      durationMs: DEMO_DURATION_MS,
      rules: 'good',
      chaos: plan,
    },
    () => {},
  )
  const startLap = (lap: number) => {
    const observer = createClusterObserver(nodeIds(settings.nodes), mission, Infinity, settings.clockOffsetsMs)
    const sim = startSimulation({ mission, faults, sink: fact => observer.add([fact]) }, SEED, settings)
    return { lap, observer, sim, pendingInputs: [...inputs] }
  }
  let round = startLap(0)
  return elapsedMs => {
    const sinceMs = Math.floor(elapsedMs)
    const lap = Math.floor(sinceMs / DEMO_DURATION_MS)
    if (lap !== round.lap) round = startLap(lap)
    const { observer, sim, pendingInputs } = round
    const nowMs = sinceMs % DEMO_DURATION_MS
    for (let input = pendingInputs[0]; input !== undefined && input.atMs <= nowMs; input = pendingInputs[0]) {
      sim.submit(input)
      pendingInputs.shift()
    }
    sim.runUntil(nowMs)
    const badges = sim.world.nodes.map(({ self }) => mission.view.badge(self))
    return observer.sceneAt(nowMs, badges, {})
  }
}
