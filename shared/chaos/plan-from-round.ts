// Turns the faults of a round into a plan that plays them again, each with its aim.

import { faultRegistry } from '../faults/index.ts'
import { nodeIds, specialSeatOf } from '../sim/create-world.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { PlanCondition, PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { Json, NodeId, RoundStart, SimMs } from '../sim/model/types.ts'
import { isFaultParams } from '../sim/validate-fault.ts'
import { sameJson } from '../util/json.ts'
import { inferAim, nodeFieldsOf } from './infer-aim.ts'
import { watchLeaders } from './leaders.ts'
import type { LockHolder } from './leaders.ts'
import { isManualFault } from './manual-faults.ts'
import { fitTitle, PLAN_CHARS_MAX, PLAN_FORMAT, PLAN_STEPS_MAX } from './plan.ts'
import type { FaultPlan } from './plan.ts'
import { stepId } from './plan-runner.ts'
import { withoutStep } from './plan-steps.ts'
import { dependsOnLeader } from './selectors.ts'
import { formatReference, itemsOf, referencedIds } from './step-references.ts'

/** A fault of the round, and who led and who held the lock when it started. */
interface PlayedFault {
  start: FactOf<'fault-started'>
  /** When it ended or was going to. Null if it was held until the round's end. */
  endMs: SimMs | null
  leader: NodeId | undefined
  holder: LockHolder | null
}

function findPlayedFaults(mission: MissionModel, facts: Iterable<Fact>): PlayedFault[] {
  const leaders = watchLeaders(mission)
  const played: PlayedFault[] = []
  for (const fact of facts) {
    if (fact.kind === 'fault-started')
      played.push({ start: fact, endMs: fact.endsAtMs, leader: leaders.current()[0], holder: leaders.holder() })
    if (fact.kind === 'fault-extended' || fact.kind === 'fault-ended') {
      const fault = played.findLast(({ start }) => start.fault === fact.fault)
      if (fault !== undefined) fault.endMs = fact.kind === 'fault-ended' ? fact.atMs : fact.endsAtMs
    }
    leaders.onFact(fact)
  }
  // A fault that was healed within the same pause did nothing.
  return played.filter(({ start, endMs }) => endMs !== start.atMs)
}

/** Returns how long a fault lasted. One that was healed by hand gets whole seconds. */
function durationOf({ start, endMs }: PlayedFault, { durationMsMax }: Fault): number | null {
  if (endMs === null) return null
  const ms = endMs - start.atMs
  return Math.min(durationMsMax, endMs === start.endsAtMs ? ms : Math.max(1, Math.round(ms / 1_000)) * 1_000)
}

/** Returns what a step has to wait for, so that its aim exists. Without a leader, `leader` would select A. */
function conditionOf(
  fault: Fault,
  aimed: FaultParams,
  { leader, holder }: PlayedFault,
  ids: readonly NodeId[],
): PlanCondition | undefined {
  if (holder?.isInCriticalSection && Object.values(aimed).flatMap(itemsOf).includes('holder'))
    return { kind: 'holder-at-work' }
  return leader !== undefined && dependsOnLeader(fault, aimed, ids) ? { kind: 'leader', forMs: 0 } : undefined
}

/** Removes steps until the plan is within its limits: the latest first, and those of the instructor last. */
function fitLimits(plan: FaultPlan, manualIds: ReadonlySet<string | undefined>): FaultPlan {
  let fitted = plan
  while (fitted.steps.length > PLAN_STEPS_MAX || JSON.stringify(withoutUnusedIds(fitted)).length > PLAN_CHARS_MAX) {
    const planned = fitted.steps.findLastIndex(step => step.do === 'fault' && !manualIds.has(step.id))
    fitted = withoutStep(fitted, planned >= 0 ? planned : fitted.steps.length - 1)
  }
  return withoutUnusedIds(fitted)
}

function withoutUnusedIds(plan: FaultPlan): FaultPlan {
  const usedIds = new Set<string | undefined>(plan.steps.flatMap(referencedIds))
  const steps = plan.steps.map(step => {
    if (step.do === 'halt' || usedIds.has(step.id)) return step
    const { id: _unused, ...unnamed } = step
    return unnamed
  })
  return { ...plan, steps }
}

/** Turns faults into steps with their aims, and with ids that no step of `others` has. */
function aimSteps(
  mission: MissionModel,
  header: RoundStart,
  faults: readonly PlayedFault[],
  others: readonly PlanStep[] = [],
): { steps: PlannedFault[]; manualIds: Set<string> } {
  const takenIds = new Set(others.map(stepId))
  let count = others.length
  const ids = nodeIds(header.settings.nodes)
  const roles = mission.setup.assignRoles?.(ids, specialSeatOf(header))
  /** The nodes of the steps that may hit others next time, by their references. */
  const earlier = new Map<string, Json>()
  const manualIds = new Set<string>()
  const steps: PlannedFault[] = []
  for (const played of faults) {
    const { type, params, atMs } = played.start
    const fault = Object.hasOwn(faultRegistry, type) ? faultRegistry[type] : undefined
    if (fault === undefined || !isFaultParams(params)) continue
    do count++
    while (takenIds.has(`s${count}`))
    const id = `s${count}`
    const aimed = inferAim(fault, params, { ids, roles, leader: played.leader, holder: played.holder?.node }, earlier)
    const when = conditionOf(fault, aimed, played, ids)
    steps.push({
      do: 'fault',
      id,
      atMs,
      type,
      params: aimed,
      durationMs: durationOf(played, fault),
      ...(when && { when }),
    })
    if (isManualFault(played.start.fault)) manualIds.add(id)
    for (const field of nodeFieldsOf(fault))
      if (!sameJson(aimed[field], params[field])) earlier.set(formatReference({ step: id, field }), params[field] ?? [])
  }
  return { steps, manualIds }
}

/**
 * Returns a plan with the faults that started in a round, planned or by hand, at their times and for as long as they
 * lasted. `facts` may be the stored facts of any version. Messages that were dropped by hand are no faults.
 */
export function buildPlanFromRound(
  mission: MissionModel,
  header: RoundStart,
  facts: Iterable<Fact>,
  title: string,
): FaultPlan {
  const { steps, manualIds } = aimSteps(mission, header, findPlayedFaults(mission, facts))
  return fitLimits({ format: PLAN_FORMAT, title: fitTitle(title), missionId: mission.id, seed: null, steps }, manualIds)
}

/** Adds to a plan the faults that were injected by hand in a round. The result may exceed a plan's limits. */
export function withManualFaults(
  plan: FaultPlan,
  mission: MissionModel,
  header: RoundStart,
  facts: Iterable<Fact>,
): FaultPlan {
  const manual = findPlayedFaults(mission, facts).filter(({ start }) => isManualFault(start.fault))
  return { ...plan, steps: [...plan.steps, ...aimSteps(mission, header, manual, plan.steps).steps] }
}
