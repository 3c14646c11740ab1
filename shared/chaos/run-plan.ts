import type { Input } from '../sim/model/inputs.ts'
import type { SimMs } from '../sim/model/types.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Leaders } from './leaders.ts'
import type { RunningPlan, Scene } from './plan-runner.ts'

/** Returns the current cluster state for a plan. `leaders` must have received all facts of `sim`. */
export const sceneOf = (sim: Simulation, leaders: Leaders): Scene => ({
  world: sim.world,
  ids: sim.ids,
  leader: leaders.now()[0] ?? null,
  holder: leaders.holder(),
  roles: sim.world.nodes[0]?.self.roles,
  hasReached: milestone => sim.hasReached(milestone),
})

/**
 * Advances the simulation through all of the plan's steps and polls before `beforeMs`, or until the run ends. `submit`
 * must apply the input to the simulation and pass it to `plan.markApplied`.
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
