import { z } from 'zod'
import { NODES_MAX, TIME_MS_MAX } from '../sim/model/limits.ts'
import type { PlanStep } from '../sim/model/plan.ts'
import { PLAN_FORMAT } from './plan.ts'
import type { PlanExpected } from './plan-errors.ts'
import { boundedList, fewFields, FIELDS_MAX } from './bounded-shapes.ts'

/** The shape of a chaos plan from outside. Each field says what it must be, as a value. */

// Our pages may not make code from text (their Content-Security-Policy says so): Zod need not try, and be reported for
// it.
z.config({ jitless: true })

/** Steps of one plan. */
export const PLAN_STEPS_MAX = 40
/** Characters of a plan as JSON without blanks: a page's message holds 8,192 bytes. */
export const PLAN_CHARS_MAX = 7_000
const TITLE_LENGTH_MAX = 80
const WORD_LENGTH_MAX = 40

/** What each field must be, by the text that Zod hands on for it: Zod carries nothing but texts. */
const expectations = new Map<string, PlanExpected>()

/** Has Zod say what a field must be. */
function must(expected: PlanExpected): { error: string } {
  const error = JSON.stringify(expected)
  expectations.set(error, expected)
  return { error }
}

/** What an issue of these shapes says that the field must be; null for a message of Zod's own. */
export const expectedBy = (message: string): PlanExpected | null => expectations.get(message) ?? null

const whole = (least: number, most: number, says: { error: string }) => z.int(says).min(least, says).max(most, says)
const ms = whole(0, TIME_MS_MAX, must({ code: 'whole', least: 0, most: TIME_MS_MAX, unit: 'ms' }))
const wholeOrNull = (least: number, most: number, unit: string) =>
  whole(least, most, must({ code: 'whole-or-null', least, most, unit })).nullable()
const word = (expected: PlanExpected) =>
  z.string(must(expected)).min(1, must(expected)).max(WORD_LENGTH_MAX, must(expected))
const STEP_NAME = { code: 'step-name', most: WORD_LENGTH_MAX } as const
const stepName = word(STEP_NAME).regex(/^[A-Za-z0-9-]+$/, must(STEP_NAME))
const title = must({ code: 'line', most: TITLE_LENGTH_MAX })

/**
 * Values by name: plain ones and lists of them, nothing deeper. `lengthMax`: characters of a text. Zod alone leaves out
 * `__proto__` without a word; here it is unknown like any other.
 */
export function plainValues(
  lengthMax: number,
): z.ZodType<{ [name: string]: string | number | boolean | null | (string | number | boolean | null)[] }> {
  // Of a union in which one member almost fits, Zod tells what is wrong with that one: so each says what it must be.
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

/** What a union tells apart by one of its fields must be, and what that field must be. */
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

/** The steps and the seed of a plan, as a recording holds them. */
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
