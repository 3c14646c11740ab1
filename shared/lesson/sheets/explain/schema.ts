import { z } from 'zod'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { timeMsSchema, boundedText, boundedInt } from '../field-schemas.ts'

export const PRODUCT_CHARS_MAX = 60
export const WORD_COUNT_MAX = 200
/** Allows about 50% more than the word limit, so that students can write too much and then shorten it themselves. */
export const TEXT_CHARS_MAX = 2_400

const nodeCount = boundedInt(NODE_IDS.length)

export const prefillSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('copies'),
    nodes: nodeCount,
    /** Median latencies of the served requests. Null if there were none. */
    readMs: timeMsSchema.nullable(),
    writeMs: timeMsSchema.nullable(),
    /** The partition that made the most replicas unreachable from the student's node, if any. */
    partition: z.strictObject({ atMs: timeMsSchema, outOfReach: nodeCount }).nullable(),
  }),
  z.strictObject({
    kind: z.literal('shards'),
    nodes: nodeCount,
    ranges: boundedInt(100),
    /** The key ranges with an unserved request, and the time of the first. */
    unserved: z.array(z.strictObject({ range: boundedInt(100), atMs: timeMsSchema })).max(100),
  }),
])
export type Prefill = z.infer<typeof prefillSchema>

export const answersSchema = z.strictObject({
  product: boundedText(PRODUCT_CHARS_MAX),
  text: boundedText(TEXT_CHARS_MAX),
})
export type Answers = z.infer<typeof answersSchema>
