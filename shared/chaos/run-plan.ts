import type { Input } from '../sim/model/inputs.ts'
import type { SimMs } from '../sim/model/types.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { LeaderWatcher } from './leaders.ts'
import type { RunningPlan, PlanContext } from './plan-runner.ts'

/** Returns the current cluster state for a plan. `leaders` must have received all facts of `sim`. */
export const planContextOf = (sim: Simulation, leaders: LeaderWatcher): PlanContext => ({
  world: sim.world,
  ids: sim.ids,
  leader: leaders.current()[0] ?? null,
  holder: leaders.holder(),
  students: sim.ids.filter((_, seat) => sim.world.settings.playedBy[seat] === 'student'),
  roles: sim.world.nodes[0]?.self.roles,
  botOnlyNodes: sim.botOnlyNodes,
  hasReached: milestone => sim.hasReached(milestone),
})

/**
 * Advances the simulation to each time before `beforeMs` at which the fault plan has a step due or a condition to
 * check, and submits the resulting inputs. Stops early if the run ends. `submit` must apply the input to the simulation
 * and pass it to `plan.markApplied`.
 */
export function runPlanUntil(
  sim: Simulation,
  leaders: LeaderWatcher,
  plan: RunningPlan,
  beforeMs: SimMs,
  submit: (input: Input) => void,
): void {
  for (let atMs = plan.nextAtMs(); !sim.world.ended && atMs !== null && atMs < beforeMs; atMs = plan.nextAtMs()) {
    sim.runUntil(atMs)
    for (const input of plan.poll(planContextOf(sim, leaders))) submit(input)
  }
}
