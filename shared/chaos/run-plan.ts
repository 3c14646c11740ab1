import type { Input } from '../sim/model/inputs.ts'
import type { SimMs } from '../sim/model/types.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Leaders } from './leaders.ts'
import type { RunningPlan, Scene } from './plan-runner.ts'

/** What a plan looks at, now. `leaders` was shown all facts of this simulation. */
export const sceneOf = (sim: Simulation, leaders: Leaders): Scene => ({
  world: sim.world,
  ids: sim.ids,
  leader: leaders.now()[0] ?? null,
  holder: leaders.holder(),
  roles: sim.world.nodes[0]?.self.roles,
  hasReached: milestone => sim.hasReached(milestone),
})

/**
 * Runs a world through all that its plan does before `beforeMs`, or until it ends. `submit` hands an input to the world
 * and tells the plan.
 */
export function runPlanned(
  sim: Simulation,
  leaders: Leaders,
  plan: RunningPlan,
  beforeMs: SimMs,
  submit: (input: Input) => void,
): void {
  for (let atMs = plan.nextAtMs(); !sim.world.ended && atMs !== null && atMs < beforeMs; atMs = plan.nextAtMs()) {
    sim.runUntil(atMs)
    for (const input of plan.look(sceneOf(sim, leaders))) submit(input)
  }
}
