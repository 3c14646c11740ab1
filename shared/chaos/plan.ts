import type { PlanStep } from '../sim/model/plan.ts'
import type { Seed, Json } from '../sim/model/types.ts'

/** Format tag of the fault plan files that instructors save, load and share. `validate-plan.ts` parses them. */
export const PLAN_FORMAT = 'netsplit-plan/1'

/** Maximum number of steps in a plan. */
export const PLAN_STEPS_MAX = 40
/** Maximum length of a plan as compact JSON. It must fit in a WebSocket message of 8,192 bytes. */
export const PLAN_CHARS_MAX = 7_000
export const TITLE_LENGTH_MAX = 80
/**
 * Refuses control characters, lone surrogates, and the marks that change the direction of the text after them. Other
 * format characters are allowed, because emoji and some scripts need them.
 */
export const TITLE_PATTERN = /^[^\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]+$/u

/** Returns as much of a text as a plan's title can hold. */
export const fitTitle = (text: string): string =>
  Array.from(text.slice(0, TITLE_LENGTH_MAX))
    .filter(char => TITLE_PATTERN.test(char))
    .join('')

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

const withSortedKeys = (fields: { readonly [name: string]: Json }) =>
  Object.fromEntries(Object.entries(fields).toSorted(([a], [b]) => (a < b ? -1 : 1)))

/** Returns a step with its fields in canonical order. */
function canonicalStep(step: PlanStep): Json {
  const condition = step.when && { when: { kind: step.when.kind, ...withSortedKeys(step.when) } }
  if (step.do === 'halt') return { do: step.do, atMs: step.atMs, ...condition }
  const { id, atMs, type, params, durationMs } = step
  const name = id === undefined ? {} : { id }
  return { do: step.do, ...name, atMs, type, params: withSortedKeys(params), durationMs, ...condition }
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
