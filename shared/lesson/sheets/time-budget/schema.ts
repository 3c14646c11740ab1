import { z } from 'zod'
import { nodeIdSchema, timeMsSchema, boundedText, boundedInt } from '../field-schemas.ts'

/** Maximum number of peer exchanges traced back from a reply. Earlier time counts as waiting. */
export const EXCHANGES_MAX = 3
export const STEP_COUNT_RANGE = { min: 3, max: 8 } as const
export const NAME_CHARS_MAX = 40
export const CHANGE_CHARS_MAX = 200
export const NUMBER_MAX = 999_999
export const CALLS_MAX = 999

/**
 * One phase of a request. `way`: before it reached `node`, while it was redirected or the node was paused. `wait` and
 * `disk`: at `node`. `question`: in flight to `node`. `answer`: in flight from it.
 */
const phaseSchema = z.strictObject({
  kind: z.enum(['way', 'wait', 'disk', 'question', 'answer']),
  ms: timeMsSchema,
  node: nodeIdSchema,
  /** How the message of a `question` or `answer` is drawn. Only older worksheets have `glyph`, which is ignored. */
  packet: z
    .strictObject({ family: z.enum(['beat', 'ask', 'answer', 'order']), glyph: boundedText(1).optional() })
    .optional(),
})
export type RequestPhase = z.infer<typeof phaseSchema>

/** One request, from when the client sent it (`atMs`) to the reply of `node`. Its phases add up to its latency. */
export const prefillSchema = z.strictObject({
  node: nodeIdSchema,
  atMs: timeMsSchema,
  // Three phases at the node, and for each exchange two flights plus wait and disk at both ends.
  steps: z.array(phaseSchema).max(3 + 6 * EXCHANGES_MAX),
})
export type Prefill = z.infer<typeof prefillSchema>

/** A number that was not entered is null. */
const budgetStepSchema = z.strictObject({
  name: boundedText(NAME_CHARS_MAX),
  limitMs: boundedInt(NUMBER_MAX).min(1).nullable(),
  /** One call in this many exceeds the limit. */
  lateOneIn: boundedInt(NUMBER_MAX).min(1).nullable(),
  /** The number of parallel calls that the request waits for. Null counts as 1. */
  calls: boundedInt(CALLS_MAX).min(1).nullable(),
})
export type BudgetStep = z.infer<typeof budgetStepSchema>
export const EMPTY_STEP: BudgetStep = { name: '', limitMs: null, lateOneIn: null, calls: null }

export const answersSchema = z.strictObject({
  objectiveMs: boundedInt(NUMBER_MAX).min(1).nullable(),
  steps: z.array(budgetStepSchema).min(STEP_COUNT_RANGE.min).max(STEP_COUNT_RANGE.max),
  /** The index of the step that is late most often. */
  worst: boundedInt(STEP_COUNT_RANGE.max - 1).nullable(),
  change: boundedText(CHANGE_CHARS_MAX),
})
export type Answers = z.infer<typeof answersSchema>
