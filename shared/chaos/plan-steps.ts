import type { PlanStep } from '../sim/model/plan.ts'
import type { FaultPlan } from './plan.ts'
import { stepId } from './plan-runner.ts'
import { formatReference, referencedIds, replaceReferences } from './step-references.ts'

/** Makes a step independent of `removed`: it takes over the aim that it shared, or the time that it waited for. */
function detach(step: PlanStep, removed: PlanStep, removedId: string): PlanStep {
  if (removed.do === 'halt') return step
  const { when, ...unconditional } = step
  const inherited = { ...unconditional, ...(removed.when && { when: removed.when }) }
  const timed =
    when?.kind === 'after' && when.fault === removedId
      ? { ...inherited, atMs: Math.max(step.atMs, removed.atMs + (removed.durationMs ?? 0) + when.ms) }
      : when === undefined && referencedIds(step).includes(removedId)
        ? inherited
        : step
  return timed.do === 'halt'
    ? timed
    : replaceReferences(timed, ({ step: id, field }) => (id === removedId ? removed.params[field] : undefined))
}

/** Renames the steps to which a step refers. */
function rename(step: PlanStep, newIds: ReadonlyMap<string, string>): PlanStep {
  const newIdOf = (id: string): string => newIds.get(id) ?? id
  const { when } = step
  const renamed = when?.kind === 'after' ? { ...step, when: { ...when, fault: newIdOf(when.fault) } } : step
  return renamed.do === 'halt'
    ? renamed
    : replaceReferences(renamed, ({ step: id, field }) => formatReference({ step: newIdOf(id), field }))
}

/** Removes a step from a valid plan, and mends the steps that refer to it. */
export function withoutStep(plan: FaultPlan, index: number): FaultPlan {
  const removed = plan.steps[index]
  if (removed === undefined) return plan
  const steps = plan.steps.toSpliced(index, 1)
  // A step without an id is named after its index, which may have changed.
  const newIds = new Map(steps.map((step, at) => [stepId(step, at < index ? at : at + 1), stepId(step, at)]))
  return { ...plan, steps: steps.map(step => rename(detach(step, removed, stepId(removed, index)), newIds)) }
}
