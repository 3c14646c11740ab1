// The Zod schema for untrusted fault plans. Each field's error encodes the expected value as a `PlanExpectedValue`, so
// that the error text can be produced later in any language.

import { z } from 'zod'
import { NODES_MAX, TIME_MS_MAX } from '../sim/model/limits.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import { PLAN_FORMAT } from './plan.ts'
import type { PlanExpected } from './plan-errors.ts'
import { boundedList, fewFields, FIELDS_MAX } from './bounded-shapes.ts'

// The pages' Content-Security-Policy forbids `eval`. Stop Zod from trying it, which would be reported as a policy
// violation.
z.config({ jitless: true })

/** Maximum number of steps in a plan. */
export const PLAN_STEPS_MAX = 40
/** Maximum length of a plan as compact JSON. It must fit in a WebSocket message of 8,192 bytes. */
export const PLAN_CHARS_MAX = 7_000
const TITLE_LENGTH_MAX = 80
const WORD_LENGTH_MAX = 40

/** Expected values by Zod error message, because a Zod message can only be a string. */
const expectations = new Map<string, PlanExpected>()

/** Returns Zod error options whose message encodes `expected`. */
function must(expected: PlanExpected): { error: string } {
  const error = JSON.stringify(expected)
  expectations.set(error, expected)
  return { error }
}

/** Returns the expected value that an issue's message encodes, or null for one of Zod's built-in messages. */
export const expectedBy = (message: string): PlanExpected | null => expectations.get(message) ?? null

const whole = (min: number, max: number, says: { error: string }) => z.int(says).min(min, says).max(max, says)
const ms = whole(0, TIME_MS_MAX, must({ code: 'whole', least: 0, most: TIME_MS_MAX, unit: 'ms' }))
const wholeOrNull = (min: number, max: number, unit: string) =>
  whole(min, max, must({ code: 'whole-or-null', least: min, most: max, unit })).nullable()
const word = (expected: PlanExpected) =>
  z.string(must(expected)).min(1, must(expected)).max(WORD_LENGTH_MAX, must(expected))
const STEP_NAME = { code: 'step-name', most: WORD_LENGTH_MAX } as const
const stepName = word(STEP_NAME).regex(/^[A-Za-z0-9-]+$/, must(STEP_NAME))
const title = must({ code: 'line', most: TITLE_LENGTH_MAX })

/**
 * Returns a schema for a record whose values are primitives or flat lists of primitives. `lengthMax` limits the length
 * of strings. Zod would silently drop a `__proto__` key; this schema rejects it as an unknown field.
 */
export function plainValues(
  lengthMax: number,
): z.ZodType<{ [name: string]: string | number | boolean | null | (string | number | boolean | null)[] }> {
  // If one member of a union almost matches, Zod reports that member's error, so each member needs its own.
  const text = z.string().max(lengthMax, must({ code: 'text', most: lengthMax }))
  const plain = z.union([z.null(), z.boolean(), z.number(), text], must({ code: 'plain-value' }))
  const list = z.array(plain).max(NODES_MAX, must({ code: 'list', most: NODES_MAX }))
  const record = z.record(
    z.string().max(WORD_LENGTH_MAX),
    z.union([plain, list], must({ code: 'plain-values' })),
    must({ code: 'object' }),
  )
  return fewFields(must({ code: 'fields', most: FIELDS_MAX }))
    .check(({ value, issues }) => {
      if (value !== null && typeof value === 'object' && Object.hasOwn(value, '__proto__'))
        issues.push({ code: 'unrecognized_keys', keys: ['__proto__'], input: value as { [name: string]: unknown } })
    })
    .pipe(record)
}

/** Returns error options for a discriminated union: the value must be an object with one of these discriminators. */
const either = (...options: string[]): { error: (issue: { code: string }) => string } => ({
  error: issue => must(issue.code === 'invalid_union' ? { code: 'one-of', options } : { code: 'object' }).error,
})
const when = z.discriminatedUnion(
  'kind',
  [
    z.strictObject({ kind: z.literal('leader'), forMs: ms }),
    z.strictObject({ kind: z.literal('no-leader'), forMs: ms }),
    z.strictObject({ kind: z.literal('holder-at-work') }),
    z.strictObject({ kind: z.literal('after'), fault: stepName, ms }),
    z.strictObject({ kind: z.literal('breach'), claim: word({ code: 'claim-name-or-null' }).nullable() }),
    z.strictObject({ kind: z.literal('reached'), milestone: stepName }),
  ],
  either('leader', 'no-leader', 'holder-at-work', 'after', 'breach', 'reached'),
)

const step = z.discriminatedUnion(
  'do',
  [
    z.strictObject({ do: z.literal('halt'), atMs: ms, when: when.exactOptional() }),
    z.strictObject({
      do: z.literal('fault'),
      id: stepName.exactOptional(),
      atMs: ms,
      type: word({ code: 'fault-name' }),
      params: plainValues(WORD_LENGTH_MAX),
      durationMs: wholeOrNull(1, TIME_MS_MAX, 'ms'),
      when: when.exactOptional(),
    }),
  ],
  either('fault', 'halt'),
)

const STEPS = { code: 'steps', most: PLAN_STEPS_MAX } as const
const steps: z.ZodType<PlanStep[]> = boundedList(step, PLAN_STEPS_MAX, must(STEPS))
const seed = wholeOrNull(0, Number.MAX_SAFE_INTEGER, '')

/** The schemas of a plan's steps and seed, which recordings also contain. */
export const planParts = { steps, seed }

export const planShape = z.strictObject(
  {
    format: z.literal(PLAN_FORMAT),
    title: z
      .string(title)
      .min(1, title)
      .max(TITLE_LENGTH_MAX, title)
      .regex(/^\P{C}+$/u, title),
    scenario: word({ code: 'mission-name-or-null' }).nullable(),
    seed,
    steps,
  },
  must({ code: 'object' }),
)
