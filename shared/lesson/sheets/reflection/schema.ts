import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nodeIdSchema, timeMsSchema, boundedText } from '../field-schemas.ts'

export const REFLECTION_QUESTIONS = ['weaken', 'notice', 'old-value', 'order', 'measure'] as const

export const WORD_COUNT_MIN = 50
export const WORD_COUNT_MAX = 150
/** Allows about 50% more than the word limit, so that students can write too much and then shorten it themselves. */
export const TEXT_CHARS_MAX = 1_800

export const prefillSchema = z.strictObject({
  atMs: timeMsSchema,
  incident: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('violation'), mission: boundedText(64), invariant: boundedText(64) }),
    /** A client timed out at node `at`. */
    z.strictObject({ kind: z.literal('left'), at: nodeIdSchema }),
  ]),
  /** The student's node and its state. */
  node: nodeIdSchema,
  nodeState: z.enum(['running', 'paused', 'crashed']),
  /** The time since the last message from each peer, or null if there was none. */
  lastHeard: z.array(z.strictObject({ peer: nodeIdSchema, agoMs: timeMsSchema.nullable() })).max(NODE_IDS.length),
})
export type Prefill = z.infer<typeof prefillSchema>

export const answersSchema = z.strictObject({
  question: z.enum(REFLECTION_QUESTIONS).nullable(),
  text: boundedText(TEXT_CHARS_MAX),
})
export type Answers = z.infer<typeof answersSchema>
