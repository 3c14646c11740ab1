import { isManualFault } from '#shared/chaos/manual-faults.ts'
import { DEFERRAL_MS, faultIdOf, isPartition, stepId } from '#shared/chaos/plan-runner.ts'
import { referencedIds } from '#shared/chaos/step-references.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { ObservedFault } from '../cluster/observed-faults.ts'

/** A fault of a running plan that has not started. */
export interface ComingFault {
  /** The id that it will have in the round. */
  id: string
  step: PlannedFault
  /** All steps of its plan, to which it may refer. */
  steps: readonly PlanStep[]
  /** The earliest time at which it starts, counted from the start of the round. */
  atMs: SimMs
}

/**
 * Returns the faults that a cluster's plans have yet to start before `endMs`, in order of time. One that waits for a
 * condition, another step or a partition remains past its time.
 */
export function comingFaults(
  plans: readonly ActivePlan[],
  faults: readonly Pick<ObservedFault, 'id' | 'type' | 'endedMs'>[],
  nowMs: SimMs,
  endMs: SimMs,
): ComingFault[] {
  const partitions = faults.filter(isPartition)
  const manualEndsMs = partitions.flatMap(({ id, endedMs }) => (isManualFault(id) ? (endedMs ?? []) : []))
  const partitionFromMs = Math.max(-Infinity, ...manualEndsMs) + DEFERRAL_MS
  return plans
    .flatMap(({ name, fromMs, steps, cancelledIds = [] }) =>
      steps.flatMap((step, index): ComingFault | never[] => {
        const id = faultIdOf(name, stepId(step, index))
        if (step.do === 'halt' || cancelledIds.includes(id) || faults.some(fault => fault.id === id)) return []
        const atMs = Math.max(fromMs + step.atMs, isPartition(step) ? partitionFromMs : 0)
        const mayWait =
          step.when !== undefined || referencedIds(step).length > 0 || (isPartition(step) && partitions.length > 0)
        return atMs < endMs && (atMs > nowMs || mayWait) ? { id, step, steps, atMs } : []
      }),
    )
    .toSorted((a, b) => a.atMs - b.atMs)
}
