// Describes a fault plan before it runs, when targets such as the leader or a random node are not yet resolved.

import { isNodeSelector } from '#shared/chaos/selectors.ts'
import type { PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { capitalize, formatSeconds } from '#shared/i18n/format.ts'
import { describeFault } from '#shared/describe/faults.ts'
import { texts } from '#text/instructor-view'

const labelSelectors = (value: Json): Json =>
  Array.isArray(value)
    ? (value as readonly Json[]).map(labelSelectors)
    : isNodeSelector(value)
      ? texts.targets[value]
      : value

/** Describes a step, using the sentence that its fault type defines. */
export function describeStep(step: PlanStep): string {
  if (step.do === 'halt') return 'All faults end.'
  const params = Object.entries(step.params).map(([name, value]) => [name, labelSelectors(value)] as const)
  return capitalize(describeFault(step.type, Object.fromEntries(params)))
}

/** Describes the condition that a step waits for, e.g. `when somebody has led for 10 s`. */
export function describeCondition(when: PlanCondition): string {
  switch (when.kind) {
    case 'leader':
      return when.forMs === 0
        ? 'when there is a leader'
        : `when there has been a leader for ${formatSeconds(when.forMs)} s`
    case 'no-leader':
      return when.forMs === 0
        ? 'when there is no leader'
        : `when there has been no leader for ${formatSeconds(when.forMs)} s`
    case 'holder-at-work':
      return 'when the lock holder is working'
    case 'after':
      return when.ms === 0 ? `when ${when.fault} is over` : `${formatSeconds(when.ms)} s after the end of ${when.fault}`
    case 'reached':
      return `when ${when.milestone} is reached`
    case 'violation':
      return when.invariant === null ? 'when an invariant is violated' : `when ${when.invariant} is violated`
  }
}
