import { z } from 'zod'
import { nodeId, timeMs, typed, whole } from '../shapes.ts'

/** So many exchanges with peers are followed back from a reply. What lies before them counts as waiting. */
export const EXCHANGES_MAX = 3
export const STEPS = { least: 3, most: 8 } as const
export const NAME_CHARS_MAX = 40
export const CHANGE_CHARS_MAX = 200
export const NUMBER_MAX = 999_999
export const CALLS_MAX = 999

/**
 * A stretch of a request's time. `way`: before it reached `node`, sent on by others or waiting while the node stood
 * still. `wait`, `disk`: at `node`. `question`: under way to `node`. `answer`: under way from it.
 */
const stepShape = z.strictObject({
  kind: z.enum(['way', 'wait', 'disk', 'question', 'answer']),
  ms: timeMs,
  node: nodeId,
  /** How the game draws the message of a question or an answer. */
  packet: z.strictObject({ family: z.enum(['beat', 'ask', 'answer', 'order']), letter: typed(1) }).optional(),
})
export type Step = z.infer<typeof stepShape>

/** One request, from the customer's question at `atMs` to the reply of `node`. Its steps add up to all its time. */
export const givenShape = z.strictObject({
  node: nodeId,
  atMs: timeMs,
  // The way, and wait and disk at the node; for each exchange two flights, and wait and disk at both ends.
  steps: z.array(stepShape).max(3 + 6 * EXCHANGES_MAX),
})
export type Given = z.infer<typeof givenShape>

/** Null stands for a number that was not given. */
const budgetStepShape = z.strictObject({
  name: typed(NAME_CHARS_MAX),
  limitMs: whole(NUMBER_MAX).min(1).nullable(),
  /** A call takes longer than the limit once in so many. */
  lateOneIn: whole(NUMBER_MAX).min(1).nullable(),
  /** Calls at the same time, for all of which the request waits; null counts as 1. */
  calls: whole(CALLS_MAX).min(1).nullable(),
})
export type BudgetStep = z.infer<typeof budgetStepShape>
export const EMPTY_STEP: BudgetStep = { name: '', limitMs: null, lateOneIn: null, calls: null }

export const answersShape = z.strictObject({
  objectiveMs: whole(NUMBER_MAX).min(1).nullable(),
  steps: z.array(budgetStepShape).min(STEPS.least).max(STEPS.most),
  /** The place of the step that is late most often. */
  worst: whole(STEPS.most - 1).nullable(),
  change: typed(CHANGE_CHARS_MAX),
})
export type Answers = z.infer<typeof answersShape>

export type Code = 'steps' | 'change' | 'limits' | 'late' | 'worst'
