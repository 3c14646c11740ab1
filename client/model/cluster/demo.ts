import { faults } from '#shared/faults/index.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { StageScene } from '../../stage/scene.ts'
import { above } from './observer.ts'

/** Fixed, so that the projector view and every instructor view simulate the same round independently. */
const SEED = 1
/** The demo loops after this time. */
const DEMO_MS = 180_000

/** Simulates a round of bots under the mission's default faults. Returns a function from elapsed time to the scene. */
export function demoScenes(mission: Mission): (forMs: number) => StageScene {
  const { inputs, settings } = playRound(
    mission,
    { seed: SEED, nodes: mission.nodes.defaultCount, durationMs: DEMO_MS, rules: 'good', chaos: 'default' },
    () => {},
  )
  const begin = (lap: number) => {
    const seen = above(nodeIds(settings.nodes), mission, Infinity, settings.clockOffsetsMs)
    const sim = startSimulation({ mission, faults, sink: fact => seen.add([fact]) }, SEED, settings)
    return { lap, seen, sim, coming: [...inputs] }
  }
  let round = begin(0)
  return forMs => {
    const sinceMs = Math.max(0, Math.floor(forMs))
    const lap = Math.floor(sinceMs / DEMO_MS)
    if (lap !== round.lap) round = begin(lap)
    const { seen, sim, coming } = round
    // The projector view receives the time twice a second, and it may step back slightly.
    const nowMs = Math.max(sim.world.nowMs, sinceMs % DEMO_MS)
    for (let input = coming[0]; input !== undefined && input.atMs <= nowMs; input = coming[0]) {
      sim.submit(input)
      coming.shift()
    }
    sim.runUntil(nowMs)
    const badges = sim.world.nodes.map(({ self }) => mission.badge(self, self))
    return seen.sceneAt(nowMs, badges, { students: () => false })
  }
}
