// The Zod schema for untrusted fault plans. Each field's error encodes the expected value as a `PlanExpectedValue`, so
// that the error text can be produced later in any language.

import { z } from 'zod'
import { NODES_MAX, TIME_MS_MAX } from '../sim/model/limits.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import { PLAN_FORMAT, PLAN_STEPS_MAX, TITLE_LENGTH_MAX, TITLE_PATTERN } from './plan.ts'
import type { PlanExpectedValue } from './plan-errors.ts'
import { boundedList, boundedKeyCount, FIELDS_MAX } from './bounded-schemas.ts'

const NAME_LENGTH_MAX = 40

/** Expected values by Zod error message, because a Zod message can only be a string. */
const expectations = new Map<string, PlanExpectedValue>()

/** Returns Zod error options whose message encodes `expected`. */
function expecting(expected: PlanExpectedValue): { error: string } {
  const error = JSON.stringify(expected)
  expectations.set(error, expected)
  return { error }
}

/** Returns the expected value that an issue's message encodes, or null for one of Zod's built-in messages. */
export const decodeExpected = (message: string): PlanExpectedValue | null => expectations.get(message) ?? null

const boundedInt = (min: number, max: number, errorOptions: { error: string }) =>
  z.int(errorOptions).min(min, errorOptions).max(max, errorOptions)
const ms = boundedInt(0, TIME_MS_MAX, expecting({ code: 'whole', min: 0, max: TIME_MS_MAX, unit: 'ms' }))
const nullableInt = (min: number, max: number, unit: string) =>
  boundedInt(min, max, expecting({ code: 'whole-or-null', min, max, unit })).nullable()
const nameSchema = (expected: PlanExpectedValue) =>
  z.string(expecting(expected)).min(1, expecting(expected)).max(NAME_LENGTH_MAX, expecting(expected))
const STEP_NAME = { code: 'step-name', max: NAME_LENGTH_MAX } as const
const stepName = nameSchema(STEP_NAME).regex(/^[A-Za-z0-9-]+$/, expecting(STEP_NAME))
const title = expecting({ code: 'line', max: TITLE_LENGTH_MAX })

/**
 * Returns a schema for a record whose values are primitives or flat lists of primitives. `lengthMax` limits the length
 * of strings. Zod would silently drop a `__proto__` key; this schema rejects it as an unknown field.
 */
export function flatRecordSchema(
  lengthMax: number,
): z.ZodType<{ [name: string]: string | number | boolean | null | (string | number | boolean | null)[] }> {
  // If one member of a union almost matches, Zod reports that member's error, so each member needs its own.
  const text = z.string().max(lengthMax, expecting({ code: 'text', max: lengthMax }))
  const plain = z.union([z.null(), z.boolean(), z.number(), text], expecting({ code: 'plain-value' }))
  const list = z.array(plain).max(NODES_MAX, expecting({ code: 'list', max: NODES_MAX }))
  const record = z.record(
    z.string().max(NAME_LENGTH_MAX),
    z.union([plain, list], expecting({ code: 'plain-values' })),
    expecting({ code: 'object' }),
  )
  return boundedKeyCount(expecting({ code: 'fields', max: FIELDS_MAX }))
    .check(({ value, issues }) => {
      if (value !== null && typeof value === 'object' && Object.hasOwn(value, '__proto__'))
        issues.push({ code: 'unrecognized_keys', keys: ['__proto__'], input: value as { [name: string]: unknown } })
    })
    .pipe(record)
}

/** Returns error options for a discriminated union: the value must be an object with one of these discriminators. */
const unionError = (...options: string[]): { error: (issue: { code: string }) => string } => ({
  error: issue => expecting(issue.code === 'invalid_union' ? { code: 'one-of', options } : { code: 'object' }).error,
})
const when = z.discriminatedUnion(
  'kind',
  [
    z.strictObject({ kind: z.literal('leader'), forMs: ms }),
    z.strictObject({ kind: z.literal('no-leader'), forMs: ms }),
    z.strictObject({ kind: z.literal('holder-at-work') }),
    z.strictObject({ kind: z.literal('lease-checked') }),
    z.strictObject({ kind: z.literal('after'), fault: stepName, ms }),
    z.strictObject({ kind: z.literal('violation'), invariant: nameSchema({ code: 'invariant-or-null' }).nullable() }),
    z.strictObject({ kind: z.literal('reached'), milestone: stepName }),
  ],
  unionError('leader', 'no-leader', 'holder-at-work', 'lease-checked', 'after', 'violation', 'reached'),
)

const step = z.discriminatedUnion(
  'do',
  [
    z.strictObject({ do: z.literal('halt'), atMs: ms, when: when.exactOptional() }),
    z.strictObject({
      do: z.literal('fault'),
      id: stepName.exactOptional(),
      atMs: ms,
      type: nameSchema({ code: 'fault-name' }),
      params: flatRecordSchema(NAME_LENGTH_MAX),
      durationMs: nullableInt(1, TIME_MS_MAX, 'ms'),
      when: when.exactOptional(),
    }),
  ],
  unionError('fault', 'halt'),
)

const STEPS = { code: 'steps', max: PLAN_STEPS_MAX } as const
const steps: z.ZodType<PlanStep[]> = boundedList(step, PLAN_STEPS_MAX, expecting(STEPS))
const seed = nullableInt(0, Number.MAX_SAFE_INTEGER, '')

/** The schemas of a plan's steps and seed, which recordings also contain. */
export const planFieldSchemas = { steps, seed }

export const planSchema = z.strictObject(
  {
    format: z.literal(PLAN_FORMAT),
    title: z.string(title).min(1, title).max(TITLE_LENGTH_MAX, title).regex(TITLE_PATTERN, title),
    missionId: nameSchema({ code: 'mission-name-or-null' }).nullable(),
    seed,
    steps,
  },
  expecting({ code: 'object' }),
)
