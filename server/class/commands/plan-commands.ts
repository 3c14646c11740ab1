import { chosenSteps } from '#shared/chaos/repeat-plan.ts'
import { wrongPlan } from '#shared/chaos/validate-plan.ts'
import type { ChaosPlan } from '#shared/chaos/plan.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { ClassRecord, Playing } from '#shared/classroom/class-record.ts'
import { NO_PLAN } from '../../round/cluster/cluster-plans.ts'
import type { OwnPlan } from '../../round/cluster/cluster-plans.ts'
import type { Cluster } from '../../round/cluster/cluster.ts'
import type { Round } from '../../round/round.ts'
import type { Asked } from '../../round/round-log.ts'
import type { Refused } from '#shared/wire/refused.ts'
import { fittedSteps } from '#shared/chaos/mission-plan.ts'
import { commandName } from './command-numbers.ts'

/**
 * Stands before the names of the faults of a class's own plan: those of the mission's plan have nothing before them,
 * those set off by hand an `h`.
 */
const OWN_NAME = 'own'

/** Plans that run in one cluster at a time: each is looked at whenever the cluster moves. */
const PLANS_MAX = 16

/**
 * What a round runs by itself for as long as it lasts: nothing, the class's own plan, or the mission's. A function of
 * what the record keeps, so that a room that is taken up again runs the same.
 */
export function ownPlanOf({ chaos, plan, setUp, durationMs }: Playing): OwnPlan {
  const mission = scenarios[setUp.scenario]
  if (!chaos || mission === undefined) return NO_PLAN
  return plan === undefined
    ? { steps: fittedSteps(mission, durationMs, setUp.position), name: '', seed: null }
    : { steps: chosenSteps(plan, mission, setUp.clusterSize, durationMs), name: OWN_NAME, seed: plan.seed }
}

/** Why the class's own plan cannot be run in a round as it is set up; null when it can, or there is none. */
export function unfitPlan({ plan, setUp }: ClassRecord): Refused | null {
  const mission = scenarios[setUp.scenario]
  const wrong =
    plan === undefined || mission === undefined
      ? null
      : wrongPlan(plan, { mission, nodes: setUp.clusterSize, position: setUp.position ?? null })
  return wrong === null ? null : { code: 'unfit-plan', error: wrong }
}

/**
 * Begins a plan in these clusters now, beside those under way or instead of them; null when it is on disk, else what is
 * wrong with it there.
 */
export async function runPlan(
  round: Round,
  clusters: readonly Cluster[],
  { plan, instead }: { plan: ChaosPlan; instead?: true },
  asked: { author: string; seq: number },
): Promise<string | Refused | null> {
  if (instead !== true && clusters.some(one => one.plansRunning >= PLANS_MAX))
    return `At most ${PLANS_MAX} plans run in a cluster at a time. Wait for one to end, or halt all chaos.`
  for (const { scenario, sim, header } of clusters) {
    const wrong = wrongPlan(plan, {
      mission: scenario,
      nodes: sim.ids.length,
      position: header.settings.position ?? null,
    })
    if (wrong !== null) return { code: 'unfit-plan', error: wrong }
  }
  const { steps, seed } = plan
  await round.enter(
    clusters,
    atMs => ({
      kind: 'plan',
      atMs,
      id: `p${commandName(asked)}`,
      steps,
      seed,
      ...(instead === true ? { instead } : {}),
    }),
    asked satisfies Asked,
  )
  return null
}
