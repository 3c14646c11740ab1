import type { PlanCondition, PlanStep } from '../sim/model/plan.ts'
import type { Seed, Json } from '../sim/model/types.ts'

/** Format tag of the fault plan files that instructors save, load and share. `validate-plan.ts` parses them. */
export const PLAN_FORMAT = 'netsplit-plan/1'

export interface FaultPlan {
  format: typeof PLAN_FORMAT
  title: string
  /** The mission that the plan was written for, or null for any mission. */
  missionId: string | null
  /** The seed for random node selectors such as `half`. If null, each round uses its own seed. */
  seed: Seed | null
  steps: readonly PlanStep[]
}

/** Formats JSON on one line, with a space after each comma and colon. */
function toInlineJson(value: Json): string {
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(toInlineJson).join(', ')}]`
  if (value === null || typeof value !== 'object') return JSON.stringify(value)
  return `{ ${Object.entries(value)
    .map(([name, item]) => `${JSON.stringify(name)}: ${toInlineJson(item as Json)}`)
    .join(', ')} }`.replace('{  }', '{}')
}

/** Returns a step with its fields in canonical order. */
function canonicalStep(step: PlanStep): { [field: string]: Json } {
  if (step.do === 'halt') return withCondition({ do: step.do, atMs: step.atMs }, step.when)
  const { id, atMs, type, params, durationMs, when } = step
  const sorted = Object.fromEntries(Object.entries(params).toSorted(([a], [b]) => (a < b ? -1 : 1)))
  return withCondition(
    { do: step.do, ...(id === undefined ? {} : { id }), atMs, type, params: sorted, durationMs },
    when,
  )
}

/** Appends the condition, with its fields in canonical order, to a step's other fields. */
function withCondition(fields: { [field: string]: Json }, when: PlanCondition | undefined): { [field: string]: Json } {
  if (when === undefined) return fields
  switch (when.kind) {
    case 'leader':
    case 'no-leader':
      return { ...fields, when: { kind: when.kind, forMs: when.forMs } }
    case 'holder-at-work':
      return { ...fields, when: { kind: when.kind } }
    case 'after':
      return { ...fields, when: { kind: when.kind, fault: when.fault, ms: when.ms } }
    case 'reached':
      return { ...fields, when: { kind: when.kind, milestone: when.milestone } }
    case 'violation':
      return { ...fields, when: { kind: when.kind, invariant: when.invariant } }
  }
}

/** Serializes a plan as canonical JSON with one line per step. Equal plans produce the same text. */
export function encodePlan({ format, title, missionId: mission, seed, steps }: FaultPlan): string {
  const head = Object.entries({ format, title, missionId: mission, seed }).map(
    ([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)},`,
  )
  return [
    '{',
    ...head,
    steps.length === 0
      ? '  "steps": []'
      : `  "steps": [\n${steps.map(step => `    ${toInlineJson(canonicalStep(step))}`).join(',\n')}\n  ]`,
    '}',
    '',
  ].join('\n')
}
