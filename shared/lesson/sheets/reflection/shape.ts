import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nodeId, timeMs, typed } from '../shapes.ts'

export const QUESTIONS = ['weaken', 'notice', 'old-value', 'order', 'measure'] as const
export type Question = (typeof QUESTIONS)[number]

export const WORD_COUNT_MIN = 50
export const WORD_COUNT_MAX = 150
/** Allows about 50% more than the word limit, so that students can write too much and then shorten it themselves. */
export const TEXT_CHARS_MAX = 1_800

export const givenShape = z.strictObject({
  atMs: timeMs,
  what: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('breach'), mission: typed(64), invariant: typed(64) }),
    /** A client timed out at node `at`. */
    z.strictObject({ kind: z.literal('left'), at: nodeId }),
  ]),
  /** The student's node and its state. */
  node: nodeId,
  was: z.enum(['running', 'paused', 'crashed']),
  /** The time since the last message from each peer, or null if there was none. */
  heard: z.array(z.strictObject({ peer: nodeId, agoMs: timeMs.nullable() })).max(NODE_IDS.length),
})
export type Given = z.infer<typeof givenShape>

export const answersShape = z.strictObject({ question: z.enum(QUESTIONS).nullable(), text: typed(TEXT_CHARS_MAX) })
export type Answers = z.infer<typeof answersShape>

export type Code = 'question' | 'words'
