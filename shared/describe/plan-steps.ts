// Describes the steps of a fault plan before they run, when selectors such as `leader` have no nodes yet.

import { texts } from '#text/plan-steps'
import { stepId } from '../chaos/plan-runner.ts'
import { isNodeSelector } from '../chaos/selectors.ts'
import { parseReference } from '../chaos/step-references.ts'
import { capitalize } from '../i18n/format.ts'
import { formatByKind } from '../i18n/message.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { PlanCondition, PlanStep } from '../sim/model/plan.ts'
import type { Json } from '../sim/model/types.ts'
import { describeFault, faultTitle } from './faults.ts'
import { invariantName } from './invariant-name.ts'

/** Names the step with this id by its fault and its time. */
function nameStep(id: string, steps: readonly PlanStep[]): string {
  const step = steps.find((other, index) => stepId(other, index) === id)
  return step?.do === 'fault' ? texts.step({ fault: faultTitle(step.type), atMs: step.atMs }) : id
}

/** Says what a step of `steps` waits for, as the end of a sentence. */
export function describeCondition(when: PlanCondition, steps: readonly PlanStep[], mission: Mission | null): string {
  if (when.kind === 'after') return texts.waits.after({ ms: when.ms, fault: nameStep(when.fault, steps) })
  if (when.kind === 'violation')
    return texts.waits.violation({ invariant: when.invariant && invariantName(mission, when.invariant) })
  return formatByKind(texts.waits, when)
}

/**
 * Says what a step of `steps` does, to which nodes, and what it waits for. `mission` is null for a plan that may run in
 * any. In a mission without leaders, a plan's `leader` is A.
 */
export function describeStep(step: PlanStep, steps: readonly PlanStep[], mission: Mission | null): string {
  const isLeaderless = mission !== null && mission.faults.leaderTracker === undefined
  const names = { ...texts.targets, ...(isLeaderless && texts.leaderlessTargets) }
  const nameNodes = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(nameNodes)
    const reference = parseReference(value)
    if (reference !== null) return texts.sameNodes({ step: nameStep(reference.step, steps) })
    return isNodeSelector(value) ? names[value] : value
  }
  const named = step.do === 'halt' ? [] : Object.entries(step.params).map(([name, value]) => [name, nameNodes(value)])
  const effect = step.do === 'halt' ? texts.halt : capitalize(describeFault(step.type, Object.fromEntries(named)))
  return step.when === undefined
    ? effect
    : texts.conditional({ effect, condition: describeCondition(step.when, steps, mission) })
}
