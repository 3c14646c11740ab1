// In place of a node, a step can name `ID.FIELD`, such as `split.side`: the nodes that the step with this id hit.
// A selector cannot do that, because each step draws its random nodes anew, and the leader moves.

import type { PlannedFault, PlanStep } from '../sim/model/plan.ts'
import type { Json } from '../sim/model/types.ts'

export interface StepReference {
  step: string
  field: string
}

export const formatReference = ({ step, field }: StepReference): string => `${step}.${field}`

/** Returns the reference that a parameter's value is, or null. No node, selector or option has a dot. */
export function parseReference(value: Json): StepReference | null {
  const [, step, field] = (typeof value === 'string' && /^([^.]+)\.([^.]+)$/.exec(value)) || []
  return step === undefined || field === undefined ? null : { step, field }
}

/** Returns the items of a parameter that is a list, and any other parameter as the only item. */
export const itemsOf = (value: Json | undefined): readonly Json[] =>
  Array.isArray(value) ? value : value === undefined ? [] : [value]

/** Returns the ids of the steps whose nodes a step names. */
export const referencedIds = (step: PlanStep): string[] =>
  step.do === 'halt'
    ? []
    : Object.values(step.params)
        .flatMap(itemsOf)
        .flatMap(item => parseReference(item)?.step ?? [])

/** Returns the ids of the steps that have to start before this one can. */
export const awaitedIds = (step: PlanStep): string[] =>
  step.when?.kind === 'after' ? [step.when.fault, ...referencedIds(step)] : referencedIds(step)

/** Replaces each reference of a step with what `lookUp` returns for it, unless that is undefined. */
export function replaceReferences(
  step: PlannedFault,
  lookUp: (reference: StepReference) => Json | undefined,
): PlannedFault {
  if (referencedIds(step).length === 0) return step
  const replace = (item: Json): readonly Json[] => {
    const reference = parseReference(item)
    return itemsOf((reference && lookUp(reference)) ?? item)
  }
  const entries = Object.entries(step.params).map(([name, value]): [string, Json] => {
    const items = [...new Set(itemsOf(value).flatMap(replace))]
    return [name, Array.isArray(value) ? items : (items[0] ?? value)]
  })
  return { ...step, params: Object.fromEntries(entries) }
}
