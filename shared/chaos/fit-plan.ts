// Carries a valid fault plan over to a round that it may not have been made for.

import type { Mission } from '../sim/model/mission.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import type { FaultRefusal } from '../sim/model/refusals.ts'
import type { PlanError } from './plan-errors.ts'
import type { FaultPlan } from './plan.ts'
import { parsePlan } from './validate-plan.ts'

/** What decides which faults a round can have. `nodes` includes the mission's bot-only nodes. */
export interface PlannedRound {
  mission: Mission
  nodes: number
  position?: string | undefined
}

/** Why a round cannot have a plan: a step's nodes are missing, its condition never holds, or its fault is refused. */
export type Misfit =
  | { code: 'nodes' | 'condition'; step: PlanStep }
  | { code: 'refused'; step: PlanStep; refusal: FaultRefusal }
  | { code: 'too-long' }

type FitResult = { ok: true; plan: FaultPlan } | { ok: false; misfit: Misfit }

function misfitOf({ steps }: FaultPlan, error: PlanError): Misfit {
  const [, index, field] = /^steps\[(\d+)\]\.?(\w*)/.exec('path' in error ? error.path : '') ?? []
  const step = steps[Number(index)]
  if (step === undefined) return { code: 'too-long' }
  if (error.code === 'refused') return { code: 'refused', step, refusal: error.refusal }
  return { code: field === 'when' ? 'condition' : 'nodes', step }
}

/** Returns the plan as one of the round's mission, or why the round cannot have it. */
export function fitPlan(plan: FaultPlan, { mission, nodes, position }: PlannedRound): FitResult {
  // A file may wait for a leader in any mission, but a plan that moves must not lose a fault that way.
  const isMoved = plan.missionId !== null && plan.missionId !== mission.id
  const step = plan.steps.find(({ when }) => when?.kind === 'leader')
  if (isMoved && step !== undefined && mission.faults.leaderTracker === undefined)
    return { ok: false, misfit: { code: 'condition', step } }
  const moved = { ...plan, missionId: mission.id }
  const result = parsePlan({ [mission.id]: mission }, moved, { mission, nodes, position: position ?? null })
  return result.ok ? { ok: true, plan: moved } : { ok: false, misfit: misfitOf(plan, result.error) }
}
